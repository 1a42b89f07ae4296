import { md5, shell } from "../../foundations/base/mod.ts";
import { clauses, nameList, say } from "../../foundations/messages/mod.ts";
import { holdUpMessage } from "../forecast/mod.ts";
import { failsItsChecks, ofChecks } from "./check-findings.ts";
import { finding } from "./finding.ts";
import type { FindingKind } from "./kinds.ts";
import type { Facts, Finding, ResourceState } from "./model.ts";
import { rejoiningNodes } from "./replication.ts";
import { isSteady, serves } from "./resources.ts";

/** More or fewer than there should be. */
export function* ofInstances({ nodes }: Facts, resource: ResourceState): Generator<Finding> {
  const { id, instances, cloneMax, cloneNodeMax = 1, promotedMax = Infinity } = resource;
  const serving = instances.filter(serves).length;
  if (resource.multiplyActive)
    yield finding("multiply-active", id, [nounOf(resource), "refresh", id]);
  else if (instances.filter(({ state }) => isSteady(state)).length > (cloneMax ?? Infinity))
    yield finding("surplus-instances", id);
  if (serving > promotedMax) yield finding("multiply-promoted", id);
  if (resource.orphaned) yield finding("orphaned", id);
  const unwanted = resource.keptUnpromoted ? serving : instances.length;
  if (resource.disabled && unwanted > 0) yield finding("still-active", id);
  const hosts = nodes.filter(
    ({ name, state, type }) =>
      state === "online" && type === "member" && !resource.keptOff?.includes(name),
  );
  if (serving > 0 && instances.length < Math.min(cloneMax ?? 0, hosts.length * cloneNodeMax))
    yield finding("instances-stopped", id);
  const promotions = Math.min(
    resource.promotedMax ?? 0,
    new Set(instances.map(({ node }) => node)).size,
  );
  if (serving > 0 && serving + rejoiningNodes(resource).length < promotions)
    yield finding("promotions-missing", id);
}

/** A service that somebody has stopped is easily forgotten, so each has one notice. A disabled fence device has findings of its own. */
export function ofDisabled({ resources, services }: Facts): Finding[] {
  const stopped = resources.filter(
    (each) => each.disabled && each.instances.length === 0 && nounOf(each) === "resource",
  );
  const owners = services.filter(({ state }) => state === "stopped");
  const holder = ({ id, disabledBy }: ResourceState): string => disabledBy ?? id;
  const ownerOf = (part: ResourceState): string[] | string =>
    owners.find((each) => each.resources.includes(part.id))?.resources ?? holder(part);
  return [...Map.groupBy(stopped, ownerOf)].map(([parts, all]) => {
    // The program comes first among a service's parts.
    const ids = [
      ...new Set(all.sort((a, b) => parts.indexOf(a.id) - parts.indexOf(b.id)).map(holder)),
    ];
    const found = finding("disabled", ids[0], ["resource", "enable", ...ids]);
    const owner = owners.find(({ resources: own }) => own === parts);
    return owner === undefined ? found : { ...found, fix: shell`muster start ${owner.name}` };
  });
}

/** The addresses of a service that somebody has stopped rest with it. */
function restsWithService({ services }: Facts, { id }: ResourceState): boolean {
  return services.some(
    ({ state, needs, resources }) =>
      state === "stopped" && needs.length === 0 && resources.includes(id),
  );
}

