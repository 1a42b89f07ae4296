/** Gaps that have one cause are one outage. */

import { shell } from "../../foundations/base/mod.ts";
import { fencingMessage } from "../../foundations/events/mod.ts";
import {
  distinct,
  english,
  type Message,
  mentions,
  messageKey,
  say,
  someOf,
} from "../../foundations/messages/mod.ts";
import { Causes, toldFor } from "./causes.ts";
import { changeMessage } from "./changes.ts";
import { wasNotBegun } from "./decisions.ts";
import {
  blockingFailures,
  deviceSteps,
  maintenanceSteps,
  type Span,
  type Step,
  within,
  withMissingDevice,
} from "./delays.ts";
import type { Facts } from "./facts.ts";
import { failureRemedy } from "./failure-remedy.ts";
import { type Gap, gapsOf } from "./gaps.ts";
import { byTime, is, type Line, type LineOf } from "./line.ts";
import { Prover } from "./proof.ts";
import { rejoinedMs } from "./rejoining.ts";
import { isRemoved, unfencedRemoval } from "./removals.ts";
import { type Edit, hasGuest } from "./settings.ts";
import { type Cause, isOfAllNodes, ofFailure, ofLine, ofLoss } from "./triggers.ts";
import type { Absence, Outage } from "./types.ts";

interface Episode {
  cause: Cause;
  gaps: Gap[];
  endMs: number;
  /** When its cause last occurred. */
  lastMs: number;
}

/** The same fault again within this time belongs to the same outage. */
export const RELAPSE_MS = 60_000;
const MOST_OUTAGES = 200;
const MOST_GAPS = 1_000;
/** The cluster learns of a fault within this time after the outage began. */
const NOTICE_MS = 600_000;
/** What follows a bundle's id in those of its containers, connections and addresses. */
const BUNDLE_PART = /-(?:(?:docker-|podman-)?\d+|ip-[^-]+)$/;

export function outagesOf(facts: Facts, sinceMs: number): Outage[] {
  // A resource that was deleted is not missed for ever.
  const lastMs = (gap: Gap): number => gap.toMs ?? (isDeleted(gap, facts) ? gap.fromMs : Infinity);
  const urgency = ({ cause, gaps }: Episode): number =>
    Number(cause.isFault && gaps.some((gap) => lastMs(gap) === Infinity));
  const prover = new Prover(facts.decisions);
  return episodesOf(facts)
    .filter(({ gaps }) => gaps.some((gap) => lastMs(gap) >= sinceMs))
    .reverse()
    .sort((a, b) => urgency(b) - urgency(a))
    .slice(0, MOST_OUTAGES)
    .map((episode) => {
      const away = { gaps: episode.gaps, ids: idsOf(episode, facts) };
      const cause = toldFor(episode.cause, away, facts, prover);
      return outageOf({ ...episode, cause }, facts);
    });
}

/** The outages that a fault began. */
export function faultOutages(facts: Facts, sinceMs: number): { cause: Cause; outage: Outage }[] {
  // Finding a cause takes a pass through the logs, and this runs for every status.
  const gaps = gapsOf(facts).filter(
    ({ fromMs, ending }) =>
      (ending.how === "power-cut" ? ending.cut.knownMs : fromMs) >= sinceMs - NOTICE_MS,
  );
  return episodesOf(facts, gaps.slice(-MOST_GAPS), sinceMs, isNewIncident)
    .flatMap((episode) => (episode.cause.isFault ? episode : prolonged(episode, facts)))
    .filter(({ cause }) => cause.isFault && isSince(cause, sinceMs))
    .slice(-MOST_OUTAGES)
    .map((episode) => ({ cause: episode.cause, outage: outageOf(episode, facts) }));
}

