/**
 * A node that has emptied itself lives on where it would otherwise have been reset. From the moment of that
 * reset, it must look like one that has booted, to its peers and to their agents. This is step 7 of the
 * argument in internal/safety.md, and all that such a node forgets is in this file.
 */
import { assert } from "../../../foundations/base/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import { findNodeState, leftWithServices, nodeStatePath } from "../../controller/mod.ts";
import type { Parts } from "../parts.ts";

/** What an engine says about itself, and would say again after a boot. An unfencing does not outlast one. */
const OF_THE_ENGINE = /^(shutdown$|#(?!node-unfenced|digests-))/;

/** In this time, an engine that was started again has its connections back. */
const TAKE_OVER_MS = 3_000;

export class LivingOn {
  /**
   * The states that were deleted since the quorum was lost, by node id. They tell what was left
   * running there.
   */
  readonly forgotten = new Map<number, Element>();
  readonly #parts: Parts;
  /** The lease's last confirmed moment when each of these was last done, so that one loss of quorum does it once. */
  readonly #doneMs = { run: -Infinity, boot: -Infinity, remotes: -Infinity };

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /** To be called each time that the watchdog is due to be fed. */
  tick(): void {
    const { group, lease, membership, now, options } = this.#parts;
    if (!lease.isInEffect) return;
    // The time counts too, because a ring that stands still reports no loss of quorum.
    const resetMs = lease.confirmedMs + lease.lengthMs + options.watchdog!.timeoutMs;
    const mayCountAsFenced = resetMs > -Infinity && now.monotonicMs > resetMs;
    this.#letGoOfRemotes(mayCountAsFenced);
    if (mayCountAsFenced && this.#isDue("boot")) this.#forgetOwnState();
    if (!group.synced) return;
    if (membership.quorum?.quorate === true && !mayCountAsFenced) return this.forgotten.clear();
    this.#forgetAbsentNodes();
    // The record of its fencing must not apply to what it runs or changes later.
    if (this.#isDue("run")) group.lineage.beginRun();
  }

  /** Step 10: connections keep no node from being empty, so they end when its reset would have ended them. */
  #letGoOfRemotes(mayCountAsFenced: boolean): void {
    const { attributes, emptying, executor, group, now, options, remotes } = this.#parts;
    const forget = (resource: string): void => {
      group.outbox.withdraw(resource);
      executor.apply(executor.local.forget(resource), "client");
      attributes.request({ task: "clear-failure", nodes: [options.nodeName], resource });
    };
    if (mayCountAsFenced && this.#doneMs.remotes !== this.#parts.lease.confirmedMs) {
      this.#doneMs.remotes = this.#parts.lease.confirmedMs;
      remotes.letGo(true, forget);
    }
    if (emptying.stopsAll && now.monotonicMs > options.startedAt.monotonicMs + TAKE_OVER_MS)
      remotes.letGo(false, forget);
  }

  /** True once for each loss of the lease, as soon as this node is empty. */
  #isDue(step: "run" | "boot"): boolean {
    const { executor, lease } = this.#parts;
    if (this.#doneMs[step] === lease.confirmedMs || lease.doubt() !== null) return false;
    assert(executor.local.services.length === 0, "a node lives on while a service runs");
    this.#doneMs[step] = lease.confirmedMs;
    return true;
  }

  /**
   * With its old promotion score, a former primary would take the role back from its successor. With a
   * ticket that another site has got meanwhile, services would run at both.
   */
  #forgetOwnState(): void {
    const { changes, effects, executor } = this.#parts;
    effects.log(
      "notice",
      "This node may count as fenced by now, so it forgets its transient attributes, failures and tickets",
    );
    effects.toAttributes({ type: "booted", kept: OF_THE_ENGINE });
    executor.apply(executor.local.forgetFailures(), "state");
    // This change may arrive after the members have met a side that has kept its quorum, and its tickets.
    const xpath = "/cib[@have-quorum='0']/status/tickets";
    changes.own("membership", [{ operation: "delete", xpath }], null, null);
  }

  /**
   * Forgets that absent nodes were down, whoever has said so, since they may have come up on the other side.
   * They are then fenced as unseen. A node that is expected as a member is fenced anyway.
   */
  #forgetAbsentNodes(): void {
    const { changes, cib, fencer, group, leadership, membership, names } = this.#parts;
    fencer.forgetUnrecorded();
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
