import type { GraphAction } from "./graph.ts";
import type { Transition } from "./transition.ts";
import { parseTransitionKey } from "./transition-key.ts";

/**
 * Starts and monitors of fence devices that go on after their transition has ended. A dead device takes
 * the whole timeout for each of them, and a failover that needs several decisions must not wait for that.
 */
export class DeviceWork {
  /** By the id of the action's timer, which keeps running. */
  readonly #open = new Map<string, GraphAction>();

  get any(): boolean {
    return this.#open.size > 0;
  }

  /** Lets the transition end without them. */
  detach(transition: Transition): void {
    for (const action of transition.pending) {
      const { id, resource, operation, intervalMs } = action;
      if (resource?.class !== "stonith") continue;
      if (operation !== "start" && !(operation === "monitor" && intervalMs > 0)) continue;
      this.#open.set(actionTimer(transition.id, id), action);
      transition.end(id, false);
    }
  }

  /** Other actions on that device and node are left to the decision that follows the result. */
  holdsBack({ kind, resource, node }: GraphAction): boolean {
    if (kind !== "rsc_op" || !this.any) return false;
    return this.#open
      .values()
      .some((open) => open.node === node && open.resource?.id === resource?.id);
  }

  /** Whether this was the answer to one of them. `uuid` is that of this DC. */
  answered(transitionKey: string, uuid: string): boolean {
    const key = parseTransitionKey(transitionKey);
    return key?.uuid === uuid && this.#open.delete(actionTimer(key.transition, key.action));
  }

  timedOut(timer: string): boolean {
    return this.#open.delete(timer);
  }

  /** No answer will come from this node, or without a node from any. */
  forget(node?: string): void {
    for (const [timer, action] of this.#open)
      if (node === undefined || action.node === node) this.#open.delete(timer);
  }
}

/** The id of the timer that limits the wait for an action's result. */
export function actionTimer(transition: number, action: number): string {
  return `action:${transition}:${action}`;
}
