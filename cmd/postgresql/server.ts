/** Starts the server. */
import { closeSync, existsSync, openSync, statSync } from "node:fs";
import { join } from "node:path";
import { shell } from "../../internal/base/mod.ts";
import {
  lsnText,
  markAtStart,
  mayResume,
  originOf,
  type Position,
  type Promotion,
  recordEnd,
} from "../../internal/postgresql/mod.ts";
import { admitRole } from "./access.ts";
import {
  type Control,
  forgetSkippedTimelines,
  hasUnloggedTables,
  labelIn,
  newestHistory,
  readAnyMark,
  readControl,
  readMark,
  writeMark,
} from "./data.ts";
import { Failure, type Instance, logError, namesIn, note, noted, textOf } from "./instance.ts";
import { isRunning } from "./processes.ts";
import { asOwner, complaintIn, must, program, run } from "./programs.ts";
import {
  debianLogName,
  majorVersion,
  readOwnSetting,
  settingsFile,
  writeSettings,
} from "./settings.ts";

const RESERVES = ["superuser_reserved_connections", "reserved_connections"];
const STANDBYS_RESERVE = 2;
const STANDBY_START_MS = 3_000;

/** postgresql.auto.conf overrides our file, and restores and `pg_basebackup -R` write these into it. */
const LEFT_BY_RESTORES = /^ *(primary_|recovery_target)/m;

