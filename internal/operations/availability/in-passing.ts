/**
 * The record for the status and the timeline. Each node needs most of a second to tell what it has not stored yet, and
 * the status is asked often. So the answers are kept until something happens again.
 */
import {
  clip,
  type Lanes,
  merge,
  parseLanes,
  printLanes,
  rounded,
  settled,
} from "../../reports/availability/mod.ts";
import { otherMembers } from "../incident/mod.ts";
import { askOthers } from "./exchange.ts";
import { keepAnswers, lanesIn, type Period, readAnswers, readMonths } from "./files.ts";
import { latestSinceLastEvent } from "./own.ts";

/** Whoever has asked for something else does not wait longer for the record. */
const PEER_MS = 5_000;
/** A node that has not answered is asked again after this time. A slow one has its answer ready by then. */
const RETRY_MS = 10_000;
/** Within two rounds of upkeep, the files of every node have what any node has seen. */
const UNSHARED_MS = 2_100_000;

interface Told {
  lanes: Lanes;
  /** The nodes that have not answered in time. One of them may know that an outage was longer. */
  unanswered: string[];
}

/**
 * With `changedMs`, the present nodes are asked, unless they have answered since then, or the files must have it all.
 * The result is empty if the caller may not read the record.
 */
export async function recordInPassing(period: Period, changedMs: number | null): Promise<Told> {
  const told = await unlessDenied(async () => {
    const stored = lanesIn(readMonths(period).values());
    const { lanes, unanswered } = await latestOfAll(changedMs);
    return { lanes: clip(settled(merge([stored, lanes])), period), unanswered };
  });
  return told ?? { lanes: new Map(), unanswered: [] };
}

async function latestOfAll(changedMs: number | null): Promise<Told> {
  const nowMs = Date.now();
  const isNew = (ms: number): boolean => nowMs - UNSHARED_MS < ms && ms <= nowMs;
  const last = readAnswers();
  const kept = last && isNew(last.atMs) ? last : null;
  const isCurrent =
    kept !== null &&
    kept.atMs > (changedMs ?? 0) &&
    (kept.unanswered.length === 0 || nowMs - kept.atMs < RETRY_MS);
  if (isCurrent || changedMs === null || !isNew(changedMs))
    return {
      lanes: parseLanes(kept?.lanes ?? "") ?? new Map(),
      unanswered: kept?.unanswered ?? [],
    };
  const period = { fromMs: rounded(nowMs - 86_400_000), toMs: rounded(nowMs) };
  const [others, own] = await Promise.all([
    askOthers(period, { withLatest: true, mayEndEarly: true }, await otherMembers(PEER_MS, true)),
    latestSinceLastEvent(),
  ]);
  const lanes = clip(merge([lanesIn([own]), others.lanes]), period);
  const unanswered = others.unanswered.map(({ node }) => node);
  keepAnswers({ atMs: nowMs, unanswered, lanes: printLanes(lanes) });
  return { lanes, unanswered };
}

async function unlessDenied<T>(work: () => Promise<T>): Promise<T | null> {
  try {
    return await work();
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "EACCES") return null;
    throw error;
  }
}
