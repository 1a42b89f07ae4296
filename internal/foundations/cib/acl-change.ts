/** Whether a change of the CIB is within a user's rights. */
import { Comment, Element } from "../xml/mod.ts";
import { type Access, type AccessMap, accessOf, accessTo, aclEnabled, grantsOf } from "./acl.ts";
import { accessAfter } from "./acl-creation.ts";
import { misplacedInStatus } from "./acl-status.ts";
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
  const judging: Judging = { map, created, removed: [] };
  if (!allowed(before, after, judging, "deny")) return CibFailures.accessDenied;
  const holder = judging.removed.find((gone) => takesFixedAlong(gone, map));
  if (holder !== undefined) {
    const message = `Permission denied: '${holder.id || holder.name}' contains parts that you may not delete`;
    return { ...CibFailures.accessDenied, message };
  }
  if (created.size === 0) return null;
  // Elements that `after` shares with `before` still name their old parents, which XPath follows.
  const copy = after.clone();
  const switchedOff = !aclEnabled(copy);
  const originals = [...after.walk()];
  const twins = [...copy.walk()].filter((_, index) => created.has(originals[index]!));
  const coming = accessAfter(twins, () => [...grantsOf(before, user, groups, copy)]);
  for (const twin of twins) {
    if (!mayCreate(twin, coming) || misplacedInStatus(twin, coming))
      return CibFailures.accessDenied;
    // Anything new can be given the id that a permission names: that must not win further rights.
    const bearsOnRights = twin.ancestor("acls") !== null || (switchedOff && isProperty(twin));
    if (bearsOnRights && accessTo(coming, twin.parent!) !== "write")
      return CibFailures.accessDenied;
  }
  if (repeatsFixedSetting(before, copy, map)) return CibFailures.accessDenied;
  const id = movedInPart(judging);
  if (id === null) return null;
  const message = `Permission denied: moving '${id}' would lose parts of it that you may not read`;
  return { ...CibFailures.accessDenied, message };
}

function isProperty(element: Element): boolean {
  return element.name === "crm_config" || element.ancestor("crm_config") !== null;
}

interface Judging {
  map: AccessMap;
  /** The outermost new elements. */
  created: Set<Element>;
  /** The outermost ones that are gone. */
  removed: Element[];
}

function allowed(a: Element, b: Element, judging: Judging, inherited: Access): boolean {
  if (a === b) return true;
  const { map, created } = judging;
  const access = map.get(a) ?? inherited;
  if (access !== "write" && (!sameAttributes(a, b) || !sameRemarks(a, b, map))) return false;
  // Under another name, or with another reference, it is another setting.
  const renamed = a.name === "nvpair" && a.get("name") !== b.get("name");
  if (renamed || a.get("id-ref") !== b.get("id-ref")) created.add(b);
  const left = Map.groupBy(a.elements().reverse(), key);
  const kept: Element[] = [];
  for (const child of b.elements()) {
    const old = left.get(key(child))?.pop();
    if (old === undefined) created.add(child);
    else if (allowed(old, child, judging, access)) kept.push(old);
    else return false;
  }
  for (const gone of [...left.values()].flat()) judging.removed.push(gone);
  // What may not be written stays, and in its order: that of a group's members is their meaning.
  const fixed = (child: Element): boolean => (map.get(child) ?? access) !== "write";
  const stayed = kept.filter(fixed);
  return a
    .elements()
    .filter(fixed)
    .every((child, index) => child === stayed[index]);
}

function key(element: Element): string {
  return `${element.name} ${element.id}`;
}

/** Whether comments and text, blank too, are as they were among the children that may not be written. */
function sameRemarks(a: Element, b: Element, map: AccessMap): boolean {
  const fixed = new Set(
    a
      .elements()
      .filter((child) => map.get(child) !== "write")
      .map(key),
  );
  const remarks = ({ children }: Element): string => {
    const passed = new Set<string>();
    const found: unknown[] = [];
    for (const node of children) {
      if (!(node instanceof Element)) found.push([passed.size, node instanceof Comment, node.text]);
      else if (fixed.has(key(node))) passed.add(key(node));
    }
    return JSON.stringify(found);
  };
  return remarks(a) === remarks(b);
}

/** Tools remove a group or a set that looks empty to them. A setting may go with its resource. */
function takesFixedAlong(gone: Element, map: AccessMap): boolean {
  const parts = [...gone.descendants("primitive"), ...gone.elements("nvpair")];
  return parts.some((part) => accessTo(map, part) !== "write");
}

/** A tool that cannot see a setting adds it again, and the second value could win. */
function repeatsFixedSetting(before: Element, after: Element, map: AccessMap): boolean {
  const known = settingsOf(before);
  return settingsOf(after)
    .entries()
    .some(([setting, pairs]) => {
      const old = known.get(setting) ?? [];
      const ids = new Set(old.map(({ id }) => id));
      const added = pairs.some(({ id }) => !ids.has(id)) || pairs.length > old.length;
      return added && old.some((pair) => accessTo(map, pair) !== "write");
    });
}

/** The pairs, given in place or by reference, for each owner, kind of set and name. */
function settingsOf(cib: Element): Map<string, Element[]> {
  const all = [...cib.walk()];
  const byKey = new Map(all.map((element) => [key(element), element]));
  const meant = (element: Element): Element =>
    (element.has("id-ref") && byKey.get(`${element.name} ${element.get("id-ref")}`)) || element;
  const settings = new Map<string, Element[]>();
  for (const set of all) {
    for (const pair of meant(set).elements("nvpair").map(meant)) {
      const setting = `${key(set.parent ?? set)} ${set.name} ${pair.get("name")}`;
      if (!settings.has(setting)) settings.set(setting, []);
      settings.get(setting)!.push(pair);
    }
  }
  return settings;
}

/** Tools move a resource by deleting it and creating what they saw of it: that one's id, or null. */
function movedInPart({ map, created, removed }: Judging): string | null {
  const all = (tops: Iterable<Element>): Element[] => [...tops].flatMap((top) => [...top.walk()]);
  const coming = new Set(all(created).map(key));
  const moved = all(removed).filter((element) => element.has("id") && coming.has(key(element)));
  const isLost = (part: Element): boolean => accessTo(map, part) === "deny";
  return moved.find((element) => all([element]).some(isLost))?.id ?? null;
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
