import type { Node } from "./node.ts";
import type { Resource } from "./resource.ts";

/**
 * What the status says of the connection to a remote node or guest. `left`: it was stopped in order.
 * `never-seen`: it was neither made nor fenced since the cluster started, so anything may run there.
 * `untracked`: a cluster node, or under Pacemaker's rules any node that was not fenced.
 */
export type Reach = "untracked" | "never-seen" | "connected" | "left" | "lost" | "fenced";

/** Why a resource may be running or promoted on a node although no result says so. */
/** Each has a message with the code `explain.doubt.REASON`. */
export type DoubtReason =
  | "history-lost"
  | "result-missing"
  | "migration-cut"
  | "demotion-failed"
  | "stop-failed"
  | "probe-failed"
  | "not-demotable"
  | "replica-dropped";

/** Counts as an instance until a probe, a stop or a fencing ends it: see safety/guard.ts. */
export interface Doubt {
  resource: Resource;
  node: Node;
  about: "running" | "promoted";
  because: DoubtReason;
}

const NO_IDS: ReadonlySet<string> = new Set();

/** What may run on one node, by the ids that its history uses. Not all of them need be configured. */
export class NodeDoubts {
  readonly #ids = new Map<DoubtReason, Set<string>>();

  add(id: string, because: DoubtReason): void {
    this.#ids.set(because, (this.#ids.get(because) ?? new Set<string>()).add(id));
  }

  ids(because: DoubtReason): ReadonlySet<string> {
    return this.#ids.get(because) ?? NO_IDS;
  }

  /** Whether only a probe can tell the state of this resource, or without one, of some resource. */
  needProbe(resource?: Resource): boolean {
    if (this.#ids.size === 0) return false;
    const sets = [this.ids("history-lost"), this.ids("result-missing")];
    return sets.some((ids) => (resource === undefined ? ids.size > 0 : ids.has(resource.probedId)));
  }

  /** Whether this resource, or without one any, ran here when the history was erased. Outlasts the probes. */
  lostHistory(resource?: Resource): boolean {
    const ids = this.ids("history-lost");
    return resource === undefined ? ids.size > 0 : ids.has(resource.probedId);
  }
}
