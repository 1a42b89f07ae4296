/** What the primary does at each monitor: it lets the standbys in, measures their lag, and records which of them hold commits. */
import {
  acknowledgers,
  listOf,
  lsnNumber,
  mayNarrow,
  narrowed,
  type Promotion,
  type Standby,
  stayingSlots,
  widened,
} from "../../internal/postgresql/mod.ts";
import { admitRole, createRole } from "./access.ts";
import {
  forgetPermanent,
  members,
  publish,
  published,
  publishFor,
  readRecord,
  SCORES,
  saveRecord,
  setState,
} from "./cluster.ts";
import { writeMark } from "./data.ts";
import { type Instance, logError, note, noted } from "./instance.ts";
import { reload, until } from "./processes.ts";
import { asOwner, literal, localServer, psqlWords, sql } from "./programs.ts";
import { changeSettings, settingsFile, standbyNames } from "./settings.ts";
import { leadSlots, lostSlots } from "./slots.ts";
import { commonRemarks, publishRemarks, STANDBYS, type Survey } from "./survey.ts";

const MEBIBYTE = 2 ** 20;
/** A standby may replay this many monitors late, as it does while a long query of a reader holds it up. */
const REPLAY_MONITORS = 12;
const CATCH_UP_MS = 1_000;

type Measured = Standby & { lagBytes: number };

/** A step that fails, as all that write do on a full disk, keeps none of the others from being tried. */
export async function lead(
  db: Instance,
  survey: Survey,
  own: NonNullable<Survey["primary"]>,
): Promise<void> {
  const earlier = noted(db, "positions").split("\n").filter(Boolean);
  note(db, "positions", [...earlier, own.flushed].slice(-REPLAY_MONITORS).join("\n"));
  if (earlier.length === 0) await begin(db);
  await createRole(db).catch(logError);
  if (await admitRole(db).catch(logError)) reload(db);
  const standbys = measure(survey, lsnNumber(own.flushed), earlier.map(lsnNumber));
  const overridden = overriddenSetting(db, survey);
  const commitsWait = db.synchronous && overridden === "";
  const record = await recordOfRunning(
    db,
    survey.system,
    Number.parseInt(own.file.slice(0, 8), 16),
  );
  const holders = await updateHolders(db, record, standbys, commitsWait);
  await writeMark(db, { role: "leads", timeline: record.timeline }).catch(logError);
  await Promise.all([
    publish(db, "position", `${record.timeline} primary`),
    publish(db, "has-seen-primary", "yes"),
    setState(db, ""),
    publishStandbys(db, standbys, commitsWait, earlier.length === 0),
    publishRemarks(db, {
      ...(await commonRemarks(db, survey)),
      "not-synchronous": overridden,
      "slots-lost": lostSlots(db, survey.slots),
      "slots-stay": stayingSlots(survey.slots).join(","),
    }),
  ]);
  await leadSlots(db, survey.slots, standbys, holders);
}

async function begin(db: Instance): Promise<void> {
  // pg_rewind sees a new timeline only after a checkpoint.
  const words = psqlWords(db, `${localServer(db)} replication=database`, ["checkpoint"]);
  Bun.spawn({ ...asOwner(db, words), stdio: ["ignore", "ignore", "ignore"] }).unref();
  await forgetPermanent(`${db.id}-promote`, db.node);
}

/** A standby is in sync if it has all that the primary had at the last monitor, and does not replay too late. */
function measure({ standbys }: Survey, flushed: number, earlier: number[]): Measured[] {
  const leastFlushed = earlier.at(-1) ?? flushed - MEBIBYTE;
  const leastReplayed = earlier.at(-REPLAY_MONITORS) ?? 0;
  // After a cut, a standby's old connection can linger beside its new one.
  return [...Map.groupBy(standbys, ({ node }) => node)].map(([node, [best]]) => ({
    node,
    isInSync:
      best!.state === "streaming" &&
      lsnNumber(best!.flushed) >= leastFlushed &&
      lsnNumber(best!.replayed ?? "0/0") >= leastReplayed,
    lagBytes: Math.max(0, flushed - lsnNumber(best!.flushed)),
  }));
}

