/**
 * The set of meta-attributes with which `muster apply` stops a resource before it deletes or renames
 * it. The set expires unless the apply renews it, so a killed apply leaves nothing disabled, and the
 * administrator's own target-role is never overwritten.
 */
import { Element } from "../xml/mod.ts";
import { leaseUntil } from "./lease.ts";

const PREFIX = "muster-apply-stop-";

/** `owner` tells the sets of one apply from those of another. */
export function applyStop(resource: string, owner: string, endMs: number): Element {
  const id = `${PREFIX}${owner}-${resource}`;
  const element = new Element("meta_attributes", { id, score: "INFINITY" }, [
    new Element("rule", { id: `${id}.rule`, score: "0" }, [
      new Element("date_expression", { id: `${id}.end`, operation: "lt" }),
    ]),
    new Element("nvpair", { id: `${id}.role`, name: "target-role", value: "Stopped" }),
  ]);
  return leaseUntil(endMs, element);
}

export function isApplyStop({ id }: Element, owner?: string): boolean {
  return id.startsWith(owner === undefined ? PREFIX : `${PREFIX}${owner}-`);
}

/** Those of one owner, or all. */
export function applyStopsIn(cib: Element, owner?: string): Element[] {
  const sets = cib.first("configuration")?.first("resources")?.descendants("meta_attributes") ?? [];
  return sets.filter((set) => isApplyStop(set, owner));
}
