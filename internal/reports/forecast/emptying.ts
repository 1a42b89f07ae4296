/** Whether a node with a lease would outlive the loss of quorum, by the rules that its engine follows. */

import {
  isZero,
  mayArrive,
  schedulerInput,
  stopsWithoutQuorum,
} from "../../engine/controller/mod.ts";
import { checkedWatchdogs } from "../../engine/fencer/mod.ts";
import { emptyingObstacle, GRACE_SHARE } from "../../engine/node/mod.ts";
import { LEASE_ATTRIBUTE } from "../../engine/sbd/mod.ts";
import {
  lookOf,
  type Node,
  primitivesOf,
  schedule,
  type WorkingSet,
} from "../../engine/scheduler/mod.ts";
import { historiesOf, isGuest, promisedWatchdogs, statesOf } from "../../foundations/cib/mod.ts";
import { type Message, nameList, say } from "../../foundations/messages/mod.ts";
import type { Element } from "../../foundations/xml/mod.ts";
import { timesTaken } from "./results.ts";
import { type OrderedAction, walkGraph } from "./walk.ts";

/** What keeps a node from proving that it is empty. */
interface ResetCause {
  kind: "policy" | "not-stopped" | "dlm" | "migration" | "slow-stops" | "remote" | "no-lease";
  resources: string[];
}

export function hasLease({ attributes }: Node): boolean {
  return Number(attributes.get(LEASE_ATTRIBUTE)) > 0;
}

/** Of the watchdog's timeout, this much goes to its last feeding, the decision and the probes. */
const NOT_FOR_STOPS_MS = 1_000;

/**
 * Null if the node lives on when it is alone without quorum. Its stops are taken to succeed, and to last as long as
 * the history of any node says. Those that it does not have count as quick, and so do all without `watchdogMs`.
 */
export function resetCause(
  working: WorkingSet,
  node: Node,
  watchdogMs = Infinity,
): ResetCause | null {
  if (!stopsWithoutQuorum(working.properties.get("no-quorum-policy") ?? "stop"))
    return { kind: "policy", resources: [] };
  const { staying, slow, tookMs } = emptyingOf(working, node);
  if (staying.length > 0) return { kind: "not-stopped", resources: staying };
  const dlm = node.active.filter(({ xml }) => xml.get("type") === "controld");
  if (dlm.length > 0) return { kind: "dlm", resources: dlm.map(({ configId }) => configId) };
  if (tookMs > watchdogMs - NOT_FOR_STOPS_MS) return { kind: "slow-stops", resources: slow };
  const { cib, options, resources } = working;
  if (!resources.flatMap(primitivesOf).some(({ allowMigrate }) => allowMigrate)) return null;
  const others = statesOf(cib).filter(({ id }) => id !== node.id);
  const arriving = mayArrive(lookOf(cib, node.name, options)?.migrants ?? [], others);
  return arriving.length === 0 ? null : { kind: "migration", resources: arriving };
}

/** The same for a remote node with a watchdog, which stops its services one after the other. */
function remoteCause(working: WorkingSet, node: Node, watchdogMs = Infinity): ResetCause | null {
  const { cib, nowSeconds } = working;
  // A host that has made the promise also announces the lease, but not while the node joins or leaves.
  const isUntold = !node.attributes.has(LEASE_ATTRIBUTE) && promisedWatchdogs(cib).has(node.name);
  if (!hasLease(node) && !isUntold) return { kind: "no-lease", resources: [] };
  const obstacle = emptyingObstacle({ cib, nowMs: 1000 * nowSeconds }, node.name);
  if (obstacle !== null) return obstacle;
  const times = timesTaken(cib);
  const stops = node.active.map(
    ({ configId }) => [configId, times.get(`${configId} stop`) ?? 0] as const,
  );
  const tookMs = stops.reduce((sum, [, ms]) => sum + ms, 0);
  if (tookMs <= (1 - GRACE_SHARE) * watchdogMs - NOT_FOR_STOPS_MS) return null;
  const slow = stops.filter(([, ms]) => ms >= NOT_FOR_STOPS_MS / 2);
  return { kind: "slow-stops", resources: (slow.length > 0 ? slow : stops).map(([id]) => id) };
}

