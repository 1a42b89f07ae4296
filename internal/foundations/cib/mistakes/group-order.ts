import { parseBoolean, shell } from "../../base/mod.ts";
import type { Element } from "../../xml/mod.ts";
import { resolveReference } from "../rules/reference.ts";

/** Resources whose actions come at one point of an order. */
interface Step {
  ids: string[];
  action: string;
}

/** Order constraints that ask members of a group for the opposite of the group's own order. */
export function ordersAgainstGroups(configuration: Element): string[] {
  const orders = configuration.first("constraints")?.elements("rsc_order") ?? [];
  if (orders.length === 0) return [];
  const groups = configuration.first("resources")?.descendants("group").filter(isOrdered) ?? [];
  const members = new Map(
    groups
      .flatMap((group) => [group, ...group.elements("primitive")])
      .map((member) => [member.id, member]),
  );
  const tags = new Map(
    configuration
      .first("tags")
      ?.elements("tag")
      .map((tag) => [tag.id, idsIn(tag)]),
  );
  const membersOf = (id: string): Element[] =>
    (tags.get(id) ?? [id]).flatMap((each) => members.get(each) ?? []);
  return orders.flatMap((order) => contradiction(order, membersOf) ?? []);
}

function contradiction(order: Element, membersOf: (id: string) => Element[]): string | null {
  const earlier: { member: Element; action: string }[] = [];
  for (const { ids, action } of stepsOf(order)) {
    const members = ids.flatMap(membersOf);
    for (const then of members) {
      const first = earlier.find(
        (each) =>
          each.action === action &&
          (areNested(then, each.member) || goesBefore(then, each.member, action)),
      );
      if (first === undefined) continue;
      const [conflict, remedy] = areNested(then, first.member)
        ? ["one is a member of the other", ""]
        : [`their group '${then.parent!.id}' has the opposite order`, "reorder the group or "];
      return (
        `${order.id}: '${first.member.id}' must ${action} before '${then.id}', but ${conflict}, ` +
        `so the cluster may be unable to start or move them; ${remedy}run '${shell`pcs constraint delete ${order.id}`}'`
      );
    }
    for (const member of members) earlier.push({ member, action });
  }
  return null;
}

/** A group begins before its members and ends after them, so neither can wait for the other. */
function areNested(one: Element, other: Element): boolean {
  return one.parent === other || other.parent === one;
}

/** Whether a group does the action for `one` before `other`. */
function goesBefore(one: Element, other: Element, action: string): boolean {
  if (one.name === "group" || one.parent !== other.parent) return false;
  const { children } = one.parent!;
  const distance = children.indexOf(other) - children.indexOf(one);
  return action === "stop" || action === "demote" ? distance < 0 : distance > 0;
}

function stepsOf(order: Element): Step[] {
  const first = order.get("first");
  if (first !== null) {
    const action = order.get("first-action") ?? "start";
    return [
      { ids: [first], action },
      { ids: [order.get("then") ?? ""], action: order.get("then-action") ?? action },
    ];
  }
  return order.elements("resource_set").flatMap((written) => {
    const set = resolveReference(written) ?? written;
    const action = set.get("action") ?? "start";
    if (parseBoolean(set.get("sequential")) === false) return [{ ids: idsIn(set), action }];
    return idsIn(set).map((id) => ({ ids: [id], action }));
  });
}

function idsIn(holder: Element): string[] {
  return holder.elements().map(({ id }) => id);
}

function isOrdered(group: Element): boolean {
  const pairs = group.elements("meta_attributes").flatMap((set) => set.elements("nvpair"));
  return parseBoolean(pairs.find((pair) => pair.get("name") === "ordered")?.get("value")) !== false;
}
