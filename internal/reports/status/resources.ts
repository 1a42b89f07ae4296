import { unitName } from "../../engine/executor/mod.ts";
import {
  configuredOps,
  type Node,
  parseRole,
  primitivesOf,
  type Resource,
  Role,
  runsInRole,
  type WorkingSet,
} from "../../engine/scheduler/mod.ts";
import { addScores, isTrue, withoutInstance } from "../../foundations/base/mod.ts";
import {
  fullDiskIn,
  jobAttribute,
  lastSeenOn,
  parseJobReport,
  statesOf,
} from "../../foundations/cib/mod.ts";
import { agentName, displayedRole, failCount, isDisabled } from "../crm-output/mod.ts";
import { checkReportsOf, doCommitsWait, pairsOf, reachIn, replicasOf } from "../forecast/mod.ts";
import { failsItsChecks } from "./check-findings.ts";
import { addressStateOf } from "./link-addresses.ts";
import type { Instance, ResourceState } from "./model.ts";
import { excludedNodes } from "./places.ts";
import { ageOfFailures } from "./progress.ts";

interface Unprobed {
  id: string;
  node: Node;
  isPromoted: boolean;
}

const PENDING: Record<string, Instance["state"]> = {
  start: "starting",
  stop: "stopping",
  promote: "promoting",
  demote: "demoting",
  migrate_to: "migrating",
  migrate_from: "migrating",
};

/** One entry for each configured primitive; the instances of a clone share one. */
export function resourcesOf(working: WorkingSet): ResourceState[] {
  const shown = working.resources
    .flatMap(primitivesOf)
    .filter((each) => !each.orphan || each.activeOn.length > 0);
  const excluded = excludedNodes(working);
  const unprobed = Map.groupBy(awaitingProbes(working), ({ id }) => id);
  return [...Map.groupBy(shown, (each) => withoutInstance(each.id))].map(([id, copies]) => {
    const top = copies[0]!.top();
    const keptOff = top.isClone ? excluded(top) : [];
    const places = (working.nodes.length - keptOff.length) * (top.clone?.nodeMax ?? 1);
    return {
      ...resourceState(working, id, copies, unprobed.get(id) ?? []),
      ...(keptOff.length > 0 && { keptOff, places }),
    };
  });
}

/** The probes after the loss of a remote node's connection host wait for its fencing, while the services there serve on. */
function awaitingProbes({ cib, nodes }: WorkingSet): Unprobed[] {
  return nodes
    .filter(({ isRemote, online, unclean }) => isRemote && online && !unclean)
    .flatMap((node) =>
      statesOf(cib, node.name)
        .flatMap((state) => [...lastSeenOn(state)])
        .map(([id, isPromoted]) => ({ id: withoutInstance(id), node, isPromoted })),
    );
}

/** Configured primitives that the scheduler has left out. */
export function invalidResources({ cib, resources }: WorkingSet): string[] {
  const known = new Set(resources.flatMap(primitivesOf).map(({ id }) => withoutInstance(id)));
  const configured = cib.first("configuration")?.first("resources")?.descendants("primitive") ?? [];
  return configured.map(({ id }) => id).filter((id) => !known.has(id));
}

function parentsOf({ parent }: Resource): Resource[] {
  return parent === null ? [] : [...parentsOf(parent), parent];
}

/** A primitive's own target-role overrides its group's or clone's, but starts no container. */
function disablerOf(primitive: Resource, parents: Resource[]): Resource | undefined {
  const deciding = isDisabled(primitive)
    ? [...parents, primitive]
    : parents.filter(({ isBundle }) => isBundle);
  const found = deciding.find(isDisabled);
  // What a bundle makes inherits its target-role, and no command knows it by name.
  return found?.parent?.isBundle ? found.parent : found;
}

/** For the outermost with the meta attribute, whose parts inherit it. `false` also overrides a default. */
function endOfMaintenance(primitive: Resource, parents: Resource[]): string[] | undefined {
  const isSet = ({ meta }: Resource): boolean => isTrue(meta.get("maintenance") ?? null);
  if (!isSet(primitive)) return undefined;
  const { id, isBundle, cls } = parents.find(isSet) ?? primitive;
  if (isBundle) return ["resource", "bundle", "update", id, "meta", "maintenance=false"];
  return [cls === "stonith" ? cls : "resource", "meta", withoutInstance(id), "maintenance=false"];
}

