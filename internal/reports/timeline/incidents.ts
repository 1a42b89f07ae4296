/** Incidents: faults that belong together, with the outages that they caused. `muster status` and the alert both use these. */

import { faultOf, fencingMessage, isProbe } from "../../foundations/events/mod.ts";
import { distinct, english, type Message, say, someOf } from "../../foundations/messages/mod.ts";
import type { Facts } from "./facts.ts";
import { is, isQuorum } from "./line.ts";
import type { Loss } from "./losses.ts";
import { faultOutages, RELAPSE_MS } from "./outages.ts";
import { watchdogResetsOf } from "./sbd.ts";
import {
  type Cause,
  isOfAllNodes,
  ofDoublings,
  ofFailure,
  ofLine,
  ofLoss,
  ofPowerCut,
} from "./triggers.ts";
import { doublingsOf } from "./twice.ts";
import type { Absence, Incident } from "./types.ts";
import { durationText } from "./words.ts";

/** For each list of one incident. */
const MOST_ITEMS = 20;
/** Nodes that are lost within this time probably have one cause. */
const TOGETHER_MS = 10_000;
/** By default, a hung service is restarted within this time after its check began to fail. */
const RESTART_MS = RELAPSE_MS + 15_000;
/** Nodes that one change of the ring has dropped are recorded within this time. */
const SAME_RING_MS = 1_000;

interface Fault extends Cause {
  knownMs: number;
  absences?: Absence[];
  /** It is the end of a fencing of this node. */
  target?: string;
}

/** The incidents that the cluster learned of in this period, oldest first. Planned stops and moves are none. */
export function incidentsOf(facts: Facts, sinceMs: number, untilMs: number = Infinity): Incident[] {
  const faults = faultsOf(facts, sinceMs)
    .filter(({ knownMs }) => knownMs >= sinceMs && knownMs <= untilMs)
    .sort((a, b) => a.knownMs - b.knownMs);
  const series: Fault[][] = [];
  for (const fault of faults) {
    const recent = series.filter((earlier) => fault.knownMs < openUntilMs(earlier.at(-1)!));
    const askers = recent.filter((earlier) => isFencedFor(earlier, fault));
    const related = askers.pop() ?? recent.findLast((earlier) => continues(earlier, fault, facts));
    if (related === undefined) series.push([fault]);
    else related.push(fault);
    // Several stops may fail on one node. Its other services' outages are listed only once.
    for (const other of askers) other.push({ ...fault, absences: [] });
  }
  return series.map((each) => incidentOf(each, facts));
}

/** Until then, another fault can join the incident that ends with this one. */
function openUntilMs({ knownMs, message }: Fault): number {
  return knownMs + (message.code === "service-check-failed" ? RESTART_MS : RELAPSE_MS);
}

/** Whether the fault is a fencing that a failed stop of this incident has led to, or the loss of the node through it. */
function isFencedFor(earlier: Fault[], { loss, target }: Fault): boolean {
  const node = loss !== undefined && isFenced(loss) ? loss.node : target;
  return earlier.some(({ failure }) => failure?.task === "stop" && failure.node === node);
}

/** Whether a fault belongs to an incident. One that merely comes soon after another does not. */
function continues(earlier: Fault[], fault: Fault, { places }: Facts): boolean {
  const { knownMs, message, failure, loss, target } = fault;
  if (failure !== undefined) {
    // A failed stop costs its node, and the services there have nothing to do with an earlier fencing.
    const fenced = earlier.flatMap((each) => each.target ?? []);
    if (failure.task === "stop" && fenced.length > 0 && !fenced.includes(failure.node))
      return false;
    const ids = (places.get(failure.resource)?.ids ?? [failure.resource]).flatMap((id) => [
      id,
      `${id} (promoted)`,
    ]);
    const isDown = ({ service, toMs }: Absence): boolean =>
      ids.includes(service) && knownMs <= (toMs ?? Infinity);
    return earlier.some(
      (each) =>
        [each.failure?.resource, each.loss?.node, each.message.values["resource"]].includes(
          failure.resource,
        ) || each.absences?.some(isDown),
    );
  }
  if (target !== undefined)
    return earlier.some((each) => each.target === target || each.loss?.node === target);
  const isOfNetwork = (each: Fault): boolean => each.message.code === "network-check-failed";
  const first = earlier.find(
    (each) => each.loss !== undefined || isQuorumLoss(each) || isOfNetwork(each),
  );
  if (isOfNetwork(fault) && first && knownMs - first.knownMs <= TOGETHER_MS) return true;
  if (isQuorumLoss(fault)) return first !== undefined;
  // The addresses of one network are lost together, and the next node's fault is a new one.
  const keys = isOfNetwork(fault) ? ["node"] : ["name", "resource"];
  if (message.code === "service-check-failed") keys.push("why");
  const keyOf = ({ code, values }: Message): string =>
    JSON.stringify([code, keys.map((key) => values[key])]);
  if (loss === undefined) return earlier.some((each) => keyOf(each.message) === keyOf(message));
  if (loss.message.code === "already-down" && isOfAllNodes(earlier[0]!)) return true;
  if (first !== undefined) return knownMs - first.knownMs <= TOGETHER_MS;
  return earlier.some(
    (each) => (isFenced(loss) && each.target === loss.node) || each.failure?.resource === loss.node,
  );
}

/** Or a reset by the watchdog, which mostly follows from one. */
function isQuorumLoss({ message }: Fault): boolean {
  return ["no-quorum", "no-vote", "node-reset", "all-reset"].includes(message.code);
}

function isFenced({ byFencing, message }: Loss): boolean {
  return byFencing === true || "motive" in message.values;
}

