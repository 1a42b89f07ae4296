/** The two conditions of planned work on a node: it may go down, and the cluster has recovered. */
import type { LocalTime } from "../base/mod.ts";
import { isMoveOrBan } from "../cib/mod.ts";
import { notRecovered, objectionTo, obstacleIn } from "../drill/mod.ts";
import {
  ClusterCopy,
  forecastOf,
  type PartitionVotes,
  placementOf,
  primitivesMeant,
  servicesLost,
  setNodePair,
  suppose,
} from "../forecast/mod.ts";
import { unpackStatus, type WorkingSet } from "../scheduler/mod.ts";
import { type Facts, type Finding, judge, leavesUnknown } from "../status/mod.ts";
import type { Element } from "../xml/mod.ts";

/** The cluster as one node sees it at one moment. */
export interface Snapshot {
  cib: Element;
  facts: Facts;
  votes: PartitionVotes | null;
  time: LocalTime;
  /** The DC has nothing left to do. */
  idle: boolean;
}

export const BUSY = "the cluster is still starting or stopping resources";

export function isUp({ nodes }: Facts, node: string): boolean {
  return nodes.some(
    ({ name, state }) => name === node && (state === "online" || state === "standby"),
  );
}

export function isInStandby({ nodes }: Facts, node: string): boolean {
  return nodes.some(({ name, standby }) => name === node && standby);
}

/** Why this node must not be taken down now; null if it may. */
export function whyNotStop(
  now: Snapshot,
  node: string,
  expendable: readonly string[],
): string | null {
  return obstacleIn(now.facts) ?? whyNeeded(now, node, expendable);
}

/** These are only warnings while the service runs elsewhere, but they say that it would not start on a node. */
const CANNOT_RUN = ["agent-missing", "validation-fails", "service-config-broken"];

/**
 * What the findings of `muster check` have against relying on the other nodes. The forecast cannot see
 * that one of them would refuse a service's configuration, as it may after its upgrade. That counts
 * even if nothing moves now, so that a bad upgrade does not spread to a further node.
 */
export function whyNotRely(
  { cib, facts, time }: Snapshot,
  checked: readonly Finding[],
  node: string,
  expendable: readonly string[],
): string | null {
  const spared = primitiveIds(unpackStatus(cib, time), expendable);
  const resources = facts.resources
    .filter(({ agent }) => !agent.startsWith("stonith:"))
    .filter(({ id, instances }) => !spared.includes(id) && instances.length > 0)
    .map(({ id }) => id);
  const targets = facts.nodes
    .filter(({ name, state }) => name !== node && state === "online")
    .map(({ name }) => name);
  const findings = judge(facts, checked).findings.map(
    (each): Finding => (CANNOT_RUN.includes(each.kind) ? { ...each, severity: "critical" } : each),
  );
  return objectionTo({ resources, targets }, findings);
}

/** What the check could not find out, such as the state of a node that did not answer. */
export function checkDoubts(checked: readonly Finding[]): string[] {
  return checked
    .filter(leavesUnknown)
    .map(({ text }) => `Whether the other nodes can run the services: ${text}.`);
}

function primitiveIds(working: WorkingSet, ids: readonly string[]): string[] {
  return primitivesMeant(working, ids).map(({ xml }) => xml.id);
}

/** The first name in `--allow-down` that is no resource or tag, as an error; null if all are. */
export function unknownAmong(expendable: readonly string[], { cib }: Snapshot): string | null {
  const unknown = expendable.find((id) => id !== "" && cib.byId(id) === null);
  return unknown === undefined ? null : `--allow-down names '${unknown}', which is no resource`;
}

/** What the forecast has against a standby of this node, followed by its shutdown. */
export function whyNeeded(
  now: Snapshot,
  node: string,
  expendable: readonly string[],
): string | null {
  const state = now.facts.nodes.find(({ name }) => name === node)?.state ?? "unknown";
  if (state === "maintenance") return `${node} is in maintenance, so its resources cannot move`;
  if (!isUp(now.facts, node)) return `${node} is not online: its state is '${state}'`;
  if (!now.idle) return BUSY;
  const copy = without(now, node);
  const [warning] = forecastOf(copy).warnings;
  if (warning !== undefined) {
    const absent = now.facts.nodes.flatMap(({ name, type, state }) =>
      type === "member" && state === "offline" ? name : [],
    );
    const cause = absent.length === 0 ? "" : ` while it lacks ${absent.join(", ")}`;
    return `the cluster needs ${node}${cause}. ${warning.replace(/\.$/, "")}`;
  }
  const after = copy.settle();
  const lost = servicesLost(copy.original, after, expendable);
  if (lost.length > 0)
    return `without ${node}, no node would run ${lost.join(", ")} (--allow-down accepts that)`;
  return whyLastReplica(now, node, after, expendable);
}

function without({ cib, votes, time }: Snapshot, node: string): ClusterCopy {
  const copy = new ClusterCopy(cib, { ...time, votes });
  suppose(copy, { kind: "standby", node });
  copy.settle();
  copy.stopNode(node);
  return copy;
}

/**
 * A database with two or more replicas may wait for one of them at each commit, and the CIB does not
 * say whether it does. So its last replica stays while another is away.
 */
function whyLastReplica(
  now: Snapshot,
  node: string,
  after: WorkingSet,
  expendable: readonly string[],
): string | null {
  const spared = primitiveIds(after, expendable);
  const alone = [...placementOf(after).values()].filter(
    ({ resource, nodes, promoted }) =>
      nodes.length === 1 && promoted.length === 1 && !spared.includes(resource),
  );
  if (alone.length === 0) return null;
  const [present, designed] = [unpackStatus(now.cib, now.time), asDesigned(now)].map(placementOf);
  for (const { resource, nodes: left } of alone) {
    const running = present!.get(resource)?.nodes ?? [];
    const all = designed!.get(resource)?.nodes ?? [];
    const away = all.filter((name) => name !== node && !left.includes(name));
    if (all.length > 2 && running.includes(node))
      return `without ${node}, ${resource} would have no replica, which can hold up its writes. First bring back its instance on ${away.join(", ")}`;
  }
  return null;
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

/** Why the cluster is not as healthy as it was; null if it is. */
export function whyNotRecovered(before: Facts, { facts, idle }: Snapshot): string | null {
  const resting = before.nodes.find(
    ({ name, standby }) => !standby && isUp(facts, name) && isInStandby(facts, name),
  );
  if (resting !== undefined) return `${resting.name} is in standby`;
  return notRecovered(before, facts) ?? (idle ? null : BUSY);
}
