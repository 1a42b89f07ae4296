import { Ocf, withoutInstance } from "../base/mod.ts";
import { ANNOUNCES, historiesOf, lastOperation, statesOf } from "../cib/mod.ts";
import type { Element } from "../xml/mod.ts";
import type { Graph, GraphAction } from "./graph.ts";
import { showsRunning } from "./left-running.ts";

/** What ran on a node when it was fenced. */
export interface LostInstance {
  node: string;
  resource: string;
  isPromoted: boolean;
}

/**
 * Instances that a fencing has ended, of which no transition tells the other instances. That is so when an
 * administrator has fenced the node, when the clone was busy, or when the fencing's transition was cut short. The scheduler gets them with each input
 * until the notifications are done: see `scheduler/notify/unannounced.ts`.
 */
export class Unannounced {
  /** By `NODE/RESOURCE`. */
  readonly #instances = new Map<string, LostInstance>();
  /** The same of those that the transition with this number is going to announce. */
  readonly #awaited = new Map<string, { instance: LostInstance; transition: number }>();

  get all(): LostInstance[] {
    return [...this.#instances.values()];
  }

  /** To be called while the CIB still has the node's history. `announcer` gives the transition that notifies a resource's clone. */
  noteFenced(node: string, cib: Element, announcer: (resource: string) => number | null): void {
    for (const history of statesOf(cib, node).flatMap((state) => historiesOf(state))) {
      const resource = history.id;
      if (!showsRunning(history)) continue;
      const instance = { node, resource, isPromoted: showsPromoted(lastOperation(history)!) };
      const transition = announcer(resource);
      if (transition === null) this.#instances.set(`${node}/${resource}`, instance);
      else this.#awaited.set(`${node}/${resource}`, { instance, transition });
    }
  }

  /** Whether the transition leaves notifications to the next decision. */
  noteEnded(id: number, isComplete: boolean): boolean {
    const before = this.#instances.size;
    for (const [key, { instance, transition }] of this.#awaited) {
      if (transition !== id) continue;
      this.#awaited.delete(key);
      if (!isComplete) this.#instances.set(key, instance);
    }
    return this.#instances.size > before;
  }

  /** Forgets those for which the scheduler has planned no notification, such as all that are no clones. */
  keepPlanned({ actions }: Graph): void {
    if (this.#instances.size === 0) return;
    const planned = new Set(actions.values().flatMap(announcedBy));
    for (const key of this.#instances.keys()) if (!planned.has(key)) this.#instances.delete(key);
  }

  noteReached(action: GraphAction): void {
    for (const key of announcedBy(action)) this.#instances.delete(key);
    for (const [key, { instance }] of this.#awaited)
      if (tellsOfStop(action, instance)) this.#awaited.delete(key);
  }

  forget(): void {
    this.#instances.clear();
    this.#awaited.clear();
  }
}

function announcedBy({ parameters }: GraphAction): string[] {
  return parameters[`CRM_meta_${ANNOUNCES}`]?.split(" ") ?? [];
}

function tellsOfStop({ parameters, resource }: GraphAction, lost: LostInstance): boolean {
  const notice = (name: string): string => parameters[`CRM_meta_notify_${name}`] ?? "";
  return (
    `${notice("type")} ${notice("operation")}` === "post stop" &&
    withoutInstance(resource?.id ?? "") === withoutInstance(lost.resource) &&
    notice("stop_uname").split(" ").includes(lost.node)
  );
}

function showsPromoted(last: Element): boolean {
  const rc = Number(last.get("rc-code"));
  if (last.get("operation") === "demote") return rc !== Ocf.ok;
  return last.get("operation") === "promote" || rc === Ocf.promoted;
}
