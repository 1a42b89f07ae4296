/** The one constraint with which `muster drill` moves a service. It expires unless the drill renews it. */
import { Element } from "../xml/mod.ts";
import { formatDate, fromEpoch, parseDate, toEpoch } from "./dates/mod.ts";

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
  const end = formatDate(fromEpoch(Math.ceil(endMs / 1000)));
  return new Element("rsc_location", { id, rsc: resource }, [
    new Element("rule", { id: `${id}-rule`, score: "-INFINITY", ...(role !== null && { role }) }, [
      new Element("expression", {
        id: `${id}-node`,
        attribute: "#uname",
        operation: "ne",
        value: node,
      }),
      new Element("date_expression", { id: `${id}-end`, operation: "lt", end }),
    ]),
  ]);
}

/** When the drill's constraint in this CIB expires; null if there is none. */
export function drillExpiryMs(cib: Element): number | null {
  const locations = cib.first("configuration")?.first("constraints")?.elements("rsc_location");
  const limit = locations
    ?.find(({ id }) => id === DRILL_CONSTRAINT)
    ?.first("rule")
    ?.first("date_expression");
  if (limit?.id !== `${DRILL_CONSTRAINT}-end`) return null;
  const end = parseDate(limit.get("end") ?? "", { now: 0, localOffset: 0 });
  return end && toEpoch(end) * 1000;
}
