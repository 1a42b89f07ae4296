import {
  doubtsAbout,
  type Resource,
  roleName,
  type WorkingSet,
} from "../../engine/scheduler/mod.ts";
import { INFINITY_SCORE } from "../../foundations/base/mod.ts";
import { missMessage } from "../../foundations/events/mod.ts";
import { english, type Message, say } from "../../foundations/messages/mod.ts";
import {
  awaitedAttributes,
  ClusterCopy,
  checkReportsOf,
  findOrderLoop,
  forgottenResources,
  type HoldUp,
  holdUpMessage,
  holdUps,
  liveNodes,
  type MissingQuorum,
  type OrderLoop,
  primitivesNamed,
  resourceName,
} from "../forecast/mod.ts";
import { actionsOf, type PlannedAction } from "./actions.ts";
import { Adviser, type Goal } from "./advice.ts";
import { blockedAlike } from "./blocked-alike.ts";
import { type Cause, whyOf } from "./cause.ts";
import { type ChainLink, chainOf } from "./chain.ts";
import { expiries } from "./expiries.ts";
import { type Fate, fateMessage, fateOf, type Outlook, outlookOf, stoppingOn } from "./fate.ts";
import { managed, nodesIn, promoted, running, runningOn, stopped } from "./goals.ts";
import { causesOfWaiting, unfenced } from "./hindrances.ts";
import { unpromoted } from "./promotion.ts";
import { roleRemarks } from "./promotion-rank.ts";
import { cleanUp, commandOf, type Remedy, unblockQuorum, unlock } from "./remedies.ts";
import { traced } from "./root-cause.ts";
import { explainNode, type NodeExplanation, type NodeVerdict } from "./verdict.ts";
import { whySo } from "./why.ts";

export interface Explanation {
  resource: string;
  role: string;
  runs_on: string[];
  /** Where it is after the next transition. */
  goes_to: string | null;
  /** Why there (or why nowhere), in one sentence. */
  why: string;
  /** What holds for the resource wherever it is. */
  remarks: string[];
  /** What it must be with, link by link. */
  chain: ChainLink[];
  /** What is to be done with it, and what for. */
  actions: PlannedAction[];
  nodes: NodeExplanation[];
  /** What is, what is to be, and why, as one sentence. */
  summary: string;
  /** Commands that end what holds it back, when all are run in this order. */
  to_change: string[];
  /** The sentences that the page shows, as codes with values. */
  messages: {
    summary: Message;
    remarks: Message[];
    to_change: Message[];
    nodes: Pick<NodeVerdict, "why_not" | "to_change" | "reasons">[];
    /** For an instance that is blocked for the same cause as others: what holds for all of them. */
    shared?: Message;
  };
}

/** What the explanations of one question share. */
interface Inquiry {
  working: WorkingSet;
  outlook: Outlook;
  atRest: WorkingSet;
  loop: OrderLoop | null;
  adviser: Adviser;
  holdUpOf(resource: Resource): HoldUp | null;
  /** The ring has votes enough for a quorum, and `wait_for_all` holds it back. */
  waitsForAll: boolean;
}

/**
 * Explains each primitive (instances each on its own) of the resource with that configured id, by
 * a run of the scheduler with `explain`; `only`: one node's part alone. Without `missing`, a
 * partition that has no quorum is taken to need a majority of the nodes.
 */
export function explainResource(
  working: WorkingSet,
  id: string,
  only: string | null,
  missing: MissingQuorum | null = null,
): Explanation[] {
  const outlook = outlookOf(working);
  const asked = primitivesNamed(working, id);
  const rests = outlook.done.size === 0 && !asked.some(stoppingOn);
  const inquiry: Inquiry = {
    working,
    outlook,
    atRest: rests ? working : new ClusterCopy(working.cib, working.options).settle(),
    loop: outlook.stuck ? findOrderLoop(working) : null,
    adviser: new Adviser(working, missing, isIdle(working, outlook)),
    holdUpOf: holdUps(working),
    waitsForAll: missing?.votes.waitsForAll === true && missing.votes.total >= missing.votes.needed,
  };
  const shared = only === null ? blockedAlike(working, asked) : null;
  return asked.map((resource) => {
    const one = explain(inquiry, resource, only);
    const sentence = shared?.get(resource);
    return sentence ? { ...one, messages: { ...one.messages, shared: sentence } } : one;
  });
}

