/** Leaves out of a new graph what has to wait for earlier transitions. internal/safety.md says why that is safe. */

import {
  type Graph,
  type GraphAction,
  isOfConnection,
  nodesOf,
  type Synapse,
  type TiedSet,
} from "./graph.ts";

/** What the earlier transitions have in flight, or may still begin. */
export interface Busy {
  sets: ReadonlySet<TiedSet>;
  /** The members of these sets, as they were when each transition was decided. */
  resources: ReadonlySet<string>;
  nodes: ReadonlySet<string>;
  /** The same without notifications, which may still be planned for a node that is lost. */
  operatingNodes: ReadonlySet<string>;
  /** Some action is for a remote node or a guest. */
  hasRemoteWork: boolean;
}

export function busyWith(open: readonly Synapse[]): Busy {
  const sets = new Set(open.flatMap(({ set }) => set ?? []));
  const actions = open.flatMap(({ actions }) => actions).filter(({ kind }) => kind === "rsc_op");
  return {
    sets,
    resources: new Set(sets.values().flatMap(({ members }) => members)),
    nodes: new Set(actions.flatMap(nodesOf)),
    operatingNodes: new Set(
      actions.filter(({ operation }) => operation !== "notify").flatMap(nodesOf),
    ),
    hasRemoteWork: actions.some(({ router }) => router !== null),
  };
}

/** A fencing, an unfencing or a shutdown, or an operation on a connection or on a guest's machine. */
export function concernsWholeNode({ isOfRemoteNode, actions }: Synapse): boolean {
  return isOfRemoteNode || actions.some(({ operation }) => WHOLE_NODE.has(operation));
}

const WHOLE_NODE = new Set(["stonith", "do_shutdown"]);

/**
 * The synapses that must not be walked: those of busy sets, and all that waits for them. A set is withheld
 * whole, so that no clone is left with half of its stops and without their notifications.
 */
export function withheldFrom(
  graph: Graph,
  busy: Busy,
  dc: { name: string; isDueToLeave: boolean },
): Set<Synapse> {
  if (busy.sets.size === 0) return new Set();
  if (!graph.hasTiedSets) return new Set(graph.synapses);
  const bySet = Map.groupBy(graph.synapses, ({ set }) => set);
  const isBusy = (resource: string): boolean => busy.resources.has(resource);
  const waiting = graph.synapses.filter(
    (each) => concernsWholeNode(each) && waitsForNode(each, busy, dc.name),
  );
  // If other sets went ahead, what waits for everything would also have to wait for their operations.
  const holdsAll =
    dc.isDueToLeave ||
    waiting.some((each) => each.isOfRemoteNode || isFencingOf(each.actions[0]!, dc.name));
  const withheld = new Set([
    ...[...bySet].flatMap(([set, synapses]) =>
      set !== null && (holdsAll || set.members.some(isBusy) || set.follows.some(isBusy))
        ? synapses
        : [],
    ),
    ...waiting,
  ]);
  const waiters = Map.groupBy(
    graph.synapses.flatMap((synapse) => synapse.inputs.map((input) => ({ input, synapse }))),
    ({ input }) => input,
  );
  // The loop also visits what it adds.
  for (const { set, actions } of withheld) {
    for (const { id } of actions)
      for (const { synapse } of waiters.get(id) ?? []) withheld.add(synapse);
    if (set === null) continue;
    for (const sibling of bySet.get(set) ?? []) withheld.add(sibling);
    bySet.delete(set);
  }
  return withheld;
}

function waitsForNode({ isOfRemoteNode, actions }: Synapse, busy: Busy, dc: string): boolean {
  const { node } = actions[0]!;
  // A connection carries the work of its node, and guests can be nested.
  if (isOfConnection(actions[0]!)) return busy.hasRemoteWork;
  // The end of a guest's machine is a fencing whose notifications nobody keeps.
  // And only the DC knows what is busy, and which notifications are owed.
  if (isOfRemoteNode || node === dc) return true;
  // A lost node has no operation under way, except a migration whose other end could still start the service.
  // On a node that lives, the operation's result may call the fencing off.
  return (isFencingOf(actions[0]!, node) ? busy.operatingNodes : busy.nodes).has(node ?? "");
}

/** Whether the graph lets this node go, and has nothing left to stop there. */
export function onlyLetsGo({ synapses }: Graph, node: string): boolean {
  return synapses.some(
    ({ actions: [first], inputs }) =>
      first!.operation === "do_shutdown" && first!.node === node && inputs.length === 0,
  );
}

/** An unfencing takes no node down. */
function isFencingOf({ operation, node, downed }: GraphAction, target: string | null): boolean {
  return operation === "stonith" && downed.length > 0 && node === target;
}

export function without(graph: Graph, withheld: ReadonlySet<Synapse>): Graph {
  if (withheld.size === 0) return graph;
  const synapses = graph.synapses.filter((synapse) => !withheld.has(synapse));
  const actions = synapses.flatMap((synapse) => synapse.actions);
  return { ...graph, synapses, actions: new Map(actions.map((action) => [action.id, action])) };
}
