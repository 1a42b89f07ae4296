import { randomUUID } from "node:crypto";
import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import { availableParallelism, cpus, loadavg, uptime } from "node:os";
import { storeCheck } from "../../internal/command-support/cluster/mod.ts";
import {
  agentVariables,
  type Daemon,
  diskThread,
  serveToolQueries,
  stopOnSignals,
} from "../../internal/command-support/daemon/mod.ts";
import { PACEMAKER_VERSION } from "../../internal/foundations/base/mod.ts";
import { fenceAgentInfo, forcedStarts } from "../../internal/host/agents/mod.ts";
import { notifySupervisor, panic, restartAtStandstill } from "../../internal/host/daemon/mod.ts";
import {
  CibStorage,
  cibText,
  EngineHost,
  EngineJournal,
  lastProbeMs,
} from "../../internal/host/engine/mod.ts";
import { disk } from "../../internal/host/files/mod.ts";
import { localZone, now, Paths, random, underRoot, within } from "../../internal/host/os/mod.ts";
import { RemoteConnections } from "../../internal/host/remote/mod.ts";
import { chore, keepingRecord } from "./chores.ts";
import { CrmshHistory } from "./crmsh-history.ts";
import { schedulerThread } from "./scheduler-thread.ts";
import { searchThread } from "./search-thread.ts";
import { engineWatchdog, isRingStopping, proofOfWatchdog, usesDlm } from "./watchdog.ts";

/** How long a reset of the machine waits for the log. */
const LAST_WORDS_MS = 200;

/** Puts the engine together from its parts on this machine, and runs it until it stops. */
export async function runEngine({ settings, log, agents }: Daemon): Promise<number> {
  const watchdog = await engineWatchdog(log);
  const folder = underRoot(Paths.cibFolder);
  const { cib, baseline, lineage, remarks } = new CibStorage(folder).load();
  const cibDisk = diskThread();
  for (const { level, message } of remarks) log.write(level, message);
  // In /run, which is empty after a boot: whoever finds it follows an engine that did not leave.
  const marker = underRoot(Paths.engineMarker);
  const lastEngineLeftServices = existsSync(marker);
  const journal = new EngineJournal(underRoot(Paths.journalFolder), log);
  if (!lastEngineLeftServices) journal.clear();
  mkdirSync(underRoot(Paths.runFolder), { recursive: true });
  // Empty, so that it needs no room.
  writeFileSync(marker, "");
  const passedChecks = underRoot(Paths.passedChecks);
  const history = CrmshHistory.toSyslog(settings["PCMK_logfacility"]);
  const host = new EngineHost({
    ringSocket: underRoot(Paths.ringSocket),
    engineSocket: underRoot(Paths.engineSocket),
    group: "muster",
    log: keepingRecord(history.following(log), chore(agents, "keepRecord")),
    saveCib: (stored) => cibDisk.run({ type: "cib", folder, cib: cibText(stored) }),
    probeDisk: () => cibDisk.run({ type: "probe", folder: underRoot(Paths.eventFolder) }),
    refreshCheck: chore(agents, "refreshCheck"),
    storeCheck,
    storePassedChecks: (checks) =>
      cibDisk.run({ type: "file", path: passedChecks, text: checks.join("\n") }),
    marker: { clear: () => disk.remove(marker) },
    journal,
    ready: () => {
      notifySupervisor("READY=1");
      restartAtStandstill();
      serveToolQueries(log);
    },
    agents,
    remotes: new RemoteConnections(settings),
    watchdog,
    panic: async () => {
      log.write("error", "Resetting this machine: fence-reaction is panic");
      await within(LAST_WORDS_MS, log.flush());
      log.write(
        "error",
        `This machine was not reset: ${await panic(settings["PCMK_panic_action"])}`,
      );
    },
    scheduler: (done) =>
      schedulerThread({ folder: underRoot(Paths.schedulerInputs), log, history }, done),
    search: searchThread(),
    node: {
      pid: process.pid,
      cib,
      baseline,
      lineage,
      startedAt: now(),
      uptimeMs: () => uptime() * 1000,
      lastEngineLeftServices,
      lastAliveMs: lastProbeMs(underRoot(Paths.eventFolder)),
      journal: journal.read(),
      passedChecks: (
        await Bun.file(passedChecks)
          .text()
          .catch(() => "")
      ).split("\n"),
      dcVersion: `${PACEMAKER_VERSION}-muster`,
      ocfRoot: underRoot(Paths.ocfRoot),
      runFolder: underRoot("/run"),
      // All cores: the load is the machine's, wherever this process is allowed to run.
      loadPerCore: () => (loadavg()[0] ?? 0) / Math.max(1, cpus().length),
      operationLimit: 2 * availableParallelism(),
      forcedStarts,
      watchdogProof: proofOfWatchdog(watchdog),
      usesDlm,
      agentEnv: agentVariables(settings),
      timeZone: localZone,
      random: () => random.uint32(),
      uuid: randomUUID,
      fenceAgentInfo: fenceAgentInfo(agents),
    },
  });
  stopOnSignals({ stop: () => void isRingStopping().then((withRing) => host.stop(withRing)) });
  return host.exited;
}
