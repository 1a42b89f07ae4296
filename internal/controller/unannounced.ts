import { Ocf } from "../base/mod.ts";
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
 * administrator has fenced the node, or when the clone was busy. The scheduler gets them with each input
 * until the notifications are done: see `scheduler/notify/unannounced.ts`.
 */
export class Unannounced {
  /** By `NODE/RESOURCE`. */
  readonly #instances = new Map<string, LostInstance>();

  get all(): LostInstance[] {
    return [...this.#instances.values()];
  }

  /** To be called while the CIB still has the node's history. */
  noteFenced(node: string, cib: Element, isAnnounced: (resource: string) => boolean): void {
    for (const history of statesOf(cib, node).flatMap((state) => historiesOf(state))) {
      const resource = history.id;
      if (!showsRunning(history) || isAnnounced(resource)) continue;
      const isPromoted = showsPromoted(lastOperation(history)!);
      this.#instances.set(`${node}/${resource}`, { node, resource, isPromoted });
    }
  }

  /** Forgets those for which the scheduler has planned no notification, such as all that are no clones. */
  keepPlanned({ actions }: Graph): void {
    if (this.#instances.size === 0) return;
    const planned = new Set(actions.values().flatMap(announcedBy));
    for (const key of this.#instances.keys()) if (!planned.has(key)) this.#instances.delete(key);
  }

  noteReached(action: GraphAction): void {
    for (const key of announcedBy(action)) this.#instances.delete(key);
  }

  forget(): void {
    this.#instances.clear();
  }
}

function announcedBy({ parameters }: GraphAction): string[] {
  return parameters[`CRM_meta_${ANNOUNCES}`]?.split(" ") ?? [];
}

function showsPromoted(last: Element): boolean {
  const rc = Number(last.get("rc-code"));
  if (last.get("operation") === "demote") return rc !== Ocf.ok;
  return last.get("operation") === "promote" || rc === Ocf.promoted;
}