/** What would not be stopped; how long the longest chain of stops would take, and the resources in it. */
function emptyingOf(
  { cib, options }: WorkingSet,
  { name, id, active }: Node,
): { staying: string[]; slow: string[]; tookMs: number } {
  if (active.length === 0) return { staying: [], slow: [], tookMs: 0 };
  const known = { feedsWatchdog: true, quorumLost: true, stopsAll: true };
  const { working, graph } = schedule(schedulerInput(alone(cib, id), known), options);
  const done = walkGraph(graph, () => true);
  const stopped = done
    .filter(({ action }) => action.operation === "stop" && action.node === name)
    .flatMap(({ action }) => [action.resource?.id, action.resource?.longId]);
  const staying = (working.nodesByName.get(name)?.active ?? []).filter(
    (each) => !each.fenceDevice && !each.isConnection && !stopped.includes(each.id),
  );
  return {
    staying: [...new Set(staying.map(({ configId }) => configId))],
    ...longestChain(done, timesTaken(cib)),
  };
}

function longestChain(
  actions: readonly OrderedAction[],
  times: ReadonlyMap<string, number>,
): { slow: string[]; tookMs: number } {
  type Chain = { slow: string[]; tookMs: number };
  const longest = (all: Chain[]): Chain =>
    all.reduce((a, b) => (b.tookMs > a.tookMs ? b : a), { slow: [], tookMs: 0 });
  const chains = new Map<number, Chain>();
  for (const { action, inputs } of actions) {
    const { slow, tookMs } = longest(inputs.map((input) => chains.get(input)!));
    const id = action.kind === "rsc_op" ? action.resource?.id : undefined;
    const ownMs = times.get(`${id} ${action.operation}`) ?? 0;
    // Quick ones would only hide the cause.
    const named = ownMs < NOT_FOR_STOPS_MS / 2 ? slow : [...new Set([...slow, id!])];
    chains.set(action.id, { slow: named, tookMs: tookMs + ownMs });
  }
  return longest([...chains.values()]);
}

function alone(cib: Element, nodeId: string): Element {
  const copy = cib.clone().set("dc-uuid", nodeId);
  for (const state of statesOf(copy))
    if (state.id !== nodeId && !isZero(state.get("crmd")))
      state.set("in_ccm", "0").set("crmd", "0").set("join", "down");
  // The node gives up its connections to the remote nodes, which are out of reach too.
  for (const history of statesOf(copy).flatMap((state) => historiesOf(state)))
    if (history.get("type") === "remote" && !isGuest(cib, history.id)) history.remove();
  return copy;
}

/** The nodes with a lease, and the remote nodes with a watchdog, that would be reset if each were alone, by cause. */
export function switchRestartResets(
  working: WorkingSet,
  watchdogMs?: number,
): { kind: ResetCause["kind"]; nodes: string[]; resources: string[]; text: Message }[] {
  const checked = checkedWatchdogs(working.cib);
  const causeOf = (node: Node): ResetCause | null => {
    if (node.isRemote)
      return checked.has(node.name) ? remoteCause(working, node, watchdogMs) : null;
    // A single node keeps its quorum.
    const hasPeers = working.nodes.some((other) => other !== node && !other.isRemote);
    return hasPeers && hasLease(node) ? resetCause(working, node, watchdogMs) : null;
  };
  const causes = working.nodes.flatMap((node) => {
    const cause = node.online ? causeOf(node) : null;
    return cause === null ? [] : { ...cause, node: node.name };
  });
  return [...Map.groupBy(causes, ({ kind }) => kind)].map(([kind, all]) => {
    const nodes = all.map(({ node }) => node);
    const resources = [...new Set(all.flatMap((each) => each.resources))];
    const why =
      kind === "policy" || kind === "no-lease"
        ? say(`forecast.reset-for.${kind}`)
        : say(`forecast.reset-for.${kind}`, { resources: nameList(resources) });
    const text = say("forecast.switch-restart-resets", { nodes: nameList(nodes), why });
    return { kind, nodes, resources, text };
  });
}
