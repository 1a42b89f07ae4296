/** Whether the other nodes still reach the addresses that they reached before a job. */
import { isUnreached } from "../../engine/health/mod.ts";
import { primitivesOf, type WorkingSet } from "../../engine/scheduler/mod.ts";
import { type Message, say } from "../../foundations/messages/mod.ts";
import { liveNodes, reachIn } from "../../reports/forecast/mod.ts";
import { reachMessage } from "../../reports/status/mod.ts";

/** How long a provider may take to route an address to its new node. */
export const PROVIDER_MS = 150_000;
/** No answer may ever come, as when the other nodes run an older release. */
const PENDING_MS = 12_000;

export class ReachWatch {
  /** By address: where it was reached, and since when no node has answered for its new place. */
  readonly #reached = new Map<string, { node: string; pendingMs: number | null }>();

  constructor(before: WorkingSet) {
    for (const { configId } of before.resources.flatMap(primitivesOf)) {
      const reach = reachIn(before, configId);
      if (reach?.state === "reached" && reach.port !== null)
        this.#reached.set(configId, { node: reach.node, pendingMs: null });
    }
  }

  /** What those of the primitives `ids`, or all, have yet to prove. */
  unproved(working: WorkingSet, nowMs: number, ids?: ReadonlySet<string>): Message[] {
    return working.resources.flatMap(primitivesOf).flatMap((address) => {
      const resource = address.configId;
      const known = this.#reached.get(resource);
      if (known === undefined || ids?.has(resource) === false) return [];
      const [node] = liveNodes(address);
      const told = reachIn(working, resource);
      const reach = told?.node === node?.name ? told : null;
      // An address that stays in its place and is no longer offered, as in maintenance, gets no answer.
      const isPending = reach
        ? reach.state === "pending"
        : node !== undefined && node.name !== known.node;
      const sinceMs = isPending ? (known.pendingMs ?? nowMs) : null;
      known.pendingMs = sinceMs;
      if (reach && isUnreached(reach))
        return say("work.unreached", { resource, why: reachMessage(reach) });
      return sinceMs !== null && nowMs - sinceMs < PENDING_MS
        ? say("work.trying", { resource })
        : [];
    });
  }
}
