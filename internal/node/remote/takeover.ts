import { usualNvpairs } from "../../cib/mod.ts";
import { type CibChange, findNodeState, nodeStatePath } from "../../controller/mod.ts";
import { isConnection, type OperationResult, OpStatus } from "../../executor/mod.ts";
import type { Element } from "../../xml/mod.ts";

/**
 * Connections that an engine of this node (`uuid`) held, as the CIB has it: their entries in its
 * history.
 */
export function heldConnections(cib: Element, uuid: string): Element[] {
  const lrm = findNodeState(cib, uuid)?.first("lrm");
  return [...(lrm?.descendants("lrm_resource") ?? [])].filter((resource) => {
    const provider = resource.get("provider");
    const agent = { class: resource.get("class") ?? "", provider, type: resource.get("type")! };
    return isConnection(agent) && wasStarted(resource);
  });
}

/** Whether the last that was recorded of a connection left it up. */
function wasStarted(resource: Element): boolean {
  const last = resource.elements("lrm_rsc_op").find((op) => op.id === `${resource.id}_last_0`);
  if (last == null || last.get("rc-code") !== "0") return false;
  return ["start", "monitor", "migrate_from"].includes(last.get("operation") ?? "");
}

/** Of what was under way on a remote node the order or the result may be lost: it is probed. */
export function unfinishedChanges(name: string, state: Element | null): CibChange[] {
  const pending = (op: Element): boolean => op.get("op-status") === String(OpStatus.PENDING);
  return [...(state?.descendants("lrm_resource") ?? [])]
    .filter((resource) => resource.elements("lrm_rsc_op").some(pending))
    .map(({ id }) => ({
      operation: "delete",
      scope: "status",
      xpath: `${nodeStatePath({ name })}//lrm_resource[@id='${id}']`,
    }));
}

/** Whether a node's history has this result. */
export function isRecorded(
  state: Element | null,
  { status, rc, request }: OperationResult,
): boolean {
  const magic = `${status}:${rc};${request.userData}`;
  return (
    state?.descendants("lrm_rsc_op").some((op) => op.get("transition-magic") === magic) ?? false
  );
}

/** Parameters of a connection as configured; a guest node's stand with its container. */
export function configuredParameters(cib: Element, name: string): Record<string, string> {
  const parameters: Record<string, string> = {};
  const take = (holder: Element, set: string, from: string): void => {
    for (const [key, value] of usualNvpairs(holder, set)) {
      if (key.startsWith(from)) parameters[key.slice(from.length)] = value;
    }
  };
  const own = cib.byId(name, "primitive");
  const template = own?.has("template") ? cib.byId(own.get("template")!, "template") : null;
  if (template !== null) take(template, "instance_attributes", "");
  if (own !== null) take(own, "instance_attributes", "");
  for (const primitive of own === null ? cib.descendants("primitive") : []) {
    const guest = usualNvpairs(primitive, "meta_attributes").get("remote-node") === name;
    if (guest) take(primitive, "meta_attributes", "remote-");
  }
  return parameters;
}
