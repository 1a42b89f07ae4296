import { findNodeState, leftWithServices, nodeStatePath } from "../../controller/mod.ts";
import type { Element } from "../../xml/mod.ts";
import type { Parts } from "../parts.ts";

/** A node that outlives its quorum forgets what a reset would have made it forget. internal/README.md has the argument. */
export class Lapse {
  /** The states that were deleted in this lapse, by node id. They tell what was left running there. */
  readonly forgotten = new Map<number, Element>();
  readonly #parts: Parts;
  /** The last confirmed moment of the previous run. */
  #endedMs = -Infinity;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /** With each feeding. */
  tick(): void {
    const { fencer, group, lease } = this.#parts;
    if (!lease.isInEffect || !group.synced) return;
    if (!this.#mayCountAsFenced) return this.forgotten.clear();
    fencer.forgetUnrecorded();
    this.#forgetAbsentNodes();
    if (this.#endedMs === lease.confirmedMs || lease.doubt() !== null) return;
    this.#endedMs = lease.confirmedMs;
    group.lineage.beginRun();
  }

  /** A ring that stands still reports no loss of quorum. */
  get #mayCountAsFenced(): boolean {
    const { lease, membership, now, options } = this.#parts;
    const dueMs = lease.confirmedMs + lease.lengthMs + options.watchdog!.timeoutMs;
    return membership.quorum?.quorate !== true || (dueMs > -Infinity && now.monotonicMs > dueMs);
  }

  /** A node that was down may have come up on the other side. One that is expected is fenced anyway. */
  #forgetAbsentNodes(): void {
    const { changes, cib, group, leadership, membership, names } = this.#parts;
    for (const node of names.configured) {
      const state = findNodeState(cib, node.uuid);
      if (state === null || state.get("expected") === "member") continue;
      if (membership.quorum?.members.includes(node.nodeId)) continue;
      // Only this state tells that its watchdog is off, so that no wait fences it.
      if (leftWithServices(cib, node.name)) continue;
      this.forgotten.set(node.nodeId, state);
      if (!leadership.isDc || group.outbox.sending) continue;
      const xpath = `${nodeStatePath(node)}[not(@expected='member')]`;
      changes.own("membership", [{ operation: "delete", scope: "status", xpath }], null, null);
    }
  }
}