/** The setting by which the administrator keeps commits from waiting for our standbys. ALTER SYSTEM overrides our file. */
function overriddenSetting(db: Instance, { namesFrom, synchronousCommit }: Survey): string {
  if (!db.synchronous) return "";
  if (namesFrom !== settingsFile(db)) return "synchronous_standby_names";
  return ["on", "remote_apply"].includes(synchronousCommit) ? "" : "synchronous_commit";
}

async function recordOfRunning(db: Instance, system: string, timeline: number): Promise<Promotion> {
  const record = await readRecord(db);
  if (record?.system === system && record.timeline === timeline && record.primary === db.node)
    return record;
  // An old copy of the configuration was loaded, so nothing is known of earlier promotions.
  const holders = listOf(noted(db, "standbys").split(","));
  return { system, timeline, primary: db.node, unproven: timeline, mode: "async", holders };
}

/** The steps of `holders.ts`. Returns the nodes that may acknowledge commits. */
async function updateHolders(
  db: Instance,
  before: Promotion,
  standbys: Standby[],
  commitsWait: boolean,
): Promise<string[]> {
  const record = widened(before, standbys, commitsWait);
  await saveRecord(db, record);
  const wanted = acknowledgers(record, standbys);
  await changeSettings(db, { standbys: wanted.join(",") });
  if (mayNarrow(record, standbys, commitsWait) && (await hasAllCommits(db, wanted)))
    await saveRecord(db, narrowed(record, standbys));
  return wanted;
}

/** Whether one of the nodes soon has all present commits, while only these nodes can acknowledge any. */
async function hasAllCommits(db: Instance, nodes: string[]): Promise<boolean> {
  let mark = "";
  const hasArrived = async (): Promise<boolean> => {
    mark ||= await sql(
      db,
      `select pg_current_wal_flush_lsn() where current_setting('synchronous_standby_names') = ${literal(standbyNames(db, nodes))}`,
    );
    await Bun.sleep(200);
    if (mark === "") return false;
    return (
      (await sql(
        db,
        `select 1 from ${STANDBYS} and sync_state = 'quorum' and flush_lsn >= '${mark}'`,
      )) !== ""
    );
  };
  return until(hasArrived, CATCH_UP_MS);
}

/** Right after a promotion, the standbys may just not have connected yet. */
async function publishStandbys(
  db: Instance,
  standbys: Measured[],
  commitsWait: boolean,
  isFirst: boolean,
): Promise<void> {
  const [present, withoutSlots] = await Promise.all([members(), published(db, "slots-missing")]);
  const others = present.filter((node) => node !== db.node);
  const ofAll = (own: string, of: (standby: Measured) => string, absent: string | null) => [
    [db.node, own] as const,
    ...others.flatMap((name) => {
      const standby = standbys.find(({ node }) => node === name);
      const value = standby ? of(standby) : absent;
      return value === null ? [] : [[name, value] as const];
    }),
  ];
  const score = ({ node, isInSync }: Measured): string =>
    SCORES[!isInSync ? "behind" : withoutSlots.has(node) ? "withoutSlots" : "inSync"];
  // The bytes are rounded down to mebibytes, because each new value makes the cluster plan again.
  const lag = ({ isInSync, lagBytes }: Measured): string =>
    `${isInSync ? "in-sync" : "behind"} ${lagBytes - (lagBytes % MEBIBYTE)}`;
  const reader = ({ isInSync }: Measured): string => (isInSync ? "standby" : "");
  const waits = commitsWait && standbys.length === 0 && !isFirst;
  await Promise.all([
    publishFor(db, "score", ofAll(SCORES.primary, score, SCORES.never)),
    publishFor(db, "lag", ofAll(waits ? "commits-wait" : "primary", lag, "disconnected")),
    publishFor(db, "reader", ofAll("primary", reader, isFirst ? null : "")),
  ]);
}
