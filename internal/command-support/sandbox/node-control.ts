import { closeSync, existsSync, fstatSync, mkdirSync, openSync, rmSync } from "node:fs";
import { dirname, join } from "node:path";
import { cutAddresses, setCuts } from "./cut.ts";
import { nodeRoot, type Sandbox, SandboxError, type SandboxNode } from "./layout.ts";
import { NODE_VARIABLE } from "./node-mark.ts";
import { isAlive, killNodes, readPidFile } from "./process-table.ts";

export const PROCESSES = ["supervisor", "ring", "engine", "qdevice", "qnetd"] as const;
export type ProcessName = (typeof PROCESSES)[number];

/** How long a daemon may take to stop in order before it is killed; as the units have it. */
export const STOP_TIMEOUT_MS = { engine: 30 * 60_000, ring: 30_000 };

export function pidFile(root: string, name: ProcessName): string {
  return join(root, "run/muster", `${name}.pid`);
}

/** The environment in which a node's programs and the commands typed on it run. */
export function nodeEnvironment(sandbox: Sandbox, node: SandboxNode): Record<string, string> {
  const path = process.env["PATH"] ?? "/usr/sbin:/usr/bin:/sbin:/bin";
  return {
    PATH: `${join(sandbox.dir, "bin")}:${path}`,
    HOME: process.env["HOME"] ?? "/",
    LANG: process.env["LANG"] ?? "C.UTF-8",
    MUSTER_ROOT: nodeRoot(sandbox, node),
    MUSTER_SANDBOX: sandbox.dir,
  };
}

export function isUp(sandbox: Sandbox, node: SandboxNode): boolean {
  return readPidFile(pidFile(nodeRoot(sandbox, node), "supervisor")) !== null;
}

/** Powers a node on: its supervisor starts the ring and the engine. Needs a node that is off. */
export function bootNode(sandbox: Sandbox, node: SandboxNode): void {
  const root = nodeRoot(sandbox, node);
  killNodes(root); // leftovers of a supervisor that was killed alone
  // As on a machine, /run is empty after a boot, and a pulled cable is still out.
  const cuts = cutAddresses(sandbox, node);
  rmSync(join(root, "run"), { recursive: true, force: true });
  mkdirSync(join(root, "run/muster"), { recursive: true });
  if (cuts.length > 0) setCuts(sandbox, node, cuts);
  const log = openSync(join(root, "var/log/supervisor.log"), "a");
  const child = Bun.spawn([executable(sandbox), "sandbox", "supervise", node.name], {
    cwd: root,
    env: { ...nodeEnvironment(sandbox, node), [NODE_VARIABLE]: root },
    stdin: "ignore",
    stdout: log,
    stderr: log,
    detached: true,
  });
  child.unref();
}

/** Powers a node off without warning. Its disk stays. Returns how many processes died. */
export function cutPower(sandbox: Sandbox, node: SandboxNode): number {
  return killNodes(nodeRoot(sandbox, node));
}

/** Has the daemons of a machine hang, or go on. Its services are left alone. */
export function signalDaemons(
  sandbox: Sandbox,
  node: SandboxNode,
  signal: "SIGSTOP" | "SIGCONT",
): void {
  if (!isUp(sandbox, node)) throw new SandboxError(`${node.name} is off`);
  for (const name of PROCESSES.filter((each) => each !== "supervisor")) {
    const mark = readPidFile(pidFile(nodeRoot(sandbox, node), name));
    if (mark !== null) process.kill(mark.pid, signal);
  }
}

/** Asks a node to shut down in order, and waits as long as its daemons may take. */
export async function stopNode(sandbox: Sandbox, node: SandboxNode): Promise<void> {
  const file = pidFile(nodeRoot(sandbox, node), "supervisor");
  const supervisor = readPidFile(file);
  if (supervisor === null) return void cutPower(sandbox, node);
  // An orderly end removes the file, and leaves the folder; a boot makes a new one.
  const run = openSync(dirname(file), "r");
  process.kill(supervisor.pid, "SIGTERM");
  const deadline = performance.now() + STOP_TIMEOUT_MS.engine + 2 * STOP_TIMEOUT_MS.ring;
  while (isAlive(supervisor) && performance.now() < deadline) await Bun.sleep(50);
  const inOrder = !existsSync(file) && fstatSync(run).nlink > 0;
  closeSync(run);
  if (inOrder) return;
  const what = isAlive(supervisor) ? "is still stopping" : "lost its power before it had shut down";
  throw new SandboxError(`${node.name} ${what}: 'muster sandbox status' shows what runs`);
}

/** The executable that the sandbox was made with. */
export function executable(sandbox: Sandbox): string {
  const own = join(sandbox.dir, "bin/muster");
  return existsSync(own) ? own : process.execPath;
}
