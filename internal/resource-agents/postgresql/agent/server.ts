/** Starts the server. */
import { recordEnd } from "../log.ts";
import { markAtStart, mayResume, originOf } from "../origin.ts";
import type { Position } from "../position.ts";
import type { Promotion } from "../record.ts";
import { admitRole } from "./access.ts";
import {
  exists,
  forgetSkippedTimelines,
  hasUnloggedTables,
  labelIn,
  majorVersion,
  newestHistory,
  readAnyMark,
  readMark,
  writeMark,
} from "./data.ts";
import { Failure, type Instance, tolerate } from "./instance.ts";
import { limitsToRaise, raisedLimits, wouldLower } from "./limits.ts";
import type { Control, Limits } from "./ports.ts";
import { isRunning } from "./processes.ts";
import { complaintAboutFiles, debianLogName, settingsFile, writeSettings } from "./settings.ts";

const RESERVES = ["superuser_reserved_connections", "reserved_connections"];
const STANDBYS_RESERVE = 2;
const STANDBY_START_MS = 3_000;

/** postgresql.auto.conf overrides our file, and restores and `pg_basebackup -R` write these into it. */
const LEFT_BY_RESTORES = /^ *(primary_|recovery_target)/m;

/** The options of the last start name `settingsFile`, as with 0.5.0. The resource may have had another id then. */
const STARTED_BY_AGENT = /"config_file=[^"]*\/postgresql-[^/"]+\/postgresql\.conf"/;

/** Such a server has none of the agent's settings: its commits wait for no standby, and it may listen only on localhost. */
export function wasStartedByHand({ files, datadir }: Instance): boolean {
  const options = files.read(`${datadir}/postmaster.opts`);
  return Boolean(options) && !STARTED_BY_AGENT.test(options!);
}

/** A start erases the signs of what was done to the data, so this comes first. */
export async function markStoppedData(db: Instance, record: Promotion | null): Promise<Control> {
  const control = await db.programs.control();
  const isStandby = exists(db, `${db.datadir}/standby.signal`);
  // A standby shows crash recovery too, until it has found that it is consistent.
  const ranAsPrimary =
    ["shut down", "shutting down", "in production"].includes(control.state) ||
    (control.state === "in crash recovery" && !isStandby);
  const data = {
    node: db.node,
    mark: readAnyMark(db),
    ranAsPrimary,
    wasStartedByHand: wasStartedByHand(db),
    label: labelIn(db, db.datadir),
    newestHistory: newestHistory(db),
  };
  const mark = markAtStart(data, record);
  if (mark !== null) await writeMark(db, mark);
  return control;
}

/**
 * A start as a standby empties the unlogged tables, and cannot lower a limit. Where that matters, a last primary that has shut
 * down in order stays stopped until the election is over. This is its position then, and null for any other server.
 */
export async function restingPosition(
  db: Instance,
  control: Control,
  record: Promotion | null,
): Promise<Position | null> {
  const { state, system, timeline, checkpoint } = control;
  const mark = readMark(db);
  const isOurs = system === (record?.system ?? system) && mayResume(mark, timeline, record);
  if (state !== "shut down" || !isOurs) return null;
  // Before the first promotion, the database may be unused. In a switch, clients would wait for the question.
  const mayLower = record !== null && db.notes.get("expects")?.willStop !== false;
  const lowers = (): Promise<boolean> => wouldLower(db, control).catch(() => false);
  if (!hasUnloggedTables(db) && !(mayLower && (await lowers()))) return null;
  // It would be elected, and then not start.
  if ((await complaintAboutFiles(db)) !== null) return null;
  const bytes = await db.programs.shutdownRecordBytes(timeline, checkpoint);
  if (bytes === null) return null;
  return {
    node: db.node,
    kind: "used",
    system,
    timeline,
    lsn: recordEnd(checkpoint, bytes, control),
    newestHistory: newestHistory(db),
    origin: originOf(mark, timeline, record),
  };
}

/** A primary that has crashed starts so too: it then replays its log, and adds nothing to it. Returns even if the replay goes on. */
export async function startStandby(db: Instance, control: Control): Promise<void> {
  const { datadir, files } = db;
  const isRestore = exists(db, `${datadir}/recovery.signal`);
  const own = files.read(`${datadir}/postgresql.auto.conf`) ?? "";
  if (isRestore && /^ *recovery_target(_time|_xid|_lsn|_name)? *=/m.test(own))
    throw new Failure("a restore to a point in time is not finished; see 'muster help database'");
  await forgetSkippedTimelines(db);
  await files.asOwner.touch(`${datadir}/standby.signal`);
  // A promotion removes only one of the two files, and the other would make the next start a restore.
  if (isRestore) await files.asOwner.remove(`${datadir}/recovery.signal`);
  // A restored backup may need the archive to become consistent.
  if (readMark(db)?.role === "backup") db.notes.set("uses-archive", true);
  await start(db, control.limits, STANDBY_START_MS);
}

/** Only for a server that has a `restingPosition`. */
export async function resumePrimary(db: Instance): Promise<void> {
  await db.files.asOwner.remove(`${db.datadir}/standby.signal`);
  await start(db, {}, db.timeoutMs);
}

async function start(db: Instance, least: Limits, patienceMs: number): Promise<void> {
  await prepareSettings(db, least);
  const settings = {
    config_file: settingsFile(db),
    restore_command: db.notes.get("restore-command") === "" ? "" : guardedRestore(db.run),
    // Here they also override ALTER SYSTEM.
    ...raisedLimits(db),
  };
  const said = await db.server.start(settings, patienceMs);
  if (isRunning(db)) return;
  const lastLine = said.trim().split("\n").at(-1)!;
  throw new Failure(fatalIn(said) ?? fatalIn(await endOfLog(db)) ?? lastLine);
}

async function prepareSettings(db: Instance, least: Limits): Promise<void> {
  const { notes, files } = db;
  const [file, automatic] = [settingsFile(db), `${db.datadir}/postgresql.auto.conf`];
  const altered = files.read(automatic) ?? "";
  if (LEFT_BY_RESTORES.test(altered)) await files.asOwner.commentOut(automatic, LEFT_BY_RESTORES);
  notes.forget("limits");
  await writeSettings(db);
  // ALTER SYSTEM would override one half of `sharedReserve`.
  const mayShare = majorVersion(db) >= 16 && !altered.includes("reserved_connections");
  const names = ["hba_file", "restore_command", ...(mayShare ? RESERVES : [])];
  // A copy does not include Debian's /etc/postgresql, so the primary may have had higher limits.
  const [raised, [rules = "", restoreCommand = "", ...reserves]] = await Promise.all([
    limitsToRaise(db, least, file),
    Promise.all(names.map((name) => db.programs.setting(name, file))),
  ]);
  const limits = { ...raised, ...sharedReserve(reserves.map(Number)) };
  notes.set("limits", limits);
  if (Object.keys(limits).length > 0) await writeSettings(db);
  notes.set("rules", rules);
  notes.set("restore-command", restoreCommand);
  // The administrator may have admitted the role in another way. If not, the standbys say so.
  await tolerate(db, admitRole(db));
}

/**
 * pg_rewind and the copying of slots need ordinary connections, even to a primary that is full. They get some of those that are
 * kept for superusers, who may use them too. So clients lose none, and a max_connections that was enough stays so.
 */
function sharedReserve([superusers = 0, others]: number[]): Limits {
  if (others !== 0 || superusers <= STANDBYS_RESERVE) return {};
  return { [RESERVES[0]!]: superusers - STANDBYS_RESERVE, [RESERVES[1]!]: STANDBYS_RESERVE };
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
function endOfLog(db: Instance): Promise<string> {
  const { files, datadir } = db;
  const changedMs = (path: string): number => files.status(path)?.changedMs ?? 0;
  const [newest = ""] = [
    `/var/log/postgresql/${debianLogName(db)}`,
    ...files.list(`${datadir}/log`).map((name) => `${datadir}/log/${name}`),
  ].sort((a, b) => changedMs(b) - changedMs(a));
  return files.asOwner.lastLines(newest).catch(() => "");
}

/**
 * Whether the server has ended while it read its data or its log. No copy would cure any other end, such as one for a mistake
 * in the settings. A log in another language counts as such an end.
 */
export async function hasFailedToRecover(db: Instance): Promise<boolean> {
  const lastStart = (await endOfLog(db)).split("starting PostgreSQL").at(-1)!;
  const areSettingsGood = (await complaintAboutFiles(db)) === null;
  return areSettingsGood && /startup process \(PID \d+\) (exited|was terminated)/.test(lastStart);
}
