import { ExitCode } from "../../foundations/base/mod.ts";
import type { AgentHost } from "../../host/agents/mod.ts";
import type { DaemonLog } from "../../host/daemon/mod.ts";
import { keepHeapSmall, lockMachine, unheededVariables } from "../../host/daemon/mod.ts";
import {
  giveSessionOwnPriority,
  readDefaults,
  useClusterUmask,
  within,
} from "../../host/os/mod.ts";
import { errOut } from "../program/mod.ts";
import { machineAgents } from "./agents.ts";
import type { Settings } from "./environment.ts";
import { openLogging } from "./logging.ts";

/** How long a daemon that ends waits for systemd, and then for its log. */
const CLOSE_MS = 5_000;

export interface Daemon {
  settings: Settings;
  log: DaemonLog;
  agents: AgentHost;
}

/** What the engine and a remote node's daemon begin and end with; gives the exit code of `run`. */
export async function asDaemon(
  program: string,
  run: (daemon: Daemon) => Promise<number>,
): Promise<number> {
  useClusterUmask();
  // Before all else: a daemon that begins kills the agents that it finds, and takes the tools' socket.
  if (!(await lockMachine())) {
    errOut(`${program}: Aborting start-up because active Pacemaker instance found\n`);
    return ExitCode.FATAL;
  }
  const settings = { ...readDefaults(), ...process.env };
  const logging = openLogging(program, settings);
  const { log } = logging;
  for (const line of unheededVariables(settings)) log.write("warning", line);
  keepHeapSmall();
  giveSessionOwnPriority();
  const agents = machineAgents(logging);
  try {
    return await run({ settings, log, agents });
  } finally {
    await within(CLOSE_MS, agents.close());
    await within(CLOSE_MS, log.flush());
  }
}

export function stopOnSignals(host: { stop(): void }): void {
  process.on("SIGTERM", () => host.stop());
  process.on("SIGINT", () => host.stop());
  // A terminal that goes away is no reason to stop a cluster node.
  process.on("SIGHUP", () => undefined);
  // In the original they turn the blackbox on and off.
  for (const signal of ["SIGUSR1", "SIGUSR2"]) process.on(signal, () => undefined);
}
