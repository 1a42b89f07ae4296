import { existsSync, mkdirSync, readFileSync, statfsSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { distrust } from "./trust.ts";

/**
 * Where a sandbox keeps its nodes.
 *
 *   DIR/sandbox.json          what `up` was asked for
 *   DIR/bin/                  a symlink to the executable for each command
 *   DIR/NODE/                 the node's MUSTER_ROOT: etc, var, run as on a machine
 *   DIR/NODE/run/muster/*.pid its processes: {"pid": …, "start": "…"} (see process-table.ts)
 *   DIR/NODE/run/muster/cut   addresses of peers that it neither hears nor reaches, one a line
 */
export interface Sandbox {
  dir: string;
  clusterName: string;
  nodes: SandboxNode[];
  port: number;
  /** With `--qdevice`: the machine of corosync-qnetd, which listens on TCP `port`. */
  arbitrator?: SandboxNode;
  /** With `--stay-off`: a fencing does not power its node on again. */
  staysOff?: boolean;
}

export interface SandboxNode {
  name: string;
  nodeId: number;
  address: string;
}

/** A refusal that the user can act on: printed without a stack trace, exit code 1. */
export class SandboxError extends Error {
  override name = "SandboxError";
}

export const MAX_NODES = 16;
export const ARBITRATOR = "arbitrator";

export function defaultDir(): string {
  const own = process.env["MUSTER_SANDBOX"];
  return resolve(own ?? join(tmpdir(), `muster-sandbox-${process.getuid?.() ?? 0}`));
}

export function nodeName(index: number): string {
  return `node${index + 1}`;
}

/** `net` is the second number of the loopback addresses: two sandboxes need two. */
export function planSandbox(
  dir: string,
  count: number,
  net: number,
  port: number,
  qdevice = false,
): Sandbox {
  const nodes = Array.from({ length: count }, (_, i) => ({
    name: nodeName(i),
    nodeId: i + 1,
    address: `127.${net}.0.${11 + i}`,
  }));
  const arbitrator = { name: ARBITRATOR, nodeId: 0, address: `127.${net}.0.10` };
  return { dir, clusterName: "sandbox", nodes, port, ...(qdevice && { arbitrator }) };
}

/** The nodes, and the arbitrator if there is one. */
export function machinesOf({ nodes, arbitrator }: Sandbox): SandboxNode[] {
  return arbitrator === undefined ? nodes : [...nodes, arbitrator];
}

export function requireTrust(dir: string, depth: number): void {
  const why = distrust(dir, depth);
  if (why === null) return;
  throw new SandboxError(
    `${why}, and a sandbox must be yours alone: correct its permissions, or name another folder with --dir`,
  );
}

/** Less than nodes need for their configuration and their first lines of log. */
const LEAST_FREE_BYTES = 256 * 1024;

/** Daemons on a full disk could not even log why they fail. */
export function requireDiskSpace(dir: string): void {
  const { blocks, bavail, bfree, bsize } = statfsSync(dir);
  const free = process.getuid?.() === 0 ? bfree : bavail;
  if (blocks === 0 || free * bsize >= LEAST_FREE_BYTES) return;
  throw new SandboxError(
    `the disk of ${dir} is full: free some space, or name another folder with --dir`,
  );
}

/** Fencing and booting look only as deep as the programs lie: a service's file must not fail them. */
export const PROGRAMS_DEPTH = 2;

export function loadSandbox(dir: string, depth: number = PROGRAMS_DEPTH): Sandbox | null {
  const file = join(dir, "sandbox.json");
  // In this order, so that a folder that appears between the two is not taken unseen.
  const there = existsSync(file);
  requireTrust(dir, there ? depth : 0);
  if (!there) return null;
  try {
    const sandbox = { ...(JSON.parse(readFileSync(file, "utf8")) as Sandbox), dir };
    const whole = sandbox.nodes.every(
      (node, i) => node.name === nodeName(i) && node.address.length > 0,
    );
    if (whole && sandbox.nodes.length > 0) return sandbox;
  } catch {
    // As below.
  }
  throw new SandboxError(`${file} is damaged: 'muster sandbox down' removes this sandbox`);
}

export function requireSandbox(dir: string, depth: number = Number.POSITIVE_INFINITY): Sandbox {
  const sandbox = loadSandbox(dir, depth);
  if (sandbox !== null) return sandbox;
  throw new SandboxError(`there is no sandbox in ${dir}: 'muster sandbox up' makes one`);
}

export function requireNode(sandbox: Sandbox, name: string): SandboxNode {
  const node = machinesOf(sandbox).find((candidate) => candidate.name === name);
  if (node !== undefined) return node;
  const names = machinesOf(sandbox)
    .map((candidate) => candidate.name)
    .join(", ");
  throw new SandboxError(`'${name}' is not a node of this sandbox: it has ${names}`);
}

export function nodeRoot(sandbox: Sandbox, node: SandboxNode): string {
  return join(sandbox.dir, node.name);
}

/** Writes the folders and the configuration that an administrator would have put on each machine. */
export function writeSandbox(sandbox: Sandbox): void {
  for (const node of sandbox.nodes) {
    const root = nodeRoot(sandbox, node);
    for (const folder of FOLDERS) mkdirSync(join(root, folder), { recursive: true });
    writeFileSync(join(root, "etc/corosync/corosync.conf"), corosyncConf(sandbox, node));
  }
  if (sandbox.arbitrator !== undefined)
    mkdirSync(join(nodeRoot(sandbox, sandbox.arbitrator), "var/log"), { recursive: true });
  writeFileSync(join(sandbox.dir, "sandbox.json"), `${JSON.stringify(sandbox, null, 2)}\n`);
}

export const FOLDERS = [
  "etc/corosync",
  "etc/pacemaker",
  "var/lib/corosync",
  "var/lib/pacemaker/cib",
  "var/lib/pacemaker/pengine",
  "var/log/cluster",
  "var/log/pacemaker",
  "run/muster",
  "tmp",
];

/**
 * A corosync.conf as `pcs cluster setup` writes it, but for two things: all nodes live on one
 * machine, so bindnetaddr says which of the addresses is this node's own; and detection is quick,
 * since nothing but the loopback device lies between the nodes.
 */
function corosyncConf(sandbox: Sandbox, self: SandboxNode): string {
  const nodes = sandbox.nodes.map(
    (node) =>
      `    node {\n        ring0_addr: ${node.address}\n        name: ${node.name}\n` +
      `        nodeid: ${node.nodeId}\n    }\n`,
  );
  return `totem {
    version: 2
    cluster_name: ${sandbox.clusterName}
    transport: udpu
    token: 1000
    interface {
        linknumber: 0
        bindnetaddr: ${self.address}
        mcastport: ${sandbox.port}
    }
}

nodelist {
${nodes.join("\n")}}

quorum {
    provider: corosync_votequorum
${quorumOptions(sandbox)}}

logging {
    to_logfile: yes
    logfile: /var/log/cluster/corosync.log
    to_syslog: no
    timestamp: on
}
`;
}

function quorumOptions({ nodes, arbitrator, port }: Sandbox): string {
  if (arbitrator === undefined) return nodes.length === 2 ? "    two_node: 1\n" : "";
  return `
    device {
        model: net
        votes: 1

        net {
            algorithm: ffsplit
            host: ${arbitrator.address}
            port: ${port}
        }
    }
`;
}
