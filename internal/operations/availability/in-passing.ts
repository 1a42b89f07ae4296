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

/**
 * With `changedMs`, the present nodes are asked, unless they have answered since then, or the files must have it all.
 * The result is empty if the caller may not read the record.
 */
export async function recordInPassing(period: Period, changedMs: number | null): Promise<Lanes> {
  const lanes = await unlessDenied(async () => [
    lanesIn(readMonths(period).values()),
    await latestOfAll(changedMs),
  ]);
  return clip(settled(merge(lanes ?? [])), period);
}

async function latestOfAll(changedMs: number | null): Promise<Lanes> {
  const nowMs = Date.now();
  const isNew = (ms: number): boolean => nowMs - UNSHARED_MS < ms && ms <= nowMs;
  const last = readAnswers();
  const kept = last && isNew(last.atMs) ? last : null;
  const isCurrent =
    kept !== null && kept.atMs > (changedMs ?? 0) && (kept.areAll || nowMs - kept.atMs < RETRY_MS);
  if (isCurrent || changedMs === null || !isNew(changedMs))
    return parseLanes(kept?.lanes ?? "") ?? new Map();
  const period = { fromMs: rounded(nowMs - 86_400_000), toMs: rounded(nowMs) };
  const [{ lanes: others, unanswered }, own] = await Promise.all([
    askOthers(period, { withLatest: true, mayEndEarly: true }, await otherMembers(PEER_MS, true)),
    latestSinceLastEvent(),
  ]);
  const lanes = clip(merge([lanesIn([own]), others]), period);
  keepAnswers({ atMs: nowMs, areAll: unanswered.length === 0, lanes: printLanes(lanes) });
  return lanes;
}

async function unlessDenied<T>(work: () => Promise<T>): Promise<T | null> {
  try {
    return await work();
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "EACCES") return null;
    throw error;
  }
}
