import { shell } from "../../../foundations/base/mod.ts";
import { DISCARDED_ATTRIBUTE, discardedIn } from "../../../foundations/cib/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";

/** For each node whose own changes of the configuration were discarded when it joined. */
export function discardedWarnings(cib: Element): string[] {
  return discardedIn(cib).flatMap(({ node, checkpoint }) => {
    return [
      `Configuration changes that ${node} made while it was cut off from the other nodes were discarded`,
      `  To see them, run on ${node}: ${shell`pcs config checkpoint diff ${checkpoint} live`}`,
      `  To remove this warning: ${shell`attrd_updater -D -N ${node} -n ${DISCARDED_ATTRIBUTE}`}`,
    ];
  });
}
