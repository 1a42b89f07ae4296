import type { Action, Resource, WorkingSet } from "../../engine/scheduler/mod.ts";
import { joined, type Message, say } from "../../foundations/messages/mod.ts";
import type { Element } from "../../foundations/xml/mod.ts";
import { lineage } from "./placement.ts";

/** Resources that each wait for the other to start. */
export interface OrderLoop {
  /** Ids of the order constraints between them. */
  constraints: string[];
  message: Message;
}

const RISING = new Set(["start", "running", "promote", "promoted"]);

/** Orders that contradict each other, also where nothing has to start just now. */
export function findOrderLoop(working: WorkingSet): OrderLoop | null {
  const circle = findCircle(working.actions.filter(({ task }) => RISING.has(task)));
  const resources = circle.flatMap(({ resource }) => resource ?? []);
  if (resources.length === 0) return null;
  const constraints = ordersBetween(working, resources, resources);
  const names = [...new Set(resources.filter((each) => each.isPrimitive).map(({ xml }) => xml.id))];
  const sources = [
    ...groupsOf(resources).map((group) => say("explain.group", { group })),
    ...constraints.map((constraint) => say("explain.constraint", { constraint })),
  ];
  const order = names.reduceRight<Message | string>(
    (second, first) => say("explain.before", { first, second }),
    names[0] ?? "",
  );
  const what = say("explain.order-loop", { order });
  const detail = joined("comma", sources);
  return { constraints, message: detail === null ? what : say("aside", { what, detail }) };
}

/** Ids of the order constraints that name one of `these` and another of `those`, or what they are in. */
export function ordersBetween(
  { cib }: WorkingSet,
  these: readonly Resource[],
  those: readonly Resource[],
): string[] {
  const idsOf = (resources: readonly Resource[]) =>
    new Set(resources.flatMap(lineage).map(({ xml }) => xml.id));
  const [ours, theirs] = [idsOf(these), idsOf(those)];
  const joins = (ids: string[]) =>
    ids.some((a) => ours.has(a) && ids.some((b) => b !== a && theirs.has(b)));
  const orders = cib.first("configuration")?.first("constraints")?.elements("rsc_order") ?? [];
  return orders.filter((order) => joins(orderedIds(order))).map(({ id }) => id);
}

function orderedIds(order: Element): string[] {
  const inSets = order.descendants("resource_ref").map(({ id }) => id);
  return [order.get("first") ?? "", order.get("then") ?? "", ...inSets];
}

function groupsOf(resources: readonly Resource[]): string[] {
  return [...new Set(resources.flatMap(({ parent }) => (parent?.group ? parent.xml.id : [])))];
}

/** Takes away what waits for nothing; from whatever is left, the way back leads into a circle. */
function findCircle(actions: readonly Action[]): Action[] {
  const waits = new Map(actions.map((action) => [action, new Set<Action>()]));
  for (const [action, firsts] of waits) {
    for (const link of action.before)
      if (link.flags !== 0 && waits.has(link.action)) firsts.add(link.action);
  }
  const free = actions.filter((action) => waits.get(action)?.size === 0);
  for (const first of free) {
    waits.delete(first);
    for (const { action } of first.after) {
      const firsts = waits.get(action);
      if (firsts?.delete(first) && firsts.size === 0) free.push(action);
    }
  }
  const path: Action[] = [];
  let [at] = waits.keys();
  while (at !== undefined && !path.includes(at)) {
    path.push(at);
    [at] = waits.get(at) ?? [];
  }
  return at === undefined ? [] : path.slice(path.indexOf(at)).reverse();
}
