import { closeSync, existsSync, openSync } from "node:fs";
import { join } from "node:path";
import {
  executable,
  killNodes,
  markAsNode,
  nodeRoot,
  type ProcessName,
  pidFile,
  removePidFile,
  type Sandbox,
  type SandboxNode,
  STOP_TIMEOUT_MS,
  writePidFile,
} from "../../internal/command-support/sandbox/mod.ts";
import { ExitCode } from "../../internal/foundations/base/mod.ts";
import { RingExit } from "../../internal/host/ring-daemon/mod.ts";

/** A daemon that keeps dying is started again ever more slowly. */
const RESTART_DELAY_MS = { first: 50, most: 5_000, quietAfter: 10_000 };

type DaemonName = Exclude<ProcessName, "supervisor">;

/** After these a daemon stays down, as the units have it. */
const FINAL_CODES: Record<DaemonName, number[]> = {
  qdevice: [ExitCode.OK],
  qnetd: [ExitCode.OK],
  ring: [ExitCode.OK, RingExit.killed],
  engine: [ExitCode.OK, ExitCode.FATAL],
};

/**
 * What systemd is on a machine: starts the daemons, starts them again when they die, and stops
 * them in reverse order. Ends on SIGTERM.
 */
export async function supervise(sandbox: Sandbox, node: SandboxNode): Promise<number> {
  const root = nodeRoot(sandbox, node);
  markAsNode(root);
  writePidFile(pidFile(root, "supervisor"), process.pid);
  const stopped = new Promise<void>((resolve) => {
    process.on("SIGTERM", resolve);
    process.on("SIGINT", resolve);
  });
  const daemons: Daemon[] = [];
  const start = (name: DaemonName, ...words: string[]): void => {
    const daemon = new Daemon([executable(sandbox), ...words], name, root);
    daemons.unshift(daemon);
    daemon.start();
  };
  if (node === sandbox.arbitrator) {
    start("qnetd", "corosync-qnetd", "-f", "-l", node.address, "-p", String(sandbox.port));
  } else {
    start("ring", "ring");
    await waitForSocket(join(root, "run/muster/ring.sock"), stopped);
    if (sandbox.arbitrator !== undefined) start("qdevice", "corosync-qdevice", "-f");
    start("engine", "engine");
  }
  await stopped;
  for (const daemon of daemons) await daemon.stop();
  killNodes(root); // as a machine that halts ends what the cluster did not manage
  removePidFile(pidFile(root, "supervisor"));
  return 0;
}

/** The engine reconnects by itself; this only spares it a first failed attempt. */
async function waitForSocket(path: string, stopped: Promise<void>): Promise<void> {
  let over = false;
  void stopped.then(() => {
    over = true;
  });
  for (let tries = 0; tries < 100 && !over && !existsSync(path); tries++) await Bun.sleep(20);
}

class Daemon {
  #argv: string[];
  #name: DaemonName;
  #root: string;
  #child: Bun.Subprocess | null = null;
  #stopping = false;
  #delayMs = RESTART_DELAY_MS.first;

  constructor(argv: string[], name: DaemonName, root: string) {
    this.#argv = argv;
    this.#name = name;
    this.#root = root;
  }

  start(): void {
    const log = openSync(join(this.#root, `var/log/${this.#name}.log`), "a");
    const startedAt = performance.now();
    this.#child = Bun.spawn(this.#argv, {
      cwd: this.#root,
      env: process.env,
      stdin: "ignore",
      stdout: log,
      stderr: log,
      onExit: (child, code, signal) => this.#ended(child.pid, code, signal, startedAt),
    });
    closeSync(log);
    writePidFile(pidFile(this.#root, this.#name), this.#child.pid);
  }

  async stop(): Promise<void> {
    const timeoutMs = STOP_TIMEOUT_MS[this.#name === "engine" ? "engine" : "ring"];
    this.#stopping = true;
    const child = this.#child;
    if (child === null || child.exitCode !== null || child.signalCode !== null) return;
    child.kill("SIGTERM");
    const late = setTimeout(() => child.kill("SIGKILL"), timeoutMs);
    await child.exited;
    clearTimeout(late);
  }

  #ended(
    pid: number,
    code: number | null,
    signal: number | string | null,
    startedAt: number,
  ): void {
    removePidFile(pidFile(this.#root, this.#name));
    const how = signal === null ? `exit code ${code}` : `signal ${signal}`;
    console.log(`${new Date().toISOString()} ${this.#name} (pid ${pid}) ended: ${how}`);
    if (this.#stopping || (code !== null && FINAL_CODES[this.#name].includes(code))) return;
    const quiet = performance.now() - startedAt > RESTART_DELAY_MS.quietAfter;
    this.#delayMs = quiet
      ? RESTART_DELAY_MS.first
      : Math.min(this.#delayMs * 2, RESTART_DELAY_MS.most);
    setTimeout(() => {
      if (!this.#stopping) this.start();
    }, this.#delayMs);
  }
}
