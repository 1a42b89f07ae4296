/** Judges an order. It succeeds only if it has reached its aim, and nothing else has suffered from it. */
import { isUnreached } from "../../engine/health/mod.ts";
import { shell } from "../../foundations/base/mod.ts";
import { serviceNamed } from "../../foundations/cib/mod.ts";
import { english } from "../../foundations/messages/mod.ts";
import {
  failuresSince,
  failureText,
  historyOf,
  type Operation,
  pendingOperations,
  reachMessage,
  type ServiceState,
  serviceState,
} from "../../reports/status/mod.ts";
import { NO_CLUSTER, type Snapshot } from "../work/mod.ts";
import type { Sentence, Stage } from "./order.ts";
import type { Preview } from "./preview.ts";
import { sentenceOf } from "./sentences.ts";

/** How a run has gone. */
export interface Ending {
  /** All operations that have failed meanwhile. */
  failures: Operation[];
  /** Those of them that the order is to blame for. */
  caused: Operation[];
  fenced: string[];
  isSettled: boolean;
  /** The whole cluster is at rest, and no other job is at work. */
  isAlone: boolean;
  /** The stage at which it has stopped, and the nodes that it has not come to. */
  failed?: { stage: Stage; why: string; spared: string[] };
  /** `isEarly`: a stage was still under way. */
  givenUp?: { isInterrupted: boolean; isEarly: boolean };
  /** The number by which `muster undo` knows its lasting change. */
  change?: number;
}

export interface Outcome extends Ending {
  /** Only those of the resources that the order has touched, and of `services`. */
  failures: Operation[];
  /** The named services, after the others that have changed. */
  services: ServiceState[];
  /** The order has succeeded if all are met. If not, the last one says so. */
  sentences: Sentence[];
}

export function judge(
  before: Snapshot,
  now: Snapshot | null,
  preview: Preview,
  ending: Ending,
): Outcome {
  if (now === null)
    return {
      ...ending,
      services: [],
      sentences: [[`The outcome is not known: ${NO_CLUSTER}.`, false]],
    };
  const { order } = preview;
  const named = order.names.flatMap((name) => {
    const service = serviceNamed(now.cib, name);
    return service === null ? [] : serviceState(now.facts, { ...service, name });
  });
  const started = failuresSince(historyOf(before.cib), historyOf(now.cib)).flatMap(
    ({ action, resource }) =>
      action === "start" && preview.touched.includes(resource) ? resource : [],
  );
  const others = othersChanged(before, now, preview, named, started, ending);
  const hasFailed = ({ resources }: ServiceState): boolean =>
    ending.caused.some(
      ({ resource, action }) => action === "monitor" && resources.includes(resource),
    );
  const about = (service: ServiceState): Sentence => {
    const sentence = sentenceOf(now.facts, service);
    if (service.state === "running" && hasFailed(service))
      return [
        `${sentence} But it has just FAILED, and may fail again. See 'muster status'.`,
        false,
      ];
    const earlier = before.facts.services.find(({ name }) => name === service.name);
    if (named.includes(service)) return [sentence, order.isMet?.(service, now) ?? true];
    const isRestarted = service.state === "running" && isSame(earlier, service);
    return [
      isRestarted ? `${service.name} was restarted too.` : sentence,
      service.state !== "down" || earlier?.state === "down",
    ];
  };
  const services = [...others, ...named];
  const states = ending.isSettled
    ? [...services.map(about), ...(order.about?.(now, ending.failed !== undefined) ?? [])]
    : [];
  const harms = harmsOf(preview, ending, started).map((text): Sentence => [text, false]);
  const last = [...unreached(before, now, preview), ...lastWords(now, preview, ending)];
  const tellsFailure = last.length > 0 || states.at(-1)?.[1] === false;
  const all = tellsFailure ? [...harms, ...states, ...last] : [...states, ...harms];
  // Whoever reads only the last line must not take a failure for a success.
  const unmet = all.filter(([, isMet]) => !isMet);
  const sentences =
    all.at(-1)?.[1] === false ? all : [...all.filter(([, isMet]) => isMet), ...unmet];
  const concerned = [...preview.touched, ...services.flatMap(({ resources }) => resources)];
  const failures = ending.failures.filter(({ resource }) => concerned.includes(resource));
  return { ...ending, failures, services, sentences };
}

