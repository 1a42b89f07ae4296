/** What is predicted, as plain data. */
import type { ForecastWarning } from "./warnings.ts";

/** A time that can only be told as a range. */
export interface Duration {
  /** By what the operations took when they last ran; one that never ran counts as nothing. */
  expectedMs: number;
  /** If each operation takes all of its timeout. */
  longestMs: number;
}

/** Something that the cluster does to a service or a node. Monitors and notifications are left out. */
export interface ForecastStep {
  /** start, stop, promote, demote, reload, reload-agent, migrate_to, migrate_from, fence, unfence. */
  action: string;
  /** Null for fencing. */
  resource: string | null;
  node: string;
  /** Counts the transitions: each begins when the one before it has ended. */
  transition: number;
  /** Positions of the steps of its transition that it waits for; others may run beside it. */
  after: number[];
  /** The cluster is about to do it in any case. */
  anyway: boolean;
}

/** A service that is away, for a while or for good. */
export interface ForecastOutage {
  resource: string;
  /** `instance`: one of a clone, whose others may go on; `promoted`: that role of a clone. */
  part: "service" | "instance" | "promoted";
  from: string;
  /** Where it comes back, and after how long; null when it does not. */
  to: string | null;
  duration: Duration | null;
  /** The resource is renamed, and comes back under this name. */
  returnsAs?: string;
  /** A primary runs, but takes no writes, because no standby acknowledges them. */
  commitsWait?: true | undefined;
}

/** Where a primitive runs, with all its instances. */
export interface Placement {
  resource: string;
  nodes: string[];
  promoted: string[];
}

/** What the cluster does until it is at rest, if every operation succeeds. */
export interface Forecast {
  steps: ForecastStep[];
  outages: ForecastOutage[];
  /** At rest. */
  placement: Placement[];
  /** Sentences: what would go wrong, such as a lost quorum. */
  warnings: string[];
  /** The warnings of the simulation itself as data. A dry run adds findings to `warnings` alone. */
  coded: ForecastWarning[];
  /** Sentences: what cannot be predicted. */
  unknowns: string[];
}
