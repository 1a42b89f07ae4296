/** Where a node has to look before it may believe that it runs nothing. */
import { type Element, printXml } from "../../foundations/xml/mod.ts";
import { scheduleProbes } from "./actions/probes.ts";
import { writeAction } from "./graph/element.ts";
import { TreeWriter } from "./graph/writer.ts";
import type { Action } from "./model/action.ts";
import { primitivesOf } from "./model/resource-state.ts";
import type { ScheduleOptions } from "./model/working-set.ts";
import { assignNodes, unpackStatus } from "./schedule.ts";

export interface Look {
  /** A probe of each service that can be on the node, as the XML of a graph's action. */
  probes: string[];
  /** The services that can migrate to the node. They would arrive without any order to it. */
  migrants: string[];
}

/**
 * The probes that the node would get if it had just joined, even with `enable-startup-probes=false`.
 * The CIB is upgraded already. Null if it does not have that node.
 */
export function lookOf(cib: Element, name: string, options: ScheduleOptions): Look | null {
  const ws = unpackStatus(withoutHistory(cib), options);
  const node = ws.nodesByName.get(name);
  if (node === undefined) return null;
  Object.assign(node, { online: true, unclean: false });
  ws.config.startupProbes = true;
  scheduleProbes(assignNodes(ws));
  const services = ws.resources
    .flatMap(primitivesOf)
    .filter(({ fenceDevice, isConnection }) => !fenceDevice && !isConnection);
  const isProbe = (action: Action): boolean => action.task === "monitor" && action.node === node;
  const probes = services
    .flatMap(({ actions }) => actions.filter(isProbe))
    .map((action) => {
      const writer = new TreeWriter();
      writeAction(ws, writer, action, []);
      return printXml(writer.root!);
    });
  const migrants = services
    .filter(({ allowMigrate }) => allowMigrate)
    .filter(({ actions, allowed }) => actions.some(isProbe) || allowed.score(node, -1) >= 0)
    .map(({ configId }) => configId);
  return { probes, migrants };
}

/** The nodes' attributes stay, since rules read them. */
function withoutHistory(cib: Element): Element {
  const copy = cib.clone();
  for (const state of copy.first("status")?.elements("node_state") ?? [])
    state.first("lrm")?.remove();
  return copy;
}
