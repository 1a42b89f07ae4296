/** Reads how far this node's log goes, and what the others say of theirs. */
import type { Situation } from "../election.ts";
import { type Mark, originOf } from "../origin.ts";
import { type Position, parsePosition, withoutData } from "../position.ts";
import type { Promotion } from "../record.ts";
import { published } from "./attributes.ts";
import { hasData, newestHistory, readMark, rewindMark } from "./data.ts";
import type { Instance } from "./instance.ts";
import { type Identity, QueryFailure, type Replay } from "./ports.ts";
import { restingPosition } from "./server.ts";

export interface Progress {
  position: Position;
  /** Null unless the server is a standby that has read all of its own log. */
  replay: (Replay & { requested: number }) | null;
  /** resting: see `restingPosition`. silent: it runs, and does not answer. */
  server?: "primary" | "resting" | "silent";
  /** Why a server that works turns the question down. */
  refusal?: string;
}

export async function readProgress(db: Instance, record: Promotion | null): Promise<Progress> {
  const only = (kind: Position["kind"]): Progress => ({
    position: withoutData(db.node, kind, newestHistory(db)),
    replay: null,
  });
  if (!hasData(db)) return only("empty");
  const state = db.server.state();
  if (state === "absent") {
    const control = rewindMark(db) === "" ? await db.programs.control().catch(() => null) : null;
    const position = control && (await restingPosition(db, control, record));
    return position ? { position, replay: null, server: "resting" } : only("broken");
  }
  const silent: Progress = { ...only("starting"), server: "silent" };
  if (state === "stopped") return silent;
  let answer = await ask(db);
  if (answer instanceof QueryFailure && answer.kind !== "silent") {
    if ((await db.local.readiness()) !== "ready") return only("starting");
    // It may just have opened.
    answer = await ask(db);
  }
  if (answer instanceof QueryFailure)
    return answer.kind === "silent" ? silent : { ...only("broken"), refusal: answer.message };
  const { system, timeline, lsn, isUsed, replay } = answer;
  if (replay === null) return { ...only("starting"), server: "primary" };
  if (replay.requested === null) return only("starting");
  const origin = originOf(markOfStream(db, record, replay) ?? readMark(db), timeline, record);
  return {
    position: { ...only(isUsed ? "used" : "unused").position, system, timeline, lsn, origin },
    replay: { ...replay, requested: replay.requested },
  };
}

/**
 * The mark that is due to a standby which streams from the recorded primary, or null. Its own can be older: in maintenance, it
 * hears of no promotion, and follows a restarted primary onto the next timeline by itself. 0.5.0 has left no mark at all.
 */
export function markOfStream(db: Instance, record: Promotion | null, replay: Replay): Mark | null {
  if (record?.primary !== db.notes.get("upstream") || record.timeline !== replay.streams)
    return null;
  const mark: Mark = { node: db.node, role: "follows", timeline: record.timeline };
  return (readMark(db) ?? mark).role === "follows" ? mark : null;
}

function ask(db: Instance): Promise<Identity | QueryFailure> {
  return db.local.identity().catch(asAnswer);
}

/** For a caller that tells the kinds of failure apart. */
export function asAnswer(error: unknown): QueryFailure {
  if (error instanceof QueryFailure) return error;
  throw error;
}

/** Those that were read after the last promotion. A `position` may be outdated, while a `vote` was read for the coming promotion. */
export async function positionsOf(
  db: Instance,
  attribute: "position" | "vote",
  record: Promotion | null,
): Promise<Position[]> {
  return [...(await published(db, attribute))]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .flatMap(([node, text]) => parsePosition(node, text, record?.timeline ?? 0) ?? []);
}

export async function readSituation(
  db: Instance,
  record: Promotion | null,
  positions: Position[],
): Promise<Situation & { hasEnoughEngines: boolean }> {
  const [seen, ended, witnesses, engines] = await Promise.all([
    published(db, "has-seen-primary"),
    published(db, "ended"),
    readWitnesses(db),
    readEngines(db, record),
  ]);
  // Only an instance that still runs cannot have missed a later promotion. A primary that was cut off has also told its lost
  // standbys, and that value outlasts its own stop.
  const ends = positions.flatMap(({ node }) => {
    const [timeline, lsn] = ended.get(node)?.split(" ").map(Number) ?? [];
    return timeline === record?.timeline ? (lsn ?? []) : [];
  });
  return {
    record,
    positions,
    instances: db.instances,
    isRecordCurrent: seen.size > 0 || engines.areMajority,
    awaitedEngines: engines.awaited,
    hasEnoughEngines: engines.areEnough,
    endedAt: ends.length === 0 ? null : Math.max(...ends),
    witnesses,
    isSwitch: false,
    synchronous: db.synchronous,
  };
}

/**
 * Only a node with an engine has the record. One that is there only for its vote, and never runs the database, counts like the
 * arbitrator of a pair: a promotion can do without its engine. For `awaited`, see `Situation.awaitedEngines`.
 */
export async function readEngines(
  { cluster, instances }: Instance,
  record: Promotion | null,
): Promise<{ areMajority: boolean; areEnough: boolean; awaited: string[] }> {
  const members = await cluster.members();
  const without = members.flatMap(({ name, hasEngine }) => (hasEngine ? [] : name));
  const nodeCount = cluster.configuredNodes().length || Infinity;
  const stopped = without.filter(
    (node) => instances >= nodeCount || record?.holders.includes(node),
  );
  const areEnough = 2 * (members.length - stopped.length) >= nodeCount;
  return {
    areMajority: 2 * (members.length - without.length) > nodeCount,
    areEnough,
    awaited: areEnough ? [] : stopped,
  };
}

async function readWitnesses(db: Instance): Promise<string[]> {
  if (db.synchronous === "when-possible") return [...(await published(db, "vouched")).keys()];
  const lags = [...(await published(db, "lag"))];
  return lags.flatMap(([node, lag]) => (lag.startsWith("in-sync") ? node : []));
}