/** Why a resource is down in a simulated failure, and what would prevent that. */
interface Diagnosis {
  why: Message;
  /** Not empty if it runs, and only its promotion is missing. */
  unpromoted: Cause[];
  remedies: Remedy[];
  /** The codes of what keeps it off the nodes that are available, with the constraint if there is one. */
  causes: string[];
}

/** What needs the failed node, or would be wrong while that still runs, is no help before the failure. */
const AFTER_A_FAILURE: readonly Remedy["code"][] = [
  "start-node",
  "confirm-down",
  "set-promotion-score",
];

/** `working` is a decision with `explain`, at rest after the loss of the node `failed`. */
export function diagnoseLoss(working: WorkingSet, id: string, failed: string): Diagnosis | null {
  const instances = primitivesNamed(working, id);
  const resource = instances.find(({ assignedTo }) => assignedTo !== null) ?? instances[0];
  if (resource === undefined) return null;
  const outlook = outlookOf(working);
  const causes = [...unpromoted(working, resource)];
  const goal = causes.length > 0 ? promoted(resource) : running(resource, 0);
  const remedies = new Adviser(working, null, isIdle(working, outlook)).plan({
    ...goal,
    candidates: (state) =>
      [...goal.candidates(state)].filter(({ code }) => !AFTER_A_FAILURE.includes(code)),
  });
  if (causes.length > 0)
    return {
      why: traced(working, resource, causes)!,
      unpromoted: causes,
      remedies,
      causes: causes.map(codeOf),
    };
  const nodes = working.nodes
    .filter(({ isGuest }) => !isGuest)
    .map((node) => explainNode({ working, resource, node }));
  const other = nodes.find(({ node, why_not }) => node !== failed && why_not);
  const why = other
    ? say("explain.on-node", { node: other.node, why: other.why_not! })
    : whySo(working, resource, fateOf(resource, outlook), nodes);
  const bans = nodes.flatMap((each) => (each.verdict === "forbidden" ? each.causes : []));
  return { why, unpromoted: [], remedies, causes: [...new Set(bans.map(codeOf))] };
}

function codeOf({ code, values = {} }: Pick<Cause, "code" | "values">): string {
  return "constraint" in values ? `${code}:${values.constraint}` : code;
}

function isIdle(working: WorkingSet, { done, stuck }: Outlook): boolean {
  const isUnderWay = ({ pendingTask }: Resource): boolean => pendingTask !== null;
  const isCalm = working.haveQuorum && done.size === 0 && !stuck;
  return isCalm && !working.resourcesById.values().some(isUnderWay);
}

/** For one who may read only a part of the CIB: advice that was tried on that part proves nothing. */
export function fromPartialView(one: Explanation): Explanation {
  const summary = say("explain.partial-view", { summary: one.messages.summary });
  const withoutAdvice = <Part>(part: Part): Part => ({ ...part, to_change: [] });
  return withoutAdvice({
    ...one,
    summary: english(summary),
    nodes: one.nodes.map(withoutAdvice),
    messages: withoutAdvice({
      ...one.messages,
      summary,
      nodes: one.messages.nodes.map(withoutAdvice),
    }),
  });
}

