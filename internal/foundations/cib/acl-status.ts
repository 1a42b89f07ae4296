/**
 * No schema guards the status. Whoever may create an element of some name could put it there, and
 * forge a node's history within it or hide the true one behind its containers.
 */
import type { Element } from "../xml/mod.ts";
import { type AccessMap, accessTo } from "./acl.ts";

const CHILDREN = new Map([
  ["status", ["node_state", "tickets"]],
  ["tickets", ["ticket_state", "instance_attributes"]],
  ["node_state", ["lrm", "transient_attributes"]],
  ["transient_attributes", ["instance_attributes", "utilization"]],
  ["instance_attributes", ["nvpair"]],
  ["utilization", ["nvpair"]],
  ["lrm", ["lrm_resources"]],
  ["lrm_resources", ["lrm_resource"]],
  ["lrm_resource", ["lrm_rsc_op"]],
]);
const SINGLE = ["tickets", "lrm", "lrm_resources", "transient_attributes"];
const BY_ID = ["node_state", "instance_attributes", "utilization"];

/** Whether a new element breaks the layout of a status that its user may write only in part. */
export function misplacedInStatus(created: Element, map: AccessMap): boolean {
  const status = created.root.first("status");
  if (status === null || created.ancestor("status") === null) return false;
  if (accessTo(map, status) === "write") return false;
  return ![...created.walk()].every(isInItsPlace);
}

function isInItsPlace(element: Element): boolean {
  const { name, id, parent } = element;
  if (parent === null || !CHILDREN.get(parent.name)?.includes(name)) return false;
  // The cluster finds these by the node's id, and would write to a second one that nobody reads.
  if (parent.name === "node_state" && id !== parent.id) return false;
  if (SINGLE.includes(name)) return parent.elements(name).length === 1;
  return (
    !BY_ID.includes(name) ||
    !parent.elements(name).some((each) => each !== element && each.id === id)
  );
}
