import { primitivesOf } from "../../engine/scheduler/mod.ts";
import type { LocalTime } from "../../foundations/base/mod.ts";
import { reportAttribute, statesOf } from "../../foundations/cib/mod.ts";
import type { Element } from "../../foundations/xml/mod.ts";
import {
  awaitedAttributes,
  ClusterCopy,
  checkReportsOf,
  DRBD_IN_SYNC,
  healthyValue,
} from "../forecast/mod.ts";

/** A CIB without a status, as it would be once all its nodes had started. Others stay as they are. */
export function startedCluster(cib: Element, time: LocalTime): Element {
  if (statesOf(cib).length > 0) return cib;
  const whole = cib.clone();
  whole.ensure("status");
  const copy = new ClusterCopy(whole, time);
  const { nodes, resources } = copy.original;
  const members = nodes.filter(({ isRemote }) => !isRemote);
  const promotable = resources.flatMap(primitivesOf).filter((each) => each.top().promotable);
  for (const { name } of members) {
    copy.startNode(name);
    // Agents would set these scores.
    for (const { xml, type } of promotable)
      copy.setAttribute(name, `master-${xml.id}`, type === "drbd" ? String(DRBD_IN_SYNC) : "1");
  }
  copy.cib.set("have-quorum", "1").set("dc-uuid", members[0]?.id ?? "0");
  // So would ping and its like set their attributes, once they run.
  for (const node of copy.settle().nodes)
    for (const name of awaitedAttributes(node))
      copy.setAttribute(node.name, name, healthyValue(node, name));
  const working = copy.settle();
  for (const resource of working.resources.flatMap(primitivesOf))
    for (const { node, check, miss } of checkReportsOf(working, resource))
      if (!miss) copy.setAttribute(node, reportAttribute(check, resource.configId), "passing");
  return copy.cib;
}