/** `pcs resource manage` does not help against a default, and the resource's own configuration does not show it. */
function endOfUnmanagedDefault({ cib }: WorkingSet, primitive: Resource): string[] | undefined {
  if (isTrue(primitive.meta.get("is-managed") ?? "true")) return undefined;
  const owners = [...parentsOf(primitive), primitive];
  if (owners.some(({ xml }) => pairsOf(xml, "meta_attributes", "is-managed").length > 0))
    return undefined;
  const sets = cib.first("configuration")?.first("rsc_defaults")?.elements() ?? [];
  const set = sets.find((each) =>
    each
      .elements("nvpair")
      .some((pair) => pair.get("name") === "is-managed" && !isTrue(pair.get("value"))),
  );
  return set && ["resource", "defaults", "set", "update", set.id, "meta", "is-managed="];
}

/** The scheduler also stops managing a resource that is blocked, or that no fence device protects. */
function isLeftAlone({ config }: WorkingSet, copies: Resource[]): boolean {
  const { meta } = copies[0]!;
  const nodes = copies.flatMap(({ activeOn }) => activeOn);
  return (
    config.maintenanceMode ||
    isTrue(meta.get("maintenance") ?? null) ||
    !isTrue(meta.get("is-managed") ?? "true") ||
    (nodes.length > 0 && nodes.every((node) => hostOf(node).maintenance))
  );
}

function resourceState(
  working: WorkingSet,
  id: string,
  copies: Resource[],
  unprobed: Unprobed[],
): ResourceState {
  const first = copies[0]!;
  const parents = parentsOf(first);
  const instances: Instance[] = copies.flatMap((copy) =>
    copy.activeOn.map((node) => ({
      node: hostOf(node).name,
      state: isOutOfSight(working, node) ? "lost" : stateOn(copy, node),
    })),
  );
  const { clone, promotable } = first.top();
  for (const { node, isPromoted } of unprobed) {
    if (copies.some(({ activeOn }) => activeOn.includes(node))) continue;
    const state = !promotable ? "started" : isPromoted ? "promoted" : "unpromoted";
    instances.push({ node: hostOf(node).name, state });
  }
  const disabled = disablerOf(first, parents);
  const neverPromoted = promotable && clone?.promotedMax === 0;
  const unwatchedAs = unwatchedStates(first, instances);
  const counted = first.unique ? copies : [first];
  const checks = checkReportsOf(working, first);
  const reach = reachIn(working, first.configId);
  return {
    id,
    agent: agentName(first),
    description: first.xml.get("description") ?? "",
    // A bundle wraps its service in a clone that no command knows.
    parents: parents
      .filter(({ parent }) => !parent?.isBundle)
      .map((parent) => withoutInstance(parent.id)),
    cloned: parents.some((parent) => parent.clone !== null || parent.isBundle),
    promotable,
    managed: copies.every((copy) => copy.managed),
    ...(isLeftAlone(working, copies) && { leftAlone: true }),
    endMaintenance: endOfMaintenance(first, parents),
    endUnmanagedDefault: endOfUnmanagedDefault(working, first),
    unwatched: isUnwatched(first),
    unwatchedAs,
    addMonitor: unwatchedAs && monitorAddition(first, unwatchedAs[0]!),
    disabled: disabled !== undefined,
    disabledBy: disabled && withoutInstance(disabled.id),
    keptUnpromoted: promotable && parseRole(first.meta.get("target-role")) === Role.unpromoted,
    orphaned: first.top().orphan,
    failureIgnored: copies.some((copy) => copy.failureIgnored),
    multiplyActive: copies.some(isMultiplyActive),
    cloneMax: clone?.max,
    cloneNodeMax: clone?.nodeMax,
    promotedMax: promotable ? clone?.promotedMax : undefined,
    ofReplica: first.parent?.isBundle === true,
    serving:
      !failsItsChecks({ checks, instances }) &&
      instances.some((each) => serves(each) || (neverPromoted && isSteady(each.state))),
    ...(doCommitsWait(working, copies) && { commitsWait: true }),
    ...(copies.some(isPrimaryOnFullDisk) && { diskFull: true }),
    instances,
    replicas: promotable ? replicasOf(working, copies) : undefined,
    ...(checks.length > 0 && { checks }),
    ...addressStateOf(first),
    ...(instances.some(({ node }) => node === reach?.node) && { reach: reach! }),
    ...jobsOf(copies),
    failCounts: failCounts(working, counted),
    ...ageOfFailures(working, counted),
  };
}

function isPrimaryOnFullDisk({ currentRole, activeOn, configId }: Resource): boolean {
  const name = `${configId}-disk-fills`;
  return (
    currentRole === Role.promoted &&
    activeOn.some((node) => fullDiskIn(name, node.attribute(name) ?? null) !== null)
  );
}

