/** Changes of the status that can make the scheduler stop a service although nothing has failed. */

import { isTrue } from "../../../foundations/base/mod.ts";
import {
  fullDiskIn,
  healthCheckOf,
  isJobAttribute,
  parseCheckAttribute,
  parseReachAttribute,
  statesOf,
  transientPairsOf,
} from "../../../foundations/cib/mod.ts";
import { type ClusterEvent, type EventOf, withOwnText } from "../../../foundations/events/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import { isUnreached, missedForMs, parseReport, type Reach, reachOf } from "../../health/mod.ts";

type AttributeChange = EventOf<"attribute-changed">;

/** `isLast`: the node has no attributes left, as when it leaves. */
function* attributeChanges(
  before: Element,
  after: Element,
): Generator<[AttributeChange, isLast: boolean]> {
  const earlier = new Map(statesOf(before).map((state) => [state.id, state]));
  for (const state of statesOf(after)) {
    if (state === earlier.get(state.id)) continue;
    const [old, now] = [attributesOf(earlier.get(state.id)), attributesOf(state)];
    const node = state.get("uname") ?? state.id;
    for (const name of new Set([...old.keys(), ...now.keys()])) {
      const [from, to] = [old.get(name) ?? null, now.get(name) ?? null];
      if (from !== to) yield [{ kind: "attribute-changed", node, name, from, to }, now.size === 0];
    }
  }
}

/** Only attributes that bear on placement are recorded: agents rewrite others at every monitor. */
export function* attributeEvents(before: Element, after: Element): Iterable<ClusterEvent> {
  let inRules: Set<string | null> | undefined;
  for (const [change, isLast] of attributeChanges(before, after)) {
    if (isLast) continue;
    const { name, from, to } = change;
    yield* commitEvents(change);
    inRules ??= attributesInRules(after);
    const endsPromotion =
      name.startsWith("master-") && allowsPromotion(from) && !allowsPromotion(to);
    if (endsPromotion || inRules.has(name) || name === "standby" || name.startsWith("#health"))
      yield change;
  }
}

/** The values of the attribute `ID-lag` on the node of a primary of ocf:muster:postgresql. */
const COMMITS = new Map<string | null, EventOf<"commits-changed">["state"]>([
  ["primary", "served"],
  ["commits-wait", "waiting"],
  ["alone", "alone"],
]);

function commitEvents({ node, name, from, to }: AttributeChange): ClusterEvent[] {
  const [resource, state] = [/^(.+)-lag$/.exec(name)?.[1], COMMITS.get(to)];
  // That a new primary has a standby is no news.
  if (resource === undefined || state === undefined || (state === "served" && !COMMITS.has(from)))
    return [];
  return [{ kind: "commits-changed", resource, node, state }];
}

/** Pacemaker's line for each fail count that has changed. Log watchers search for it. */
export function* failCountLines(before: Element, after: Element): Iterable<string> {
  for (const [{ node, name, from, to }, isLast] of attributeChanges(before, after))
    if (name.startsWith("fail-count-") && !isLast)
      yield withOwnText(
        `Setting ${name}[${node}] in instance_attributes: ${from ?? "(unset)"} -> ${to ?? "(unset)"}`,
      );
}

/** The checks that have begun or ceased to fail. */
export function checkEvents(before: Element, after: Element): EventOf<"check-changed">[] {
  return [...attributeChanges(before, after)].flatMap(([change]) => [
    ...ofReport(change, after),
    ...ofDisk(change),
  ]);
}

/** A database whose disk is full counts as failing a check, because it runs but refuses writes. */
function ofDisk({ node, name, from, to }: AttributeChange): EventOf<"check-changed">[] {
  const [old, now] = [fullDiskIn(name, from), fullDiskIn(name, to)];
  const event = { kind: "check-changed", check: "service", node } as const;
  if (now === null) return old ? [{ ...event, resource: old.resource, state: "passing" }] : [];
  const miss = { code: "disk-full", detail: now.folder } as const;
  return old ? [] : [{ ...event, resource: now.resource, state: "failing", miss }];
}

