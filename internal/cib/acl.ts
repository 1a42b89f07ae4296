import { isTrue } from "../base/mod.ts";
import { type Element, findXPath } from "../xml/mod.ts";

export type Access = "write" | "read" | "deny";

/** What a user may do with elements and attributes; what is not listed follows its parent. */
export interface AccessMap {
  elements: Map<Element, Access>;
  /** By element and attribute name, where a permission names an attribute. */
  attributes: Map<Element, Map<string, Access>>;
}

/** These may do everything, and may act in the name of others. */
export function isPrivileged(user: string): boolean {
  return user === "root" || user === "hacluster";
}

/** Whether access rules are switched on in the CIB. */
export function aclEnabled(cib: Element): boolean {
  const found = findXPath(cib, "/cib/configuration/crm_config//nvpair[@name='enable-acl']");
  return found !== null && isTrue(found[0]?.get("value"));
}

/**
 * Access of a user (and the groups they are in) by the CIB's `<acls>`. Null when the rules do not
 * concern the user: they are switched off (and not asked for `always`), or it is one who may do
 * everything. `within`: another document to which the permissions are applied.
 */
export function accessOf(
  cib: Element,
  user: string,
  options: { groups?: readonly string[]; always?: boolean; within?: Element } = {},
): AccessMap | null {
  if (isPrivileged(user)) return null;
  if (options.always !== true && !aclEnabled(cib)) return null;
  const groups = options.groups ?? [];
  const map: AccessMap = { elements: new Map(), attributes: new Map() };
  const acls = cib.first("configuration")?.first("acls") ?? null;
  for (const entry of acls?.elements() ?? []) {
    const name = entry.get("name") ?? entry.id;
    const isUser = entry.name === "acl_target" || entry.name === "acl_user";
    const isGroup = entry.name === "acl_group" && groups.includes(name);
    if (!(isUser && name === user) && !isGroup) continue;
    for (const reference of entry.elements()) {
      const role = acls!.elements("acl_role").find((each) => each.id === reference.id);
      for (const permission of role?.elements() ?? [])
        apply(options.within ?? cib, permission, map);
    }
  }
  return map;
}

function apply(cib: Element, permission: Element, map: AccessMap): void {
  const kind = permission.get("kind") ?? permission.name;
  if (kind !== "read" && kind !== "write" && kind !== "deny") return;
  const attribute = permission.get("attribute");
  for (const element of findXPath(cib, targetPath(permission)) ?? []) {
    if (attribute !== null) {
      const known = map.attributes.get(element) ?? new Map<string, Access>();
      known.set(attribute, stronger(known.get(attribute), kind));
      map.attributes.set(element, known);
    } else map.elements.set(element, stronger(map.elements.get(element), kind));
  }
}

/** Of several permissions on one element, deny wins over write, write over read. */
function stronger(a: Access | undefined, b: Access): Access {
  if (a === "deny" || b === "deny") return "deny";
  return a === "write" || b === "write" ? "write" : "read";
}

function targetPath(permission: Element): string {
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
    const access = map.elements.get(at);
    if (access !== undefined) return access;
  }
  return "deny";
}
