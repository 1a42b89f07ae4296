/** A service that ran twice need not have been away, and may have taken more harm than one that was. */
import { allOf, type Message, say } from "../../foundations/messages/mod.ts";
import type { Decision } from "./decisions.ts";
import type { Facts } from "./facts.ts";
import { byTime } from "./line.ts";
import type { Operation } from "./operations.ts";
import { stamp } from "./text.ts";

const MOST_REMARKS = 20;
/** One decision begins its stops within this time, unless they wait for others. */
const SAME_DECISION_MS = 2_000;
const SAME_CASE_MS = 60_000;

export interface Doubling {
  atMs: number;
  /** `web`, `db (promoted)`. */
  resource: string;
  nodes: string[];
  /** The cluster stops or demotes it for that; it does not with multiple-active=block. */
  isEnded: boolean;
}

export function twiceMessage(resources: string[], nodes: string[]): Message {
  return say("ran-twice", { resources, nodes: allOf(nodes) });
}

/** Oldest first. */
export function doublingsOf(facts: Facts): Doubling[] {
  const found = [...decidedTwice(facts), ...stoppedTwice(facts)];
  const isNew = ({ resource, atMs }: Doubling): boolean =>
    !found.some((each) => each.resource === resource && Math.abs(each.atMs - atMs) < SAME_CASE_MS);
  found.push(...recordedTwice(facts).filter(isNew));
  return [...found, ...probedTwice(facts).filter(isNew)]
    .filter(({ resource }) => !facts.places.get(resource)?.isFenceDevice)
    .sort(byTime);
}

export function twiceRemarks(facts: Facts, sinceMs: number): Message[] {
  const all = doublingsOf(facts).filter(({ atMs }) => atMs >= sinceMs);
  const remarks = all.slice(-MOST_REMARKS).map(({ atMs, resource, nodes }) => {
    const seen = stamp(atMs, facts.clock).slice(0, 19);
    return say("danger", { time: seen, what: twiceMessage([resource], nodes) });
  });
  const rest = all.length - remarks.length;
  return rest > 0 ? [...remarks, say("more-cases", { count: rest })] : remarks;
}

/** Every member records the probe that finds a stray copy. */
function probedTwice({ operations }: Facts): Doubling[] {
  return operations.flatMap(({ atMs, resource, node, alsoOn }) =>
    alsoOn === undefined ? [] : { atMs, resource, nodes: [node, ...alsoOn].sort(), isEnded: false },
  );
}

/** The DC records the state at each of its decisions. Only the first of a series counts. */
function recordedTwice(facts: Facts): Doubling[] {
  const found: Doubling[] = [];
  let [before, current] = [new Set<string>(), new Set<string>()];
  for (const { atMs, event } of facts.lines) {
    if (event?.kind === "transition-calculated") [before, current] = [current, new Set()];
    if (event?.kind !== "ran-twice") continue;
    const { resource, nodes } = event;
    current.add(resource);
    if (!before.has(resource)) found.push({ atMs, resource, nodes, isEnded: false });
  }
  return found.filter((each) => !wasAllowed(each, each.atMs - SAME_CASE_MS, facts));
}

/** When the scheduler first saw each such state. */
function decidedTwice(facts: Facts): Doubling[] {
  const { decisions } = facts;
  const found = ({ atMs, twice, snapshot, disturbed }: Decision): Doubling[] =>
    [...twice, ...snapshot.overPromoted].map((each) => ({
      ...each,
      atMs,
      isEnded: disturbed.includes(each.resource.split(" ")[0]!),
    }));
  return decisions.flatMap((decision, i) => {
    const known = decisions.slice(Math.max(0, i - 1), i).flatMap(found);
    return found(decision)
      .filter(({ resource }) => known.every((each) => each.resource !== resource))
      .filter((each) => !wasAllowed(each, decisions[i - 1]?.atMs ?? -Infinity, facts));
  });
}

/** Its instances are older than a limit that was set since the decision before. */
function wasAllowed({ atMs, resource }: Doubling, beforeMs: number, facts: Facts): boolean {
  const [id = "", role] = resource.split(" ");
  const promoted = role !== undefined;
  const limit = facts.places
    .get(id)
    ?.newLimits.findLast((each) => each.promoted === promoted && each.atMs <= atMs);
  if (limit === undefined || limit.atMs <= beforeMs) return false;
  return !facts.operations.some(
    (each) =>
      each.resource === id &&
      each.task === (promoted ? "promote" : "start") &&
      each.atMs > limit.atMs &&
      each.atMs < atMs,
  );
}

/** Where the DC's input is not at hand, the stops that end such a state tell of it. */
function* stoppedTwice({ operations, places, decisions }: Facts): Iterable<Doubling> {
  const stops = new Map<string, Operation>();
  /** After a failure or half a migration, the cluster stops it wherever it may be. */
  const unsure = new Set<string>();
  /** A migration ends with a stop on its source, where nothing runs any more. */
  const sources = new Set<string>();
  for (const operation of operations) {
    const { atMs, resource, node, task, phase } = operation;
    const place = places.get(resource);
    if (place?.wasCloned !== false) continue;
    if (phase === "failed" || task === "migrate_to") unsure.add(resource);
    const here = `${resource} ${node}`;
    if (task === "migrate_to") sources.add(here);
    if (task === "stop" && phase === "ended") sources.delete(here);
    if (task === "start" || task === "migrate_from") {
      sources.delete(here);
      stops.delete(resource);
      if (phase === "ended") unsure.delete(resource);
    }
    if (task !== "stop" || phase !== "began" || unsure.has(resource) || sources.has(here)) continue;
    const other = stops.get(resource);
    stops.set(resource, operation);
    if (other === undefined || other.node === node || atMs - other.atMs > SAME_DECISION_MS)
      continue;
    const decision = decisions.findLast((each) => each.atMs <= atMs);
    if (decision?.twice.some((each) => each.resource === resource)) continue;
    yield { atMs: other.atMs, resource, nodes: [other.node, node].sort(), isEnded: true };
  }
}