export function* ofResource(facts: Facts, resource: ResourceState): Generator<Finding> {
  const { id, instances } = resource;
  const failure = facts.failures.find((each) => each.resource === id);
  const hasFailed = failure !== undefined || Object.keys(resource.failCounts).length > 0;
  // While nothing may start, an old failure is not why it is down, and a cleanup would not help.
  const causesOfWaiting =
    instances.length === 0 &&
    (!facts.quorate || facts.nodes.some(({ state }) => state === "unclean"));
  const blamed = hasFailed && !causesOfWaiting;
  const trouble = troubleOf(resource, blamed);
  const kind =
    trouble === "not-running" && hasServingTwin(facts, resource) ? "idle-replica" : trouble;
  const isDue = kind === "under-way" && resource.dueOn !== undefined;
  const cause = isDue
    ? say("detail.due-on", { nodes: nameList(resource.dueOn!) })
    : failure &&
      say("detail.last-failure", {
        node: failure.node,
        task: failure.action,
        reason: failure.reason || failure.result,
      });
  const holdUp = resource.heldUpBy && holdUpMessage(resource.heldUpBy);
  const detail = holdUp && cause ? clauses([cause, holdUp])! : (holdUp ?? cause);
  yield* ofChecks(resource, facts);
  const isTold = kind === "under-way" && failsItsChecks(resource);
  const rests = kind === "not-running" && (facts.stopAll || restsWithService(facts, resource));
  if (kind !== null && !isTold && !rests)
    yield {
      ...finding(kind, id, blamed && !isDue ? [nounOf(resource), "cleanup", id] : [], detail),
      ...(blamed && !isDue && { causes: causesOf(facts, id) }),
      ...(kind === "failed-before" &&
        resource.oldFailures === "repaired" && { severity: "notice" }),
    };
  const job = resource.jobs?.find(({ hasFailed }) => hasFailed);
  if (job !== undefined)
    yield {
      ...finding("job-failed", id, [], say("job-failed.where", { unit: job.unit, node: job.node })),
      fix: shell`muster logs ${id}`,
    };
  if (resource.unwatched && resource.managed && instances.length > 0) {
    // pcs has no `manage` for a fence device.
    const command = nounOf(resource) === "resource" ? ["resource", "manage", id, "--monitor"] : [];
    yield finding("unwatched", id, command);
  }
  if (resource.unwatchedAs && resource.managed)
    yield finding("role-unwatched", id, resource.addMonitor, resource.unwatchedAs.join(", "));
  if (resource.managed || facts.maintenance || (kind === "blocked" && !resource.leftAlone)) return;
  const byNode = facts.nodes.some(
    (node) => node.maintenance && instances.some((each) => each.node === node.name),
  );
  if (resource.endMaintenance) yield finding("resource-maintenance", id, resource.endMaintenance);
  else if (!byNode) yield finding("unmanaged", id, resource.endUnmanagedDefault);
}

/** An acknowledgement covers only these ways of failing. An agent's reason may name a process or a time. */
function causesOf({ failures }: Facts, id: string): string[] {
  const own = failures.filter(({ resource }) => resource === id);
  const ways = own.map(
    ({ action, result, reason }) => `${action} ${result} ${reason.replace(/\d+/g, "")}`,
  );
  return [...new Set(ways)].map((way) => md5(way).slice(0, 8));
}

/** Whether the same part of another replica of its bundle is in service. */
function hasServingTwin(
  { resources }: Facts,
  { ofReplica, parents, agent }: ResourceState,
): boolean {
  return (
    ofReplica &&
    resources.some((each) => each.serving && each.agent === agent && each.parents[0] === parents[0])
  );
}

function troubleOf(
  {
    instances,
    serving,
    disabled,
    keptUnpromoted,
    failureIgnored,
    dueOn,
    oldFailures,
    failCounts,
  }: ResourceState,
  hasFailed: boolean,
): FindingKind | null {
  const states = new Set(instances.map(({ state }) => state));
  if (states.has("blocked")) return "blocked";
  if (states.has("failed")) return "failed";
  if (serving && failureIgnored) return "failure-ignored";
  const resting = keptUnpromoted ? states.size > 0 : disabled;
  if (serving || resting) return hasFailed ? "failed-before" : null;
  // The finding about its node says it.
  if (states.has("lost")) return null;
  const hasJustFailed = oldFailures === undefined && Object.keys(failCounts).length > 0;
  if (dueOn !== undefined && !hasJustFailed) return "under-way";
  if (states.size === 0) return hasFailed ? "given-up" : "not-running";
  return states.size === 1 && states.has("unpromoted") ? "not-promoted" : "under-way";
}

/** The word of pcs under which a resource is managed. */
export function nounOf({ agent }: ResourceState): "stonith" | "resource" {
  return agent.startsWith("stonith:") ? "stonith" : "resource";
}
