/** Which resources have data, as far as the configuration shows. */
import { isTrue } from "../base/mod.ts";
import type { Element } from "../xml/mod.ts";
import { holdersOf, usualParameters } from "./inheritance.ts";
import { type KnownAgent, knownAgent, knownUnit } from "./known-agents.ts";
import { usualNvpairs } from "./rules/mod.ts";

function dataOf(type: string): KnownAgent["data"] {
  if (type.endsWith(".mount")) return "storage";
  // A database's unit may name an instance, and PostgreSQL's its version.
  const { data } = knownUnit(type.replace(/(?<=^postgresql)-\d+|@.*/g, ""));
  return data === "database" || data === "cache" ? data : knownAgent(type).data;
}

/** Whether an agent or a unit of this name makes a device or a file system appear. */
export function isStorageType(type: string): boolean {
  return dataOf(type) === "storage";
}

export function isDatabaseType(type: string): boolean {
  return dataOf(type) === "database" || dataOf(type) === "cache";
}

/** The primitives that would lose or damage data if both sides of a split ran them. */
export function primitivesWithData(cib: Element): Element[] {
  const primitives = cib.first("configuration")?.first("resources")?.descendants("primitive");
  return (primitives ?? []).filter((primitive) => {
    const type = holdersOf(primitive)[0].get("type") ?? "";
    const clone = primitive.ancestor("clone");
    if (clone && isTrue(usualNvpairs(clone, "meta_attributes").get("promotable"))) return true;
    if (isStorageType(type))
      return !usualParameters(primitive)["options"]?.split(",").includes("ro");
    // A cache may run on both nodes. The copies of another database would each have their own tables.
    return clone === null ? dataOf(type) !== undefined : dataOf(type) === "database";
  });
}
