/** What this node has seen since it last added to its files. */

import { statSync } from "node:fs";
import { join } from "node:path";
import { callersReadAccess } from "../../command-support/cluster/mod.ts";
import { lastProbeMs } from "../../host/engine/mod.ts";
import { disk } from "../../host/files/mod.ts";
import { Paths, underRoot } from "../../host/os/mod.ts";
import {
  clip,
  type Lanes,
  merge,
  observe,
  printLanes,
  settled,
  type Witness,
} from "../../reports/availability/mod.ts";
import type { Overview } from "../../reports/status/mod.ts";
import { timelineFactsOf } from "../../reports/timeline/mod.ts";
import { engineName, type Logged, readLogs, recentPart } from "../incident/mod.ts";
import { keepLatest, lanesIn, type Period, readLatest, readMonths, readPosition } from "./files.ts";

/** The cause of an outage can be this much older than the outage. */
const LEAD_MS = 600_000;
const DAY_MS = 86_400_000;

/** From when on the events are needed. */
function unkeptSinceMs(): number {
  return Math.min(Date.now(), readPosition()?.atMs ?? Date.now() - DAY_MS) - LEAD_MS;
}

function witnessOf({ part, facts }: Logged, isRunning: boolean): Witness {
  const aliveMs = isRunning ? facts.nowMs : (lastProbeMs(underRoot(Paths.eventFolder)) ?? 0);
  return { records: part, facts, aliveMs, present: null };
}

/** With the scheduler's inputs, which tell the causes, and without secrets. */
export async function thoroughWitness(): Promise<Witness> {
  const isRunning = (await engineName()) !== null;
  const nowMs = Date.now();
  const part = await recentPart(unkeptSinceMs());
  return witnessOf({ part, facts: timelineFactsOf([part], nowMs) }, isRunning);
}

export function latestLanes(witness: Witness): Lanes {
  return observe(witness, readPosition(), witness.facts.nowMs).lanes;
}

/**
 * {@link latestLanes} as they were when this node was first asked after its last event. After a fault, the status of
 * every node asks, and each answer would cost a second of processor time.
 */
export async function latestSinceLastEvent(): Promise<string> {
  const events = stateOfEvents();
  const kept = readLatest();
  if (kept?.events === events) return kept.lanes;
  const lanes = printLanes(latestLanes(await thoroughWitness()));
  keepLatest({ events, lanes });
  return lanes;
}

function stateOfEvents(): string {
  const folder = underRoot(Paths.eventFolder);
  const files = disk.list(folder).filter((name) => name.endsWith(".jsonl"));
  const stats = files.sort().map((name) => statSync(join(folder, name), { throwIfNoEntry: false }));
  return stats.map((each) => `${each?.size} ${each?.mtimeMs}`).join();
}

/** For figures that are read often, so it asks no other node. Its causes may hold secrets. Null if the caller may not read the record. */
export async function quickLanes(
  { seenFrom, engine }: Overview,
  period: Period,
): Promise<Lanes | null> {
  if (engine === "hidden" || (await callersReadAccess()) === "partial") return null;
  try {
    const logged = await readLogs(seenFrom, unkeptSinceMs());
    const latest = logged === null ? [] : [latestLanes(witnessOf(logged, engine === "running"))];
    // Only the files have what the other nodes saw.
    return clip(merge([settled(lanesIn(readMonths(period).values())), ...latest]), period);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "EACCES") return null;
    throw error;
  }
}
