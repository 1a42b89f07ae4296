import type { Facts, Finding, NodeState, Overview, ResourceState, Ring } from "./model.ts";
import { serves } from "./resources.ts";
import { FINDINGS, type FindingKind, fillIn } from "./sentences.ts";

const ORDER = Object.keys(FINDINGS);

/** Whether all is well, and if not, what to do next. */
export function judge(facts: Facts): Overview {
  const findings = [...ofCluster(facts)].sort(
    (a, b) => ORDER.indexOf(a.kind) - ORDER.indexOf(b.kind),
  );
  const worst = findings[0]?.severity ?? "notice";
  return { ...facts, health: worst === "notice" ? "ok" : worst, findings };
}

function finding(kind: FindingKind, subject = "", command: string[] = [], detail = ""): Finding {
  const [severity, , text, next] = FINDINGS[kind];
  return { kind, severity, subject, text: fillIn(text, subject), detail, next, command };
}

function* ofCluster(facts: Facts): Generator<Finding> {
  const { engine, seenFrom } = facts;
  if (engine !== "running") {
    yield finding(engine, seenFrom, engine === "stopped" ? ["cluster", "start"] : []);
    return;
  }
  if (!facts.quorate) yield finding("no-quorum", seenFrom);
  if (facts.dc === null) yield finding("no-dc");
  if (facts.maintenance)
    yield finding("maintenance-mode", "", ["property", "set", "maintenance-mode=false"]);
  yield* ofFencing(facts);
  for (const node of facts.nodes)
    yield* [
      ...ofNode(facts, node),
      ...ofHealth(node),
      ...ofUnmanaged(facts, node),
      ...ofFenceHistory(facts, node),
    ];
  for (const resource of facts.resources)
    yield* [...ofResource(facts, resource), ...ofInstances(facts, resource)];
  for (const id of facts.moved) yield ofMove(facts, id);
  for (const { node, address } of brokenLinks(facts.ring))
    yield finding("link-down", node, [], address);
}

/** Links that are down although their peer is a member. */
export function brokenLinks(ring: Ring | null): { link: number; node: string; address: string }[] {
  const members = new Set(ring?.members.map(({ name }) => name));
  return (ring?.links ?? []).flatMap(({ link, peers }) =>
    peers
      .filter((peer) => !peer.connected && members.has(peer.node))
      .map((peer) => ({ link, ...peer })),
  );
}

function ofFencing({ fencing, resources }: Facts): Finding[] {
  if (!fencing.enabled) return [finding("fencing-off")];
  const bare = fencing.targets.filter(({ fenceable }) => fenceable === "no");
  const hasDevice = resources.some(({ agent }) => agent.startsWith("stonith:"));
  if (!hasDevice && bare.length === fencing.targets.length) return [finding("no-device")];
  return bare.map(({ node }) => finding("unfenceable", node));
}

/** A device that passes its monitor may still be unable to switch a node. */
function* ofFenceHistory({ fencing }: Facts, { name, state }: NodeState): Generator<Finding> {
  if (state === "unclean") return;
  const own = fencing.history.filter(({ target }) => target === name);
  const off = own.find(({ action }) => action !== "on");
  const on = own.find(({ action }) => action === "on");
  if (off?.state === "pending") yield finding("being-fenced", name);
  const failed = [off, on].find((last) => last?.state === "failed");
  if (failed === undefined) return;
  const detail = `${failed.action}: ${failed.exitReason ?? failed.state}`;
  yield finding("fencing-failed-before", name, ["stonith", "history", "cleanup", name], detail);
}

function ofHealth({ name, healthy, attributes }: NodeState): Finding[] {
  if (healthy) return [];
  const reports = Object.entries(attributes).filter(([key]) => key.startsWith("#health"));
  return [finding("unhealthy", name, [], reports.map((pair) => pair.join("=")).join(", "))];
}

/** pcs has no `clear` for a fence device. */
function ofMove({ resources }: Facts, id: string): Finding {
  const isDevice = resources.some((each) => each.id === id && nounOf(each) === "stonith");
  return finding("moved", id, isDevice ? [] : ["resource", "clear", id]);
}

