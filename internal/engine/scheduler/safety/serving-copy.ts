/**
 * In a stateless cluster, both sides of a split run each service. When they meet again, the clients use the copy that
 * was started last, because its node has announced the address last. That does not hold if nobody could hear that node.
 */
import { historiesOf, parseCheckAttribute, statesOf } from "../../../foundations/cib/mod.ts";
import { parseReport } from "../../health/mod.ts";
import type { Node } from "../model/node.ts";
import type { Resource } from "../model/resource.ts";
import { primitivesOf } from "../model/resource-state.ts";
import type { WorkingSet } from "../model/working-set.ts";

/** Without a gateway, a node takes its peer's silence for the loss of its own network, until the ring has given the peer up. */
const CONFUSION_S = 3;

/** Notes all copies but the serving one as strays. A resource that has failed is recovered as usual. */
export function noteCopiesOfSplit(ws: WorkingSet): void {
  for (const resource of ws.resources.flatMap(primitivesOf)) {
    const { activeOn, failed, orphan, partialSource } = resource;
    if (activeOn.length < 2 || failed || orphan || partialSource !== null) continue;
    if (ws.strays.has(resource)) continue;
    const copies = activeOn
      .map((node) => ({ node, startS: startOf(ws, resource, node) }))
      .sort((a, b) => b.startS - a.startS);
    const last = copies[0]!;
    const serving = copies.find(({ node }) => hadNetworkSince(node, last.startS)) ?? last;
    ws.strays.set(
      resource,
      activeOn.filter((node) => node !== serving.node),
    );
  }
}

/** In seconds since 1970; 0 for a copy that a probe has found. */
function startOf({ cib }: WorkingSet, { probedId }: Resource, node: Node): number {
  const times = statesOf(cib, node.name)
    .flatMap((state) => historiesOf(state, probedId))
    .flatMap((history) => history.elements("lrm_rsc_op"))
    .filter((op) => op.get("operation") === "start")
    .map((op) => Number(op.get("last-rc-change")) || 0);
  return Math.max(0, ...times);
}

function hadNetworkSince({ attributes }: Node, splitS: number): boolean {
  return [...attributes].every(([name, value]) => {
    const of = parseCheckAttribute(name);
    if (!of?.isReport || of.kind !== "network") return true;
    const { state, since = 0 } = parseReport(value ?? "");
    return state !== "failing" && since < splitS + CONFUSION_S;
  });
}