/** Of a planned outage, such as a move: the parts that a failed operation or a lost node made longer. */
function prolonged(episode: Episode, facts: Facts): Episode[] {
  const isDown = ({ fromMs, toMs }: Gap, atMs: number): boolean =>
    fromMs <= atMs && atMs <= Math.min(toMs ?? Infinity, fromMs + NOTICE_MS);
  const failures = within(spanOf(episode), facts.operations).filter(
    ({ phase, task, resource, atMs }) =>
      phase === "failed" &&
      task !== "monitor" &&
      episode.gaps.some((gap) => gap.resource === resource && isDown(gap, atMs)),
  );
  const serviceOf = ({ resource }: { resource: string }): string =>
    facts.places.get(resource)?.group ?? resource;
  const parts = [...Map.groupBy(episode.gaps, serviceOf)].flatMap(([service, gaps]) => {
    const failure = failures.find((each) => serviceOf(each) === service);
    const loss = gaps.find(({ interruption }) => interruption)?.interruption;
    const cause = failure ? ofFailure(failure) : loss && ofLoss(loss, facts);
    return cause === undefined ? [] : { cause, gaps };
  });
  return [...Map.groupBy(parts, ({ cause }) => cause.failure ?? cause.loss).values()].map(
    (same) => ({
      ...episode,
      cause: same[0]!.cause,
      gaps: same.flatMap(({ gaps }) => gaps),
    }),
  );
}

/** The services that went down from `sinceMs` on, whatever the cause. */
export function absencesSince(facts: Facts, sinceMs: number): Absence[] {
  const counts = ({ resource, fromMs }: Gap): boolean =>
    fromMs >= sinceMs && isService(resource, facts);
  return absencesOf(gapsOf(facts).filter(counts), facts);
}

function isService(resource: string, { places }: Facts): boolean {
  const place = places.get(resource);
  return !place?.isFenceDevice && !place?.isConnection;
}

/** Of what was away and what holds it. A remote node's name is that of its connection. */
function idsOf({ gaps }: Episode, { places }: Facts): string[] {
  return gaps.flatMap(({ resource, node }) => [
    ...(places.get(resource)?.ids ?? [resource, resource.replace(BUNDLE_PART, "")]),
    node,
  ]);
}

function isSince({ knownMs, atMs }: Cause, sinceMs: number): boolean {
  return (knownMs ?? atMs) >= sinceMs;
}

/** A fault from `sinceMs` on never continues an earlier one, which the reader is not shown. */
function episodesOf(
  facts: Facts,
  gaps: Gap[] = gapsOf(facts),
  sinceMs = 0,
  isApart?: typeof isNewIncident,
): Episode[] {
  const causes = new Causes(facts);
  const episodes: Episode[] = [];
  const latest = new Map<string, Episode>();
  for (const gap of gaps) {
    if (!isService(gap.resource, facts)) continue;
    const cause = causes.of(gap);
    const endMs = gap.toMs ?? endOfDeleted(gap, facts) ?? Infinity;
    const key = `${isSince(cause, sinceMs)} ${cause.isGuess} ${messageKey(cause.message)}`;
    const same = latest.get(key);
    if (same !== undefined && continues(same, cause) && !isApart?.(same, cause)) {
      same.lastMs = Math.max(same.lastMs, cause.atMs);
      same.gaps.push(gap);
      same.endMs = Math.max(same.endMs, endMs);
    } else {
      episodes.push({ cause, gaps: [gap], endMs, lastMs: cause.atMs });
      latest.set(key, episodes.at(-1)!);
    }
  }
  return episodes;
}

/** A node's next loss, and a failure long after the last one, are incidents that must list their own outages. */
function isNewIncident({ cause, lastMs }: Episode, { atMs, loss, failure }: Cause): boolean {
  if (loss !== undefined) return atMs !== cause.atMs;
  return failure !== undefined && atMs - lastMs >= RELAPSE_MS;
}

function continues({ cause, gaps }: Episode, next: Cause): boolean {
  const isRecent = ({ fromMs, toMs }: Gap): boolean =>
    [fromMs, toMs ?? fromMs].some((ms) => Math.abs(next.atMs - ms) < RELAPSE_MS);
  if (cause.atMs === next.atMs) return true;
  // Each power cut is listed by itself, and must not seem to have cost nothing.
  return next.isFault && !isOfAllNodes(next) && gaps.findLast(isRecent) !== undefined;
}