function explain(inquiry: Inquiry, resource: Resource, only: string | null): Explanation {
  const { working, outlook, adviser } = inquiry;
  const fate = fateOf(resource, outlook);
  const actions = actionsOf(resource, outlook.done);
  const nodes = working.nodes
    .filter(
      (node) =>
        !node.isGuest || node.name === only || resource.allowed.score(node, -INFINITY_SCORE) >= 0,
    )
    .map((node) => explainNode({ working, resource, node }));
  const possible = resource.actions.every((each) => each.optional || each.runnable);
  const loop = fate.thwarted && possible ? inquiry.loop : null;
  const why = loop?.message ?? whySo(working, resource, fate, nodes);
  const goal = loop === null ? goalOf(inquiry, resource, fate) : null;
  const plan = goal === null ? [] : adviser.plan(goal);
  const firstSteps = goal === null || plan.length > 0 ? [] : adviser.firstSteps(goal);
  const toChange = adviser.lines([...plan, ...firstSteps]);
  const shown = nodes.filter((one) => one.node === (only ?? one.node));
  for (const one of shown) {
    if (one.verdict === "chosen" || !resource.managed) continue;
    if (only !== null || adviser.canAffordMore())
      one.to_change = nodeAdvice(adviser, resource, one);
  }
  const later = laterRemarks(inquiry, resource);
  const next = fateMessage(resource, fate);
  const messages = {
    summary: say("explain.summary", {
      resource: resource.id,
      fate: later.length > 0 ? say("explain.for-now", { fate: next }) : next,
      why,
    }),
    remarks: [
      ...later,
      ...remarks(inquiry, resource, fate),
      ...unblocking(inquiry, goal),
      ...expiries(working, resource),
      ...unlocking(adviser, resource, goal),
      ...(firstSteps.length > 0 ? [say("explain.obstacle-remains")] : []),
    ],
    to_change: toChange,
    nodes: shown.map(({ why_not, to_change, reasons }) => ({ why_not, to_change, reasons })),
  };
  return {
    resource: resource.id,
    role: roleName(resource.currentRole),
    runs_on: resource.activeOn.map((node) => node.name),
    goes_to: fate.nodes[0]?.name ?? null,
    why: english(why),
    remarks: messages.remarks.map(english),
    chain: chainOf(working, resource),
    actions,
    nodes: shown.map(inEnglish),
    summary: english(messages.summary),
    to_change: toChange.map(english),
    messages,
  };
}

function inEnglish(node: NodeVerdict): NodeExplanation {
  return {
    ...node,
    why_not: node.why_not && english(node.why_not),
    to_change: node.to_change.map(english),
    reasons: node.reasons.map(({ score, because }) => ({ score, because: english(because) })),
  };
}

/** What is lacking most; null when nothing is. */
function goalOf({ working, adviser }: Inquiry, resource: Resource, fate: Fate): Goal | null {
  if (!resource.managed) return managed(resource);
  if (fate.nodes.length === 0 || liveNodes(resource).length === 0) {
    const others = resource.unique ? [] : nodesIn(adviser.after([]) ?? working, resource);
    return running(resource, fate.nodes.length === 0 ? others.length : 0);
  }
  if (fate.thwarted && resource.assignedTo !== null)
    return runningOn(resource, resource.assignedTo.name, false);
  if (fate.thwarted && causesOfWaiting(working, resource).length > 0) return stopped(resource);
  return resource.top().promotable ? promoted(resource) : null;
}

function nodeAdvice(
  adviser: Adviser,
  resource: Resource,
  { node, verdict }: NodeVerdict,
): Message[] {
  const clearing = resource.actions.find(
    (each) => each.task === "clear_failcount" && each.node?.name === node,
  );
  if (verdict === "forbidden" && clearing?.node && clearing.runnable) {
    return [
      say("explain.about-to-clear", { command: commandOf(cleanUp(resource, clearing.node)) }),
    ];
  }
  const plan = adviser.plan(runningOn(resource, node, verdict !== "possible"));
  const lines = adviser.lines(plan);
  const state = plan.length === 0 ? null : adviser.after(plan);
  const nodes = state === null ? [node] : nodesIn(state, resource);
  if (nodes.includes(node)) return lines;
  return lines.with(-1, say("explain.would-be-allowed", { step: lines.at(-1)!, nodes }));
}

