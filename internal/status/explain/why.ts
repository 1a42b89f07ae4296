import { type Node, type Resource, reasonText, type WorkingSet } from "../../scheduler/mod.ts";
import { whyOf } from "./cause.ts";
import { type Fate, stoppingOn } from "./fate.ts";
import { heldUp, hindrancesOf, leftAlone, unwanted } from "./hindrances.ts";
import { byStrategy, type NodeExplanation } from "./verdict.ts";
import { because } from "./words.ts";

const FAILURES = [
  "migration-threshold",
  "failed-operation",
  "final-failure",
  "masked-probe",
  "utilization",
];

/** The reason for a resource's fate, in one sentence. */
export function whySo(
  working: WorkingSet,
  resource: Resource,
  fate: Fate,
  nodes: readonly NodeExplanation[],
): string {
  if (fate.nodes.length === 0 && fate.thwarted && resource.assignedTo === stoppingOn(resource))
    return "a stop that has begun runs to its end";
  if (!resource.managed) return whyOf([...leftAlone(working, resource)]) || "it is unmanaged";
  const wishes = whyOf([...unwanted(working, resource)]);
  if (fate.thwarted) {
    const hindrances = hindrancesOf(working, resource).filter(({ why }) => !wishes.includes(why));
    const causes = hindrances.length > 0 ? hindrances : heldUp(working, resource);
    return whyOf(causes) || "what the cluster wants to do with it cannot be done now";
  }
  if (resource.assignedTo !== null) return whyThere(working, resource, resource.assignedTo, nodes);
  return wishes || whyNowhere(working, resource, nodes);
}

function whyNowhere(
  working: WorkingSet,
  resource: Resource,
  nodes: readonly NodeExplanation[],
): string {
  if (nodes.length === 0) return "the cluster has no node for it";
  const hasFailed = ({ node }: NodeExplanation) =>
    working.reasons
      ?.of(resource, working.nodesByName.get(node)!)
      .some(({ reason }) => FAILURES.includes(reason.kind));
  const failed = nodes.filter((one) => one.verdict === "unavailable" || hasFailed(one));
  if (failed.length > 0 && nodes.some((one) => one.full))
    return `no node is left for it (${eachReason(failed)})`;
  if (nodes.some((one) => one.full)) {
    const { id, clone, unique } = resource.top();
    const verdict = unique && clone !== null ? "no node is left for it" : "nobody needs it";
    const wanted = clone === null ? "" : `; clone-max asks for ${clone.max} in all`;
    return `${verdict}: each node that may run '${id}' has as many instances as it may${wanted}`;
  }
  const common = commonReason(nodes);
  return common === null
    ? "no node may run it; each one's reason stands below"
    : `${common}, on every node`;
}

function whyThere(
  working: WorkingSet,
  resource: Resource,
  chosen: Node,
  nodes: readonly NodeExplanation[],
): string {
  const others = nodes.filter((one) => one.node !== chosen.name);
  if (others.length > 0 && others.every((one) => one.verdict !== "possible")) {
    const common = commonReason(others);
    return `no other node may run it${common === null ? ` (${eachReason(others)})` : `: ${common}`}`;
  }
  const left = others.filter(
    (one) => one.verdict !== "possible" && resource.activeOn.some(({ name }) => name === one.node),
  );
  if (left.length > 0) return `it cannot stay (${eachReason(left)})`;
  const stays = resource.activeOn.includes(chosen);
  const restart = stays ? whyRestarted(resource) : null;
  if (restart !== null) return restart;
  const [heaviest] = working.reasons?.of(resource, chosen).sort((a, b) => b.delta - a.delta) ?? [];
  if (heaviest !== undefined && heaviest.delta > 0) return because(heaviest.reason);
  if (stays) return "it is there already, and nothing calls it away";
  return `no node is preferred, and that one ${byStrategy(working) ?? "has least to run"}`;
}

function whyRestarted({ actions, activeOn, failed }: Resource): string | null {
  const due = (name: string) => actions.find(({ task, optional }) => task === name && !optional);
  const [stop, start] = [due("stop"), due("start")];
  if (!stop?.runnable || !start?.runnable) return null;
  if (failed) return "it has failed";
  if (activeOn.length > 1) return "it is active on several nodes, and multiple-active applies";
  return start.reason === null ? null : reasonText(start.reason);
}

function commonReason(nodes: readonly NodeExplanation[]): string | null {
  const [first = null, ...more] = new Set(nodes.map((one) => one.why_not));
  return more.length === 0 ? first : null;
}

function eachReason(nodes: readonly NodeExplanation[]): string {
  return nodes.map((one) => `${one.node}: ${one.why_not}`).join("; ");
}
