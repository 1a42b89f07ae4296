/** What each action of a transition leaves in the CIB of a running cluster. */

import {
  type GraphAction,
  type GraphResource,
  keepsLock,
  offlineErasure,
  operationKey,
} from "../../engine/controller/mod.ts";
import type { Node } from "../../engine/scheduler/mod.ts";
import { historiesOf, statesOf } from "../../foundations/cib/mod.ts";
import type { Element } from "../../foundations/xml/mod.ts";
import type { StatusWriter } from "../crm-output/mod.ts";
import { clearFailures, setTransient, transientPair } from "./node-states.ts";

/** Made from the agent's meta-data, which a forecast does not have. */
const AGENT_DIGESTS = [
  "op-force-restart",
  "op-restart-digest",
  "op-secure-params",
  "op-secure-digest",
];

/**
 * The action as its node takes it. An instance of a clone that was globally unique goes on under its
 * numbered name.
 */
export function asNamedOn(node: Node, action: GraphAction): GraphAction {
  const { resource } = action;
  if (resource === null || resource.longId === null) return action;
  const runs = (name: string): boolean => node.active.some((each) => each.nameInHistory === name);
  if (runs(resource.id) || !runs(resource.longId)) return action;
  return { ...action, resource: { ...resource, id: resource.longId } };
}

/** Records an action on a resource that ended with `rc`. */
export function recordResult(writer: StatusWriter, action: GraphAction, rc: number): void {
  const { resource, node, operation: task, intervalMs, targetRc, parameters } = action;
  if (resource === null || node === null || task === "notify") return;
  const state = writer.nodeState(node, action.nodeUuid);
  const history = writer.resourceHistory(state, resource.id, resource.id, resource);
  const entry = (name: string) => history.child("lrm_rsc_op", operationKey(resource.id, name, 0));
  switch (task) {
    case "delete":
    case "lrm_delete":
      if (offlineErasure(state) === "failure") entry("last_failure")?.remove();
      else for (const operation of history.elements()) operation.remove();
      history.unset("shutdown-lock");
      return;
    case "cancel":
      return removeRecurring(history, intervalMs);
    case "clear_failcount":
      clearFailures(state, { resource: resource.id });
      entry("last_failure")?.remove();
      return;
  }
  writer.addResult(history, node, { task, intervalMs, rc, targetRc, exitReason: "", parameters });
  setAgent(history, resource);
  if (intervalMs === 0) for (const name of AGENT_DIGESTS) entry("last")?.unset(name);
  const lock = action.element.get("shutdown-lock");
  if (lock !== null && intervalMs === 0)
    history.set("shutdown-lock", keepsLock(task, rc) ? lock : "0");
  if (task === "start" && resource.provider === "pacemaker" && resource.type === "remote") {
    const remote = writer.nodeState(resource.id, resource.id);
    remote.set("remote_node", "true").set("in_ccm", "true").set("node_fenced", "0");
    setTransient(remote, "shutdown", null);
  }
}

function setAgent(history: Element, agent: GraphResource): void {
  history.set("class", agent.class).set("type", agent.type);
  if (agent.provider === null) history.unset("provider");
  else history.set("provider", agent.provider);
}

function removeRecurring(history: Element, intervalMs: number): void {
  for (const operation of history.elements()) {
    if (operation.id.endsWith("_last_failure_0")) continue;
    if (Number(operation.get("interval")) === intervalMs) operation.remove();
  }
}

export function recordUnfencing(
  state: Element,
  { parameters }: GraphAction,
  nowSeconds: number,
): void {
  setTransient(state, "#node-unfenced", String(nowSeconds));
  setTransient(state, "#digests-all", parameters["CRM_meta_digests_all"] ?? null);
  setTransient(state, "#digests-secure", parameters["CRM_meta_digests_secure"] ?? null);
}

/** Agents give the promoted instance the best promotion score, so that score goes with the role. */
export function handOverScore(cib: Element, resource: string, from: string, to: string): void {
  const [old, next] = [from, to].map(
    (node) => statesOf(cib, node).map((state) => transientPair(state, `master-${resource}`))[0],
  );
  if (old === undefined || next === undefined) return;
  const [best, other] = [old.get("value") ?? "", next.get("value") ?? ""];
  if (!(Number(best) > Number(other))) return;
  old.set("value", other);
  next.set("value", best);
}

/** The longest that each operation took on any node, by resource and task. */
export function timesTaken(cib: Element): Map<string, number> {
  const times = new Map<string, number>();
  for (const history of statesOf(cib).flatMap((state) => historiesOf(state))) {
    for (const operation of history.elements("lrm_rsc_op")) {
      if (operation.get("op-status") !== "0") continue;
      const key = `${history.id} ${operation.get("operation")}`;
      times.set(key, Math.max(times.get(key) ?? 0, Number(operation.get("exec-time")) || 0));
    }
  }
  return times;
}
