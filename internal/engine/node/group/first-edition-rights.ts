/** ACLs as version 0.1.0 reads them, faults included: members beside it must come to its verdict. */
import { isTrue } from "../../../foundations/base/mod.ts";
import { type Access, type AccessMap, grantsOf, stronger } from "../../../foundations/cib/mod.ts";
import { type Element, findXPath } from "../../../foundations/xml/mod.ts";

/** By the attribute that a permission names, and to which alone it applies; null for elements. */
type Rights = Map<string | null, AccessMap>;

export function firstEditionAllows(before: Element, after: Element, user: string): boolean {
  const switches = findXPath(before, "/cib/configuration/crm_config//nvpair[@name='enable-acl']");
  if (!isTrue(switches?.[0]?.get("value"))) return true;
  const rights: Rights = new Map();
  for (const { permission, element, kind } of grantsOf(before, user)) {
    const attribute = permission.get("attribute");
    const map: AccessMap = rights.get(attribute) ?? new Map();
    rights.set(attribute, map.set(element, stronger(map.get(element), kind)));
  }
  return allowed(before, after, rights, "deny");
}

function allowed(a: Element, b: Element, rights: Rights, inherited: Access): boolean {
  if (a === b) return true;
  const access = rights.get(null)?.get(a) ?? inherited;
  for (const name of [...a.attributeNames(), ...b.attributeNames()]) {
    if (a.get(name) === b.get(name)) continue;
    if ((rights.get(name)?.get(a) ?? access) !== "write") return false;
  }
  const left = new Map(a.elements().map((child) => [`${child.name} ${child.id}`, child]));
  for (const child of b.elements()) {
    const key = `${child.name} ${child.id}`;
    const old = left.get(key);
    left.delete(key);
    if (old === undefined ? access !== "write" : !allowed(old, child, rights, access)) return false;
  }
  for (const gone of left.values()) {
    if ((rights.get(null)?.get(gone) ?? access) !== "write") return false;
  }
  return true;
}