function outageOf(episode: Episode, facts: Facts): Outage {
  const { cause, gaps } = episode;
  const failed = within(spanOf(episode), facts.operations).filter(
    ({ phase, resource }) => phase === "failed" && gaps.some((gap) => gap.resource === resource),
  );
  const failures = [...new Set([...failed, ...blockingFailures(spanOf(episode), facts)])].map(
    ofFailure,
  );
  const unvoted = within(spanOf(episode), facts.lines).flatMap(
    (line) => (is(line, "quorum") && line.event.hasDevice && ofLine(line, facts)) || [],
  );
  const removal = unfencedRemoval(gaps, facts);
  const remedy = [
    ...(removal?.remedy ?? []),
    ...fencingRemedy(episode, facts),
    ...[cause, ...failures, ...unvoted].flatMap(({ failure, remedy: own }) =>
      failure && !isRemoved(failure.resource, facts)
        ? [failureRemedy(failure, episode.endMs === Infinity, facts), ...own]
        : own,
    ),
    ...openRemedy(episode, facts),
  ];
  const messages = {
    cause: cause.isGuess ? say("probably", { cause: cause.message }) : cause.message,
    response: responseOf(episode, [...failures, ...unvoted, ...(removal?.steps ?? [])], facts),
    remedy: distinct(remedy),
  };
  return {
    atMs: Math.min(cause.atMs, gaps[0]!.fromMs),
    cause: english(messages.cause),
    absences: absencesOf(gaps, facts),
    response: messages.response.map(english),
    remedy: messages.remedy.map(english),
    messages,
  };
}

function spanOf({ cause, gaps, endMs }: Episode): Span {
  return { fromMs: cause.atMs, endMs, gaps };
}

function responseOf(episode: Episode, known: Step[], facts: Facts): Message[] {
  const { cause, gaps } = episode;
  const ids = [
    ...new Set(gaps.flatMap(({ resource }) => facts.places.get(resource)?.ids ?? resource)),
  ];
  const concerns = ({ names }: Edit): boolean => mentions(names, ids);
  const begun = within(spanOf(episode), facts.decisions).filter((each) => !wasNotBegun(each));
  const decided = begun.flatMap(({ atMs, items: all }) => {
    const items = all.flatMap(({ names, message }) => (mentions(names, ids) ? message : []));
    return items.length === 0
      ? []
      : [{ atMs, message: say("decided", { actions: someOf(items, 2) }) }];
  });
  // The fencing for a failure can stop what ran elsewhere, as by the loss of quorum.
  // After a power cut, everything waits for the fencing of the nodes that stay off.
  const nodes = [...gaps, ...(cause.failure ? [cause.failure] : [])].map(({ node }) => node);
  const ends = fencingsIn(episode, facts).filter(
    ({ event }) => isOfAllNodes(cause) || nodes.includes(event.node),
  );
  const fencings = ends.flatMap((line) => {
    const message = fencingMessage(line.event);
    return message === null
      ? []
      : { atMs: line.atMs, message: withMissingDevice(message, line, facts) };
  });
  const failedMs = ends.find(({ event }) => !event.succeeded)?.atMs ?? Infinity;
  // What was stopped on purpose, and still is, waits for nothing.
  const waited = cause.isFault || episode.endMs !== Infinity;
  const span = spanOf(episode);
  const delays = waited
    ? [...maintenanceSteps(span, facts), ...deviceSteps(span, failedMs, facts)]
    : [];
  const changes = within(spanOf(episode), facts.changes)
    .filter(({ atMs, edits }) => atMs > cause.atMs && edits.some(concerns))
    .map((change) => {
      const edits = change.edits.toSorted((a, b) => +concerns(b) - +concerns(a));
      return { atMs: change.atMs, message: changeMessage({ ...change, edits }, 2) };
    });
  const news = within(span, facts.news).filter(({ message }) => mentions(message, ids));
  const steps = [...known, ...delays, ...changes, ...news, ...decided, ...fencings].sort(byTime);
  return distinct([cause, ...steps].map(({ message }) => message)).slice(1);
}

function fencingsIn(episode: Episode, { lines }: Facts): LineOf<"fencing-ended">[] {
  return within(spanOf(episode), lines).filter((line) => is(line, "fencing-ended"));
}

