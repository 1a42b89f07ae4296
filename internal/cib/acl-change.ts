/** Whether a change of the CIB is within a user's rights. */
import { Comment, type Element } from "../xml/mod.ts";
import { type Access, type AccessMap, accessOf, accessTo } from "./acl.ts";
import { sameAttributes } from "./compare.ts";
import { type CibFailure, CibFailures } from "./failure.ts";

/**
 * Null, or the refusal. Versions count as any attribute: the counting comes after this. What is new
 * is judged where it comes to stand, by the permissions of before.
 */
export function authorizeChange(
  before: Element,
  after: Element,
  user: string,
  groups: readonly string[] = [],
): CibFailure | null {
  const map = accessOf(before, user, { groups });
  if (map === null) return null;
  const created = new Set<Element>();
  if (!allowed(before, after, { map, created }, "deny")) return CibFailures.accessDenied;
  if (created.size === 0) return null;
  // Elements that `after` shares with `before` still name their old parents, which XPath follows.
  const copy = after.clone();
  const coming = accessOf(before, user, { groups, within: copy })!;
  const copies = copy.walk();
  for (const element of after.walk()) {
    const twin = copies.next().value as Element;
    if (created.has(element) && !mayCreate(twin, coming)) return CibFailures.accessDenied;
  }
  return null;
}

interface Judging {
  map: AccessMap;
  /** The outermost new elements. */
  created: Set<Element>;
}

function allowed(a: Element, b: Element, judging: Judging, inherited: Access): boolean {
  if (a === b) return true;
  const { map, created } = judging;
  const access = map.elements.get(a) ?? inherited;
  if (!attributesAllowed(a, b, map, access)) return false;
  if (access !== "write" && remarks(a) !== remarks(b)) return false;
  const left = Map.groupBy(a.elements().reverse(), key);
  const kept: Element[] = [];
  for (const child of b.elements()) {
    const old = left.get(key(child))?.pop();
    if (old === undefined) created.add(child);
    else if (allowed(old, child, judging, access)) kept.push(old);
    else return false;
  }
  // What may not be written stays, and in its order: that of a group's members is their meaning.
  const fixed = (child: Element): boolean => (map.elements.get(child) ?? access) !== "write";
  const stayed = kept.filter(fixed);
  return a
    .elements()
    .filter(fixed)
    .every((child, index) => child === stayed[index]);
}

function key(element: Element): string {
  return `${element.name} ${element.id}`;
}

/** The comments and text directly in an element. */
function remarks(element: Element): string {
  return element.children
    .map((node) =>
      node instanceof Comment ? `<!--${node.text}` : "name" in node ? "" : node.text.trim(),
    )
    .join("");
}

export function attributesAllowed(a: Element, b: Element, map: AccessMap, access: Access): boolean {
  if (sameAttributes(a, b)) return true;
  for (const name of new Set([...a.attributeNames(), ...b.attributeNames()])) {
    if (a.get(name) === b.get(name)) continue;
    if ((map.attributes.get(a)?.get(name) ?? access) !== "write") return false;
  }
  return true;
}

/** A set with nothing but an id needs no right of its own around what may be written. */
function mayCreate(element: Element, map: AccessMap): boolean {
  const children = element.elements();
  const scaffold =
    children.length > 0 &&
    [...element.attributeNames()].every((name) => name === "id") &&
    element.ancestor("acls") === null;
  if (!scaffold && accessTo(map, element) !== "write") return false;
  return children.every((child) => mayCreate(child, map));
}