/** The addresses that the other nodes have ceased to reach, or reach again. */
export function reachEvents(before: Element, after: Element): EventOf<"reach-changed">[] {
  const names = new Set([...attributeChanges(before, after)].map(([{ name }]) => name));
  return [...names].flatMap((name) => {
    const resource = parseReachAttribute(name);
    if (resource === null) return [];
    const [old, now] = [reachIn(before, name), reachIn(after, name)];
    const event = { kind: "reach-changed", resource, node: (now ?? old)?.node ?? "" } as const;
    if (now?.state === "lost" || now?.state === "doubted")
      return old?.state === now.state && old.node === now.node
        ? []
        : { ...event, state: now.state };
    if (!isUnreached(old)) return [];
    return { ...event, node: old!.node, state: now?.answer ? "reached" : "ended" };
  });
}

function reachIn(cib: Element, name: string): Reach | null {
  const valueOn = (state: Element): string | null =>
    transientPairsOf(state)
      .find((pair) => pair.get("name") === name)
      ?.get("value") ?? null;
  return reachOf(statesOf(cib).map((state) => [state.get("uname") ?? state.id, valueOn(state)]));
}

function ofReport(
  { node, name, from, to }: AttributeChange,
  cib: Element,
): EventOf<"check-changed">[] {
  const of = parseCheckAttribute(name);
  if (!of?.isReport) return [];
  const { state, miss } = parseReport(to ?? "");
  if ((state === "failing") === (parseReport(from ?? "").state === "failing")) return [];
  const primitive = cib.first("configuration")?.byId(of.resource, "primitive");
  const check = primitive && of.kind === "service" ? healthCheckOf(primitive) : null;
  const missedMs = missedForMs(miss, check?.ok ? check.value.timeoutMs : undefined);
  return [
    {
      kind: "check-changed",
      check: of.kind,
      resource: of.resource,
      node,
      state,
      ...(miss && { miss }),
      ...(state === "failing" && { missedMs }),
    },
  ];
}

/** The scheduler does not read the reports of checks and jobs, so a transition goes on when they change. */
export function changesOnlyReports(before: Element, after: Element): boolean {
  const changes = [...attributeChanges(before, after)];
  return (
    changes.length > 0 &&
    changes.every(
      ([{ name }]) =>
        isJobAttribute(name) ||
        parseReachAttribute(name) !== null ||
        parseCheckAttribute(name)?.isReport,
    )
  );
}

function allowsPromotion(score: string | null): boolean {
  return score !== null && !score.startsWith("-");
}

export function attributesOf(state: Element | undefined): Map<string, string | null> {
  const pairs = transientPairsOf(state);
  return new Map(pairs.map((pair) => [pair.get("name") ?? "", pair.get("value")]));
}

function attributesInRules(cib: Element): Set<string | null> {
  const elements = [...(cib.first("configuration")?.first("constraints")?.walk() ?? [])];
  return new Set(elements.map((each) => each.get("attribute") ?? each.get("score-attribute")));
}

export function ticketEvents(before: Element, after: Element): ClusterEvent[] {
  const [old, now] = [ticketStates(before), ticketStates(after)];
  return [...new Set([...old.keys(), ...now.keys()])]
    .map((ticket) => ({
      kind: "ticket-changed" as const,
      ticket,
      from: old.get(ticket) ?? "unset",
      to: now.get(ticket) ?? "unset",
    }))
    .filter(({ from, to }) => from !== to);
}

/** `granted`, `standby` or `revoked` for each ticket. */
export function ticketStates(cib: Element): Map<string, string> {
  const tickets = cib.first("status")?.first("tickets")?.elements() ?? [];
  return new Map(
    tickets.map((ticket) => {
      const held = isTrue(ticket.get("standby")) ? "standby" : "granted";
      return [ticket.id, isTrue(ticket.get("granted")) ? held : "revoked"];
    }),
  );
}
