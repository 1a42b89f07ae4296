import { assert } from "../../../foundations/base/mod.ts";
import type { RingContact, RingQuorum } from "../../../foundations/ports/mod.ts";
import type { ResetWait } from "../../fencer/mod.ts";
import {
  LEASE_ATTRIBUTE,
  PROOF_ATTRIBUTE,
  proofIn,
  REPORT_VALID_MS,
  type WatchdogProof,
  waitAfterLossMs,
} from "../../sbd/mod.ts";
import { recordedAttribute } from "../adapters/attributes.ts";
import type { GroupMessage } from "../group/messages.ts";
import type { Parts } from "../parts.ts";
import { lastingProof } from "./lasting-proof.ts";

/** What a node has announced of its watchdog. */
interface Terms {
  leaseMs: number | null;
  proof: WatchdogProof | null;
}

type Release = Extract<GroupMessage, { kind: "remote-released" }>;

/** The wait for a remote node. */
interface RemoteWait {
  operation: string;
  /** What each member has answered. */
  answers: Map<number, { dueMs: number; isLeased: boolean | undefined }>;
}

/**
 * When another node is empty or reset for certain. The steps are those of the argument in
 * internal/safety.md. Maps are by node id.
 */
export class ResetWaits {
  readonly #parts: Parts;
  /** Each node's terms as they were when its engine was lost. */
  readonly #lastTerms = new Map<number, Terms>();
  /** When each node last came into the ring, left it, or lost its engine. */
  readonly #movedMs = new Map<number, number>();
  /** When each node last said that it obeys a fencing order. */
  readonly #obeyedMs = new Map<number, number>();
  /** The last one for each remote node, by its name. */
  readonly #remoteWaits = new Map<string, RemoteWait>();
  #quorateSinceMs = 0;
  /** What the present ring has last said about its contact with the other nodes. */
  #contact: (RingContact & { atMs: number }) | null = null;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  quorumChanged(before: RingQuorum | null, quorum: RingQuorum): void {
    const { monotonicMs } = this.#parts.now;
    this.#contact = null;
    if (before?.quorate !== true) this.#quorateSinceMs = monotonicMs;
    for (const nodeId of new Set(before?.members).symmetricDifference(new Set(quorum.members)))
      this.#movedMs.set(nodeId, monotonicMs);
  }

  answered(contact: RingContact): void {
    this.#contact = { ...contact, atMs: this.#parts.now.monotonicMs };
  }

  /** Keeps the lost node's terms, because the DC is about to delete that node's attributes. */
  engineLost(nodeId: number): void {
    this.#movedMs.set(nodeId, this.#parts.now.monotonicMs);
    this.#lastTerms.set(nodeId, this.#announcedBy(nodeId));
  }

  obeyed(nodeId: number): void {
    this.#obeyedMs.set(nodeId, this.#parts.now.monotonicMs);
  }

  termsOf(nodeId: number): Terms {
    return (
      (this.#hasEngine(nodeId) ? null : this.#lastTerms.get(nodeId)) ?? this.#announcedBy(nodeId)
    );
  }

  #announcedBy(nodeId: number): Terms {
    const read = (name: string): string | null =>
      recordedAttribute(this.#parts.cib, String(nodeId), name);
    return {
      leaseMs: Number(read(LEASE_ATTRIBUTE)) || null,
      proof: proofIn(read(PROOF_ATTRIBUTE)) ?? lastingProof(this.#parts.cib, nodeId),
    };
  }

  /** `fullMs` is the wait under the original's rules. Null where those apply. */
  begin(nodeId: number, fullMs: number): ResetWait | null {
    if (!this.#parts.lease.isInEffect) return null;
    const orderedMs = this.#parts.now.monotonicMs;
    return () => this.#state(nodeId, orderedMs, fullMs);
  }

  /** The same for a remote node. */
  beginRemote(node: string, operation: string, fullMs: number): ResetWait | null {
    if (!this.#parts.remoteLeases.isInEffect) return null;
    const wait: RemoteWait = { operation, answers: new Map() };
    const orderedMs = this.#parts.now.monotonicMs;
    this.#remoteWaits.set(node, wait);
    return () => this.#remoteState(wait, orderedMs, fullMs);
  }

  released(nodeId: number, { node, operation, dueInMs, isLeased }: Release): void {
    const wait = this.#remoteWaits.get(node);
    if (wait?.operation === operation)
      wait.answers.set(nodeId, { dueMs: this.#parts.now.monotonicMs + dueInMs, isLeased });
  }

  /** Steps 5 and 6 of "The remote node". */
  #remoteState({ answers }: RemoteWait, orderedMs: number, fullMs: number): ReturnType<ResetWait> {
    const { lease, membership, names } = this.#parts;
    if (membership.quorum?.quorate !== true || !lease.isInEffect) return "void";
    const known = new Set(answers.values().map(({ isLeased }) => isLeased));
    const leastMs = known.has(true) && !known.has(false) ? orderedMs : orderedMs + fullMs;
    const endsMs = names.configured.map(({ nodeId }) =>
      this.#hasEngine(nodeId)
        ? (answers.get(nodeId)?.dueMs ?? Infinity)
        : this.#endOfLostGrants(nodeId, fullMs),
    );
    return this.#stateAt(Math.max(leastMs, ...endsMs));
  }

  /** Nothing is known here of the remote node's watchdog, but that `fullMs` covers it. */
  #endOfLostGrants(nodeId: number, fullMs: number): number {
    const sinceMs = Math.max(this.#movedMs.get(nodeId) ?? 0, this.#quorateSinceMs);
    if (this.#isInRing(nodeId))
      return sinceMs + this.#parts.lease.lengthMs + REPORT_VALID_MS + fullMs;
    return this.#endAfterLoss(nodeId, sinceMs, { proof: null, watchdogMs: fullMs / 2, fullMs });
  }

  #hasEngine(nodeId: number): boolean {
    return this.#parts.group.members.some((member) => member.nodeId === nodeId);
  }

  #isInRing(nodeId: number): boolean {
    return this.#parts.membership.quorum?.members.includes(nodeId) === true;
  }

  #state(nodeId: number, orderedMs: number, fullMs: number): ReturnType<ResetWait> {
    const { lease, membership, now } = this.#parts;
    const obeyedMs = this.#obeyedMs.get(nodeId) ?? -Infinity;
    const { proof } = this.termsOf(nodeId);
    const resetMs = typeof proof === "number" ? proof + REPORT_VALID_MS : fullMs;
    if (obeyedMs >= orderedMs && now.monotonicMs >= obeyedMs + resetMs) return "over";
    // A DC without quorum must be free to stop its own services.
    if (membership.quorum?.quorate !== true || !lease.isInEffect) return "void";
    // An engine that is here either obeys, or joins and ends the fencing, or hangs until its node is reset and lost.
    if (this.#hasEngine(nodeId)) return "running";
    const sinceMs = Math.max(this.#movedMs.get(nodeId) ?? 0, this.#quorateSinceMs);
    const endMs = this.#isInRing(nodeId)
      ? Math.max(orderedMs, sinceMs) + fullMs
      : this.#endAfterLoss(nodeId, sinceMs, {
          proof,
          watchdogMs: this.#parts.options.watchdog!.timeoutMs,
          fullMs,
        });
    assert(endMs > sinceMs, "the wait for a watchdog ends before it has begun");
    return this.#stateAt(endMs);
  }

  #stateAt(endMs: number): ReturnType<ResetWait> {
    const { lease, now } = this.#parts;
    // Step 6: unless this ring is confirmed, a member may have gone over to the lost node.
    return now.monotonicMs >= endMs && lease.confirmedMs >= endMs - REPORT_VALID_MS
      ? "over"
      : "running";
  }

  /**
   * When the wait for a node outside the ring ends. Since `lostMs`, this side has had quorum
   * without that node.
   */
  #endAfterLoss(
    nodeId: number,
    lostMs: number,
    { proof, ...unproven }: { proof: WatchdogProof | null; watchdogMs: number; fullMs: number },
  ): number {
    if (this.#contact === null) return Infinity;
    const { lease } = this.#parts;
    const { atMs, partedMs, mergedMs } = this.#contact;
    const { leaseMs } = this.termsOf(nodeId);
    // Step 4: the lost node has not renewed its lease after this moment.
    const renewedMs = Math.max(atMs - (partedMs[nodeId] ?? mergedMs), this.#quorateSinceMs);
    // A reload may have lengthened the lease just before the loss.
    const expiredMs = renewedMs + Math.max(leaseMs ?? 0, lease.lengthMs);
    const fromMs = Math.max(lostMs, renewedMs);
    // Step 5: the rest of the lease, the watcher's trust in a report, and the watchdog.
    const waitMs = waitAfterLossMs(expiredMs - fromMs, proof, unproven);
    assert(fromMs + waitMs > expiredMs, "the wait for a watchdog ends within the lease");
    // A node that has announced no lease may follow the earlier rules.
    return fromMs + Math.max(waitMs, leaseMs === null ? unproven.fullMs : 0);
  }
}