function jobsOf(copies: Resource[]): Pick<ResourceState, "jobs"> {
  const jobs = copies.flatMap(({ type, activeOn }) =>
    activeOn.flatMap((node) => {
      const report = node.attribute(jobAttribute(unitName(type)));
      return report ? { node: node.name, ...parseJobReport(report) } : [];
    }),
  );
  return jobs.length > 0 ? { jobs } : {};
}

function monitorsOf(primitive: Resource): ReturnType<typeof configuredOps> {
  return configuredOps(primitive).filter(
    ({ name, intervalMs }) => name === "monitor" && intervalMs > 0,
  );
}

function isUnwatched(primitive: Resource): boolean {
  const monitors = monitorsOf(primitive);
  return monitors.length > 0 && !monitors.some(({ enabled }) => enabled);
}

/** Who gives a resource a monitor means it to be watched, in whatever role. */
function unwatchedStates(primitive: Resource, instances: Instance[]): ResourceState["unwatchedAs"] {
  const roles = monitorsOf(primitive)
    .filter(({ enabled }) => enabled)
    .map(({ xml }) => parseRole(xml.get("role")));
  const missed = (["promoted", "unpromoted", "started"] as const).filter(
    (state) =>
      instances.some((each) => each.state === state) &&
      !roles.some((role) => runsInRole(role, Role[state])),
  );
  return roles.length > 0 && missed.length > 0 ? missed : undefined;
}

/** The words after `pcs` that add a monitor for the instances in a state. It is like the resource's other monitor, but each needs its own interval. */
export function monitorAddition(primitive: Resource, state: string): string[] {
  const monitors = monitorsOf(primitive).toSorted((a, b) => a.intervalMs - b.intervalMs);
  const { intervalMs, xml } = monitors.find(({ enabled }) => enabled) ?? monitors[0]!;
  let seconds = Math.ceil(intervalMs / 1000);
  while (monitors.some((each) => each.intervalMs === 1000 * seconds)) seconds += 1;
  const timeout = xml.has("timeout") ? [`timeout=${xml.get("timeout")}`] : [];
  const role = state.replace(/^./, (letter) => letter.toUpperCase());
  const noun = primitive.fenceDevice ? "stonith" : "resource";
  return [
    noun,
    "op",
    "add",
    primitive.xml.id,
    "monitor",
    `interval=${seconds}s`,
    ...timeout,
    `role=${role}`,
  ];
}

/** The instances of a unique clone are counted apart, and added up here. */
function failCounts({ nodes }: WorkingSet, counted: Resource[]): ResourceState["failCounts"] {
  const counts = nodes.map((node): [string, number] => [
    node.name,
    counted.reduce((sum, each) => addScores(sum, failCount(each, node).count), 0),
  ]);
  return Object.fromEntries(counts.filter(([, count]) => count > 0));
}

export function serves({ state }: Instance): boolean {
  return state === "started" || state === "promoted" || state === "migrating";
}

export function isSteady(state: Instance["state"]): boolean {
  return state === "started" || state === "promoted" || state === "unpromoted";
}

/** Halfway through a live migration it is rightly active on both nodes. */
function isMultiplyActive(copy: Resource): boolean {
  const others = copy.activeOn.filter((node) => node !== copy.partialTarget);
  return others.filter((node) => isSteady(stateOn(copy, node))).length > 1;
}

/** What runs in a bundle is shown where its container runs. */
function hostOf(node: Node): Node {
  return (node.isBundle && node.connection?.launcher?.activeOn[0]) || node;
}

/**
 * With quorum, another member takes over from a lost connection host at once. Nothing tells of the remote node without
 * quorum, or while it does not answer the new host.
 */
function isOutOfSight({ haveQuorum }: WorkingSet, { connection }: Node): boolean {
  if (connection === null) return false;
  const hasLostHost = connection.activeOn.some(({ online, unclean }) => unclean || !online);
  return connection.startPending || (!haveQuorum && hasLostHost);
}

function stateOn(resource: Resource, node: Node): Instance["state"] {
  if (resource.failed && resource.blocked) return "blocked";
  if (node.unclean || !node.online) return "lost";
  if (resource.failed) return "failed";
  const role = displayedRole(resource);
  const resting =
    role === Role.promoted ? "promoted" : role === Role.unpromoted ? "unpromoted" : "started";
  return PENDING[resource.pendingTask ?? ""] ?? resting;
}

/** Fence devices and the connections to remote nodes are no services. */
export function isEquipment(agent: string): boolean {
  return /^(stonith:|ocf:pacemaker:remote$)/.test(agent);
}
