import {
  type Access,
  type AccessMap,
  type ApplyOptions,
  accessOf,
  attributesAllowed,
  authorizeChange,
  CibFailures,
  readableCib,
  upgradeCib,
  validateShared,
} from "../../cib/mod.ts";
import { type Element, findXPath } from "../../xml/mod.ts";

/**
 * Counts the editions of the rules by which a change is judged. All members must judge alike, or
 * their copies part: they go by the oldest edition among them. An offer without one has the first.
 */
export const RULES_EDITION = 2;

/** What the cluster's CIB must satisfy: its schema, and the rights of whoever changes it. */
export const cibRules: ApplyOptions = {
  validate: (cib) => (validateShared(cib) === null ? null : CibFailures.schemaValidation),
  authorize: authorizeChange,
  readable: readableCib,
  upgrade: (cib) => upgradeCib(cib),
};

/** As version 0.1.0 judges: without groups, and with an XPath that sees everything at any cost. */
export const firstEdition: ApplyOptions = {
  ...cibRules,
  validate: (cib) =>
    validateShared(cib) === null && !hasNormalNode(cib) ? null : CibFailures.schemaValidation,
  upgrade: (cib) => upgradeCib(cib, undefined, { sharedSets: false }),
  select: (cib, xpath) => findXPath(cib, xpath, { unbounded: true }) ?? [],
  authorize(before, after, user) {
    const map = accessOf(before, user);
    return map === null || allowed(before, after, map, "deny") ? null : CibFailures.accessDenied;
  },
};

/** Version 0.1.0 knows that type of node in the oldest schema only. */
function hasNormalNode(cib: Element): boolean {
  if (["none", "pacemaker-1.0"].includes(cib.get("validate-with") ?? "")) return false;
  const nodes = cib.first("configuration")?.first("nodes")?.elements("node") ?? [];
  return nodes.some((node) => node.get("type")?.trim() === "normal");
}

function allowed(a: Element, b: Element, map: AccessMap, inherited: Access): boolean {
  if (a === b) return true;
  const access = map.elements.get(a) ?? inherited;
  if (!attributesAllowed(a, b, map, access)) return false;
  const left = new Map(a.elements().map((child) => [`${child.name} ${child.id}`, child]));
  for (const child of b.elements()) {
    const key = `${child.name} ${child.id}`;
    const old = left.get(key);
    left.delete(key);
    if (old === undefined ? access !== "write" : !allowed(old, child, map, access)) return false;
  }
  for (const gone of left.values()) {
    if ((map.elements.get(gone) ?? access) !== "write") return false;
  }
  return true;
}
