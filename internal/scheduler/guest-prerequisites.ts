import { INFINITY_SCORE } from "../base/mod.ts";
import type { Action } from "./action.ts";
import { Discovery, O } from "./constants.ts";
import type { Ordering } from "./constraint.ts";
import type { Node } from "./node.ts";
import type { Resource } from "./resource.ts";
import type { WorkingSet } from "./working-set.ts";

/**
 * Keeps a service out of a guest whose machine cannot start before it: on its way there it would restart
 * that machine again and again. Nor is it probed there: the stop after a failed probe and the machine's would
 * wait for each other. One that runs there already is left alone, and so are clones.
 */
export function keepOutOfOwnGuests(ws: WorkingSet): void {
  if (!ws.options.forController || !ws.haveGuests) return;
  const required = Map.groupBy(ws.orderings.filter(requiresStart), (each) => each.thenResource);
  for (const node of ws.nodes) {
    if (!node.isGuest || node.isBundle) continue;
    const machine = node.connection!.launcher!;
    const needed = new Set([machine]);
    // The loop also visits what it adds.
    for (const resource of needed) {
      for (const then of [resource, resource.parent])
        for (const { firstResource } of required.get(then) ?? []) needed.add(firstResource!);
      if (resource.variant === 1) for (const member of resource.children) needed.add(member);
      for (const member of membersBefore(resource)) needed.add(member);
    }
    needed.delete(machine);
    for (const resource of needed) {
      if (!isSingle(resource) || !resource.allowed.has(node)) continue;
      if (resource.top().activeOn.includes(node)) continue;
      resource.allowed.set(node, -INFINITY_SCORE);
      resource.allowed.setMode(node, Discovery.never);
      ws.recordScore(resource, node, -INFINITY_SCORE, { kind: "own-guest", machine: machine.id });
    }
  }
}

function membersBefore(resource: Resource): Resource[] {
  const { parent } = resource;
  return parent?.group?.ordered ? parent.children.slice(0, parent.children.indexOf(resource)) : [];
}

/** The nodes whose connection or machine is ordered after something, and the top-level resources that nodes need. */
export function needsOfNodes(ws: WorkingSet): WorkingSet["nodeNeeds"] {
  const rising = ws.orderings.filter(
    ({ firstTask }) => !/_(stop|stopped|demote|demoted|monitor)_0$/.test(firstTask ?? ""),
  );
  // Some sets are ordered by way of an action that belongs to no resource.
  const before = Map.groupBy(rising, (each) => each.thenResource?.top(true) ?? each.then);
  const [needed, waiting] = [new Set<Resource | Action>(), new Set<Node>()];
  for (const node of ws.nodes) {
    const { connection } = node;
    if (connection === null || node.isBundle) continue;
    const own = [connection.top(true), (connection.launcher ?? connection).top(true)];
    const reached = new Set<Resource | Action>(own);
    for (const then of reached)
      for (const each of before.get(then) ?? [])
        reached.add(each.firstResource?.top(true) ?? each.first!);
    if (reached.size > new Set(own).size) waiting.add(node);
    for (const each of reached) needed.add(each);
  }
  return { needed, waiting };
}

function requiresStart({
  firstResource,
  firstTask,
  thenResource,
  thenTask,
  flags,
}: Ordering): boolean {
  if (firstResource === null || thenResource === null || !(flags & O.firstImpliesThen))
    return false;
  return firstTask === firstResource.key("start") && thenTask === thenResource.key("start");
}

function isSingle(resource: Resource): boolean {
  return resource.variant === 0 && resource.top(true).variant < 2;
}
