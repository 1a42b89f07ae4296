/** Which permissions count for elements that a change brings. */
import type { Element } from "../xml/mod.ts";
import { type AccessMap, type Grant, stronger, targetPath } from "./acl.ts";

/** Whoever creates an element chooses these freely, whatever it is and wherever it stands. */
const LABELS = ["id", "description"];

/**
 * Access within a changed CIB, on which `grants` evaluates the permissions. The right to a label
 * must not reach a program by giving that label to something new.
 */
export function accessAfter(created: Element[], grants: () => Grant[]): AccessMap {
  const fresh = new Set(created.flatMap((top) => [...top.walk()]));
  const doubtful = (grant: Grant): boolean =>
    grant.kind === "write" && fresh.has(grant.element) && !labelSuffices(grant);
  const all = grants();
  const unlabelled = all.some(doubtful) ? withoutLabels(fresh, grants) : [];
  const earned = new Set(unlabelled.filter(doubtful).map(({ element }) => element));
  const map: AccessMap = new Map();
  for (const grant of all) {
    const { element, kind } = grant;
    if (!doubtful(grant) || earned.has(element)) map.set(element, stronger(map.get(element), kind));
  }
  return map;
}

function labelSuffices({ permission, element }: Grant): boolean {
  if (element.ancestor("constraints") !== null) return true;
  // Tools end a pair's id with its name; under another name it is another setting.
  if (element.name === "nvpair" && !element.id.endsWith(`-${element.get("name")}`)) return false;
  const steps = targetPath(permission).replace(/'[^']*'|"[^"]*"/g, "");
  return steps.split(/[^\w@-]+/).includes(element.name) && !containsParameters(element);
}

/** What an agent is given often names a program, and the same label fits below any agent. */
function containsParameters(element: Element): boolean {
  if (element.ancestor("status") !== null || element.ancestor("nodes") !== null) return false;
  const holders = ["instance_attributes", "operations", "op", "recipient"];
  return holders.includes(element.name) || element.ancestor("instance_attributes") !== null;
}

function withoutLabels(elements: Set<Element>, grants: () => Grant[]): Grant[] {
  const labels = [...elements].flatMap((element) =>
    LABELS.map((name) => ({ element, name, value: element.get(name) })),
  );
  for (const { element, name } of labels) element.unset(name);
  const found = grants();
  for (const { element, name, value } of labels) if (value !== null) element.set(name, value);
  return found;
}
