/** Has planned work harmed the cluster? */

import { z } from "zod";
import { missMessage } from "../../foundations/events/mod.ts";
import { english, type Message, say } from "../../foundations/messages/mod.ts";
import {
  type Facts,
  Finding,
  failuresSince,
  failureText,
  finding,
  gravestFirst,
  isOfCheck,
  isPresent,
  judge,
  messagesOf,
  Overview,
  serves,
} from "../../reports/status/mod.ts";
import { isInStandby, isUp, runningIn, type Snapshot } from "./snapshot.ts";
import { type Site, until, untilChecked } from "./until.ts";

/**
 * The cluster before a job. It is stored, and earlier releases stored it without the services or the check's findings.
 */
export const Health = Overview.omit({
  health: true,
  verdict: true,
  assessment: true,
  findings: true,
}).extend({
  checked: z.array(Finding).optional(),
  services: Overview.shape.services.default([]),
});
export type Health = z.infer<typeof Health>;

export function healthOf({ facts, checked }: Snapshot): Health {
  return { ...facts, checked };
}

export function messageOf(found: Finding): Message {
  const { text } = messagesOf(found);
  const what =
    found.detail === "" ? text : say("work.detail", { what: text, detail: found.detail });
  return isOfCheck(found) ? say("work.finding", { what, id: found.id }) : what;
}

/** The first of these messages, without a full stop; null if there is none. */
export function firstOf([message]: Iterable<Message>): string | null {
  return message === undefined ? null : english(message).replace(/\.$/, "");
}

/**
 * What is wrong now and was not before; nothing if the cluster is as healthy as before. Services may run on
 * other nodes. The remote node `fenced` leaves a failure of its connection behind, and the node
 * `removed` takes its instances of clones along.
 */
export function* lostSince(
  before: Health,
  now: Snapshot,
  fenced?: string,
  removed?: string,
): Generator<Message> {
  const { facts } = now;
  for (const { name, standby } of before.nodes)
    if (!standby && isUp(facts, name) && isInStandby(facts, name))
      yield say("work.standby", { node: name });
  yield* gravestFirst([...newInState(before, facts, removed), ...newInCheck(before, now)])
    .filter(({ kind, subject }) => kind !== "failed-before" || subject !== fenced)
    .map(messageOf);
  for (const { id, checks = [] } of facts.resources)
    for (const { node, miss } of checks.filter(({ state }) => state === "starting"))
      yield say("work.not-healthy", { resource: id, node, why: missMessage(miss) });
  if (before.ring !== null && facts.ring === null) yield say("work.ring-unknown");
  if (!now.idle) yield say("work.busy");
}

/** How long the last judgement waits for what does not fail a job, such as the first copy of a database. */
const SETTLING_MS = 30_000;

/**
 * The last judgement of a job on one node: null once the cluster is as healthy as before, or else what it lacks.
 * That fails the job if a service that worked is down, or if the status has not recovered within `recoveryMs`.
 * A finding of the check fails none, since it may be what the job has found out.
 */
export async function harmSince(
  site: Site,
  before: Snapshot,
  { recoveryMs, removed }: { recoveryMs?: number | undefined; removed?: string | undefined },
): Promise<{ why: string; hasFailed: boolean } | null> {
  const lacks = (now: Snapshot): string | null =>
    firstOf(lostSince(healthOf(before), now, undefined, removed));
  if (recoveryMs !== undefined) {
    const recovered = await until(site, lacks, { withinMs: recoveryMs });
    if (!recovered.ok) return { why: recovered.error, hasFailed: true };
  }
  const judged = await untilChecked(site, lacks, { withinMs: SETTLING_MS, isStrict: true });
  if (judged.ok) return null;
  const isServing = ({ facts }: Snapshot, id: string): boolean =>
    facts.resources.some((each) => each.id === id && each.serving);
  const served = runningIn(before).filter((id) => isServing(before, id));
  const lacksService = (now: Snapshot): string | null =>
    served.every((id) => isServing(now, id)) ? null : judged.error;
  return { why: judged.error, hasFailed: !(await until(site, lacksService, { withinMs: 0 })).ok };
}

