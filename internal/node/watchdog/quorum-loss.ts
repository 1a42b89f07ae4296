import { assert } from "../../base/mod.ts";
import { propertiesOf } from "../../cib/mod.ts";
import { findNodeState, isZero, leftWithServices, nodeStatePath } from "../../controller/mod.ts";
import type { Element } from "../../xml/mod.ts";
import type { Parts } from "../parts.ts";

/**
 * An administrator's word that a node is off holds this long without quorum. Later, somebody may
 * have powered it on.
 */
const CONFIRMATION_MS = 600_000;

/**
 * A node that outlives its quorum forgets what a reset would have made it forget. This is step 7 of
 * the argument in internal/README.md.
 */
export class QuorumLoss {
  /**
   * The states that were deleted since the quorum was lost, by node id. They tell what was left
   * running there.
   */
  readonly forgotten = new Map<number, Element>();
  readonly #parts: Parts;
  /** When each node was confirmed to be off since the quorum was lost, by name. */
  readonly #confirmedMs = new Map<string, number>();
  /**
   * The lease's last confirmed moment when this node last began a new run, so that one loss of
   * quorum begins only one.
   */
  #endedMs = -Infinity;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /**
   * How long the DC waits for the engine of an unseen node whose ring runs; undefined: as configured. Every loss of quorum
   * makes such a node unseen again, and nothing starts until it is fenced. Waiting for its watchdog
   * does that node no harm, but a fence device would restart it whenever it is slow to boot.
   */
  get pendingMs(): number | undefined {
    const { cib, lease, membership } = this.#parts;
    if (membership.quorum?.quorate !== true) return undefined;
    const properties = propertiesOf(this.#parts);
    if (!lease.isInEffect || properties.configured("node-pending-timeout") !== undefined)
      return undefined;
    const resources = cib.first("configuration")?.first("resources");
    const hasDevice = ["primitive", "template"]
      .flatMap((kind) => resources?.descendants(kind) ?? [])
      .some((each) => each.get("class") === "stonith" && each.get("type") !== "fence_watchdog");
    return hasDevice ? undefined : Math.max(1_000, properties.get("dc-deadtime"));
  }

  confirmedByHand(name: string): void {
    if (this.#parts.lease.isInEffect) this.#confirmedMs.set(name, this.#parts.now.monotonicMs);
  }

  /** To be called each time that the watchdog is due to be fed. */
  tick(): void {
    const { executor, fencer, group, lease } = this.#parts;
    if (!lease.isInEffect || !group.synced) return;
    if (!this.#mayCountAsFenced) {
      this.#confirmedMs.clear();
      return this.forgotten.clear();
    }
    fencer.forgetUnrecorded();
    this.#forgetAbsentNodes();
    if (this.#endedMs === lease.confirmedMs || lease.doubt() !== null) return;
    assert(executor.local.services.length === 0, "a new run begins while a service runs");
    this.#endedMs = lease.confirmedMs;
    group.lineage.beginRun();
  }

  /**
   * Whether the other side may have fenced this node. The time counts too, because a ring that
   * stands still reports no loss of quorum.
   */
  get #mayCountAsFenced(): boolean {
    const { lease, membership, now, options } = this.#parts;
    const dueMs = lease.confirmedMs + lease.lengthMs + options.watchdog!.timeoutMs;
    return membership.quorum?.quorate !== true || (dueMs > -Infinity && now.monotonicMs > dueMs);
  }

  /**
   * Forgets that absent nodes were down, since they may have come up on the other side. They are
   * then fenced as unseen. A node that is expected as a member is fenced anyway.
   */
  #forgetAbsentNodes(): void {
    const { changes, cib, group, leadership, membership, names, now } = this.#parts;
    for (const node of names.configured) {
      const state = findNodeState(cib, node.uuid);
      if (state?.get("expected") === "member" && !isZero(state.get("crmd")))
        this.#confirmedMs.delete(node.name);
      if (state === null || state.get("expected") === "member") continue;
      if (membership.quorum?.members.includes(node.nodeId)) continue;
      if (now.monotonicMs - (this.#confirmedMs.get(node.name) ?? -Infinity) < CONFIRMATION_MS)
        continue;
      // Only this state tells that its watchdog is off, so that no wait fences it.
      if (leftWithServices(cib, node.name)) continue;
      this.forgotten.set(node.nodeId, state);
      if (!leadership.isDc || group.outbox.sending) continue;
      const xpath = `${nodeStatePath(node)}[not(@expected='member')]`;
      changes.own("membership", [{ operation: "delete", scope: "status", xpath }], null, null);
    }
  }
}
