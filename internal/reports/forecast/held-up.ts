/** Which operation under way keeps the cluster from acting on a resource, and why. */

import {
  type Action,
  concernsRemoteNode,
  type Node,
  type Resource,
  type Tie,
  Ties,
  type WorkingSet,
} from "../../engine/scheduler/mod.ts";
import {
  historiesOf,
  isPending,
  lastOperation,
  statesOf,
  stepDownOf,
} from "../../foundations/cib/mod.ts";
import { joined, type Message, say } from "../../foundations/messages/mod.ts";
import { resourceName } from "./placement.ts";

/** An operation that has begun only now holds nothing up for long. */
const SLOW_S = 2;
const CHANGING = /^(start|stop|promote|demote|migrate_to|migrate_from)$/;

export interface HoldUp {
  resource: string;
  task: string;
  node: string;
  /** From the waiting resource to this one; empty within a group, clone or bundle. Null if nothing ties them. */
  ties: Tie[] | null;
}

interface SlowOperation {
  resource: Resource;
  task: string;
  node: Node;
}

/**
 * `working` is that of a decision. Only operations that the history shows as pending are known here,
 * so a notification, or an operation with `record-pending=false`, is never named.
 */
export function holdUps(working: WorkingSet): (resource: Resource) => HoldUp | null {
  const slow = [...working.resourcesById.values()].flatMap((each) => slowOf(working, each));
  if (slow.length === 0) return () => null;
  const ties = new Ties(working);
  const due = Map.groupBy(working.actions.filter(isDueChange), ({ resource }) =>
    ties.setOf(resource!),
  );
  const waitsForAll = !working.properties.get("independent-recovery");
  const ofNode = heldUpByNode(working, slow);
  return (resource) => {
    const isSlowItself = slow.some((each) => each.resource === resource);
    if (isSlowItself || !resource.actions.some(isDueChange)) return null;
    const set = ties.setOf(resource);
    const within = (members: Resource[]): SlowOperation | undefined =>
      slow.find((each) => ties.setOf(each.resource) === members);
    const tied = within(set);
    if (tied !== undefined) return holdUp(tied, ties.chain(resource, tied.resource));
    for (const action of due.get(set) ?? []) {
      for (const { first, kind, id } of ties.awaitedBy(action)) {
        const earlier = within(ties.setOf(first));
        if (earlier === undefined) continue;
        const before = ties.chain(resource, action.resource!);
        return holdUp(earlier, [...before, { kind, id }, ...ties.chain(first, earlier.resource)]);
      }
    }
    return waitsForAll ? holdUp(slow[0]!, null) : ofNode;
  };
}

/** The fencing of a node that lives waits for the operations there. That of the DC, or the recovery of a guest, waits for all. */
function heldUpByNode({ actions }: WorkingSet, slow: SlowOperation[]): HoldUp | null {
  for (const action of actions) {
    const { task, node, resource, isDue } = action;
    if (!isDue || node === null || resource?.isConnection) continue;
    const isFencing = task === "stonith" && node.unclean;
    const waitsForAll = concernsRemoteNode(action) || (isFencing && node.isDc);
    const first = slow.find((each) => waitsForAll || (isFencing && each.node === node));
    if (first !== undefined)
      return holdUp(first, [{ kind: "node", id: resource?.id ?? node.name }]);
  }
  return null;
}

function holdUp({ resource, task, node }: SlowOperation, ties: Tie[] | null): HoldUp {
  return { resource: resourceName(resource), task, node: node.name, ties };
}

function isDueChange({ resource, task, isDue }: Action): boolean {
  return resource !== null && CHANGING.test(task) && isDue;
}

/** After a join, the history shows a stop or demotion under way only as a mark on the operation before it. */
function slowOf({ cib, nowSeconds }: WorkingSet, resource: Resource): SlowOperation[] {
  const { activeOn, pendingNode, nameInHistory } = resource;
  const nodes = (pendingNode === null ? activeOn : [pendingNode]).filter(({ online }) => online);
  return nodes.flatMap((node) =>
    statesOf(cib, node.name)
      .flatMap((state) => historiesOf(state, nameInHistory))
      .flatMap((history) => lastOperation(history) ?? [])
      .filter((op) => nowSeconds - Number(op.get("last-rc-change")) >= SLOW_S)
      .map((op) => (isPending(op) ? op.get("operation") : stepDownOf(op)) ?? "")
      .filter((task) => CHANGING.test(task))
      .map((task) => ({ resource, task, node })),
  );
}

/** Such as "the start of db on node1 has to end first, because of the order db-then-web". */
export function holdUpMessage({ ties, ...operation }: HoldUp): Message {
  if (ties === null) return say("held-up.by-anything", operation);
  const why = joined(
    "comma",
    ties.map(({ kind, id }) => say(`held-up.tie.${kind}`, { id })),
  );
  return why === null
    ? say("held-up.within", operation)
    : say("held-up.tied", { ...operation, why });
}
