/** What comes of resources that a node does not stop when it shuts down or goes on standby. */
import type { Node, WorkingSet } from "../../scheduler/mod.ts";
import { serviceName } from "./placement.ts";

export function* shutdownWarnings(before: WorkingSet, atRest: WorkingSet): Iterable<string> {
  for (const node of atRest.nodes.filter(holdsResources)) {
    const { name, online, shutdown, isRemote } = node;
    if (online && shutdown && !isRemote) {
      yield `${name} cannot shut down while it runs ${activeNames(node)}, which cannot be stopped now. It waits until shutdown-escalation has passed, and may then be fenced.`;
    }
    if (online && node.standby && !before.nodesByName.get(name)?.standby)
      yield `On standby, ${name} would still run ${activeNames(node)}.`;
    if (hasLeft(node) && before.nodesByName.get(name)?.online) {
      yield `${name} leaves without stopping ${activeNames(node)}. If the machine goes down, no other node takes over.`;
    }
  }
}

export function* returnDoubts(before: WorkingSet, atRest: WorkingSet): Iterable<string> {
  for (const node of before.nodes.filter(holdsResources).filter(hasLeft)) {
    if (!atRest.nodesByName.get(node.name)?.online) continue;
    yield `Whether ${node.name} still runs ${activeNames(node)}: it is taken to have rebooted.`;
  }
}

function holdsResources({ active, unclean, isGuest }: Node): boolean {
  return active.length > 0 && !unclean && !isGuest;
}

function hasLeft({ online, active }: Node): boolean {
  return !online && active.some(({ managed }) => !managed);
}

function activeNames({ active }: Node): string {
  return active.map(serviceName).sort().join(", ");
}
