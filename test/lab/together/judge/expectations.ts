/** What `muster check` and the events' rows promise before a sequence begins. */
import type { SingleFailure } from "../../../../internal/reports/check/mod.ts";
import type { Finding, Overview } from "../../../../internal/reports/status/mod.ts";
import type { Cluster } from "../clusters.ts";
import type { Happening } from "../events/event.ts";
import type { Service } from "../services.ts";
import { placeOf } from "../targets.ts";
import type { ServiceStory } from "./story.ts";

/** Of `muster check --json`. */
export interface Checked {
  failures: SingleFailure[];
  findings: Finding[];
}

/** "About the predicted time". The check cannot know how busy the host is. */
const SLACK = { factor: 1.25, extraS: 10 };
/** What a service that nothing should interrupt may miss on a busy host. */
export const UNHARMED_S = 5;
/** After the repair of overlapping events, a service is due within this time. */
export const REPAIRED_S = 90;

/** The longest outage of a service if this is the only event. Infinity if the check says that it stays down. */
export function allowedS(
  { event, target }: Happening,
  id: string,
  checked: Checked,
  before: Overview,
): number {
  const predicted = event
    .predictedAs?.(target)
    .map(([kind, subject]) =>
      checked.failures.find((f) => f.kind === kind && f.subject === subject),
    )
    .find((each) => each !== undefined);
  if (predicted === undefined) return event.outageS;
  const parts = before.services.find(({ name }) => name === id)?.resources ?? [];
  const concerns = (names: string[]): boolean =>
    names.some((name) => parts.includes(name.replace(/:\d+$/, "")));
  if (concerns(predicted.lost)) return Infinity;
  return concerns(predicted.interrupted)
    ? (predicted.outageMs / 1000) * SLACK.factor + SLACK.extraS
    : UNHARMED_S;
}

/** A service that only one of the events concerns has to return as if that one were alone. */
export function allowances(
  happenings: Happening[],
  service: Service,
  at: { checked: Checked; before: Overview; fromS: number; repairedS: number },
): Pick<ServiceStory, "allowedS" | "dueS" | "uncountedS" | "unnoticedS" | "mayBeStopped"> {
  const { name, id } = service;
  const own = happenings.filter(
    ({ event, target }) => !event.sparesOthers || target.service.name === name,
  );
  const excused = (limit: "uncountedS" | "unnoticedS"): number =>
    Math.max(0, ...own.map(({ event }) => event[limit]?.[name] ?? 0));
  const [first, isAlone] = [own[0], own.length <= 1];
  const aloneS = first ? allowedS(first, id, at.checked, at.before) : UNHARMED_S;
  // The sixth question then asks whether the advice has helped.
  const awaitsAdvice =
    first?.event.needsAdvice?.includes(name) &&
    first.target.nodes.includes(placeOf(service, at.before) ?? "");
  return {
    allowedS: isAlone ? aloneS : REPAIRED_S,
    dueS: isAlone && !first?.event.stopsServices && !awaitsAdvice ? at.fromS : at.repairedS,
    // A second event can end the monitor that would have told the record.
    uncountedS: Math.max(excused("uncountedS"), isAlone ? 0 : excused("unnoticedS")),
    unnoticedS: excused("unnoticedS"),
    mayBeStopped: own.some(({ event }) => event.types !== undefined),
  };
}

/** `statuses` are those from before the last event, and `wereReset` are the nodes that really were. */
export function mayBeReset(
  happenings: Happening[],
  { cluster, services }: { cluster: Cluster; services: Service[] },
  { checked, statuses, wereReset }: { checked: Checked; statuses: Overview[]; wereReset: string[] },
): string[] {
  const slow = services.filter(({ stopsSlowly }) => stopsSlowly).map(({ id }) => id);
  const named = [
    ...checked.findings.flatMap(({ kind, nodes }) =>
      kind === "watchdog-resets-node" ? nodes : [],
    ),
    ...statuses
      .flatMap((status) => status.services)
      .flatMap(({ name, servesOn }) => (slow.includes(name) ? servesOn : [])),
    // No status may have shown it there yet.
    ...happenings.flatMap(({ event, target }) =>
      event.name === "move" && target.service.stopsSlowly ? target.other : [],
    ),
  ];
  const isLeftAlone = happenings.some(({ event }) => event.leavesAlone);
  const harming = happenings.filter(({ event }) => event.harm !== undefined);
  const losesQuorum =
    harming.length > 1 && new Set(harming.flatMap(({ target }) => target.nodes)).size > 1;
  // A node without quorum lives on only by stopping its services. With a lease it does so, unless the check says otherwise.
  const cannotLiveOn = (node: string): boolean =>
    cluster.switchesOff === true || isLeftAlone || named.includes(node);
  const broken = harming.flatMap(({ event, target }) =>
    event.harm === "breaks" ? target.nodes : [],
  );
  const aloneBy = ({ event, target }: Happening): string[] => {
    if (losesQuorum)
      return [...cluster.members, ...(event.harm === "isolates" ? target.nodes : [])];
    if (event.harm !== "isolates") return [];
    const isSplit = cluster.members.length === 2 && !event.stopsServices;
    // In a split of two, either may lose, but not both.
    return isSplit ? wereReset.filter((node) => !broken.includes(node)).slice(0, 1) : target.nodes;
  };
  return [...broken, ...harming.flatMap(aloneBy).filter(cannotLiveOn)];
}

/** The seconds in which a service may still work although the record has it down, by L141. `node` is where it served. */
export function overcountedS(
  happenings: Happening[],
  { host }: Service,
  { remotes = [] }: Cluster,
  node = "",
): number {
  // After an earlier event, it may serve anywhere. A remote node also loses the cluster with its connection host.
  const ofEvent = (
    { event: { harm, overcountedS: own = 0 }, target }: Happening,
    at: number,
  ): number[] => {
    const isHit = at > 0 || target.nodes.includes(node);
    return [
      isHit ? own : 0,
      remotes.includes(node) && (harm === "breaks" || harm === "isolates") ? 15 : 0,
      isHit && host === undefined && harm === "isolates" ? 7 : 0,
    ];
  };
  return Math.max(0, ...happenings.flatMap(ofEvent));
}
