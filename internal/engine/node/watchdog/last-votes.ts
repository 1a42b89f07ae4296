import { historiesOf, propertiesOf, statesOf, stepDownOf } from "../../../foundations/cib/mod.ts";
import type { RingContact } from "../../../foundations/ports/mod.ts";
import {
  findNodeState,
  isUnderWay,
  leftRunning,
  stopsWithoutQuorum,
} from "../../controller/mod.ts";
import type { Parts } from "../parts.ts";

/** A ring that outlives its engine for this long is staying after all. */
const RING_FOLLOWS_MS = 30_000;
/**
 * Services that nobody has worked on for this long are not going to be stopped, as in maintenance.
 */
const QUIET_MS = 10_000;

/**
 * Keeps an orderly shutdown from getting a node reset. If the nodes that leave take the quorum along, the DC
 * stops all services first, and those nodes keep their votes meanwhile. `shutdown-escalation` limits that.
 */
export class LastVotes {
  readonly #parts: Parts;
  /** The members whose rings end after their engines, each with when its engine was last there. */
  readonly #leaving = new Map<number, number>();
  #answer: RingContact | null = null;
  #endsQuorum = false;
  #workedMs = 0;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  get leaving(): number[] {
    return [...this.#leaving.keys()];
  }

  /**
   * The DC is to decide as if quorum were lost already, and to stop everything: the watchdog would
   * spare no frozen or demoted service.
   */
  get endsQuorum(): boolean {
    return this.#endsQuorum;
  }

  announced(nodeId: number): void {
    const { lease, now } = this.#parts;
    this.#leaving.set(nodeId, now.monotonicMs);
    this.#workedMs = now.monotonicMs;
    lease.ask();
  }

  /**
   * To be called when the members have agreed. A node whose engine is back has been restarted, and
   * is no longer leaving.
   */
  agreed(): void {
    for (const [nodeId, { stopping }] of this.#parts.group.offers())
      if (!stopping) this.#leaving.delete(nodeId);
    this.tick();
  }

  answered(contact: RingContact): void {
    this.#answer = contact;
    const stops = (): boolean =>
      stopsWithoutQuorum(propertiesOf(this.#parts).get("no-quorum-policy"));
    this.#setEndsQuorum(this.#leaving.size > 0 && !contact.keepsQuorum && stops());
  }

  tick(): void {
    const { cib, group, membership, now } = this.#parts;
    for (const [nodeId, seenMs] of this.#leaving) {
      if (group.members.some((member) => member.nodeId === nodeId))
        this.#leaving.set(nodeId, now.monotonicMs);
      else if (
        !membership.quorum?.members.includes(nodeId) ||
        now.monotonicMs - seenMs > RING_FOLLOWS_MS
      )
        this.#leaving.delete(nodeId);
    }
    if (this.#leaving.size === 0) return this.#setEndsQuorum(false);
    const isWorking = statesOf(cib)
      .flatMap((state) => historiesOf(state))
      .some((history) => isUnderWay(history) || history.elements().some((op) => stepDownOf(op)));
    if (isWorking) this.#workedMs = now.monotonicMs;
  }

  #setEndsQuorum(endsQuorum: boolean): void {
    if (endsQuorum === this.#endsQuorum) return;
    this.#endsQuorum = endsQuorum;
    const { effects } = this.#parts;
    if (endsQuorum)
      effects.log(
        "notice",
        "The nodes that are shutting down take the quorum along, so all services are stopped first",
      );
    effects.toController({ type: "timer", id: "recheck" });
  }

  /** Whether another node still needs the vote of this one, which is free to go otherwise. */
  get isNeeded(): boolean {
    const { cib, group, membership, now, options } = this.#parts;
    if (!this.#leaving.has(options.nodeId) || membership.quorum?.quorate !== true) return false;
    if (now.monotonicMs - this.#workedMs > QUIET_MS) return false;
    const mayEndQuorum = this.#endsQuorum || this.#answer?.leaving.join() !== this.leaving.join();
    return (
      mayEndQuorum &&
      group.members.some(({ nodeId }) => leftRunning(findNodeState(cib, String(nodeId))))
    );
  }
}
