import { lstatSync, rmSync, writeFileSync } from "node:fs";
import { COROSYNC_VERSION } from "../../foundations/base/mod.ts";
import type { RingConfig } from "../../ring/member/mod.ts";
import { RingDaemon } from "./daemon.ts";
import { RingExit } from "./exit-codes.ts";
import type { RingLog } from "./log.ts";
import { PriorityGuard } from "./priority.ts";

/** The ring as a process, with its signals and its priority. Resolves to the exit code. */
export async function runRing(config: RingConfig, pidFile: string, log: RingLog): Promise<number> {
  const { settings, me } = config;
  log.nodeName = me.name ?? String(me.nodeId);
  log.configure(settings.logging);
  log.write("notice", "MAIN", `Corosync Cluster Engine ${COROSYNC_VERSION} (muster) starting up`);
  for (const warning of settings.warnings) log.write("warning", "VOTEQ", warning);
  const { provider } = settings.quorum;
  if (provider !== null && provider !== "" && !settings.quorum.enabled) {
    log.write("error", "QUORUM", "Invalid quorum provider");
    return RingExit.services;
  }
  // The runtime's own exit code would be that of a node that is to stay out.
  process.on("uncaughtException", (error) => crash(log, error));
  process.on("unhandledRejection", (error) => crash(log, error));
  const daemon = new RingDaemon(config, log);
  writePidFile(pidFile, log);
  new PriorityGuard(settings, log).start(() => daemon.work);
  for (const signal of ["SIGTERM", "SIGINT", "SIGQUIT"]) process.on(signal, () => daemon.stop());
  process.on("SIGHUP", () => daemon.checkAgain());
  process.on("SIGUSR2", () =>
    log.write(
      "notice",
      "MAIN",
      "corosync writes no diagnostic dump on this signal; use corosync-blackbox and corosync-cmapctl -m stats instead",
    ),
  );
  try {
    return await daemon.start();
  } catch (error) {
    log.write("error", "TOTEM", `Unable to create sockets, exiting: ${(error as Error).message}`);
    return RingExit.socket;
  }
}

function crash(log: RingLog, error: unknown): never {
  log.fatal(`Internal error: ${(error as Error).stack ?? String(error)}`);
  process.exit(RingExit.defect);
}

/** Init scripts read it; the ring runs without it too. */
function writePidFile(path: string, log: RingLog): void {
  try {
    writeFileSync(path, `${process.pid}\n`, { mode: 0o644 });
    if (lstatSync(path).isFile()) process.on("exit", () => rmSync(path, { force: true }));
  } catch (error) {
    log.write("warning", "MAIN", `Unable to write ${path}: ${(error as Error).message}`);
  }
}
