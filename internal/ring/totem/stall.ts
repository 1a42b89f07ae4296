/**
 * A damaged token or frame can leave a ring whose token turns while nothing gets done: a window that
 * looks full, a recovery or a synchronization that waits for a frame that never comes. No timer of
 * totem notices that. A new ring starts afresh.
 */
import type { Token } from "../wire/mod.ts";
import type { Context } from "./context.ts";
import { enterGather } from "./gather.ts";
import { restoreOldRing } from "./recovery.ts";

/** So many visits in vain, besides the time: a token that was merely late is no stall. */
const VISITS = 10;

/** At each visit of the token; true when the ring was given up. */
export function gatherIfStalled(c: Context, token: Token, backlog: number): boolean {
  const waits =
    c.state === "recovery" ||
    backlog > 0 ||
    token.aru !== token.seq ||
    c.source.synchronizing === true;
  const { stall } = c;
  if (!waits || token.aru !== stall.aru || c.ring !== stall.ring) {
    stall.aru = token.aru;
    stall.ring = c.ring;
    stall.since = c.now;
    stall.visits = 0;
    return false;
  }
  stall.visits += 1;
  const { token: tokenMs, consensus, failRecv, syncWaitMs = 0 } = c.settings;
  // A member that gets no frames must have the time to notice it and leave.
  const visits = token.aruAddr === 0 ? VISITS : 2 * failRecv;
  const limitMs = 2 * (tokenMs + consensus) + (c.source.synchronizing === true ? syncWaitMs : 0);
  if (stall.visits < visits || c.now - stall.since < limitMs) return false;
  c.out.log(
    "warning",
    "The token circulates but no message is delivered, forming new configuration",
  );
  if (c.state === "recovery") restoreOldRing(c);
  enterGather(c, "the ring has stalled");
  return true;
}