function fencingRemedy(episode: Episode, facts: Facts): Message[] {
  const { ending } = episode.gaps[0]!;
  if (ending.how !== "loss" || ending.loss.fenced || episode.endMs !== Infinity) return [];
  const { node } = ending.loss;
  const last = facts.losses.findLast((loss) => loss.node === node) ?? ending.loss;
  if (rejoinedMs(last, facts) !== null || isRemoved(node, facts)) return [];
  const tried = fencingsIn(episode, facts).some(
    ({ event }) => event.node === node && !event.succeeded && event.action !== "on",
  );
  return tried ? [say("repair-device", { node, command: shell`pcs stonith confirm ${node}` })] : [];
}

function isDeleted({ resource }: Gap, { settings }: Facts): boolean {
  if (settings.size === 0 || settings.has(`primitive ${resource}`)) return false;
  if (settings.has(`bundle ${resource.replace(BUNDLE_PART, "")}`)) return false;
  return !hasGuest(settings, resource);
}

/** When what is still away was deleted, if a change tells that and it cannot be running. */
function deletedMs(gap: Gap, facts: Facts): number | undefined {
  if (gap.toMs !== null || gap.mayRun || !isDeleted(gap, facts)) return undefined;
  const ids = [gap.resource, gap.resource.replace(BUNDLE_PART, "")];
  const keys = [`primitive ${ids[0]}`, `bundle ${ids[1]}`];
  const change = facts.changes.findLast(({ edits }) =>
    edits.some(({ key, setting }) => setting === null && keys.includes(key)),
  );
  // The status and the alert read no earlier configurations, so they depend on the event.
  const isDeletion = (line: Line): boolean =>
    is(line, "configuration-edits") && ids.some((id) => line.event.deleted?.includes(id));
  return (change ?? facts.lines.findLast(isDeletion))?.atMs;
}

/** After this, nothing concerns it any more. Its stop may come after its deletion. */
function endOfDeleted(gap: Gap, facts: Facts): number | undefined {
  const atMs = deletedMs(gap, facts);
  if (atMs === undefined) return undefined;
  const stop = facts.operations.findLast(
    ({ resource, task }) => resource === gap.resource && task === "stop",
  );
  return Math.max(atMs, gap.fromMs, stop?.atMs ?? atMs);
}

function openRemedy({ gaps }: Episode, facts: Facts): Message[] {
  const open = gaps.findLast(({ toMs }) => toMs === null);
  if (open === undefined) return [];
  return isDeleted(open, facts)
    ? [say("see-checkpoints", { resource: open.resource })]
    : [say("explain-down", { command: shell`pcs resource explain ${open.resource}` })];
}

/** A group stands for its members when all of them were away. */
function absencesOf(gaps: Gap[], facts: Facts): Absence[] {
  const { places } = facts;
  const away = new Set(gaps.map(({ resource }) => resource));
  const partly = new Set([...places].flatMap(([id, { group }]) => (away.has(id) ? [] : [group])));
  const serviceOf = ({ resource, promoted }: Gap): string => {
    const group = places.get(resource)?.group ?? null;
    return (
      (group === null || partly.has(group) ? resource : group) + (promoted ? " (promoted)" : "")
    );
  };
  return [...Map.groupBy(gaps, serviceOf)].map(([service, own]) => {
    const first = own[0]!;
    const last = own.reduce((a, b) => ((a.toMs ?? Infinity) > (b.toMs ?? Infinity) ? a : b));
    const times = own.filter(({ resource }) => resource === first.resource).length;
    const deletions = own.filter(({ toMs }) => toMs === null).map((gap) => deletedMs(gap, facts));
    const deleted = deletions.includes(undefined) ? undefined : deletions.at(-1);
    return {
      service,
      fromMs: first.fromMs,
      toMs: last.toMs,
      before: first.node,
      after: last.after,
      times,
      ...(deleted !== undefined && { deletedMs: deleted }),
      ...(last.endUnseen && { endUnseen: true as const }),
      ...(first.ending.how === "power-cut" &&
        first.fromMs >= first.ending.cut.atMs && { startUnseen: true as const }),
      ...(first.neverRan && { neverRan: true as const }),
      ...(last.toMs === null && own.every(({ mayRun }) => mayRun) && { mayRun: true as const }),
    };
  });
}
