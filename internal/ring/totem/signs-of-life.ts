/**
 * Quicker detection in a ring of muster nodes. Where every member of the ring announced itself as muster,
 * members send each other a sign of life (a merge detect of their own ring: everybody else, stock
 * Corosync too, ignores it). With `quickDetection`, who is silent for a share of the token timeout is
 * failed at once, instead of after token timeout and consensus timeout. A pause of the network then
 * gets a healthy node fenced, so it is off unless asked for. The signs are sent all the same: another
 * member may have it on, as the first release has by default.
 */
import { encodeMergeDetect } from "../wire/mod.ts";
import type { Context } from "./context.ts";
import { sendJoin } from "./gather.ts";
import type { NodeSet } from "./sets.ts";
import { giveUp, lastHeard, reportSilences } from "./silence.ts";

/** Bounds of the silence that is borne, in shares of the token timeout. */
export const SHORTEST_SHARE = 0.45;
const LONGEST_SHARE = 0.7;
/** Signs of life in the shortest silence. */
const SIGNS = 6;
/** About the pace of the default token. A longer one slows nothing: another member may not have it yet. */
const SLOWEST_MS_PER_MEMBER = 120;
/** So many times the longest gap of late is no sign of death. */
const GAP_FACTOR = 4;
const GAP_DECAY = 0.999;

function signInterval(c: Context): number {
  const byToken = (c.settings.token * SHORTEST_SHARE) / SIGNS;
  return Math.max(5, Math.min(byToken, SLOWEST_MS_PER_MEMBER * c.musterNodes.length));
}

/** How long a member may be silent before it counts as dead, in milliseconds. */
export function silenceLimit(c: Context): number {
  const { token } = c.settings;
  const measured = GAP_FACTOR * c.longestGap;
  return Math.min(token * LONGEST_SHARE, Math.max(token * SHORTEST_SHARE, measured));
}

/** All of these are our kind; with an empty set no signs are sent or expected. */
export function setMusterNodes(c: Context, musterNodes: NodeSet): void {
  c.musterNodes = musterNodes;
  c.heard.clear();
  for (const node of c.musterNodes) c.heard.set(node, c.now);
  c.signsEveryMs = signInterval(c);
  c.timers.sign = c.musterNodes.length > 1 ? c.now + c.signsEveryMs : Infinity;
}

/** A packet that this node itself has sent just now. */
export function hear(c: Context, node: number): void {
  const before = c.heard.get(node);
  if (before === undefined) return;
  c.heard.set(node, c.now);
  if (c.state !== "operational") return;
  // What is beyond the ordinary interval is lateness: the network's, the peer's or ours.
  const gap = c.now - before - signInterval(c);
  if (gap > c.longestGap) c.longestGap = gap;
}

/** Time for a sign of life, and for a look at the others'. */
export function signTimeout(c: Context): void {
  const interval = signInterval(c);
  const late = c.now - c.timers.sign;
  const before = c.timers.sign - c.signsEveryMs;
  c.timers.sign = c.now + interval;
  // The token was shortened: the others keep the former pace until they have read their files.
  if (interval < c.signsEveryMs) c.suspectFrom = c.now + SIGNS * c.signsEveryMs;
  c.signsEveryMs = interval;
  c.longestGap *= GAP_DECAY;
  // Also while a ring forms, or a lost commit token would silence all. In gather joins are the signs.
  if (c.state !== "gather") {
    c.stats.mergeDetectsSent += 1;
    c.out.broadcast(encodeMergeDetect(c.me, c.ring), "members", 1);
  } else if (c.settings.join > interval) sendJoin(c);
  if (late > interval) {
    // It was we who were not there: nobody is to blame for what we could not hear.
    for (const node of c.heard.keys()) c.heard.set(node, c.now);
    return;
  }
  if (c.now < c.suspectFrom) return;
  reportSilences(c, before);
  if (!c.settings.quickDetection) return;
  const limit = silenceLimit(c);
  const silent = c.musterNodes.filter((node) => c.now - (lastHeard(c, node) ?? c.now) > limit);
  if (silent.length === 0) return;
  c.out.log("notice", `no sign of life from node ${silent.join(" ")} for ${Math.round(limit)} ms`);
  c.stats.silenced += silent.length;
  giveUp(c, silent, "a member is silent");
}
