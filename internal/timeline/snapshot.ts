/** The state of the cluster that one input of the scheduler holds, small enough to keep. */
import { withoutInstance } from "../base/mod.ts";
import { type Node, primitivesOf, type Resource, Role, type WorkingSet } from "../scheduler/mod.ts";
import type { Element } from "../xml/mod.ts";

export interface Instance {
  resource: string;
  node: string;
  promoted: boolean;
}

export interface Snapshot {
  /** By their history: also those that failed, or whose node is lost. */
  active: (Instance & { healthy: boolean })[];
  /** Nodes that are online, and clean. */
  online: string[];
  quorate: boolean;
  /** Resources that are known to be stopped on all of those. */
  stopped: string[];
  /** What is promoted on more nodes than it may be, as `db (promoted)`. */
  overPromoted: { resource: string; nodes: string[] }[];
  /** Guest and bundle nodes, by the resource that is their machine or container. */
  guests: Map<string, string>;
  /** What decisions depend on besides configuration and operations: attributes, tickets. */
  conditions: Map<string, string>;
}

export function snapshotOf(cib: Element, working: WorkingSet): Snapshot {
  const online = working.nodes.filter(isUp);
  const primitives = working.resources.flatMap(primitivesOf);
  const active = primitives.flatMap((resource) =>
    resource.activeOn.map((node) => ({
      resource: idOf(resource),
      node: node.name,
      promoted: resource.currentRole === Role.promoted,
      healthy:
        online.includes(node) &&
        !resource.failed &&
        !resource.failureIgnored &&
        !isChanging(resource),
    })),
  );
  const running = new Set(active.map(({ resource }) => resource));
  const unprobed = new Set(
    working.actions.flatMap(({ resource, key }) =>
      resource && key.endsWith("_monitor_0") ? idOf(resource) : [],
    ),
  );
  // No DC probes for what was deleted.
  const stopped = primitives
    .filter(({ orphan }) => !orphan)
    .map(idOf)
    .filter((id) => !running.has(id) && !unprobed.has(id));
  return {
    active,
    online: online.map(({ name }) => name),
    quorate: working.haveQuorum,
    stopped,
    overPromoted: overPromotedOf(primitives, online),
    guests: guestsOf(working),
    conditions: conditionsOf(cib),
  };
}

function overPromotedOf(primitives: Resource[], online: Node[]): Snapshot["overPromoted"] {
  const promoted = primitives.filter(
    (each) => each.currentRole === Role.promoted && !each.failed && !isChanging(each),
  );
  return [...Map.groupBy(promoted, idOf)].flatMap(([id, parts]) => {
    const nodes = parts.flatMap(({ activeOn }) => activeOn).filter((node) => online.includes(node));
    if (nodes.length <= Math.max(1, parts[0]!.top().clone?.promotedMax ?? Infinity)) return [];
    return { resource: `${id} (promoted)`, nodes: nodes.map(({ name }) => name).sort() };
  });
}

/** A guest is up only while its host is. */
function isUp({ online, pending, awaitsConnection, unclean, connection }: Node): boolean {
  const hosts = connection?.launcher?.activeOn ?? [];
  return (
    online && !pending && !awaitsConnection && !unclean && hosts.every((host) => !host.unclean)
  );
}

function guestsOf({ nodes }: WorkingSet): Map<string, string> {
  const guests = new Map<string, string>();
  for (const { name, connection } of nodes) {
    if (connection?.launcher) guests.set(idOf(connection.launcher), name);
  }
  return guests;
}

export function idOf(resource: Resource): string {
  return withoutInstance(resource.id);
}

function isChanging({ startPending, pendingTask }: Resource): boolean {
  return startPending || (pendingTask !== null && pendingTask !== "monitor");
}

function conditionsOf(cib: Element): Map<string, string> {
  const conditions = new Map<string, string>();
  const status = cib.first("status");
  for (const state of status?.elements("node_state") ?? []) {
    for (const pair of state.first("transient_attributes")?.descendants("nvpair") ?? []) {
      const name = pair.get("name") ?? "";
      if (/^(#(?!health)|last-failure-)/.test(name)) continue;
      conditions.set(`${name} on ${state.get("uname")}`, pair.get("value") ?? "");
    }
  }
  for (const ticket of status?.first("tickets")?.elements() ?? []) {
    const held = ticket.get("standby") === "true" ? "standby" : "granted";
    conditions.set(`ticket ${ticket.id}`, ticket.get("granted") === "true" ? held : "revoked");
  }
  return conditions;
}

/** What is new in `after`, in words. Failures and losses are left to the log, which has their time. */
export function newsBetween(before: Snapshot, after: Snapshot): string[] {
  const joined = after.online.filter((node) => !before.online.includes(node));
  const gone = [...before.online, ...after.guests.values()].filter(
    (node) => !after.online.includes(node),
  );
  const names = new Set([...before.conditions.keys(), ...after.conditions.keys()]);
  const changes = [...names].flatMap((name) => {
    const [old, now] = [before.conditions.get(name), after.conditions.get(name)];
    if (old === now || [...joined, ...gone].some((node) => name.endsWith(` on ${node}`))) return [];
    return conditionText(name, old, now) ?? [];
  });
  return [...joined.map((node) => `${node} joined the cluster`), ...changes];
}

export function clearedText(resource: string, node: string): string {
  return `the failures of ${resource} on ${node} were cleaned up or expired`;
}

function conditionText(name: string, old = "unset", now = "unset"): string | null {
  const [, resource, node] = /^fail-count-([^#\s]+)\S* on (.*)/.exec(name) ?? [];
  if (resource !== undefined) return now === "unset" ? clearedText(resource, node!) : null;
  if (name.startsWith("shutdown on "))
    return Number(now) > 0 ? `the cluster was told to stop${name.slice("shutdown".length)}` : null;
  return `${name} went from ${old} to ${now}`;
}
