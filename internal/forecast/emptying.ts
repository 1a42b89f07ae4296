/** Whether a node with a lease would outlive the loss of quorum, by the rules that its engine follows. */
import { statesOf } from "../cib/mod.ts";
import { isZero, mayArrive, schedulerInput, stopsWithoutQuorum } from "../controller/mod.ts";
import { type Message, nameList, say } from "../messages/mod.ts";
import { LEASE_ATTRIBUTE } from "../sbd/mod.ts";
import { lookOf, type Node, primitivesOf, schedule, type WorkingSet } from "../scheduler/mod.ts";
import type { Element } from "../xml/mod.ts";
import { walkGraph } from "./walk.ts";

/** What keeps a node from proving that it is empty. */
interface ResetCause {
  kind: "policy" | "not-stopped" | "dlm" | "migration";
  resources: string[];
}

export function hasLease({ attributes }: Node): boolean {
  return attributes.has(LEASE_ATTRIBUTE);
}

/** Null if the node lives on when it is alone without quorum. Its stops are taken to be quick, and to succeed. */
export function resetCause(working: WorkingSet, node: Node): ResetCause | null {
  if (!stopsWithoutQuorum(working.properties.get("no-quorum-policy") ?? "stop"))
    return { kind: "policy", resources: [] };
  const staying = notStopped(working, node);
  if (staying.length > 0) return { kind: "not-stopped", resources: staying };
  const dlm = node.active.filter(({ xml }) => xml.get("type") === "controld");
  if (dlm.length > 0) return { kind: "dlm", resources: dlm.map(({ configId }) => configId) };
  const { cib, options, resources } = working;
  if (!resources.flatMap(primitivesOf).some(({ allowMigrate }) => allowMigrate)) return null;
  const others = statesOf(cib).filter(({ id }) => id !== node.id);
  const arriving = mayArrive(lookOf(cib, node.name, options)?.migrants ?? [], others);
  return arriving.length === 0 ? null : { kind: "migration", resources: arriving };
}

function notStopped({ cib, options }: WorkingSet, { name, id, active }: Node): string[] {
  if (active.length === 0) return [];
  const known = { feedsWatchdog: true, quorumLost: true, stopsAll: true };
  const { working, graph } = schedule(schedulerInput(alone(cib, id), known), options);
  const stopped = walkGraph(graph, () => true)
    .filter(({ action }) => action.operation === "stop" && action.node === name)
    .flatMap(({ action }) => [action.resource?.id, action.resource?.longId]);
  const staying = (working.nodesByName.get(name)?.active ?? []).filter(
    (each) => !each.fenceDevice && !stopped.includes(each.id),
  );
  return [...new Set(staying.map(({ configId }) => configId))];
}

function alone(cib: Element, nodeId: string): Element {
  const copy = cib.clone().set("dc-uuid", nodeId);
  for (const state of statesOf(copy))
    if (state.id !== nodeId && !isZero(state.get("crmd")))
      state.set("in_ccm", "0").set("crmd", "0").set("join", "down");
  return copy;
}

/** The nodes with a lease that would be reset if each were alone, by cause. */
export function switchRestartResets(
  working: WorkingSet,
): { kind: ResetCause["kind"]; nodes: string[]; resources: string[]; text: Message }[] {
  const members = working.nodes.filter((node) => node.online && hasLease(node));
  // A single node keeps its quorum.
  const causes = (working.nodes.length < 2 ? [] : members).flatMap((node) => {
    const cause = resetCause(working, node);
    return cause === null ? [] : { ...cause, node: node.name };
  });
  return [...Map.groupBy(causes, ({ kind }) => kind)].map(([kind, all]) => {
    const nodes = all.map(({ node }) => node);
    const resources = [...new Set(all.flatMap((each) => each.resources))];
    const why =
      kind === "policy"
        ? say("forecast.reset-for.policy")
        : say(`forecast.reset-for.${kind}`, { resources: nameList(resources) });
    const text = say("forecast.switch-restart-resets", { nodes: nameList(nodes), why });
    return { kind, nodes, resources, text };
  });
}
