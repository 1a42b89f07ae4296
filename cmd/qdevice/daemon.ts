/** What corosync-qdevice and corosync-qnetd have in common as processes. */
import { rmSync, writeFileSync } from "node:fs";
import { startInBackground } from "../../internal/command-support/corosync/mod.ts";
import { errOut } from "../../internal/command-support/program/mod.ts";
import type { Clock, Log } from "../../internal/foundations/ports/mod.ts";
import { type DaemonLog, notifySupervisor, openLog } from "../../internal/host/daemon/mod.ts";
import { clock, underRoot } from "../../internal/host/os/mod.ts";
import { askControl, serveControl } from "../../internal/host/qdevice/mod.ts";

export type DaemonName = "corosync-qdevice" | "corosync-qnetd";

const START_LIMIT_MS = 30_000;
const START_POLL_MS = 50;

/** What a daemon does between its start and its end. */
export interface Service {
  status(): unknown;
  stop(): void;
}

export function socketOf(name: DaemonName): string {
  return underRoot(`/run/${name}/${name}.sock`);
}

/** After a pause of the process, what waits in the sockets is read before a peer counts as silent. */
export const patientClock: Clock = {
  ...clock,
  timer(delayMs, callback) {
    let cancelled = false;
    const run = (): void => (cancelled ? undefined : callback());
    const cancel = clock.timer(delayMs, () => setImmediate(() => setImmediate(run)));
    return () => {
      cancelled = true;
      cancel();
    };
  },
};

/** Runs until a signal or the daemon's tool ends it. `start` throws why it cannot start. */
export async function runDaemon(
  name: DaemonName,
  argv: string[],
  given: ReadonlyMap<string, string>,
  start: (log: Log) => Service | Promise<Service>,
): Promise<number> {
  if ((await askControl(socketOf(name), "status")).ok) {
    errOut(`${name}: another instance is already running\n`);
    return 1;
  }
  if (!given.has("f") && !("NOTIFY_SOCKET" in process.env)) return detach(name, argv);
  const level = given.has("d") ? "debug" : "info";
  const log: DaemonLog = openLog({
    program: name,
    file: null,
    fileLevel: level,
    errorLevel: level,
  });
  if (given.has("S")) log.write("warning", "The advanced settings (-S) have no effect");
  const pidFile = socketOf(name).replace(/sock$/, "pid");
  const { promise: ended, resolve: end } = Promise.withResolvers<void>();
  for (const signal of ["SIGTERM", "SIGINT"]) process.on(signal, () => end());
  try {
    const service = await start(log);
    const closeControl = await serveControl(socketOf(name), () => service.status(), end);
    writeFileSync(pidFile, `${process.pid}\n`);
    notifySupervisor("READY=1");
    await ended;
    service.stop();
    closeControl();
    rmSync(pidFile, { force: true });
    return 0;
  } catch (error) {
    log.write("error", `Cannot start: ${(error as Error).message}`);
    return 1;
  } finally {
    await log.flush();
  }
}

/** Returns when the daemon answers, so that the next command can use it. */
async function detach(name: DaemonName, argv: string[]): Promise<number> {
  const child = startInBackground(name, argv);
  const deadline = performance.now() + START_LIMIT_MS;
  while (child.exitCode === null && child.signalCode === null && performance.now() < deadline) {
    if ((await askControl(socketOf(name), "status")).ok) return 0;
    await Bun.sleep(START_POLL_MS);
  }
  errOut(`${name}: the daemon has not started; see its log, or run '${name} -f'\n`);
  return 1;
}
