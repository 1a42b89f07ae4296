import { Role } from "../../engine/scheduler/mod.ts";
import type { ClusterCopy } from "./cluster-copy.ts";
import { setNodePair } from "./pairs.ts";
import { primitivesNamed } from "./placement.ts";
import { timesTaken } from "./results.ts";
import { fencingTime, nodeDetection, resourceDetection, type Timers } from "./timing.ts";

/** Something that may happen to a cluster. To each side of a split, the other has died. */
export type Supposition =
  | { kind: "node-dies" | "peers-die" | "node-stops" | "standby"; node: string }
  | { kind: "resource-fails"; resource: string; node?: string | undefined };

/**
 * Lets it happen to a copy; null, or why it cannot happen. With `timers`, outages include the time
 * that detection and fencing take.
 */
export function suppose(copy: ClusterCopy, supposed: Supposition, timers?: Timers): string | null {
  if (timers)
    copy.journal.fencingTime = (node, working) =>
      fencingTime(working, node, timers, copy.lostHaveQuorum(), timesTaken(copy.original.cib));
  if (supposed.kind === "resource-fails" && supposed.node === undefined)
    return fail(copy, supposed.resource, timers);
  const found = copy.original.nodesByName.get(supposed.node ?? "");
  if (found === undefined)
    return `Node '${supposed.node}' does not appear to exist in configuration`;
  const node = found.name;
  if (supposed.kind === "resource-fails") return fail(copy, supposed.resource, timers, node);
  if (supposed.kind === "node-dies") copy.loseNode(node);
  else if (supposed.kind === "peers-die") losePeers(copy, node);
  else if (supposed.kind === "node-stops") copy.stopNode(node);
  else setNodePair(copy.cib, node, "instance_attributes", "standby", "on");
  if (timers && (supposed.kind === "node-dies" || supposed.kind === "peers-die"))
    copy.journal.wait(nodeDetection(copy.original, found, timers));
  return null;
}

function losePeers(copy: ClusterCopy, node: string): void {
  for (const { name, isRemote, online } of copy.original.nodes) {
    if (isRemote || name === node) continue;
    if (online) copy.loseNode(name);
    else copy.stopNode(name);
  }
}

/** Of a group or clone, the promoted part fails, or else the first that runs. */
function fail(copy: ClusterCopy, id: string, timers?: Timers, node?: string): string | null {
  const parts = primitivesNamed(copy.original, id);
  if (parts.length === 0) return `Resource '${id}' does not exist`;
  const promoted = parts.filter(({ currentRole }) => currentRole === Role.promoted);
  const running = [...promoted, ...parts].find(({ activeOn }) =>
    activeOn.some(({ name }) => name === (node ?? name)),
  );
  if (running === undefined) return `Resource '${id}' is not running on ${node ?? "any node"}`;
  copy.failResource(running);
  if (timers) copy.journal.wait(resourceDetection(running));
  return null;
}