/** The addresses that the order has taken to a node where they are not reached. */
function unreached(before: Snapshot, now: Snapshot, { touched }: Preview): Sentence[] {
  return now.facts.resources.flatMap(({ id, reach }): Sentence[] => {
    const earlier = before.facts.resources.find((each) => each.id === id)?.reach;
    if (!touched.includes(id) || !reach || !isUnreached(reach) || earlier?.state !== "reached")
      return [];
    const name = now.facts.services.find(({ resources }) => resources.includes(id))?.name ?? id;
    const back = shell`muster move ${name} ${earlier.node}`;
    const advice =
      earlier.node === reach.node
        ? ""
        : ` It answered on ${earlier.node}, and '${back}' takes it back there.`;
    return [[`Clients may NOT REACH ${name}: ${english(reachMessage(reach))}.${advice}`, false]];
  });
}

function isSame(a: ServiceState | undefined, b: ServiceState): boolean {
  const gist = (each?: ServiceState): string =>
    JSON.stringify([each?.state, each?.nodes, each?.servesOn, each?.needs, each?.managed]);
  return gist(a) === gist(b);
}

/** What the order has not touched counts only once the whole cluster is at rest, since another command may be at work on it. */
function othersChanged(
  before: Snapshot,
  now: Snapshot,
  { touched }: Preview,
  named: readonly ServiceState[],
  started: readonly string[],
  { isAlone }: Ending,
): ServiceState[] {
  return now.facts.services.filter((service) => {
    const earlier = before.facts.services.find(({ name }) => name === service.name);
    const has = (ids: readonly string[]): boolean =>
      service.resources.some((id) => ids.includes(id));
    const own = named.filter(({ resources }) => has(resources));
    // The sentence about a named part says enough, unless the whole service stops or returns with it.
    if (own.length > 0)
      return (
        own.every(({ resources }) => resources.length < service.resources.length) &&
        earlier?.state !== service.state
      );
    if (has(touched)) return has(started) || !isSame(earlier, service);
    return isAlone && !isSame(earlier, service);
  });
}

function harmsOf(
  { order, prediction }: Preview,
  ending: Ending,
  started: readonly string[],
): string[] {
  const { failed, caused, fenced } = ending;
  const migrating = (prediction.forecast?.steps ?? []).filter(
    ({ action }) => action === "migrate_to",
  );
  const restarted = started.filter((id) => migrating.some(({ resource }) => resource === id));
  const spared = failed?.spared.length ? ` It has not touched ${failed.spared.join(", ")}.` : "";
  const untold = caused.map(failureText).filter((text) => text !== failed?.why);
  return [
    ...untold.slice(0, 1).map((text) => `Meanwhile, ${text}.`),
    ...fenced.map((node) => `${node} was FENCED meanwhile.`),
    ...restarted.map((id) => `${id} was RESTARTED, because its live migration has failed.`),
    ...(failed ? [`The ${order.verb} has FAILED: ${failed.why.replace(/\.$/, "")}.${spared}`] : []),
  ];
}

function lastWords(now: Snapshot, { order }: Preview, { givenUp, isSettled }: Ending): Sentence[] {
  if (givenUp === undefined) return [];
  const isMigrating = pendingOperations(now.cib).some(({ action }) => action === "migrate_to");
  const words = [
    givenUp.isInterrupted ? "Interrupted." : "The time is up.",
    (givenUp.isEarly && order.givenUp?.(isSettled ? now : null)) || "The change stays in effect.",
    isMigrating ? "A guest is still migrating, and is restarted if that fails." : [],
    isSettled ? [] : "The cluster is still at work; 'muster status --wait' shows the outcome.",
  ];
  return [[words.flat().join(" "), false]];
}
