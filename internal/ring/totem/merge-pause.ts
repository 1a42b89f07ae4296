/**
 * A node that some members hear and others don't, or that hears nobody, draws the ring into one gather
 * after another, each as long as the consensus timeout. Nothing would be delivered, not even the request
 * to fence it. So after a merge that failed the ring works for a while before it tries again.
 */
import type { Context } from "./context.ts";
import { minus } from "./sets.ts";

/** Just before the new ring replaces the old one. */
export function noteFailedMerges(c: Context): void {
  for (const [node, pause] of c.mergePauses) {
    if (pause.until <= c.now || c.newMembers.includes(node)) c.mergePauses.delete(node);
  }
  const until = c.now + c.settings.token + c.settings.consensus;
  for (const node of minus(minus(c.procs, c.newMembers), c.members)) {
    c.mergePauses.set(node, { until, joins: tookPart(c, node) });
    c.out.log(
      "warning",
      `Node ${node} could not join: not all members reach it in both directions`,
    );
  }
  c.joinsHeard.clear();
}

/** Joins at the very start or end of our attempt belong to another one, which only touched ours. */
function tookPart(c: Context, node: number): boolean {
  const heard = c.joinsHeard.get(node);
  return heard !== undefined && heard.last - heard.first >= c.settings.consensus / 4;
}

/**
 * A join still counts from a node that took no part in the failed attempt: it hears us now, or its own
 * pause is over. Else rings could take turns at ignoring each other for ever.
 */
export function mergePaused(c: Context, node: number, packet: "join" | "other"): boolean {
  const pause = c.mergePauses.get(node);
  return pause !== undefined && c.now < pause.until && (packet === "other" || pause.joins);
}
