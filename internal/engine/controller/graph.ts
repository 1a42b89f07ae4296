import { assert, INFINITY_SCORE, parseScore } from "../../foundations/base/mod.ts";
import { isAnnouncedBy, parseIntervalMs } from "../../foundations/cib/mod.ts";
import type { Element } from "../../foundations/xml/mod.ts";

/** One action of a transition graph. */
export interface GraphAction {
  id: number;
  kind: "rsc_op" | "crm_event" | "pseudo_event";
  /** start, stop, monitor, stonith, do_shutdown, … */
  operation: string;
  operationKey: string;
  /** Node the action is about; null for pseudo-events. */
  node: string | null;
  nodeUuid: string | null;
  /** Node that carries it out where that is another (connections of remote nodes). */
  router: string | null;
  /** The `<attributes>` child: resource and operation parameters, CRM_meta_*. */
  parameters: Record<string, string>;
  resource: GraphResource | null;
  timeoutMs: number;
  intervalMs: number;
  /** The return code that counts as success. */
  targetRc: number;
  /** Counts as done as soon as it is sent. */
  noWait: boolean;
  /** Nodes (uuid) that are down once this is done. */
  downed: string[];
  element: Element;
  /** The start of an address beside a fencing. It may wait on its node until the lost one is silent, and is little work. */
  isTakeover?: true;
}

export interface GraphResource {
  id: string;
  longId: string | null;
  class: string;
  provider: string | null;
  type: string;
}

/** Actions that may start together once all inputs are done. */
export interface Synapse {
  id: number;
  priority: number;
  actions: GraphAction[];
  /** Ids of the actions that must be done before. */
  inputs: number[];
  /** Null for the actions of no resource, and in a graph without tied sets. */
  set: TiedSet | null;
  /** It changes what is known of a whole remote node or guest. Only a graph with tied sets tells. */
  isOfRemoteNode: boolean;
}

/** Resources that are only decided on together: see `engine/scheduler/ties.ts`. */
export interface TiedSet {
  /** The ids of its resources and of their parts, without instance numbers. */
  members: string[];
  /** Resources of other sets that must not be busy while this one acts. */
  follows: string[];
}

export interface Graph {
  synapses: Synapse[];
  actions: Map<number, GraphAction>;
  /** Most actions in flight; 0: no limit. */
  batchLimit: number;
  /** Most migrations in flight on a node; negative: no limit. */
  migrationLimit: number;
  /** Added to each action's own timeout, for the way there and back. */
  clusterDelayMs: number;
  stonithTimeoutMs: number;
  /** Fail count that a failed start or stop sets: INFINITY, or 1 to count up. */
  failedStartOffset: string;
  failedStopOffset: string;
  /** Seconds since 1970 at which time alone changes the outcome; null when it does not. */
  recheckBy: number | null;
  /** What it leads to is not final: the scheduler has to run again. */
  interim: boolean;
  /** The id of the node of a pair on which no service is allowed. */
  barredNode: string | null;
  /** The property `independent-recovery` is on. */
  hasTiedSets: boolean;
}

/** Reads a `<transition_graph>`. The element is not changed and stays referenced. */
export function readGraph(root: Element): Graph {
  assert(root.name === "transition_graph", `<${root.name}> is no transition graph`);
  const actions = new Map<number, GraphAction>();
  const sets = new Map(root.elements("tied_set").map((element) => [element.id, readSet(element)]));
  const synapses = root.elements("synapse").map((element) => readSynapse(element, actions, sets));
  if (actions.values().some(({ operation }) => operation === "stonith"))
    for (const action of actions.values().filter(startsAddress)) action.isTakeover = true;
  const recheck = root.get("recheck-by");
  return {
    synapses,
    actions,
    batchLimit: integer(root.get("batch-limit"), 0),
    migrationLimit: integer(root.get("migration-limit"), -1),
    clusterDelayMs: parseIntervalMs(root.get("cluster-delay") ?? "60s") ?? 60_000,
    stonithTimeoutMs: parseIntervalMs(root.get("stonith-timeout") ?? "60s") ?? 60_000,
    failedStartOffset: root.get("failed-start-offset") ?? "INFINITY",
    failedStopOffset: root.get("failed-stop-offset") ?? "INFINITY",
    recheckBy: recheck === null ? null : integer(recheck, 0),
    interim: root.has("interim"),
    barredNode: root.get("barred-node"),
    hasTiedSets: root.has("tied-sets"),
  };
}

function readSet(element: Element): TiedSet {
  const words = (name: string): string[] => element.get(name)?.split(" ") ?? [];
  return { members: words("members"), follows: words("follows") };
}

