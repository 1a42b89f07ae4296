/** Runs a script on the nodes. It goes by standard input: no secret shows in a list of processes. */

import { ToolError } from "../../internal/command-support/crm/mod.ts";
import { runTool } from "../../internal/command-support/pcs/mod.ts";
import { errOut, out } from "../../internal/command-support/program/mod.ts";
import { ExitCode } from "../../internal/foundations/base/mod.ts";
import { parseXml } from "../../internal/foundations/xml/mod.ts";
import { rootPrefix } from "../../internal/host/os/mod.ts";

const SSH = ["ssh", "-o", "StrictHostKeyChecking=accept-new", "-o", "ConnectTimeout=10", "--"];
/** Time enough to type a password. */
const LONGEST_MS = 120_000;

interface Peer {
  name: string;
  /** A cluster node that is up. */
  member: boolean;
}

export async function runEverywhere(script: string): Promise<void> {
  const peers = await findPeers();
  const fault = run(["sh"], script);
  if (fault !== null) throw new Error(fault);
  send(peers, script);
}

export async function runOnPeers(script: string): Promise<void> {
  send(await findPeers(), script);
}

async function findPeers(): Promise<Peer[]> {
  const self = await runTool(["crm_node", "--name"], "", null);
  const status = await runTool(["crm_mon", "-1", "--output-as=xml"], "", null);
  const parsed = parseXml(status.stdout);
  if (self.code !== 0 || status.code !== 0 || !parsed.ok) {
    throw new ToolError(ExitCode.UNAVAILABLE, "the cluster does not run on this node");
  }
  const nodes = (parsed.value.first("nodes")?.elements("node") ?? []).map((node) => ({
    name: node.get("name") ?? "",
    member: node.get("type") === "member" && node.get("online") === "true",
  }));
  const peers = nodes.filter(({ name }) => name !== self.stdout.trim());
  if (peers.length === 0) return [];
  if (rootPrefix() !== "") {
    // Their names may be those of real machines.
    errOut("WARNING: nothing is copied in a sandbox: repeat the command on its other nodes\n");
    return [];
  }
  if (Bun.which("ssh") === null)
    throw new ToolError(ExitCode.NOT_INSTALLED, "install ssh to reach the other nodes");
  return peers;
}

function send(peers: Peer[], script: string): void {
  const missed: string[] = [];
  for (const { name, member } of peers) {
    const fault = run([...SSH, name, "sh"], script);
    if (fault === null) out(`INFO: ${name} is up to date\n`);
    else if (member) missed.push(`${name} (${fault})`);
    else errOut(`WARNING: ${name} was not reached: run 'cibsecret sync' here before it joins\n`);
  }
  if (missed.length > 0) {
    throw new Error(
      `these nodes were not updated: ${missed.join(", ")}. Repeat the command when ssh works`,
    );
  }
}

/** Why it failed, or null. */
function run(command: string[], script: string): string | null {
  const child = Bun.spawnSync(command, { stdin: Buffer.from(script), timeout: LONGEST_MS });
  return child.success ? null : child.stderr.toString().trim() || "no answer";
}
