/** Reads how far this node's log goes, and what the others say of theirs. */
import {
  lsnNumber,
  originOf,
  type Position,
  type Promotion,
  parsePosition,
  type Situation,
  withoutData,
} from "../../internal/postgresql/mod.ts";
import { configuredNodes, members, published } from "./cluster.ts";
import { hasData, newestHistory, readControl, readMark, rewindMark } from "./data.ts";
import { type Instance, parameter } from "./instance.ts";
import { isRunning } from "./processes.ts";
import { complaintIn, localServer, psqlWords, readiness, run } from "./programs.ts";
import { restingPosition } from "./server.ts";

/** PostgreSQL's own objects have lower numbers. */
const FIRST_USER_OID = 16384;
const QUERY_MS = 30_000;

/** A server that asks for a part of the log that does not exist calls that streaming too. */
export const IS_STREAMING = `exists (select from pg_stat_wal_receiver
  where status = 'streaming' and receive_start_lsn <= pg_last_wal_replay_lsn())`;

/** The received position is null until the server first asks for more log, which it does when it has replayed all of its own. */
const PROGRESS = `select pg_is_in_recovery(), pg_last_wal_replay_lsn(), pg_last_wal_receive_lsn(), ${IS_STREAMING},
  greatest((select max(oid) from pg_database), (select max(oid) from pg_roles), (select max(oid) from pg_class)) >= ${FIRST_USER_OID}`;

export interface Progress {
  position: Position;
  replayed: number;
  /** From where it has asked for more log. */
  requested: number;
  isStreaming: boolean;
  isPrimary: boolean;
  /** See `restingPosition`. */
  isResting: boolean;
  /** Why a running server does not answer. */
  refusal: string;
}

export async function readProgress(db: Instance, record: Promotion | null): Promise<Progress> {
  const only = (kind: Position["kind"]): Progress => ({
    position: withoutData(db.node, kind, newestHistory(db)),
    replayed: 0,
    requested: 0,
    isStreaming: false,
    isPrimary: false,
    isResting: false,
    refusal: "",
  });
  if (!hasData(db)) return only("empty");
  if (!isRunning(db)) {
    const control = rewindMark(db) === "" ? await readControl(db).catch(() => null) : null;
    const position = control && (await restingPosition(db, control, record));
    return position ? { ...only("used"), position, isResting: true } : only("broken");
  }
  const connection = `${localServer(db)} replication=database`;
  const words = psqlWords(db, connection, [PROGRESS, "IDENTIFY_SYSTEM"]);
  const ask = () => run(db, words, { timeoutMs: QUERY_MS });
  let answer = await ask();
  if (answer.code !== 0 && (await readiness(db)) !== "ready") return only("starting");
  // It may just have opened.
  if (answer.code !== 0) answer = await ask();
  if (answer.code !== 0) return { ...only("broken"), refusal: complaintIn(answer.errors) };
  const [isStandby, replayed, requested, isStreaming, isUsed, system = "0", timeline, end] =
    answer.output.split(/[|\n]/);
  if (isStandby !== "t" || !requested) return { ...only("starting"), isPrimary: isStandby === "f" };
  const progress = only(isUsed === "t" ? "used" : "unused");
  const origin = originOf(readMark(db), Number(timeline), record);
  return {
    ...progress,
    position: {
      ...progress.position,
      system,
      timeline: Number(timeline),
      lsn: lsnNumber(end!),
      origin,
    },
    replayed: lsnNumber(replayed!),
    requested: lsnNumber(requested),
    isStreaming: isStreaming === "t",
  };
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
): Promise<Situation> {
  const [seen, ended, lags, present] = await Promise.all([
    published(db, "has-seen-primary"),
    published(db, "ended"),
    published(db, "lag"),
    members(),
  ]);
  const ends = [...ended.values()].flatMap((text) => {
    const [timeline, lsn] = text.split(" ").map(Number);
    return timeline === record?.timeline ? (lsn ?? []) : [];
  });
  const nodeCount = configuredNodes().length || Infinity;
  return {
    record,
    positions,
    instances: Number(parameter("CRM_meta_clone_max")) || 1,
    isRecordCurrent: seen.size > 0 || 2 * present.length > nodeCount,
    endedAt: ends.length === 0 ? null : Math.max(...ends),
    witnesses: [...lags].flatMap(([node, lag]) => (lag.startsWith("in-sync") ? node : [])),
    isSwitch: false,
    synchronous: db.synchronous,
  };
}