/**
 * The findings of the status that are new. Acknowledged findings count too, and so do failures that
 * the cluster has repaired.
 */
function newInState(before: Facts, now: Facts, removed?: string): Finding[] {
  const findingsOf = (facts: Facts): Finding[] =>
    judge({ ...facts, acknowledged: [] }).findings.filter(
      ({ kind, severity }) => severity !== "notice" || kind === "failed-before",
    );
  const keyOf = ({ id, nodes }: Finding): string => `${id} ${nodes}`;
  const known = new Set(findingsOf(before).map(keyOf));
  const earlier = new Map(before.resources.map(({ id, instances }) => [id, instances]));
  const thinned = now.resources.flatMap(({ id, instances }) => {
    const old = (earlier.get(id) ?? []).filter(({ node }) => node !== removed);
    if (instances.length < old.length) return finding("instances-stopped", id);
    return instances.filter(serves).length < old.filter(serves).length
      ? finding("promotions-missing", id)
      : [];
  });
  return [...findingsOf(now).filter((each) => !known.has(keyOf(each))), ...thinned];
}

/**
 * The findings of `muster check` that are new. Without a current check from before the job to
 * compare with, only a node that cannot run a service counts.
 */
export function newInCheck(before: Health, { facts, checked }: Snapshot): Finding[] {
  const known = before.checked ?? [finding("unchecked")];
  const isComparable = known.every(({ kind }) => kind !== "unchecked");
  const isNew = ({ id, kind, severity, trait, nodes, resources }: Finding): boolean => {
    if (severity === "notice" || trait === "incomplete" || trait === "incidental") return false;
    if (!isComparable && trait !== "cannot-run") return false;
    const alike = known.filter(
      (old) => old.kind === kind && [severity, "critical"].includes(old.severity),
    );
    // Such a finding moves with its services.
    if (trait === "one-failure")
      return resources.some((each) => !alike.some((old) => old.resources.includes(each)));
    const same = alike.filter((old) => old.id === id);
    const hasSpread = nodes.some((node) => !same.some((old) => old.nodes.includes(node)));
    return same.length === 0 || (hasSpread && (trait === "cannot-run" || severity === "critical"));
  };
  return judge(facts, checked).findings.filter(isOfCheck).filter(isNew);
}

/** The nodes that have been fenced since `before`, unless that was due then. A node may be back already. */
export function fencedSince(before: Facts, now: Facts): string[] {
  const known = before.fencing.history.map(({ id }) => id);
  const wasUp = (name: string): boolean =>
    before.nodes.some((node) => node.name === name && isPresent(node));
  const fenced = now.fencing.history.filter(
    ({ id, target, action, state }) =>
      action !== "on" && state === "success" && !known.includes(id) && wasUp(target),
  );
  return [...new Set(fenced.map(({ target }) => target))];
}

/** The first thing that has failed since `before` on a node that `counts`; null if nothing has. */
export function troubleSince(
  before: Facts,
  now: Facts,
  counts: (node: string) => boolean = () => true,
): string | null {
  // The loss of a remote node is a failed monitor, and a guest node goes down with its own move.
  const failure = failuresSince(before.failures, now.failures).findLast(({ resource, node }) =>
    counts(before.nodes.some(({ name }) => name === resource) ? resource : node),
  );
  if (failure !== undefined)
    return `${failureText(failure)}${failure.action === "migrate_to" ? ", so the cluster restarts it" : ""}`;
  const [fenced] = fencedSince(before, now).filter(counts);
  if (fenced !== undefined) return `${fenced} was fenced`;
  const membersUp = ({ nodes }: Facts): string[] =>
    nodes.filter((node) => node.type === "member" && isPresent(node)).map(({ name }) => name);
  const stillUp = membersUp(now);
  const lost = membersUp(before).find((name) => counts(name) && !stillUp.includes(name));
  if (lost !== undefined) return `${lost} has left the cluster`;
  return now.quorate ? null : "this node has lost quorum";
}
