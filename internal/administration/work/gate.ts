/**
 * May this step of planned work be taken now? Every command asks here, before each of its steps.
 */

import { withoutInstance } from "../../foundations/base/mod.ts";
import { type Asker, otherJob, servicesOf } from "../../foundations/cib/mod.ts";
import { missMessage } from "../../foundations/events/mod.ts";
import { joined, type Message, say } from "../../foundations/messages/mod.ts";
import { aboutOf } from "../../reports/check/mod.ts";
import {
  type Forecast,
  placementOf,
  primitivesNamed,
  resourcesLost,
  warningMessage,
} from "../../reports/forecast/mod.ts";
import {
  type Finding,
  isOfCheck,
  judge,
  leavesUnknown,
  messagesOf,
  replicasBehind,
} from "../../reports/status/mod.ts";
import { type Absence, absenceOf, whyLastReplica, whyNoReplicaLeft } from "./absence.ts";
import { messageOf } from "./recovery.ts";
import { isUp, runningIn, type Snapshot } from "./snapshot.ts";

export interface Step {
  /**
   * `move`: services go to the node. `drain`: it goes into standby in order to stop. `stop`: it is drained, and stops.
   * `fence`: it is fenced. `return`: its standby ends. `change`: the configuration changes.
   * `order`: a person's daily command. It is often given because something is wrong, so only a harm of its own refuses it.
   */
  kind: "move" | "drain" | "stop" | "fence" | "return" | "change" | "order";
  node?: string;
  /** What an order would make the cluster do. */
  forecast?: Forecast | null;
  /** The primitives that have to be able to start; by default, all that run. */
  resources?: readonly string[];
  /** The resources or tags that may be down while the node is. */
  expendable?: readonly string[];
  /** The job that asks, if it holds the lock. */
  job?: Asker | undefined;
  ignoresLock?: boolean;
}

type Question = Snapshot &
  Required<Omit<Step, "job" | "ignoresLock">> &
  Pick<Step, "job" | "ignoresLock"> & { absence(): Absence };
type Objection = (question: Question) => Message | null;

type Kinds = Step["kind"][];

/**
 * Each objection, the steps that it refuses, those that it only warns of, and those that need the
 * user's consent. A change may be the repair.
 */
const OBJECTIONS: readonly [Objection, refuses: Kinds, warns?: Kinds, asks?: Kinds][] = [
  [locked, ["move", "drain", "stop", "fence", "change", "order"]],
  [critical, ["move", "drain", "fence"], ["change"]],
  [replicaBehind, ["move", "drain", "fence"], ["change"]],
  [promotesStale, ["order"]],
  [maintenanceMode, ["move", "drain", "fence"]],
  [unavailable, ["move", "drain", "stop", "fence"]],
  [busy, ["move", "drain", "stop", "fence"]],
  [unfenceable, ["fence"]],
  [needed, ["drain", "stop", "fence"]],
  [noOtherPlace, ["drain", "stop"]],
  [lastReplica, ["drain", "stop", "fence"]],
  [noHealthyPlace, ["move", "drain", "stop", "fence"]],
  [failsThere, ["order"]],
  [takesDown, [], [], ["order"]],
  [takesLastReplica, [], [], ["order"]],
  [stopsBesideStale, [], [], ["order"]],
  [promotesUnmeasured, [], ["order"]],
  [commitsMayWait, [], ["order"]],
  [dataStaysBehind, ["move", "drain", "fence", "order"]],
  [foundByCheck, ["move", "drain", "stop", "fence", "return", "order"]],
  [unchecked, [], ["order"]],
];

/**
 * What speaks against a step. Each objection is worked out only when it is read, since forecasts
 * take time.
 */
export function* objections(
  now: Snapshot,
  step: Step,
  which: "refusals" | "warnings" | "questions" = "refusals",
): Generator<Message> {
  const { kind, node = "", forecast = null, expendable = [] } = step;
  const { resources = runningIn(now, expendable) } = step;
  let known: Absence | undefined;
  const absence = (): Absence => (known ??= absenceOf(now, node, kind === "fence"));
  for (const [objection, refusals, warnings = [], questions = []] of OBJECTIONS) {
    if (!{ refusals, warnings, questions }[which].includes(kind)) continue;
    const found = objection({ ...now, ...step, node, forecast, expendable, resources, absence });
    if (found !== null) yield found;
  }
}

function locked({ cib, time, job, ignoresLock }: Question): Message | null {
  return ignoresLock ? null : otherJob(cib, time.nowMs, job);
}

function critical({ facts }: Question): Message | null {
  const [gravest] = judge(facts).findings;
  return gravest?.severity === "critical" ? say("work.state", { what: messageOf(gravest) }) : null;
}

function replicaBehind({ facts }: Question): Message | null {
  const [found] = replicasBehind(facts);
  return found === undefined ? null : say("work.state", { what: messageOf(found) });
}