/** A sentence, if the transitions after the next one lead elsewhere. */
function laterRemarks({ working, outlook, atRest }: Inquiry, resource: Resource): Message[] {
  const name = resourceName(resource);
  const next = primitivesNamed(working, name).flatMap((each) => fateOf(each, outlook).reached);
  const last = nodesIn(atRest, resource).join(", ");
  const names = next.map((node) => node.name).sort();
  if (last === names.join(", ")) return [];
  return [
    last === ""
      ? say("explain.later-nowhere", { resource: name })
      : say("explain.later-on", { resource: name, nodes: last }),
  ];
}

/** A second way beside the start of the absent nodes, and so no line of `to_change`. */
function unblocking({ working, adviser, waitsForAll }: Inquiry, goal: Goal | null): Message[] {
  if (!waitsForAll || goal === null) return [];
  const plan = [unblockQuorum(working)];
  const [before, after] = [adviser.after([]), adviser.after(plan)];
  if (before === null || after === null || goal.reached(before)) return [];
  if (!goal.reached(after) && !isReachedByAgents(goal, after)) return [];
  return [say("explain.waits-for-all", { step: adviser.lines(plan)[0]! })];
}

/** A second way beside the start of the node that it is kept for. */
function unlocking(adviser: Adviser, resource: Resource, goal: Goal | null): Message[] {
  if (resource.lockNode === null || resource.lockNode.online || goal === null) return [];
  const remedy = unlock(resource, resource.lockNode);
  if (adviser.plan(goal).some((each) => commandOf(each) === commandOf(remedy))) return [];
  return adviser
    .lines(adviser.plan({ ...goal, candidates: () => [remedy] }))
    .map((way) => say("explain.to-unlock", { step: way }));
}

/** Whether it only waits for agents such as ping to report that all is well. */
function isReachedByAgents(goal: Goal, state: WorkingSet): boolean {
  const awaited = state.nodes.flatMap((node) =>
    awaitedAttributes(node).map((name) => [node.name, name] as const),
  );
  if (awaited.length === 0) return false;
  const copy = new ClusterCopy(state.cib, state.options);
  for (const [node, name] of awaited) copy.setAttribute(node, name, "1");
  return goal.reached(copy.settle());
}

function* remarks(
  { working, adviser, holdUpOf }: Inquiry,
  resource: Resource,
  fate: Fate,
): Iterable<Message> {
  if (working.config.maintenanceMode) {
    yield say("explain.all-in-maintenance");
  } else if (!resource.managed && !resource.blocked) {
    const [remedy, ...more] = adviser.plan(managed(resource));
    const plain = remedy !== undefined && remedy.first === undefined && more.length === 0;
    if (plain) yield say("explain.left-alone", { step: adviser.lines([remedy])[0]! });
  }
  for (const { service, node } of forgottenResources(working)) {
    if (service.split(" ")[0] === resource.xml.id)
      yield say("explain.left-behind", { resource: service, node });
  }
  for (const { resource: other, node, about, because } of doubtsAbout(working, resource)) {
    const values = {
      resource: resourceName(other),
      node: node.name,
      why: say(`explain.doubt.${because}`),
    };
    yield say(`explain.may-be-${about}`, values);
  }
  if (!working.haveQuorum) yield say("explain.without-quorum");
  for (const { check, node, state, miss } of checkReportsOf(working, resource))
    if (
      miss &&
      (state === "failing" || state === "starting") &&
      resource.activeOn.some(({ name }) => name === node)
    )
      yield say(`explain.${check}-check-fails`, { node, why: missMessage(miss) });
  if (resource.failureIgnored) yield say("explain.failure-ignored");
  if (resource.failed && resource.managed) yield say("explain.may-be-down");
  const fencing = whyOf([...unfenced(working, resource)]);
  if (fencing !== null && !fate.thwarted) yield say("explain.must-wait", { why: fencing });
  const holdUp = holdUpOf(resource);
  if (holdUp !== null) yield say("explain.must-wait", { why: holdUpMessage(holdUp) });
  const demoted = traced(working, resource, [...unpromoted(working, resource)]);
  if (demoted !== null && fate.nodes.length > 0)
    yield say("explain.none-promoted", { why: demoted });
  if (demoted === null) yield* roleRemarks(working, resource);
  if (adviser.hasLeftOut) yield say("explain.advice-left-out");
}