/** Neither standby nor a shutdown stops them. In maintenance that is intended. */
function ofUnmanaged(facts: Facts, { name, state, maintenance }: NodeState): Finding[] {
  if (state !== "offline" && state !== "leaving" && state !== "standby") return [];
  const ids = facts.resources
    .filter(({ managed, instances }) => !managed && instances.some(({ node }) => node === name))
    .filter(({ serving }) => state !== "offline" || !serving)
    .map(({ id }) => id);
  if (state === "offline") return ids.map((id) => finding("left-behind", id, [], name));
  if (ids.length === 0 || maintenance || facts.maintenance) return [];
  return [finding(`${state}-unstopped`, name, [], ids.join(", "))];
}

function ofStandby({ name, standbyUntil }: NodeState): Finding {
  if (standbyUntil === undefined) return finding("standby", name, ["node", "unstandby", name]);
  return standbyUntil === "cleanup"
    ? finding("standby-until-cleanup", name, ["resource", "cleanup", `node=${name}`])
    : finding("standby-until-reboot", name);
}

function ofNode(facts: Facts, node: NodeState): Finding[] {
  const { name, state, type } = node;
  if (state === "online" || type === "bundle") return [];
  if (state === "standby") return [ofStandby(node)];
  if (state === "maintenance") return [finding(state, name, ["node", "unmaintenance", name])];
  if (state === "offline" && type !== "member") return [finding("disconnected", name)];
  if (state === "offline") return [finding(state, name, ["cluster", "start", name])];
  const last = facts.fencing.history.find(
    (each) => each.target === name && each.state !== "pending",
  );
  if (state === "unclean" && last?.state === "failed") {
    return [
      finding("fencing-failed", name, ["stonith", "confirm", name, "--yes"], last.exitReason ?? ""),
    ];
  }
  return [finding(state, name)];
}

/** More or fewer than there should be. */
function* ofInstances({ nodes }: Facts, resource: ResourceState): Generator<Finding> {
  const { id, instances, cloneMax = 0, promotedMax = Infinity } = resource;
  const serving = instances.filter(serves).length;
  // One that is managed is being migrated, or the cluster ends this by itself.
  if (!resource.managed && !resource.cloned && serving > 1)
    yield finding("multiply-active", id, [nounOf(resource), "refresh", id]);
  if (serving > promotedMax) yield finding("multiply-promoted", id);
  if (resource.orphaned) yield finding("orphaned", id);
  const unwanted = resource.keptUnpromoted ? serving : instances.length;
  if (resource.disabled && unwanted > 0) yield finding("still-active", id);
  const hosts = nodes.filter(({ state, type }) => state === "online" && type === "member");
  if (serving > 0 && instances.length < Math.min(cloneMax, hosts.length))
    yield finding("instances-stopped", id);
}

function* ofResource(facts: Facts, resource: ResourceState): Generator<Finding> {
  const { id, instances } = resource;
  const failure = facts.failures.find((each) => each.resource === id);
  const hasFailed = failure !== undefined || Object.keys(resource.failCounts).length > 0;
  // While nothing may start, an old failure is not why it is down, and a cleanup would not help.
  const heldUp =
    instances.length === 0 &&
    (!facts.quorate || facts.nodes.some(({ state }) => state === "unclean"));
  const blamed = hasFailed && !heldUp;
  const trouble = troubleOf(resource, blamed);
  const kind =
    trouble === "not-running" && hasServingTwin(facts, resource) ? "idle-replica" : trouble;
  const detail =
    failure && `${failure.node}, ${failure.action}: ${failure.reason || failure.result}`;
  if (kind !== null)
    yield finding(kind, id, blamed ? [nounOf(resource), "cleanup", id] : [], detail);
  if (resource.managed || facts.maintenance || kind === "blocked") return;
  const byNode = facts.nodes.some(
    (node) => node.maintenance && instances.some((each) => each.node === node.name),
  );
  if (!byNode) yield finding("unmanaged", id);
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
  { instances, serving, disabled, keptUnpromoted }: ResourceState,
  hasFailed: boolean,
): FindingKind | null {
  const states = new Set(instances.map(({ state }) => state));
  if (states.has("blocked")) return "blocked";
  if (states.has("failed")) return "failed";
  const resting = keptUnpromoted ? states.size > 0 : disabled;
  if (serving || resting) return hasFailed ? "failed-before" : null;
  // The finding about its node says it.
  if (states.has("lost")) return null;
  if (states.size === 0) return hasFailed ? "given-up" : "not-running";
  return states.size === 1 && states.has("unpromoted") ? "not-promoted" : "under-way";
}

/** The word of pcs under which a resource is managed. */
export function nounOf({ agent }: ResourceState): "stonith" | "resource" {
  return agent.startsWith("stonith:") ? "stonith" : "resource";
}
