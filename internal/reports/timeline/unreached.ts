/** The times in which an address ran, but the other nodes could not reach it. */
import { REACH_TIMEOUT_MS } from "../../engine/health/mod.ts";
import type { Facts } from "./facts.ts";
import type { Gap } from "./gaps.ts";
import { is } from "./line.ts";

/** With `doubted`, those for which there is only one node's word. */
export function unreachedTimes(facts: Facts, wanted: "lost" | "doubted" = "lost"): Gap[] {
  const changes = facts.lines.filter((line) => is(line, "reach-changed"));
  return changes.flatMap((line, at): Gap | [] => {
    const { resource, node, state } = line.event;
    if (state !== wanted) return [];
    const own = facts.operations.filter((each) => each.resource === resource && each.node === node);
    const upMs = own.findLast(({ task, atMs }) => task === "start" && atMs <= line.atMs)?.atMs ?? 0;
    const loss = facts.losses.find((each) => each.node === node && each.atMs > line.atMs);
    // A node that has fallen silent is an outage of its own kind.
    if (loss !== undefined && loss.silentMs < line.atMs) return [];
    const next = changes.find((each, i) => i > at && each.event.resource === resource);
    const toMs = Math.min(
      next?.atMs ?? Infinity,
      own.find(({ task, atMs }) => task === "stop" && atMs > line.atMs)?.atMs ?? Infinity,
      loss?.atMs ?? Infinity,
      facts.powerCuts.find(({ knownMs }) => knownMs > line.atMs)?.knownMs ?? Infinity,
    );
    const fromMs = Math.max(upMs, line.atMs - REACH_TIMEOUT_MS);
    const gap = { resource, promoted: false, node, upMs, fromMs };
    const end = toMs === Infinity ? { toMs: null, after: null } : { toMs, after: node };
    return { ...gap, ...end, ending: { how: "reach", line } };
  });
}