function promotesStale({ forecast }: Question): Message | null {
  const found = forecast?.coded.find(({ code }) => code === "promotes-stale");
  return found === undefined ? null : warningMessage(found);
}

function commitsMayWait({ forecast }: Question): Message | null {
  const found = forecast?.coded.find(({ code }) => code === "commits-may-wait");
  return found === undefined ? null : warningMessage(found);
}

/** A stop ends the agent's marks, so nothing may tell at the next start which copy is behind. */
function stopsBesideStale({ forecast }: Question): Message | null {
  const promoted = forecast?.placement.flatMap((each) =>
    each.promoted.length > 0 ? each.resource : [],
  );
  const { resource, node } =
    forecast?.coded.find(
      ({ code, values }) => code === "demotes-while-stale" && !promoted?.includes(values.resource!),
    )?.values ?? {};
  return resource && node ? say("work.stops-beside-stale", { resource, node }) : null;
}

function promotesUnmeasured(question: Question): Message | null {
  for (const { id: resource, replicas = [] } of question.facts.resources) {
    const targets = arrivalsOf(question, resource, true);
    const found = replicas.find(
      ({ node, state }) => targets.includes(node) && ["connected", "unknown"].includes(state),
    );
    if (found) return say("work.unmeasured", { resource, node: found.node });
  }
  return null;
}

function maintenanceMode({ facts }: Question): Message | null {
  return facts.maintenance ? say("maintenance-mode.text") : null;
}

function unavailable({ facts, kind, node }: Question): Message | null {
  const state = facts.nodes.find(({ name }) => name === node)?.state ?? "unknown";
  if (state === "maintenance") return say("work.maintenance", { node });
  const isFit = kind === "move" ? state === "online" : isUp(facts, node);
  return isFit ? null : say("work.not-online", { node, state });
}

function busy({ idle }: Question): Message | null {
  return idle ? null : say("work.busy");
}

function unfenceable({ facts: { seenFrom, fencing }, node }: Question): Message | null {
  if (node === seenFrom) return say("work.own-fencing");
  if (!fencing.enabled) return say("work.fencing-off");
  const target = fencing.targets.find((each) => each.node === node);
  return target?.fenceable === "no" ? say("work.no-device", { node }) : null;
}

/**
 * Refuses a step that the forecast warns of. For a fencing, only a lost quorum or a reset counts,
 * because its plan shows the other warnings.
 */
function needed({ facts, kind, node, absence }: Question): Message | null {
  const { coded } = absence().forecast;
  const isFatal = coded.some(({ code }) => code === "quorum-lost" || code === "watchdog-reset");
  const why = joined("sentences", coded.map(warningMessage));
  if (why === null || (kind === "fence" && !isFatal)) return null;
  const absent = facts.nodes.flatMap(({ name, type, state }) =>
    type === "member" && state === "offline" ? name : [],
  );
  return say(absent.length === 0 ? "work.needed" : "work.needed-while", { node, absent, why });
}

function noOtherPlace({ working, node, expendable, absence }: Question): Message | null {
  const lost = resourcesLost(working, placementOf(absence().after), expendable);
  return lost.length === 0 ? null : say("work.no-place", { node, lost });
}

/**
 * Refuses a step that would send a service to nodes that all fail its check. No forecast shows
 * that, because the scheduler takes such a node if no other is left.
 */
function noHealthyPlace(question: Question): Message | null {
  const { facts, kind, node, expendable } = question;
  const needed = runningIn(question, expendable);
  const targets = targetsOf(question);
  for (const { id, checks = [] } of facts.resources.filter(({ id }) => needed.includes(id))) {
    const there = checks.filter((each) => targets.includes(each.node));
    const isWorse =
      kind === "move" || checks.some((each) => each.node === node && each.state === "passing");
    if (
      isWorse &&
      there.length > 0 &&
      there.every(({ state }) => state === "failing" || state === "starting")
    )
      return say("work.not-healthy", {
        resource: id,
        node: there[0]!.node,
        why: missMessage(there[0]!.miss),
      });
  }
  return null;
}

/** The clients of a service that passes its check would arrive on a node where it does not. */
function failsThere(question: Question): Message | null {
  const { facts } = question;
  for (const { resources, servesOn } of facts.services) {
    const parts = facts.resources.filter(({ id }) => resources.includes(id));
    const reports = parts.flatMap(({ id, checks = [] }) =>
      checks.flatMap((each) => (each.state === "failing" ? { ...each, resource: id } : [])),
    );
    if (reports.length === 0 || reports.some(({ node }) => servesOn.includes(node))) continue;
    // A copy that only restarts there gets no clients.
    const moving = parts.flatMap(({ id, cloned }) => arrivalsOf(question, id, cloned));
    // One that the order restarts has to pass its check before they come.
    const isRestarted = ({ resource, node }: (typeof reports)[number]): boolean =>
      parts.some(({ id, cloned }) => id === resource && cloned) &&
      stepNodes(question, resource, "start").includes(node);
    const found = reports.find((each) => moving.includes(each.node) && !isRestarted(each));
    if (found)
      return say("work.not-healthy", {
        resource: found.resource,
        node: found.node,
        why: missMessage(found.miss),
      });
  }
  return null;
}

