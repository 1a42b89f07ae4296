/** The one constraint with which `muster drill` moves a service. It expires unless the drill renews it. */
import { Element } from "../xml/mod.ts";
import { leaseUntil } from "./lease.ts";

export const DRILL_CONSTRAINT = "muster-drill";

/**
 * Bans a resource, or its promoted role, from all nodes but one until `endMs`. A preference would lose against
 * an infinite score, and would let the resource onto a node that is not meant to get it.
 * `role` is spelt as the schema wants it.
 */
export function drillConstraint(
  resource: string,
  node: string,
  role: string | null,
  endMs: number,
): Element {
  const id = DRILL_CONSTRAINT;
  const element = new Element("rsc_location", { id, rsc: resource }, [
    new Element("rule", { id: `${id}-rule`, score: "-INFINITY", ...(role !== null && { role }) }, [
      new Element("expression", {
        id: `${id}-node`,
        attribute: "#uname",
        operation: "ne",
        value: node,
      }),
      new Element("date_expression", { id: `${id}-end`, operation: "lt" }),
    ]),
  ]);
  return leaseUntil(endMs, element);
}

export function drillConstraintIn(cib: Element): Element | null {
  const found = cib
    .first("configuration")
    ?.first("constraints")
    ?.child("rsc_location", DRILL_CONSTRAINT);
  return found?.first("rule")?.child("date_expression", `${DRILL_CONSTRAINT}-end`) ? found : null;
}