/** The options of the last start name `settingsFile`, as with 0.5.0. The resource may have had another id then. */
const STARTED_BY_AGENT = /"config_file=[^"]*\/postgresql-[^/"]+\/postgresql\.conf"/;

/** Such a server has none of the agent's settings: its commits wait for no standby, and it may listen only on localhost. */
export function wasStartedByHand(db: Instance): boolean {
  const options = textOf(join(db.datadir, "postmaster.opts"));
  return options !== "" && !STARTED_BY_AGENT.test(options);
}

/** A start erases the signs of what was done to the data, so this comes first. */
export async function markStoppedData(db: Instance, record: Promotion | null): Promise<Control> {
  const control = await readControl(db);
  const isStandby = existsSync(join(db.datadir, "standby.signal"));
  // A standby shows crash recovery too, until it has found that it is consistent.
  const ranAsPrimary =
    ["shut down", "shutting down", "in production"].includes(control.state) ||
    (control.state === "in crash recovery" && !isStandby);
  const data = {
    node: db.node,
    mark: readAnyMark(db),
    ranAsPrimary,
    wasStartedByHand: wasStartedByHand(db),
    label: labelIn(db.datadir),
    newestHistory: newestHistory(db),
  };
  const mark = markAtStart(data, record);
  if (mark !== null) await writeMark(db, mark);
  return control;
}

/**
 * A start as a standby empties the unlogged tables. So a last primary that has some, and has shut down in order, stays stopped
 * until the election is over. This is its position then, and null for any other server.
 */
export async function restingPosition(
  db: Instance,
  control: Control,
  record: Promotion | null,
): Promise<Position | null> {
  const { state, system, timeline, checkpoint } = control;
  const mark = readMark(db);
  const isOurs = system === (record?.system ?? system) && mayResume(mark, timeline, record);
  if (state !== "shut down" || !isOurs || !hasUnloggedTables(db)) return null;
  // It would be elected, and then not start.
  if ((await readOwnSetting(db, "port")).code !== 0) return null;
  const range = ["-t", `${timeline}`, "-s", lsnText(checkpoint), "-n", "1"];
  const dump = [program(db, "pg_waldump"), "-p", join(db.datadir, "pg_wal"), ...range];
  const { output } = await run(db, dump);
  const bytes = /len \(rec\/tot\): *\d+\/ *(\d+).*CHECKPOINT_SHUTDOWN/.exec(output)?.[1];
  if (bytes === undefined) return null;
  return {
    node: db.node,
    kind: "used",
    system,
    timeline,
    lsn: recordEnd(checkpoint, Number(bytes), control),
    newestHistory: newestHistory(db),
    origin: originOf(mark, timeline, record),
  };
}

/** A primary that has crashed starts so too: it then replays its log, and adds nothing to it. Returns even if the replay goes on. */
export async function startStandby(db: Instance, control: Control): Promise<void> {
  const own = textOf(join(db.datadir, "postgresql.auto.conf"));
  if (
    existsSync(join(db.datadir, "recovery.signal")) &&
    /^ *recovery_target(_time|_xid|_lsn|_name)? *=/m.test(own)
  )
    throw new Failure("a restore to a point in time is not finished; see 'muster help database'");
  await forgetSkippedTimelines(db);
  await must(db, ["touch", join(db.datadir, "standby.signal")]);
  // A promotion removes only one of the two files, and the other would make the next start a restore.
  await must(db, ["rm", "-f", join(db.datadir, "recovery.signal")]);
  // A restored backup may need the archive to become consistent.
  note(db, "uses-archive", readMark(db)?.role === "backup" ? "" : null);
  await start(db, control, STANDBY_START_MS);
}

/** Only for a server that has a `restingPosition`. */
export async function resumePrimary(db: Instance): Promise<void> {
  await must(db, ["rm", "-f", join(db.datadir, "standby.signal")]);
  await start(db, await readControl(db), db.timeoutMs);
}

async function start(db: Instance, control: Control, patienceMs: number): Promise<void> {
  await prepareSettings(db, control);
  const restoreCommand = noted(db, "restore-command") === "" ? "" : guardedRestore(db.run);
  const options = shell`-c ${`config_file=${settingsFile(db)}`} -c ${`restore_command=${restoreCommand}`}`;
  const words = ["-D", db.pgdata, "-o", options, "-st", `${Math.ceil(patienceMs / 1000)}`, "start"];
  // The server keeps its output open, so that cannot be a pipe.
  const log = join(db.run, "start.log");
  const output = openSync(log, "w");
  const starter = Bun.spawn({
    ...asOwner(db, [program(db, "pg_ctl"), ...words]),
    stdio: ["ignore", output, output],
  });
  closeSync(output);
  await starter.exited;
  if (isRunning(db)) return;
  const said = textOf(log);
  throw new Failure(fatalIn(said) ?? (await lastLoggedError(db)) ?? complaintIn(said));
}

async function prepareSettings(db: Instance, { limits }: Control): Promise<void> {
  const automatic = join(db.datadir, "postgresql.auto.conf");
  if (LEFT_BY_RESTORES.test(textOf(automatic)))
    await must(db, ["sed", "-Ei", `s/${LEFT_BY_RESTORES.source}/#&/`, automatic]);
  note(db, "limits", null);
  await writeSettings(db);
  // ALTER SYSTEM would override one half of `sharedReserve`.
  const mayShare = majorVersion(db) >= 16 && !textOf(automatic).includes("reserved_connections");
  const names = [
    "hba_file",
    "restore_command",
    ...limits.map(([name]) => name),
    ...(mayShare ? RESERVES : []),
  ];
  const [rules = "", restoreCommand = "", ...values] = await Promise.all(
    names.map((name) => configured(db, name)),
  );
  // A copy does not include Debian's /etc/postgresql, so the primary may have had higher limits.
  const raised = limits.filter(([, least], at) => Number(values[at]) < least);
  const changed = [...raised, ...sharedReserve(values.slice(limits.length).map(Number))];
  note(db, "limits", changed.map(([name, value]) => `${name} = ${value}`).join("\n"));
  if (changed.length > 0) await writeSettings(db);
  note(db, "rules", rules);
  note(db, "restore-command", restoreCommand);
  // The administrator may have admitted the role in another way. If not, the standbys say so.
  await admitRole(db).catch(logError);
}

/**
 * pg_rewind and the copying of slots need ordinary connections, even to a primary that is full. They get some of those that are
 * kept for superusers, who may use them too. So clients lose none, and a max_connections that was enough stays so.
 */
function sharedReserve([superusers = 0, others]: number[]): Control["limits"] {
  if (others !== 0 || superusers <= STANDBYS_RESERVE) return [];
  return [
    [RESERVES[0]!, superusers - STANDBYS_RESERVE],
    [RESERVES[1]!, STANDBYS_RESERVE],
  ];
}

async function configured(db: Instance, name: string): Promise<string> {
  const words = ["-C", name, "-D", db.pgdata, "-c", `config_file=${settingsFile(db)}`];
  const { code, output, errors } = await run(db, [program(db, "postgres"), ...words]);
  if (code !== 0) throw new Failure(withoutPrefixes(errors));
  return output;
}

/** The lines of the server, without their times and levels. */
export function withoutPrefixes(errors: string): string {
  return errors
    .trim()
    .replace(/^.*?\b[A-Z]+: {2}/gm, "")
    .replaceAll("\n", "; ");
}

/**
 * The archive can have timelines that the cluster did not begin, and a server follows the newest that it finds. So it learns of
 * timelines only from the primary. It gets log from the archive only when the agent sees a need, since every failover would
 * otherwise wait for the archive's answers.
 *
 * Every user can read the server's command line, so the administrator's command, which may hold a secret, stays in its note.
 * sed fills in its placeholders, with the values that the server has put into this line.
 */
export function guardedRestore(notes: string): string {
  const filling = "s|%%%%|\\x01|g; s|%%f|%f|g; s|%%p|%p|g; s|%%r|%r|g; s|\\x01|%%|g";
  return [
    `test -e ${notes}/uses-archive || exit 1`,
    "case %f in *.history) exit 1 ;; esac",
    `line=$(sed '${filling}' ${notes}/restore-command) && eval "$line"`,
  ].join("; ");
}

function fatalIn(log: string): string | undefined {
  return log
    .split("\n")
    .filter((line) => !/the database system is|the primary server|terminating/.test(line))
    .flatMap((line) => /(FATAL|PANIC):.*/.exec(line)?.[0] ?? [])
    .at(-1);
}

/** Once the server has opened its log file, pg_ctl only refers to that. */
async function lastLoggedError(db: Instance): Promise<string | undefined> {
  const changedMs = (path: string): number =>
    statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0;
  const [newest = ""] = [
    `/var/log/postgresql/${debianLogName(db)}`,
    ...namesIn(join(db.datadir, "log")).map((name) => join(db.datadir, "log", name)),
  ].sort((a, b) => changedMs(b) - changedMs(a));
  return fatalIn((await run(db, ["tail", "-n", "50", newest])).output);
}
