/** What becomes of a resource in the next transition: by what gets done, not by what is wished. */

import type { GraphAction } from "../../engine/controller/mod.ts";
import {
  type Node,
  type Resource,
  Role,
  roleName,
  type WorkingSet,
} from "../../engine/scheduler/mod.ts";
import { type Message, say } from "../../foundations/messages/mod.ts";
import { liveNodes, membersCanFence, taskOf, walkGraph } from "../forecast/mod.ts";
import { nodeList } from "./cause.ts";

/** The next transition. */
export interface Outlook {
  /** Ids of the actions that get done. */
  done: Set<number>;
  fenced: Set<string | null>;
  /** Some actions wait for each other, or for those that do. */
  stuck: boolean;
}

export interface Fate {
  /** Where it is active afterwards. */
  nodes: Node[];
  /** Those of them that the cluster reaches then. */
  reached: Node[];
  /** What is done to it. */
  tasks: Set<string>;
  /** It does not get where the scheduler wants it. */
  thwarted: boolean;
}

const UNDER_WAY: Record<string, "start" | "stop" | "promote" | "demote" | "migrate"> = {
  start: "start",
  stop: "stop",
  promote: "promote",
  demote: "demote",
  migrate_to: "migrate",
  migrate_from: "migrate",
};

/** `working` is that of a decision. */
export function outlookOf(working: WorkingSet): Outlook {
  const { cib, options } = working;
  const graph = working.graph!();
  const succeeds = (action: GraphAction) =>
    action.kind !== "crm_event" ||
    taskOf(action) !== "unfence" ||
    membersCanFence(cib, action.node ?? "", options, "on");
  const actions = walkGraph(graph, succeeds).map(({ action }) => action);
  return {
    done: new Set(actions.map(({ id }) => id)),
    fenced: new Set(actions.filter((action) => taskOf(action) === "fence").map(({ node }) => node)),
    stuck: actions.length < graph.elements("synapse").length,
  };
}

export function fateOf(resource: Resource, { done, fenced }: Outlook): Fate {
  const actions = resource.actions.filter(({ id }) => done.has(id));
  const on = (task: string) =>
    actions.flatMap((action) =>
      action.task === task && !action.pseudo ? (action.node ?? []) : [],
    );
  const stopped = [...on("stop"), stoppingOn(resource)];
  const kept = resource.activeOn.filter(
    (node) => !stopped.includes(node) && !fenced.has(node.name),
  );
  const nodes = [...new Set([...on("start"), ...on("migrate_from"), ...kept])];
  const wanted = resource.assignedTo;
  return {
    nodes,
    reached: nodes.filter((node) => isReached(node, done)),
    tasks: new Set(actions.filter(({ pseudo }) => !pseudo).map(({ task }) => task)),
    thwarted: wanted === null ? nodes.length > 0 : !nodes.includes(wanted),
  };
}

/** Where a stop is under way. The scheduler plans as if the resource still ran there. */
export function stoppingOn({ pendingTask, pendingNode }: Resource): Node | null {
  return pendingTask === "stop" && pendingNode?.online === true ? pendingNode : null;
}

function isReached({ online, awaitsConnection, connection }: Node, done: Set<number>): boolean {
  if (!awaitsConnection || connection === null) return online;
  return connection.actions.some(({ id, task }) => task === "start" && done.has(id));
}

/** Such as "runs on node1 (Started) and will move to node2". */
export function fateMessage(resource: Resource, fate: Fate): Message {
  if (fate.nodes.length === 0 && stoppingOn(resource) !== null) return presentOf(resource);
  const [present, future] = [
    presentOf(resource),
    withRole(futureOf(resource, fate), resource, fate),
  ];
  return say("explain.fate", { present, future });
}

function presentOf(resource: Resource): Message {
  const { activeOn, startPending, pendingTask } = resource;
  if (activeOn.length === 0) return say("explain.is-stopped");
  const where = nodeList(activeOn);
  if (liveNodes(resource).length === 0) return say("explain.last-seen", { nodes: where });
  const underWay = UNDER_WAY[startPending ? "start" : (pendingTask ?? "")];
  if (underWay !== undefined) return say(`explain.under-way.${underWay}`, { nodes: where });
  if (resource.failed && !resource.managed) return say("explain.has-failed-on", { nodes: where });
  return say("explain.runs-on", { nodes: where, role: roleName(resource.currentRole) });
}

function futureOf({ activeOn, startPending }: Resource, { nodes, reached, tasks }: Fate): Message {
  const where = nodeList(nodes);
  if (activeOn.length === 0)
    return nodes.length === 0
      ? say("explain.stays-stopped")
      : say("explain.will-start", { nodes: where });
  if (nodes.length === 0) return say("explain.will-stop");
  if (where !== nodeList(activeOn)) {
    if (!nodes.every((node) => activeOn.includes(node)))
      return say("explain.will-move", { nodes: where });
    return tasks.has("start")
      ? say("explain.will-restart-on-fewer", { nodes: where })
      : say("explain.will-run-on-fewer", { nodes: where });
  }
  if (reached.length === 0) return say("explain.not-recovered");
  return tasks.has("start") && (tasks.has("stop") || !startPending)
    ? say("explain.will-restart")
    : say("explain.stays");
}

function withRole(future: Message, { currentRole }: Resource, { nodes, tasks }: Fate): Message {
  if (tasks.has("promote")) return say("explain.promoted-there", { future });
  return tasks.has("demote") && nodes.length > 0 && currentRole === Role.promoted
    ? say("explain.demoted-there", { future })
    : future;
}
