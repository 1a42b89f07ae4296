/** The tokens that set up a new ring: the commit token, and the first regular one. */
import { type CommitToken, encodeCommitToken, encodeToken, type Token } from "../wire/mod.ts";
import { armRetransmit, armToken, type Context, sendToken, successor } from "./context.ts";

export function sendCommitToken(c: Context, token: CommitToken): void {
  token.tokenSeq = (token.tokenSeq + 1) >>> 0;
  token.nodeId = c.me;
  sendToken(c, successor(token.nodeIds, c.me), encodeCommitToken(token));
}

export function sendFirstToken(c: Context): void {
  const token: Token = {
    nodeId: c.me,
    seq: 0,
    tokenSeq: 0,
    aru: 0xffffffff,
    aruAddr: c.me,
    ring: c.ring,
    backlog: 0,
    fcc: 0,
    retransFlag: c.toReoriginate.length > 0 ? 1 : 0,
    rtr: [],
  };
  c.setRetransFlag = token.retransFlag === 1;
  sendToken(c, successor(c.newMembers, c.me), encodeToken(token));
  armToken(c);
  armRetransmit(c);
}
