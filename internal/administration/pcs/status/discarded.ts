import { shell } from "../../../foundations/base/mod.ts";
import { DISCARDED_ATTRIBUTE, statesOf, transientPairsOf } from "../../../foundations/cib/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";

/** For each node whose own changes of the configuration were discarded when it joined. */
export function discardedWarnings(cib: Element): string[] {
  return statesOf(cib).flatMap((state) => {
    const pairs = transientPairsOf(state);
    const checkpoint = pairs.find((pair) => pair.get("name") === DISCARDED_ATTRIBUTE)?.get("value");
    if (!checkpoint) return [];
    const node = state.get("uname") ?? state.id;
    return [
      `Configuration changes that ${node} made while it was cut off from the other nodes were discarded`,
      `  To see them, run on ${node}: ${shell`pcs config checkpoint diff ${checkpoint} live`}`,
      `  To remove this warning: ${shell`attrd_updater -D -N ${node} -n ${DISCARDED_ATTRIBUTE}`}`,
    ];
  });
}
