/** What the primary does at each monitor: it lets the standbys in, measures their lag, and records which of them hold commits. */
import { acknowledgers, type Standby } from "../holders.ts";
import { listOf, type Promotion } from "../record.ts";
import { stayingSlots } from "../slots.ts";
import { admitRole, createRole } from "./access.ts";
import {
  forgetOrder,
  publish,
  published,
  publishFor,
  readRecord,
  SCORES,
  setState,
} from "./attributes.ts";
import { chooseStandbys, standbySenders, vouch } from "./commits.ts";
import { writeMark } from "./data.ts";
import { type Instance, tolerate } from "./instance.ts";
import type { Sending, Survey } from "./ports.ts";
import { commonRemarks, publishRemarks } from "./remarks.ts";
import { settingsFile } from "./settings.ts";
import { leadSlots, lostSlots } from "./slots.ts";

const MEBIBYTE = 2 ** 20;
/** A standby may replay this many monitors late, as it does while a long query of a reader holds it up. */
const REPLAY_MONITORS = 12;

type Measured = Standby & { lagBytes: number };

/** A step that fails, as all that write do on a full disk, keeps none of the others from being tried. */
export async function lead(db: Instance, survey: Survey, sending: Sending): Promise<void> {
  const earlier = db.notes.get("positions");
  const isFirst = earlier.length === 0;
  db.notes.set("positions", [...earlier, sending.flushed].slice(-REPLAY_MONITORS));
  if (isFirst) await forgetOrder(db, "promote", db.node);
  // pg_rewind sees a new timeline only after a checkpoint. But during one, the server lets no waiting commit go, so a primary
  // that may go on alone does that first.
  if (earlier.length === (db.synchronous === "when-possible" ? 1 : 0)) db.local.beginCheckpoint();
  await tolerate(db, createRole(db));
  if (await tolerate(db, admitRole(db))) db.server.signal("reload");
  const standbys = measure(sending, earlier);
  const overridden = overriddenSetting(db, survey);
  const saved = await recordOfRunning(db, survey.system, sending.timeline);
  const record = await chooseStandbys(db, saved, sending, standbys, overridden === "");
  await tolerate(db, writeMark(db, { role: "leads", timeline: record.timeline }));
  await tolerate(db, leadSlots(db, survey, standbys, acknowledgers(record, standbys)));
  await vouch(db, record, standbys);
  // Right after a promotion, the standbys may just not have connected yet.
  const waits =
    db.synchronous !== "never" && overridden === "" && standbys.length === 0 && !isFirst;
  const ownLag = db.notes.get("alone") ? "alone" : waits ? "commits-wait" : "primary";
  // Only a standby that could take over counts as in sync.
  const mayTakeOver = db.synchronous !== "when-possible" || record.mode === "sync";
  const told = standbys.map((each) => ({ ...each, isInSync: each.isInSync && mayTakeOver }));
  await Promise.all([
    publish(db, "position", `${record.timeline} primary`),
    publish(db, "has-seen-primary", "yes"),
    setState(db, null),
    publishStandbys(db, told, ownLag, isFirst),
  ]);
  await publishRemarks(db, {
    ...(await commonRemarks(db, survey)),
    "not-synchronous": overridden,
    "slots-lost": lostSlots(db, survey.slots).join(","),
    "slots-stay": stayingSlots(survey.slots).join(","),
  });
}

/** A standby is in sync if it has all that the primary had at the last monitor, and does not replay too late. */
function measure(sending: Sending, earlier: number[]): Measured[] {
  const leastFlushed = earlier.at(-1) ?? sending.flushed - MEBIBYTE;
  const leastReplayed = earlier.at(-REPLAY_MONITORS) ?? 0;
  return [...Map.groupBy(standbySenders(sending), ({ name }) => name)].map(([node, [best]]) => {
    const { isStreaming, flushed, replayed } = best!;
    return {
      node,
      isInSync: isStreaming && flushed >= leastFlushed && (replayed ?? 0) >= leastReplayed,
      lagBytes: Math.max(0, sending.flushed - flushed),
    };
  });
}

/** The setting by which the administrator keeps commits from waiting for our standbys. ALTER SYSTEM overrides our file. */
function overriddenSetting(db: Instance, { namesFrom, synchronousCommit }: Survey): string {
  if (db.synchronous === "never") return "";
  if (namesFrom !== settingsFile(db)) return "synchronous_standby_names";
  return ["on", "remote_apply"].includes(synchronousCommit) ? "" : "synchronous_commit";
}

async function recordOfRunning(db: Instance, system: string, timeline: number): Promise<Promotion> {
  const record = await readRecord(db);
  if (record?.system === system && record.timeline === timeline && record.primary === db.node)
    return record;
  // An old copy of the configuration was loaded, so nothing is known of earlier promotions.
  const holders = listOf(db.notes.get("standbys"));
  return { system, timeline, primary: db.node, unproven: timeline, mode: "async", holders };
}

async function publishStandbys(
  db: Instance,
  standbys: Measured[],
  ownLag: "primary" | "alone" | "commits-wait",
  isFirst: boolean,
): Promise<void> {
  const [present, withoutSlots] = await Promise.all([
    db.cluster.members(),
    published(db, "slots-missing"),
  ]);
  const others = present.map(({ name }) => name).filter((name) => name !== db.node);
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
  await Promise.all([
    publishFor(db, "score", ofAll(SCORES.primary, score, SCORES.never)),
    publishFor(db, "lag", ofAll(ownLag, lag, "disconnected")),
    publishFor(db, "reader", ofAll("primary", reader, isFirst ? null : "")),
  ]);
}
