/** Times at which all nodes were down without having been stopped. No node could record that when it happened. */

import type { Line } from "./line.ts";
import { instancesFound, is, type LineOf } from "./line.ts";
import { type WatchdogReset, watchdogResetsOf } from "./sbd.ts";
import { isOfEngine } from "./stored-times.ts";

export interface PowerCut {
  /** When the first engine ran again. */
  atMs: number;
  /** The last sign of life of any engine before that. Null where the engines left none, as before 0.7.0. */
  silentMs: number | null;
  /** When enough nodes had met to tell that none had outlived it. */
  knownMs: number;
  /** The starts of engines that ended it. */
  starts: Line[];
  /** Of the nodes that their own watchdogs took down. */
  resets: WatchdogReset[];
}

export function powerCutsOf(lines: Line[]): PowerCut[] {
  const ofEngines = lines.filter((line) => isOfEngine(line) && !line.ofRing);
  const resets = watchdogResetsOf(lines);
  const found = [...Map.groupBy(ofEngines, ({ node }) => node).values()].flatMap((own) => [
    ...seenBy(own, resets),
  ]);
  const cuts: PowerCut[] = [];
  for (const cut of found.sort((a, b) => a.atMs - b.atMs)) {
    const last = cuts.at(-1);
    if (last !== undefined && cut.aliveMs < last.atMs) {
      last.starts.push(...cut.starts);
      last.resets.push(...cut.resets);
    } else cuts.push({ ...cut, silentMs: null });
  }
  return cuts.map((cut) => ({ ...cut, silentMs: lastSignBefore(cut, ofEngines) }));
}

function lastSignBefore({ atMs, starts }: PowerCut, ofEngines: Line[]): number | null {
  const probesMs = starts.flatMap((line) =>
    is(line, "engine-started") ? (line.event.lastAliveMs ?? []) : [],
  );
  if (probesMs.length === 0) return null;
  const lastLineMs = ofEngines.findLast((line) => line.atMs < atMs)?.atMs ?? 0;
  return Math.min(atMs, Math.max(lastLineMs, ...probesMs));
}

/**
 * A node boots without having stopped in order, and the first partition with quorum that it joins
 * runs nothing and has no engine from before. `aliveMs`: its last event before the boot.
 */
function* seenBy(
  own: Line[],
  all: WatchdogReset[],
): Iterable<Omit<PowerCut, "silentMs"> & { aliveMs: number }> {
  let boot: { start: Line; aliveMs: number } | null = null;
  let snapshot: LineOf<"snapshot"> | null = null;
  let [hasStopped, quorumOf] = [false, Infinity];
  for (const [i, line] of own.entries()) {
    if (is(line, "engine-stopped")) hasStopped = true;
    if (is(line, "snapshot")) snapshot = line;
    if (is(line, "quorum")) quorumOf = line.event.quorate ? line.event.members : Infinity;
    if (is(line, "engine-started")) {
      const before = own[i - 1];
      if (before?.stored && !hasStopped && !line.event.restarted)
        boot ??= { start: line, aliveMs: before.atMs };
      [hasStopped, quorumOf, snapshot] = [false, Infinity, null];
    }
    if (boot === null || snapshot === null || quorumOf === Infinity) continue;
    // The ring reports quorum before the engines of its members have met.
    if (snapshot.event.members.length < quorumOf && !is(line, "operation", "fencing-ended"))
      continue;
    const { start, aliveMs } = boot;
    const resets = all.filter(
      ({ node, bootMs }) => node === start.node && aliveMs < bootMs && bootMs <= start.atMs,
    );
    if (
      instancesFound(own, own.indexOf(snapshot)).length === 0 &&
      snapshot.atMs - snapshot.event.oldestMs > aliveMs
    )
      yield { atMs: start.atMs, knownMs: line.atMs, starts: [start], resets, aliveMs };
    boot = null;
  }
}
