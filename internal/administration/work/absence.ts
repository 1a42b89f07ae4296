/** What the cluster would be like without one node. */

import type { WorkingSet } from "../../engine/scheduler/mod.ts";
import { withoutInstance } from "../../foundations/base/mod.ts";
import { isMoveOrBan } from "../../foundations/cib/mod.ts";
import { type Message, say } from "../../foundations/messages/mod.ts";
import type { Element } from "../../foundations/xml/mod.ts";
import {
  ClusterCopy,
  type Forecast,
  forecastOf,
  membersCanFence,
  type Placement,
  placementOf,
  setNodePair,
  suppose,
} from "../../reports/forecast/mod.ts";
import { isInStandby, runningIn, type Snapshot } from "./snapshot.ts";

export interface Absence {
  forecast: Forecast;
  after: WorkingSet;
}

/**
 * Forecasts the node's absence. Unless the node is fenced, it goes into standby and then shuts
 * down.
 */
export function absenceOf(
  { cib, votes, time }: Snapshot,
  node: string,
  isFenced: boolean,
): Absence {
  const canFence = (current: Element, target: string): boolean =>
    membersCanFence(current, target, time);
  const copy = new ClusterCopy(cib, { ...time, votes, canFence });
  suppose(copy, { kind: isFenced ? "node-dies" : "standby", node });
  if (!isFenced) {
    copy.settle();
    copy.stopNode(node);
  }
  return { forecast: forecastOf(copy), after: copy.settle() };
}

/**
 * A database with two or more replicas may wait for one of them at each commit, and the CIB does not
 * say whether it does. So its last replica stays while another is away.
 */
export function whyLastReplica(
  now: Snapshot,
  node: string,
  after: WorkingSet,
  expendable: readonly string[],
): Message | null {
  const needed = runningIn(now, expendable);
  const alone = [...placementOf(after).values()].filter(
    ({ resource, nodes, promoted }) =>
      nodes.length === 1 && promoted.length === 1 && needed.includes(withoutInstance(resource)),
  );
  if (alone.length === 0) return null;
  const [present, designed] = [now.working, asDesigned(now)].map(placementOf);
  for (const { resource, nodes: left } of alone) {
    const running = present!.get(resource)?.nodes ?? [];
    const all = designed!.get(resource)?.nodes ?? [];
    const away = all.filter((name) => name !== node && !left.includes(name));
    if (all.length > 2 && running.includes(node))
      return say("work.last-replica", { node, resource, away });
  }
  return null;
}

/** The same for a change that leaves the resources as in `after`. */
export function whyNoReplicaLeft(now: Snapshot, after: readonly Placement[]): Message | null {
  const present = placementOf(now.working);
  const alone = after.filter(
    ({ resource, nodes, promoted }) =>
      nodes.length === 1 && promoted.length === 1 && (present.get(resource)?.nodes.length ?? 0) > 1,
  );
  const designed = alone.length === 0 ? null : placementOf(asDesigned(now));
  const found = alone.find(({ resource }) => (designed?.get(resource)?.nodes.length ?? 0) > 2);
  return found === undefined ? null : say("work.no-replica-left", { resource: found.resource });
}

/** The cluster with all its nodes, and without standby, failures and bans. */
function asDesigned({ cib, facts, time }: Snapshot): WorkingSet {
  const copy = new ClusterCopy(cib, time);
  for (const { name, type, state } of facts.nodes) {
    if (type === "member" && state === "offline") copy.startNode(name);
    if (isInStandby(facts, name))
      setNodePair(copy.cib, name, "instance_attributes", "standby", null);
  }
  copy.clearFailures({});
  for (const each of copy.cib.descendants("rsc_location")) if (isMoveOrBan(each)) each.remove();
  return copy.settle();
}
