/**
 * Packets that parse, but that no ring member would send. Without a key anybody can send them, and
 * what they say would stay in the ring's state long after the sender has gone.
 */
import { type CommitToken, type Join, LEAVE_NODE_ID, type Token } from "../wire/mod.ts";
import type { Context } from "./context.ts";
import { seqDistance } from "./seq.ts";
import { minus, type NodeSet, union } from "./sets.ts";
import { SORT_QUEUE_ENTRIES } from "./sort-queue.ts";

/** Ring numbers grow by four with each ring: a jump of more than this is not believed at once. */
const RING_JUMP_MAX = 2 ** 24;
/** Nor ever one beyond this. It is far below 2^53, so every number that we take is exact. */
const RING_SEQ_MAX = 1e15;
/** The most that a node starts with: low enough for the others to believe it and all that follow. */
export const STORED_RING_SEQ_MAX = RING_SEQ_MAX / 10;

/** Nodes that only the others know of, as while a new corosync.conf is on its way. */
const UNLISTED_MAX = 32;

/** A node that we could answer. */
export function knownSender(c: Context, from: number): boolean {
  return from !== 0 && (c.settings.listed?.includes(from) !== false || c.members.includes(from));
}

export function plausibleJoin(c: Context, join: Join): boolean {
  const leaves = join.nodeId === LEAVE_NODE_ID;
  const signed = leaves
    ? join.failed.includes(join.from)
    : join.nodeId === join.from && join.procs.includes(join.from);
  return (
    signed &&
    knownSender(c, join.from) &&
    isNodeSet(join.procs) &&
    isNodeSet(join.failed) &&
    fits(c, join) &&
    believedRingSeq(c, join)
  );
}

/** Every node that a join names goes into ours; with too many nobody could read those, not even we. */
function fits(c: Context, join: Join): boolean {
  const own = union(c.procs, c.failed);
  const all = union(union(own, join.procs), join.failed);
  const unlisted = (ids: NodeSet): number => minus(ids, c.settings.listed ?? []).length;
  return all === own || unlisted(all) <= Math.max(unlisted(own), UNLISTED_MAX);
}

function isNodeSet(ids: NodeSet): boolean {
  return !ids.includes(0) && new Set(ids).size === ids.length;
}

function nearRingSeq(c: Context, seq: number): boolean {
  return seq - c.ringSeqSeen <= RING_JUMP_MAX && seq < 2 * RING_SEQ_MAX;
}

/** A new node must be able to join an old cluster: a far number counts when a stranger insists on it. */
function believedRingSeq(c: Context, { from, ringSeq }: Join): boolean {
  if (nearRingSeq(c, ringSeq)) return true;
  const { token, consensus } = c.settings;
  const far = c.farRingSeq;
  if (far === null || c.now - far.since > token + consensus) {
    c.farRingSeq = { seq: ringSeq, since: c.now };
    c.out.log(
      "warning",
      `Ignoring the implausible ring id ${BigInt(ringSeq)} from node ${from}: this node has ${c.ring.seq}`,
    );
    return false;
  }
  if (ringSeq > RING_SEQ_MAX || c.members.includes(from)) return false;
  return Math.abs(ringSeq - far.seq) <= RING_JUMP_MAX && c.now - far.since >= consensus / 4;
}

export function plausibleCommitToken(c: Context, token: CommitToken): boolean {
  const { nodeIds, ring } = token;
  return isNodeSet(nodeIds) && nodeIds.includes(ring.rep) && nearRingSeq(c, ring.seq);
}

/** Of a token of our ring. Flow control keeps its numbers within one sort queue of ours. */
export function plausibleToken(c: Context, token: Token): boolean {
  const within = (from: number, to: number): boolean =>
    seqDistance(from, to) >= 0 && seqDistance(from, to) <= SORT_QUEUE_ENTRIES;
  return (
    within(c.lastTokenSeqNumber, token.seq) &&
    within(token.aru, token.seq) &&
    within(c.tokenSeq, token.tokenSeq) &&
    (token.aruAddr === 0 || c.newMembers.includes(token.aruAddr))
  );
}
