import { existsSync, mkdirSync, rmSync, symlinkSync } from "node:fs";
import { dirname, join } from "node:path";
import {
  bootNode,
  cutPower,
  heal,
  isUp,
  loadSandbox,
  machinesOf,
  planSandbox,
  requireDiskSpace,
  requireTrust,
  type Sandbox,
  SandboxError,
  writeSandbox,
} from "../../internal/command-support/sandbox/mod.ts";
import { commands } from "../commands.ts";
import { makeCertificates } from "./certificates.ts";
import { isSandbox } from "./down.ts";
import { pageLink } from "./page.ts";
import { waitUntilFormed } from "./wait.ts";

/** The options of `up`; undefined where none was given. */
type Wishes = Record<"nodes" | "net" | "port", number | undefined> & {
  qdevice?: boolean | undefined;
  staysOff?: boolean | undefined;
};

/** Makes the sandbox, or takes the one that is there, and starts every node. Returns when the cluster has formed. */
export async function up(dir: string, wishes: Wishes, say: (line: string) => void): Promise<void> {
  const old = loadSandbox(dir, Number.POSITIVE_INFINITY);
  const plan = old ?? {
    ...planSandbox(
      dir,
      wishes.nodes ?? 3,
      wishes.net ?? 48,
      wishes.port ?? 5405,
      wishes.qdevice === true,
    ),
    ...(wishes.staysOff === true && { staysOff: true }),
  };
  if (old !== null) {
    refuseIfUp(old);
    refuseIfOther(old, wishes);
    requireDiskSpace(dir);
    for (const node of machinesOf(old)) cutPower(old, node);
    heal(old);
    say(`keeping the configuration in ${dir}; 'muster sandbox down' removes it`);
  }
  await refuseIfPortsAreTaken(plan);
  if (old === null) await make(plan);
  else linkCommands(plan);
  for (const node of machinesOf(plan)) bootNode(plan, node);
  say(
    `started ${machinesOf(plan)
      .map((node) => node.name)
      .join(", ")} in ${plan.dir}`,
  );
  await waitUntilFormed(plan);
  say("the cluster has formed: all nodes are online");
  say(`its page, by a link that works once: ${await pageLink(plan)}`);
}

async function make(plan: Sandbox): Promise<void> {
  const { dir } = plan;
  if (isSandbox(dir))
    throw new SandboxError(`${dir} is damaged: 'muster sandbox down' removes this sandbox`);
  if (existsSync(dir)) {
    throw new SandboxError(
      `${dir} exists and is not a sandbox: name another folder with --dir, or remove it`,
    );
  }
  mkdirSync(dirname(dir), { recursive: true, mode: 0o700 });
  // Fails if somebody else was quicker.
  mkdirSync(dir, { mode: 0o700 });
  requireTrust(dir, 0);
  try {
    writeSandbox(plan);
    if (plan.arbitrator !== undefined) await makeCertificates(plan, plan.arbitrator);
    linkCommands(plan);
    requireDiskSpace(dir);
  } catch (error) {
    rmSync(dir, { recursive: true, force: true });
    throw error;
  }
}

function refuseIfUp(old: Sandbox): void {
  const running = machinesOf(old)
    .filter((node) => isUp(old, node))
    .map((node) => node.name);
  if (running.length === 0) return;
  throw new SandboxError(
    `a sandbox is up in ${old.dir} (${running.join(", ")}): 'muster sandbox down' ends it, ` +
      "--dir makes another beside it",
  );
}

function refuseIfOther({ dir, nodes, port, arbitrator, staysOff }: Sandbox, wishes: Wishes): void {
  const without = (option: string): SandboxError =>
    new SandboxError(
      `the sandbox in ${dir} was made without ${option}: remove it first with 'muster sandbox down'`,
    );
  if (wishes.qdevice === true && arbitrator === undefined) throw without("--qdevice");
  if (wishes.staysOff === true && staysOff !== true) throw without("--stay-off");
  const made: Wishes = { nodes: nodes.length, net: Number(nodes[0]?.address.split(".")[1]), port };
  for (const name of ["nodes", "net", "port"] as const) {
    if (wishes[name] === undefined || wishes[name] === made[name]) continue;
    throw new SandboxError(
      `the sandbox in ${dir} was made with --${name} ${made[name]}: leave the option out to start ` +
        "it again, or remove it with 'muster sandbox down'",
    );
  }
}

/** A bind that fails here would fail in the ring a moment later, and nobody would see why. */
async function refuseIfPortsAreTaken(plan: Sandbox): Promise<void> {
  for (const node of plan.nodes) {
    try {
      const socket = await Bun.udpSocket({ hostname: node.address, port: plan.port });
      socket.close();
    } catch (error) {
      const code = (error as NodeJS.ErrnoException).code ?? String(error);
      throw new SandboxError(
        `cannot use UDP port ${plan.port} of ${node.address} (${code}): ` +
          "another sandbox or cluster is using it; choose --port or --net",
      );
    }
  }
}

function linkCommands(plan: Sandbox): void {
  const bin = join(plan.dir, "bin");
  mkdirSync(bin, { recursive: true });
  const link = (target: string, name: string): void => {
    rmSync(join(bin, name), { force: true });
    symlinkSync(target, join(bin, name));
  };
  if (process.execPath !== join(bin, "muster")) link(process.execPath, "muster");
  for (const [name, command] of Object.entries(commands))
    if (command.subcommand !== true) link("muster", name);
}
