/**
 * Verifies a finished graph, independently of how it was made. The DC logs each violation as an error,
 * and the simulator fails on it.
 */

import { actionName } from "../graph/dot.ts";
import type { Synapse } from "../graph/graph.ts";
import { causesOf, orderIn, stuckOf } from "../graph/progress.ts";
import type { Action } from "../model/action.ts";
import { Role } from "../model/constants.ts";
import type { Doubt } from "../model/doubt.ts";
import type { Node } from "../model/node.ts";
import { primitivesOf } from "../model/resource-state.ts";
import type { WorkingSet } from "../model/working-set.ts";
import { doubtsAbout } from "./doubts.ts";
import { type Plan, standsStill } from "./replan.ts";

/** Of the actions in a cycle. */
const MOST_NAMED = 10;

export interface Violation {
  kind: "fencing" | "limit" | "cycle";
  text: string;
}

export function violationsOf({ ws, synapses }: Plan): Violation[] {
  const planned = new Set(synapses.map(({ action }) => action));
  const real = [...planned].filter(({ pseudo }) => !pseudo);
  const rising = real.filter(({ task }) => task === "start" || task === "promote");
  const fencings = [...planned].filter(
    ({ task, meta }) => task === "stonith" && meta.get("stonith_action") !== "on",
  );
  const graph: Graph = { ws, planned, fencings, precedes: orderIn(synapses) };
  const alike = Map.groupBy(rising, ({ task, resource }) => `${task} ${resource!.probedId}`);
  const as =
    (kind: Violation["kind"]) =>
    (text: string): Violation => ({ kind, text });
  return [
    ...rising.flatMap((action) => beforeFencing(graph, action)).map(as("fencing")),
    ...[...alike.values()].flatMap((actions) => beyondLimit(graph, actions)).map(as("limit")),
    ...cycleIn(synapses, planned).map(as("cycle")),
  ];
}

interface Graph {
  ws: WorkingSet;
  planned: ReadonlySet<Action>;
  fencings: Action[];
  precedes(first: Action, then: Action): boolean;
}

function beforeFencing({ fencings, precedes }: Graph, action: Action): string[] {
  if (!action.resource!.needsFencing) return [];
  return fencings
    .filter((fence) => !fence.pseudo && !precedes(fence, action))
    .map((fence) => `${actionName(action)} does not wait for the fencing of ${fence.node!.name}`);
}

/** `actions`: all starts, or all promotions, of one resource or of the instances of one anonymous clone. */
function beyondLimit(graph: Graph, actions: Action[]): string[] {
  const [resource, promotes] = [actions[0]!.resource!, actions[0]!.task === "promote"];
  const top = resource.top();
  // A replica's service runs in that replica alone, and its container is checked.
  if (!promotes && top.isClone && top.parent !== null) return [];
  const limit = promotes ? (top.clone?.promotedMax ?? 1) : resource.unique ? 1 : top.clone!.max;
  const peers =
    limit === 1 && !promotes
      ? [resource]
      : primitivesOf(top).filter(({ configId }) => configId === resource.configId);
  const known = peers
    // An instance beyond clone-max is stopped if it can be, and no move has to wait for that.
    .filter(({ currentRole, orphan }) => (promotes ? currentRole === Role.promoted : !orphan))
    .flatMap((each) => each.activeOn.map((node) => ({ resource: each, node })));
  const doubts = doubtsAbout(graph.ws, resource).filter(
    ({ about }) => promotes || about === "running",
  );
  const copies = [...known, ...doubts];
  const nodesOf = (list: { node: Node | null }[]) => new Set(list.map(({ node }) => node!.name));
  if (nodesOf([...actions, ...copies]).size <= limit) return [];
  return actions.flatMap((action) => {
    const nodes = nodesOf([
      ...actions,
      ...copies.filter((copy) => !endsBefore(graph, copy, action)),
    ]);
    return nodes.size <= limit
      ? []
      : `${actionName(action)} can make ${nodes.size} instances (on ${[...nodes].join(", ")}), and the limit is ${limit}`;
  });
}

/** Whether a probe, a demotion, a stop or a fencing has dealt with that copy when `action` begins. */
function endsBefore(
  graph: Graph,
  { resource, node }: Pick<Doubt, "resource" | "node">,
  action: Action,
): boolean {
  // The configuration may say that a lost node need not be fenced for this resource.
  if (!action.resource!.needsFencing && (node.unclean || !node.online)) return true;
  const tasks = action.task === "promote" ? ["monitor", "demote", "stop"] : ["monitor", "stop"];
  const own = primitivesOf(resource.top()).filter(({ configId }) => configId === resource.configId);
  const { connection } = node;
  const proofs = [
    ...own
      .flatMap(({ actions }) => actions)
      .filter((each) => each.node === node && tasks.includes(each.task)),
    ...[connection, connection?.launcher].flatMap(
      (each) => each?.actions.filter(({ task }) => tasks.includes(task)) ?? [],
    ),
    ...graph.fencings.filter((fence) => fence.node === node),
  ];
  return proofs.some(
    (proof) => proof.intervalMs === 0 && graph.planned.has(proof) && graph.precedes(proof, action),
  );
}

function cycleIn(synapses: readonly Synapse[], planned: ReadonlySet<Action>): string[] {
  // While other work can be done, its results may break the cycle, and another decision follows.
  if (!standsStill(synapses)) return [];
  // To wait for an action that cannot be done, and so is not in the graph, is no cycle.
  const among = synapses.map((each) => ({
    ...each,
    inputs: each.inputs.filter((input) => planned.has(input)),
  }));
  const names = causesOf(stuckOf(among), among).slice(0, MOST_NAMED).map(actionName);
  return names.length === 0 ? [] : [`These actions wait for each other: ${names.join(", ")}`];
}