/** A service counts as named if one of its parts is. */
function takesDown({ working, cib, forecast, expendable }: Question): Message | null {
  if (forecast === null) return null;
  const after = new Map(forecast.placement.map((each) => [each.resource, each]));
  const ending = forecast.outages.flatMap(({ resource, to }) => (to === null ? resource : []));
  const ids = resourcesLost(working, after, expendable)
    .map((name) => name.split(" ")[0]!)
    .filter((id) => ending.includes(id))
    .flatMap((id) => primitivesNamed(working, id).flatMap((each) => [each.xml.id, each.top().id]));
  const lost = servicesOf(cib)
    .filter(({ resources }) => resources.some((id) => ids.includes(id)))
    .filter(({ resources }) => !resources.some((id) => expendable.includes(id)));
  return lost.length === 0 ? null : say("work.takes-down", { lost: lost.map(({ name }) => name) });
}

/** The check keeps the last findings of a node that does not answer, but newer ones may be missing. */
function unchecked({ checked = [] }: Question): Message | null {
  const found = checked.find(leavesUnknown);
  return found === undefined ? null : say("work.unchecked", { what: messagesOf(found).text });
}

/** The nodes to which the step can send services. */
function targetsOf({ facts, kind, node }: Question): string[] {
  const others = facts.nodes.filter(({ name, state }) => name !== node && state === "online");
  return kind === "move" || kind === "return" ? [node] : others.map(({ name }) => name);
}

/** The nodes on which an order starts or promotes a resource that it takes from its place. A first start has nothing to lose. */
function arrivalsOf(question: Question, id: string, onlyPromotions = false): string[] {
  const nodesOf = (...actions: string[]): string[] => stepNodes(question, id, ...actions);
  const isTaken = nodesOf("stop", "demote", "migrate_to").length > 0;
  return isTaken ? nodesOf("promote", ...(onlyPromotions ? [] : ["start", "migrate_from"])) : [];
}

function stepNodes({ forecast }: Question, id: string, ...actions: string[]): string[] {
  return (forecast?.steps ?? []).flatMap(({ action, resource, node, anyway }) =>
    !anyway && actions.includes(action) && withoutInstance(resource ?? "") === id ? node : [],
  );
}

function takesLastReplica(question: Question): Message | null {
  return whyNoReplicaLeft(question, question.forecast?.placement ?? []);
}

function lastReplica(question: Question): Message | null {
  return whyLastReplica(question, question.node, question.absence().after, question.expendable);
}

/** Clients would write into a second copy of the data. It makes no difference that a service may be down, since it moves if it can. */
function dataStaysBehind(question: Question): Message | null {
  const { facts, checked, kind, node, resources } = question;
  const leaving = facts.resources
    .filter(({ id, cloned, instances }) => {
      const isOn = (name: string): boolean => instances.some((each) => each.node === name);
      if (kind === "move") return resources.includes(id);
      return !cloned && (kind === "order" ? !arrivalsOf(question, id).every(isOn) : isOn(node));
    })
    .map(({ id }) => id);
  const found = judge(facts, checked).findings.find(
    (each) =>
      each.kind === "data-stays-behind" && each.resources.some((id) => leaving.includes(id)),
  );
  return found === undefined ? null : messageOf(found);
}

/**
 * The forecast cannot see that a node would refuse a service's configuration. Before a node goes down,
 * that counts on all others even if nothing moves there, so that a bad upgrade does not spread.
 */
function foundByCheck(question: Question): Message | null {
  const { facts, checked, kind, node, resources } = question;
  const targets = targetsOf(question);
  const concerns = (found: Finding): boolean => {
    const isNamed = (name: string): boolean => found.nodes.includes(name);
    const isOn = (names: string[]): boolean => found.nodes.length === 0 || names.some(isNamed);
    if (found.severity !== "critical" && found.trait !== "cannot-run") return false;
    if (found.trait === "one-failure") return kind === "fence" && found.subject === node;
    if (kind === "order")
      return found.resources.some((id) => arrivalsOf(question, id).some(isNamed));
    if (found.resources.some((id) => resources.includes(id)) && isOn(targets)) return true;
    const isOfCluster = found.resources.length === 0 || aboutOf(found) === "fencing";
    return kind === "fence" && isOfCluster && isOn([node]);
  };
  return (
    judge(facts, checked).findings.filter(isOfCheck).filter(concerns).map(messageOf)[0] ?? null
  );
}
