/** A paper cluster with a replicated resource `data`, promoted on node1, and the service `fs` on top of it. */
import { type Element, parseXml } from "../../internal/foundations/xml/mod.ts";
import {
  meta,
  type Paper,
  pairs,
  paperCluster,
  promotableService,
  service,
} from "./paper-cluster.ts";

export const GUARD = "drbd-fence-by-handler-r0-data-clone";

export function addConstraint(cib: Element, xml: string): Element {
  const parsed = parseXml(xml);
  if (!parsed.ok) throw new Error(parsed.error.message);
  cib.first("configuration")!.first("constraints")!.append(parsed.value);
  return cib;
}

/** Says, as DRBD's handler does, that only `node` has the newest data. */
export const guard = (node: string, id = GUARD, role = "Master") =>
  `<rsc_location id="${id}" rsc="data-clone"><rule id="${id}-rule" score="-INFINITY" role="${role}">
    <expression id="${id}-expr" attribute="#uname" operation="ne" value="${node}"/></rule></rsc_location>`;

export function replicated(
  { event, resources = "", constraints = "", ...more }: Partial<Paper> = {},
  type = "drbd",
): Element {
  return paperCluster({
    properties: "stonith-enabled=true",
    defaults: "resource-stickiness=100",
    resources: `<clone id="data-clone">${meta("promotable=true notify=true")}${promotableService("data").replace("svc", type)}</clone>${service("fs")}
      <primitive id="power" class="stonith" type="fence_sandbox">${pairs("instance_attributes", "pcmk_host_list=node1,node2,node3")}</primitive>${resources}`,
    constraints: `<rsc_colocation id="fs-with-data" rsc="fs" with-rsc="data-clone" with-rsc-role="Promoted" score="INFINITY"/>
      <rsc_order id="fs-after-data" first="data-clone" first-action="promote" then="fs" then-action="start"/>${constraints}`,
    ...more,
    event(copy) {
      for (const node of ["node1", "node2", "node3"]) {
        copy.setAttribute(node, "master-data", "10000");
        copy.settle();
      }
      event?.(copy);
    },
  })
    .set("admin_epoch", "0")
    .set("epoch", "1")
    .set("num_updates", "0");
}
