import { ask, getopt, startInBackground } from "../../internal/command-support/corosync/mod.ts";
import { errOut, fileErrorText, out } from "../../internal/command-support/program/mod.ts";
import { COROSYNC_VERSION, err } from "../../internal/foundations/base/mod.ts";
import { Paths, underRoot } from "../../internal/host/os/mod.ts";
import {
  availableModels,
  type ConfigError,
  judgeFile,
  loadConfig,
  migrateConfFile,
  peersNeedMigration,
  RingExit,
  RingLog,
  runRing,
} from "../../internal/host/ring-daemon/mod.ts";

const USAGE = `usage:
        -c     : Corosync config file path.
        -l     : Corosync pid lock file path.
        -f     : Start application in foreground.
        -t     : Test configuration and exit.
        -v     : Display version, git revision and some useful information about Corosync and exit.
`;

const VERSION = `Corosync Cluster Engine, version '${COROSYNC_VERSION}'
Copyright (c) 2006-2021 Red Hat, Inc.

Built-in features: muster
Available crypto models: openssl
`;

const PID_FILE = "/run/corosync.pid";
const START_LIMIT_MS = 60_000;
const POLL_MS = 50;

/** The ring daemon. Only under Corosync's name does it go into the background. */
export async function main(argv: string[], name: string): Promise<number> {
  const parsed = getopt(name, argv, "c:l:ftvrp");
  const given = new Map(parsed.options.map(({ letter, argument }) => [letter, argument]));
  if (given.has("v")) {
    out(`${VERSION}Available compression models: ${availableModels().join(" ")}\n`);
    return 0;
  }
  if (!parsed.ok || parsed.rest.length > 0) {
    errOut(
      `${parsed.ok ? `${name}: unexpected argument '${parsed.rest[0]}'\n` : parsed.message}${USAGE}`,
    );
    return 1;
  }
  const path = given.get("c") ?? underRoot(Paths.corosyncConf);
  const log = new RingLog();
  try {
    if (given.has("t")) return await test(path, log);
    const loaded = await loadConfig(path);
    if (!loaded.ok) return refuse(loaded.error, log);
    if ((await ask("status", {})).ok) {
      const message = "Another Corosync instance is already running.";
      return refuse({ message, logged: true, exitCode: RingExit.alreadyRunning }, log);
    }
    const stays = given.has("f") || name !== "corosync" || "NOTIFY_SOCKET" in process.env;
    if (!stays) return await detach(name, argv);
    const config = (await peersNeedMigration(loaded.value)) ? await migrated(path) : loaded;
    if (!config.ok) return refuse(config.error, log);
    return await runRing(config.value, given.get("l") ?? underRoot(PID_FILE), log);
  } finally {
    await log.flush();
  }
}

/** What was changed goes into the log with the file's other warnings. */
async function migrated(path: string): ReturnType<typeof loadConfig> {
  const cause = "Another node encrypts its traffic, as version 0.1.0 does with 'secauth: yes'";
  let changes: string[];
  try {
    changes = migrateConfFile(path);
  } catch (error) {
    const message = `${cause}, but ${path} cannot be migrated: ${fileErrorText(error)}. Run 'muster migrate 0.1.0'.`;
    return err({ message, logged: true, exitCode: RingExit.config });
  }
  const loaded = await loadConfig(path);
  const note = `${cause}. ${path} was migrated, and the old file kept as ${path}.0.1.0. ${changes.join(" ")}`;
  if (loaded.ok) loaded.value.settings.warnings.push(note);
  return loaded;
}

function refuse({ message, logged, exitCode }: ConfigError, log: RingLog): number {
  if (logged) {
    log.write("error", "MAIN", message);
    log.write("error", "MAIN", `Corosync Cluster Engine exiting with status ${exitCode}`);
  } else errOut(`${message}\n`);
  return exitCode;
}

async function test(path: string, log: RingLog): Promise<number> {
  const verdict = await judgeFile(path);
  if (verdict === null) {
    log.write("notice", "MAIN", "Corosync Cluster Engine exiting normally");
    return 0;
  }
  refuse(verdict, log);
  if (verdict.starts)
    log.write("notice", "MAIN", "Corosync refuses this file; muster would start with a warning.");
  return verdict.exitCode;
}

/** Returns when the ring answers, so that the next command can use it. */
async function detach(name: string, argv: string[]): Promise<number> {
  const child = startInBackground(name, argv);
  const deadline = performance.now() + START_LIMIT_MS;
  while (child.exitCode === null && child.signalCode === null && performance.now() < deadline) {
    if ((await ask("status", {})).ok) return 0;
    await Bun.sleep(POLL_MS);
  }
  errOut(`${name}: the daemon has not started; see its log, or run '${name} -f'\n`);
  return child.exitCode || RingExit.defect;
}
