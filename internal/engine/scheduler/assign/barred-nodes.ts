import type { Node } from "../model/node.ts";
import type { Resource } from "../model/resource.ts";
import { primitivesOf } from "../model/resource-state.ts";
import type { WorkingSet } from "../model/working-set.ts";

/**
 * The node of a pair on which none of the running services is allowed, because of bans, failures or its
 * health. That node must not win a split. A standby needs no mention: the node reads that from the CIB.
 */
export function barredNode(ws: WorkingSet): Node | null {
  const members = ws.nodes.filter(({ isRemote }) => !isRemote);
  if (!ws.corrects.barredNodeYields || members.length !== 2) return null;
  const services = ws.resources
    .flatMap(primitivesOf)
    .filter(({ fenceDevice, assignedTo }) => !fenceDevice && assignedTo !== null);
  if (services.length === 0) return null;
  const allows =
    (node: Node) =>
    ({ managed, assignedTo, allowed }: Resource): boolean =>
      !managed || assignedTo === node || (allowed.has(node) && allowed.score(node) >= 0);
  return (
    members.find(
      (node) => (node.available || node.standbyOnFail) && !services.some(allows(node)),
    ) ?? null
  );
}
