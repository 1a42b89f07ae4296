/** Where the instances of a clone ran when a node joined: they may have come and gone while it was out. */
import type { Facts } from "./facts.ts";
import type { Instance } from "./snapshot.ts";

export interface OtherInstances {
  atMs: number;
  /** Of these it tells nothing: the log's own node, and lost ones that are yet to be fenced. */
  untold: string[];
  resource: string;
  instances: Instance[];
}

/** Another node's log tells more exactly. */
export function otherInstancesOf({ lines, losses, witnesses }: Facts): OtherInstances[] {
  if (witnesses > 1) return [];
  return lines.flatMap(({ atMs, node, event }) => {
    if (event?.kind !== "other-instances") return [];
    const { resource, instances } = event;
    const lost = losses.filter((loss) => loss.silentMs <= atMs && atMs < loss.atMs);
    return { atMs, untold: [node, ...lost.map((loss) => loss.node)], resource, instances };
  });
}
