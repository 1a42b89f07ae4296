/** The state of the cluster that one input of the scheduler holds, small enough to keep. */

import { ticketStates } from "../../engine/node/mod.ts";
import {
  type Node,
  primitivesOf,
  type Resource,
  Role,
  type WorkingSet,
} from "../../engine/scheduler/mod.ts";
import { withoutInstance } from "../../foundations/base/mod.ts";
import { transientPairsOf } from "../../foundations/cib/mod.ts";
import { type Message, say } from "../../foundations/messages/mod.ts";
import type { Element } from "../../foundations/xml/mod.ts";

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
  /** The transient attributes of each node. */
  attributes: Map<string, Map<string, string>>;
  tickets: Map<string, string>;
}

export function stateAtDecision(cib: Element, working: WorkingSet): Snapshot {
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
    attributes: attributesOf(cib),
    tickets: ticketStates(cib),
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

function attributesOf(cib: Element): Snapshot["attributes"] {
  const states = cib.first("status")?.elements("node_state") ?? [];
  return new Map(
    states.map((state) => {
      const pairs = transientPairsOf(state)
        .map((pair) => [pair.get("name") ?? "", pair.get("value") ?? ""] as const)
        .filter(([name]) => !/^(#(?!health)|last-failure-)/.test(name));
      return [state.get("uname") ?? "", new Map(pairs)];
    }),
  );
}

/** What is new in `after`. Failures and losses are left to the events, which have their time. */
export function newsBetween(before: Snapshot, after: Snapshot): Message[] {
  const joined = after.online.filter((node) => !before.online.includes(node));
  const gone = [...before.online, ...after.guests.values()].filter(
    (node) => !after.online.includes(node),
  );
  const attributes = [...new Set([...before.attributes.keys(), ...after.attributes.keys()])]
    .filter((node) => !joined.includes(node) && !gone.includes(node))
    .flatMap((node) =>
      differences(before.attributes.get(node), after.attributes.get(node)).flatMap(
        (each) => attributeNews(node, each) ?? [],
      ),
    );
  const tickets = differences(before.tickets, after.tickets).map(({ name, from, to }) =>
    say("ticket-changed", { ticket: name, from, to }),
  );
  return [...joined.map((node) => say("joined", { node })), ...attributes, ...tickets];
}

type Difference = Record<"name" | "from" | "to", string>;

function differences(
  old = new Map<string, string>(),
  now = new Map<string, string>(),
): Difference[] {
  return [...new Set([...old.keys(), ...now.keys()])]
    .map((name) => ({ name, from: old.get(name) ?? "unset", to: now.get(name) ?? "unset" }))
    .filter(({ from, to }) => from !== to);
}

function attributeNews(node: string, { name, from, to }: Difference): Message | null {
  const resource = /^fail-count-([^#]+)/.exec(name)?.[1];
  if (resource !== undefined)
    return to === "unset" ? say("failures-cleared", { resource, node }) : null;
  if (name === "shutdown") return Number(to) > 0 ? say("told-to-stop", { node }) : null;
  return say("attribute-changed", { name, node, from, to });
}
