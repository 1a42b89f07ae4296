import {
  type Node,
  type Resource,
  reasonText,
  type WorkingSet,
} from "../../engine/scheduler/mod.ts";
import { asMessage, english, type Message, say } from "../../foundations/messages/mod.ts";
import { obstaclesOf } from "./candidates.ts";
import { reasonsByNode, saysHere, whyOf } from "./cause.ts";
import { type Fate, stoppingOn } from "./fate.ts";
import { causesOfWaiting, hindrancesOf, leftAlone, unwanted } from "./hindrances.ts";
import { restartCause, stemFromFailure, traced, withFailure } from "./root-cause.ts";
import { byStrategy, type NodeVerdict } from "./verdict.ts";
import { because } from "./words.ts";

const FAILURES = [
  "migration-threshold",
  "avoided",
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
  nodes: readonly NodeVerdict[],
): Message {
  if (fate.nodes.length === 0 && fate.thwarted && resource.assignedTo === stoppingOn(resource))
    return say("explain.stop-has-begun");
  if (!resource.managed)
    return whyOf([...leftAlone(working, resource)]) ?? say("explain.unmanaged");
  const wishes = [...unwanted(working, resource)];
  if (fate.thwarted) {
    const hindrances = hindrancesOf(working, resource).filter(({ code }) =>
      wishes.every((wish) => wish.code !== code),
    );
    const causes = hindrances.length > 0 ? hindrances : causesOfWaiting(working, resource);
    return traced(working, resource, causes) ?? say("explain.actions-cannot-run");
  }
  if (resource.assignedTo !== null) return whyThere(working, resource, resource.assignedTo, nodes);
  return whyOf(wishes) ?? whyNowhere(working, resource, nodes);
}

function whyNowhere(
  working: WorkingSet,
  resource: Resource,
  nodes: readonly NodeVerdict[],
): Message {
  if (nodes.length === 0) return say("explain.no-node");
  const hasFailed = ({ node }: NodeVerdict) =>
    working.reasons
      ?.of(resource, working.nodesByName.get(node)!)
      .some(({ reason }) => FAILURES.includes(reason.kind));
  const mustLeave = ({ node, full }: NodeVerdict): boolean =>
    !full && resource.activeOn.some(({ name }) => name === node);
  const failed = nodes.filter(
    (one) => one.verdict === "unavailable" || hasFailed(one) || mustLeave(one),
  );
  if (failed.length > 0 && nodes.some((one) => one.full))
    return say("aside", { what: say("explain.no-node-left"), detail: eachReason(failed) });
  if (nodes.some((one) => one.full)) {
    const { id, clone, unique } = resource.top();
    const verdict =
      unique && clone !== null ? say("explain.no-node-left") : say("explain.not-needed");
    const what = say("explain.nodes-are-full", { verdict, clone: id });
    return clone === null ? what : say("explain.clone-max", { what, max: clone.max });
  }
  const common = commonReason(nodes);
  return common === null
    ? say("explain.no-node-may", { reasons: eachReason(nodes) })
    : say("explain.on-every-node", { why: common });
}

function whyThere(
  working: WorkingSet,
  resource: Resource,
  chosen: Node,
  nodes: readonly NodeVerdict[],
): Message {
  const restart = resource.activeOn.includes(chosen) ? whyRestarted(working, resource) : null;
  if (restart !== null) return restart;
  const others = nodes.filter((one) => one.node !== chosen.name);
  if (others.length > 0 && others.every((one) => one.verdict !== "possible")) {
    const common = commonReason(others);
    // "Here" in a node's reason would be read as the chosen node.
    const what = say("explain.no-other-node");
    return common === null || saysHere(common)
      ? say("aside", { what, detail: eachReason(others) })
      : say("because", { what, why: common });
  }
  const left = others.filter(
    (one) => one.verdict !== "possible" && resource.activeOn.some(({ name }) => name === one.node),
  );
  if (left.length > 0) return say("explain.cannot-stay", { reasons: eachReason(left) });
  const missed = others.filter(
    (one) => one.verdict !== "possible" && isMissed(working, resource, one),
  );
  const best = whyBest(working, resource, chosen);
  if (missed.length === 0) return best;
  const names = missed.map((one) => one.node);
  return say("explain.second-choice", {
    nodes: names,
    reasons: commonReason(missed) ?? eachReason(missed),
    why: best,
  });
}

/** The resource prefers that node or was driven off it by a failure, so a user would expect it there. */
function isMissed(working: WorkingSet, resource: Resource, one: NodeVerdict): boolean {
  const node = working.nodesByName.get(one.node)!;
  if (one.full) return false;
  const isPreferred = working.reasons
    ?.of(resource, node)
    .some(({ delta, reason }) => delta > 0 && reason.kind === "location");
  return (
    isPreferred || stemFromFailure(working, resource, obstaclesOf({ working, resource, node }))
  );
}

function whyBest(working: WorkingSet, resource: Resource, chosen: Node): Message {
  const stays = resource.activeOn.includes(chosen);
  const [heaviest] = working.reasons?.of(resource, chosen).sort((a, b) => b.delta - a.delta) ?? [];
  if (heaviest !== undefined && heaviest.delta > 0) return because(heaviest.reason);
  if (stays) return say("explain.already-there");
  return say("explain.no-preference", {
    tie: byStrategy(working) ?? say("explain.fewest-resources"),
  });
}

function whyRestarted(working: WorkingSet, resource: Resource): Message | null {
  const { actions, activeOn, failed } = resource;
  const due = (name: string) => actions.find(({ task, optional }) => task === name && !optional);
  const [stop, start] = [due("stop"), due("start")];
  if (!stop?.runnable || !start?.runnable) return null;
  if (failed) return withFailure(say("explain.it-has-failed"), working, resource);
  if (activeOn.length > 1) return say("explain.multiple-active-applies");
  if (start.reason?.kind === "definition-changed") return say("explain.definition-changed");
  return (
    restartCause(working, resource) ??
    (start.reason === null ? null : asMessage(reasonText(start.reason)))
  );
}

function commonReason(nodes: readonly NodeVerdict[]): Message | null {
  const sentences = new Set(nodes.map(({ why_not }) => why_not && english(why_not)));
  return sentences.size === 1 ? nodes[0]!.why_not : null;
}

function eachReason(nodes: readonly NodeVerdict[]): Message {
  return reasonsByNode(nodes.map((one) => [one.node, one.why_not ?? say("explain.no-reason")]));
}
