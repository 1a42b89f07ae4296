import { knownAgent } from "../../../foundations/cib/mod.ts";
import { Role } from "../model/constants.ts";
import type { Node } from "../model/node.ts";
import type { Resource } from "../model/resource.ts";
import { primitivesOf, roleOf } from "../model/resource-state.ts";
import type { WorkingSet } from "../model/working-set.ts";
import { singleNode } from "./compatible.ts";

/** The node of a pair that must not win a split. A standby needs no mention: the node reads that from the CIB. */
export function barredNode(ws: WorkingSet): Node | null {
  const members = ws.nodes.filter(({ isRemote }) => !isRemote);
  if (!ws.corrects.barredNodeYields || members.length !== 2) return null;
  return withoutServices(ws, members) ?? withoutGoodCopy(ws, members);
}

/** None of the running services is allowed on it, because of bans, failures or its health. */
function withoutServices(ws: WorkingSet, members: Node[]): Node | null {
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

/** Only its peer can have the promoted role of some clone. If each has such a clone, neither yields. */
function withoutGoodCopy(ws: WorkingSet, members: Node[]): Node | null {
  const needed = new Set(
    ws.resources
      .filter(({ promotable }) => promotable)
      .map((clone) => members.filter((node) => canBePromoted(clone, node)))
      .flatMap((nodes) => (nodes.length === 1 ? nodes : [])),
  );
  return needed.size === 1 ? members.find((node) => !needed.has(node))! : null;
}

function canBePromoted(clone: Resource, node: Node): boolean {
  const instance = clone.children.find((each) => singleNode(each, false) === node);
  if (instance === undefined || instance.promotionPriority < 0) return false;
  const follows = roleOf(clone, true) === Role.promoted && roleOf(instance, true) !== Role.promoted;
  return !follows || !primitivesOf(instance).some((each) => isBehind(each, node));
}

function isBehind({ type, configId }: Resource, node: Node): boolean {
  const { inSync } = knownAgent(type);
  const value = inSync && node.attributes.get(`${configId}${inSync.suffix}`);
  return value !== undefined && !inSync!.value.test(value);
}