function readSynapse(
  element: Element,
  actions: Map<number, GraphAction>,
  sets: ReadonlyMap<string, TiedSet>,
): Synapse {
  const own: GraphAction[] = [];
  for (const set of element.elements("action_set")) {
    for (const child of set.elements()) {
      const action = readAction(child);
      actions.set(action.id, action);
      own.push(action);
    }
  }
  const inputs: number[] = [];
  for (const list of element.elements("inputs")) {
    for (const trigger of list.elements("trigger")) {
      for (const child of trigger.elements()) inputs.push(integer(child.get("id"), -1));
    }
  }
  const priority = parseScore(element.get("priority") ?? "0") ?? 0;
  return {
    id: integer(element.get("id"), -1),
    priority,
    actions: own,
    inputs,
    set: sets.get(element.get("tied-set") ?? "") ?? null,
    isOfRemoteNode: element.has("remote-node"),
  };
}

/** Reads one action of a graph; also from its text as it went to the node that carries it out. */
export function readAction(element: Element): GraphAction {
  const parameters: Record<string, string> = {};
  for (const [name, value] of element.first("attributes")?.entries() ?? []) {
    parameters[name] = value;
  }
  for (const odd of element.first("attributes")?.elements("param") ?? []) {
    parameters[odd.get("name") ?? ""] ??= odd.get("value") ?? "";
  }
  const primitive = element.first("primitive");
  const kind = element.name;
  assert(
    kind === "rsc_op" || kind === "crm_event" || kind === "pseudo_event",
    `<${kind}> in graph`,
  );
  return {
    id: integer(element.get("id"), -1),
    kind,
    operation: element.get("operation") ?? "",
    operationKey: element.get("internal_operation_key") ?? element.get("operation_key") ?? "",
    node: element.get("on_node"),
    nodeUuid: element.get("on_node_uuid"),
    router: element.get("router_node"),
    parameters,
    resource: primitive === null ? null : readResource(primitive),
    timeoutMs: integer(parameters["CRM_meta_timeout"] ?? null, 0),
    intervalMs: integer(parameters["CRM_meta_interval"] ?? null, 0),
    targetRc: integer(parameters["CRM_meta_op_target_rc"] ?? null, 0),
    noWait: parameters["CRM_meta_op_no_wait"] === "true",
    downed:
      element
        .first("downed")
        ?.elements("node")
        .map((node) => node.id) ?? [],
    element,
  };
}

/** The next driver connects. It may strike monitors from the node's history, to have them asked for again. */
export function movesRemote(action: GraphAction): boolean {
  return action.operation === "migrate_from" && isOfConnection(action);
}

/** For a step in the migration of a connection, or of a guest's machine: that connection. */
export function connectionMovedBy(action: GraphAction): string | undefined {
  if (!isMigration(action)) return undefined;
  return isOfConnection(action) ? action.resource!.id : action.parameters["CRM_meta_remote_node"];
}

export function isOfConnection({ resource }: GraphAction): boolean {
  return resource?.provider === "pacemaker" && resource.type === "remote";
}

export function isMigration({ operation }: GraphAction): boolean {
  return operation === "migrate_to" || operation === "migrate_from";
}

/** A migration is work for both of its ends; a remote node's work counts for the node that drives it. */
export function nodesOf(action: GraphAction): string[] {
  const { node, router, parameters } = action;
  if (node === null) return [];
  if (!isMigration(action)) return [router ?? node];
  const { CRM_meta_migrate_source: source = node, CRM_meta_migrate_target: target = node } =
    parameters;
  return [...new Set([router ?? node, source, target])];
}

function readResource(primitive: Element): GraphResource {
  return {
    id: primitive.id,
    longId: primitive.get("long-id"),
    class: primitive.get("class") ?? "",
    provider: primitive.get("provider"),
    type: primitive.get("type") ?? "",
  };
}

function integer(text: string | null, fallback: number): number {
  if (text === null) return fallback;
  if (text === "INFINITY") return INFINITY_SCORE;
  const value = Number.parseInt(text, 10);
  return Number.isNaN(value) ? fallback : value;
}

/** What a notification tells its agent under this name, such as `type` or `stop_uname`. Empty for other actions. */
export function noticeOf({ operation, parameters }: GraphAction, name: string): string {
  return (operation === "notify" && parameters[`CRM_meta_notify_${name}`]) || "";
}

export function startsAddress({ operation, resource }: GraphAction): boolean {
  return operation === "start" && isAnnouncedBy(resource?.type ?? "");
}
