/** What the DC records of nodes that come into the ring, or are lost. */
import { statesOf } from "../../foundations/cib/mod.ts";
import { type Element, xpathLiteral } from "../../foundations/xml/mod.ts";
import type { CibChange, ClusterNode } from "./dc-types.ts";
import { memberLeftRunning } from "./left-running.ts";
import {
  type NodeName,
  nodeStatePath,
  nodeStateUpdate,
  transientAttributesPath,
} from "./node-state.ts";

/** In the ring, and so pending. Nothing else is said: its own join may overtake this. */
export function arrivedChange(node: ClusterNode, nowMs: number): CibChange {
  const input = nodeStateUpdate(node, { inCcm: Math.floor(nowMs / 1000) }, "post_cache_update");
  return { operation: "modify", scope: "status", input, allowCreate: true };
}

/** Nobody has ever told what runs there, or made sure that nothing does. */
export function neverJoined(state: Element | null): boolean {
  return state?.has("expected") !== true;
}

/** The state of a node that has just been added, and is known not to run: it is cleanly down. */
export function neverStartedState(node: NodeName): Element {
  return nodeStateUpdate(
    node,
    { inCcm: 0, crmd: 0, join: "down", expected: "down" },
    "node_added",
  ).first("node_state")!;
}

/** One that never joined is gone: it is unseen again, and not cleanly down. */
export function unseenChange(node: ClusterNode): CibChange {
  return { operation: "delete", scope: "status", xpath: `${nodeStatePath(node)}[not(@expected)]` };
}

/** A tool removes it. Without its history, what runs on a remote node that is `inUse` would be started elsewhere too. */
export function removalChanges(name: string, inUse: boolean): CibChange[] {
  const paths = ["configuration/nodes/node", ...(inUse ? [] : ["status/node_state"])];
  return paths.map((path) => ({
    operation: "delete",
    xpath: `/cib/${path}[@uname=${xpathLiteral(name)}]`,
  }));
}

/** Its engine is gone; with `nodeDown` its ring too. */
export function lostChanges(
  node: ClusterNode,
  state: Element | null,
  nodeDown: boolean,
): CibChange[] {
  const orderly = state?.get("expected") === "down";
  // Whoever left services running is not to be taken for one that may come back any moment: while
  // it is in the ring the scheduler would promote another beside the instance that runs there.
  const left = orderly && memberLeftRunning(state);
  // A time would count towards node-pending-timeout, which is not for a node that was let go.
  const stays = orderly && !isZero(state.get("in_ccm"));
  const lost = {
    ...(stays ? { inCcm: true } : {}),
    ...(nodeDown || left ? { inCcm: 0 } : {}),
    crmd: 0,
    join: "down" as const,
    // An engine that has not joined was not let go, and may be expected again by now.
    ...(orderly && !isZero(state.get("crmd")) ? { expected: "down" as const } : {}),
  };
  const input = nodeStateUpdate(node, lost, "peer_update_callback");
  return [
    { operation: "modify", scope: "status", input, allowCreate: true },
    // They last as long as the node does; `shutdown` would otherwise send it away when it returns.
    { operation: "delete", scope: "status", xpath: transientAttributesPath(node) },
    ...(neverJoined(state) ? [unseenChange(node)] : []),
  ];
}

/** A member that was let go while services ran there, as in maintenance, and has not joined since. */
export function leftWithServices(cib: Element, name: string): boolean {
  const [state] = statesOf(cib, name);
  return state?.get("expected") === "down" && isZero(state.get("crmd")) && memberLeftRunning(state);
}

/** It was let go, was fenced or is pending, and is not about to join: to lack an engine is no failure. */
export function isExcused(state: Element, hasEngine: boolean): boolean {
  const joining = hasEngine && isZero(state.get("crmd"));
  return state.has("in_ccm") && state.get("expected") !== "member" && !joining;
}

/**
 * Puts back the `state` of an excused node, as it was before a crash here. While the ring stays the same,
 * an engine there takes this node for pending and starts nothing, so its history is still valid. After
 * another ring anything may run there: it is pending, or unseen.
 */
export function recalledChanges(
  node: ClusterNode,
  state: Element,
  { sameRing, inRing, nowMs }: { sameRing: boolean; inRing: boolean; nowMs: number },
): CibChange[] {
  if (!sameRing || neverJoined(state)) return inRing ? [arrivedChange(node, nowMs)] : [];
  // The crash may have come before its leaving was recorded.
  const input = state.clone().set("crmd", "0").set("join", "down");
  if (!inRing || memberLeftRunning(state)) input.set("in_ccm", "0");
  else if (!isZero(state.get("in_ccm"))) input.set("in_ccm", "true");
  input.first("transient_attributes")?.remove();
  // Fails, as it should, when the node's own join overtakes it.
  return [{ operation: "create", scope: "status", input }];
}

/** Of `in_ccm` and `crmd`: not there. */
export function isZero(value: string | null): boolean {
  return value === null || value === "0" || value === "false" || value === "offline";
}