function faultsOf(facts: Facts, sinceMs: number): Fault[] {
  const known = (cause: Cause): Fault => ({ knownMs: cause.atMs, ...cause });
  const outages = faultOutages(facts, sinceMs)
    .filter(({ cause: { isGuess, failure } }) => !(isGuess && failure && isProbe(failure)))
    .map(({ cause, outage: { atMs, absences, messages } }): Fault => {
      // A node's own records do not tell whether another node saw its end.
      const message: Message =
        cause.message.code === "down-unseen" ? { ...cause.message, code: "booted" } : cause.message;
      return { ...known(cause), atMs, absences, message, remedy: messages.remedy };
    });
  const losses = facts.losses
    .filter(({ atMs }) => atMs >= sinceMs)
    .map((loss) => ({ ...known(ofLoss(loss, facts)), atMs: loss.silentMs }));
  const others = [
    ...facts.powerCuts.map(ofPowerCut),
    ...untoldResets(facts),
    ...ofDoublings(doublingsOf(facts)),
    ...facts.operations.filter((each) => faultOf(each) !== null).map(ofFailure),
  ];
  const fencings = facts.lines
    .filter((line) => is(line, "fencing-ended"))
    .flatMap(({ atMs, event }) => {
      const message = fencingMessage(event);
      return message === null
        ? []
        : { ...known({ atMs, message, remedy: [], isFault: true }), target: event.node };
    });
  return [...losses, ...outages, ...others.map(known), ...fencings];
}

/** A node's own records tell of its reset, but not of its loss. */
function untoldResets({ lines, losses, powerCuts }: Facts): Cause[] {
  return watchdogResetsOf(lines).flatMap(({ node, atMs, reason }) => {
    const isTold =
      losses.some(
        (loss) => loss.node === node && loss.reset && Math.abs(loss.atMs - atMs) < RELAPSE_MS,
      ) ||
      powerCuts.some(({ resets }) =>
        resets.some((each) => each.node === node && each.atMs === atMs),
      );
    return isTold
      ? []
      : { atMs, message: say("node-reset", { node, reason }), remedy: [], isFault: true };
  });
}

/**
 * Of several voters that fall silent together, take the quorum along and are not fenced, none is more to blame than the network.
 * An arbitrator counts as one of them, and the loss of its vote shows a little later.
 */
function ownIsolation(faults: Fault[], facts: Facts): Cause | null {
  const losses = faults.flatMap(({ loss }) => loss ?? []);
  const isWithin = (ms: number, { atMs }: { atMs: number }): boolean =>
    Math.abs(atMs - losses[0]!.atMs) < ms;
  if (losses.length === 0 || losses.some((loss) => loss.fenced || !isWithin(SAME_RING_MS, loss)))
    return null;
  const line = facts.lines.find(
    (each) =>
      isQuorum(each, "lost") &&
      (is(each, "quorum") && each.event.hasDevice
        ? isWithin(TOGETHER_MS, each)
        : losses.length > 1 && isWithin(SAME_RING_MS, each)),
  );
  return line === undefined ? null : ofLine(line, facts);
}

function incidentOf(faults: Fault[], facts: Facts): Incident {
  // A fencing or a loss of quorum can be recorded before the loss of the node, which tells more.
  const first =
    faults.find(
      (each) =>
        each.target === undefined && !isQuorumLoss(each) && (each.loss || each === faults[0]),
    ) ?? faults[0]!;
  const reset = faults.find(
    ({ message }) => message.code === "node-reset" || message.code === "all-reset",
  );
  const cause = reset ?? ownIsolation(faults, facts) ?? first;
  const events = distinct([cause, ...faults].map(({ message }) => message)).slice(1);
  const absences = faults.flatMap((fault) => fault.absences ?? []);
  const isOver = ({ toMs }: Absence): number => Number(toMs !== null);
  const remedy = distinct(faults.flatMap((fault) => fault.remedy));
  return withSentences({
    atMs: first.atMs,
    absences: absences.sort((a, b) => isOver(a) - isOver(b)),
    messages: {
      cause: cause.message,
      events: someOf(events, MOST_ITEMS),
      remedy: someOf(remedy, MOST_ITEMS),
    },
  });
}

/** Makes an incident's English from its messages. */
export function withSentences({
  atMs,
  absences,
  messages,
}: Pick<Incident, "atMs" | "absences" | "messages">): Incident {
  const { cause, events, remedy } = messages;
  return {
    atMs,
    cause: english(cause),
    events: events.map(english),
    absences,
    remedy: remedy.map(english),
    messages,
  };
}

/** `web was down for 12.3 s (node3 -> node2)`. */
export function downtimeText(
  absence: Pick<Absence, "service" | "fromMs" | "toMs" | "before" | "after" | "times"> & {
    mayRun?: boolean | undefined;
    deletedMs?: number | undefined;
    endUnseen?: boolean | undefined;
    startUnseen?: boolean | undefined;
  },
): string {
  const { service, fromMs, toMs, before, after, times } = absence;
  if (absence.mayRun) return `${service} could not be stopped, and may still run on ${before}`;
  if (absence.deletedMs !== undefined) return `${service} was down until it was deleted`;
  if (toMs === null) return `${service} is still down`;
  const least = absence.endUnseen || absence.startUnseen ? "at least " : "";
  const span = `${times > 1 ? `${times} times in` : "for"} ${least}${durationText(toMs - fromMs)}`;
  if (absence.endUnseen)
    return `${service} was down ${span} (on ${before}); this node did not see it come back`;
  return `${service} was down ${span} (${before === after ? `on ${before}` : `${before} -> ${after}`})`;
}
