import { isTrue } from "../base/mod.ts";
import { type Element, findXPath } from "../xml/mod.ts";
import { propertySets } from "./options/properties.ts";

export type Access = "write" | "read" | "deny";

/** What a user may do with elements; one that is not listed follows its parent. */
export type AccessMap = Map<Element, Access>;

/** A permission on one of the elements that it selects. */
export interface Grant {
  permission: Element;
  element: Element;
  kind: Access;
}

/** These may do everything, and may act in the name of others. */
export function isPrivileged(user: string): boolean {
  return user === "root" || user === "hacluster";
}

/**
 * Whether access rules are switched on in the CIB. All nodes must judge alike whatever their clocks
 * say, so a set with a rule always counts if it switches them on, and never otherwise.
 */
export function aclEnabled(cib: Element): boolean {
  for (const set of propertySets(cib)) {
    const value = set.pairs.find(({ name }) => name === "enable-acl")?.value;
    if (value === undefined || value.toLowerCase() === "#default") continue;
    if (isTrue(value) || set.ruled === null) return isTrue(value);
  }
  return false;
}

/**
 * Access of a user (and the groups they are in) by the CIB's `<acls>`. Null when the rules do not
 * concern the user: they are switched off (and not asked for `always`), or it is one who may do
 * everything.
 */
export function accessOf(
  cib: Element,
  user: string,
  options: { groups?: readonly string[]; always?: boolean } = {},
): AccessMap | null {
  if (isPrivileged(user)) return null;
  if (options.always !== true && !aclEnabled(cib)) return null;
  const map: AccessMap = new Map();
  for (const { element, kind } of grantsOf(cib, user, options.groups)) {
    map.set(element, stronger(map.get(element), kind));
  }
  return map;
}

/** `within`: another document to which the permissions are applied. */
export function* grantsOf(
  cib: Element,
  user: string,
  groups: readonly string[] = [],
  within: Element = cib,
): Generator<Grant> {
  const acls = cib.first("configuration")?.first("acls") ?? null;
  for (const entry of acls?.elements() ?? []) {
    const name = entry.get("name") ?? entry.id;
    const isUser = entry.name === "acl_target" || entry.name === "acl_user";
    const isGroup = entry.name === "acl_group" && groups.includes(name);
    if (!(isUser && name === user) && !isGroup) continue;
    for (const reference of entry.elements()) {
      const role = acls!.elements("acl_role").find((each) => each.id === reference.id);
      for (const permission of role?.elements() ?? []) yield* grantsIn(within, permission);
    }
  }
}

function grantsIn(cib: Element, permission: Element): Grant[] {
  const kind = permission.get("kind") ?? permission.name;
  if (kind !== "read" && kind !== "write" && kind !== "deny") return [];
  const selected = findXPath(cib, targetPath(permission)) ?? [];
  return selected.map((element) => ({ permission, element, kind }));
}

/** Of several permissions on one element, deny wins over write, write over read. */
export function stronger(a: Access | undefined, b: Access): Access {
  if (a === "deny" || b === "deny") return "deny";
  return a === "write" || b === "write" ? "write" : "read";
}

export function targetPath(permission: Element): string {
  const xpath = permission.get("xpath");
  if (xpath !== null) return xpath;
  const type = permission.get("object-type") ?? permission.get("tag") ?? "*";
  const reference = permission.get("reference") ?? permission.get("ref");
  const id = reference === null ? "" : `[@id='${reference}']`;
  const attribute = permission.get("attribute");
  return `//${type}${id}${attribute === null ? "" : `[@${attribute}]`}`;
}

/** Access to an element: its own, else its nearest ancestor's, else none. */
export function accessTo(map: AccessMap, element: Element): Access {
  for (let at: Element | null = element; at !== null; at = at.parent) {
    const access = map.get(at);
    if (access !== undefined) return access;
  }
  return "deny";
}
