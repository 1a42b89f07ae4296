/** Which nodes were lost or fenced, and when. Each side of a split says that it lost the other. */

import { HUMAN } from "../../foundations/events/mod.ts";
import { type Message, say } from "../../foundations/messages/mod.ts";
import { fencedNode, fencingUnderWay } from "./fencings.ts";
import type { Line } from "./line.ts";
import { is, isQuorum, type LineOf, nodeOf } from "./line.ts";
import { operationOf, showsUp } from "./operations.ts";
import { sbdCause } from "./sbd.ts";

export interface Loss {
  /** When the cluster knew. */
  atMs: number;
  /** When the node fell silent, as near as the logs tell. */
  silentMs: number;
  node: string;
  message: Message;
  /** What its own SBD watcher has recorded about the reset. */
  reset?: Message | null;
  fenced: boolean;
  /** It was still a member when it was fenced. */
  byFencing?: true;
  /** A remote node, guest or replica. Its connection is a resource with its name. */
  remote?: boolean;
  /** What ran there and nowhere else: `web`, `db (promoted)`. Older logs do not tell. */
  services?: string[];
  /** When its engine ran again, in the cluster or not. */
  backMs: number | null;
}

const RELEVANT = [
  "engine-started",
  "snapshot",
  "stop-escalated",
  "ring-lost",
  "quorum",
  "node-lost",
  "lost-services",
  "membership",
  "token-late",
  "no-power",
  "remote-connected",
  "fencing-decided",
  "fencing-requested",
  "fencing-ended",
] as const;
/** Nodes notice the same split within this time. */
const SAME_SPLIT_MS = 10_000;
/** The beginning of a silence is known no better. */
const SILENCE_ERROR_MS = 1_500;
/** What the probes of a remote node find stopped is started within this time after its return. */
const PROBED_MS = 60_000;
/** A remote node that no new host reaches is fenced within this time. */
const TAKE_OVER_MS = 600_000;

/** Only its driver records the loss of a remote node, but every member records the failed monitor. */
function lostRemote(line: Line): string | undefined {
  return is(line, "operation") && line.event.disconnected
    ? line.event.resource
    : nodeOf(line, "remote-lost");
}

function lostNode(line: Line): string | undefined {
  return nodeOf(line, "node-lost") ?? lostRemote(line);
}

function returnedNode(line: Line): string | undefined {
  return nodeOf(line, "engine-started", "remote-connected");
}

function startedResource({ event }: Line): string | undefined {
  return event?.kind === "operation" && event.task === "start" && event.phase === "ended"
    ? event.resource
    : undefined;
}

export function lossesOf(all: Line[]): Loss[] {
  const remotes = new Set(all.flatMap((line) => lostRemote(line) ?? []));
  const lines = all.filter(
    (line) => is(line, ...RELEVANT) || remotes.has(lostRemote(line) ?? startedResource(line) ?? ""),
  );
  const losses: Loss[] = [];
  const latest = (node: string | undefined): Loss | undefined =>
    losses.findLast((loss) => loss.node === node && loss.backMs === null);
  for (const line of lines) {
    const met = is(line, "snapshot") ? line.event.members.filter((node) => node !== line.node) : [];
    for (const loss of met.flatMap((node) => latest(node) ?? []))
      if (loss.fenced) loss.backMs = line.atMs;
    const returned = latest(returnedNode(line) ?? startedResource(line));
    if (returned !== undefined) returned.backMs = line.atMs;
    if (
      returned?.fenced === false &&
      remotes.has(returned.node) &&
      keptRunning(returned, line, all)
    )
      losses.splice(losses.indexOf(returned), 1);
    const node = fencedNode(line) ?? lostNode(line);
    if (node === undefined) continue;
    const known = latest(node);
    const recent = known !== undefined && line.atMs - known.atMs < SAME_SPLIT_MS;
    if (!is(line, "fencing-ended")) {
      if (!recent && !isOfLosingSide(line, node, lines)) losses.push(silence(line, node, lines));
    } else if (known?.fenced === false && (recent || !wasBack(all, known, line)))
      known.fenced = true;
    else losses.push(absentSinceStart(line, node, all) ?? fencing(line, node, lines));
  }
  const told = losses.map((loss) => ({
    ...loss,
    reset: sbdCause(loss, all),
    remote: remotes.has(loss.node),
    services: lostWith(loss, lines),
  }));
  return told.map((loss) => lostWithHost(loss, told, all) ?? loss);
}

/** Nobody sees a remote node fall silent together with its connection host. It is fenced when no new host reaches it. */
function lostWithHost(loss: Loss, losses: Loss[], all: Line[]): Loss | null {
  const { node, atMs, byFencing } = loss;
  const host = losses.findLast((each) => each.atMs < atMs && each.services?.includes(node));
  if (!byFencing || host === undefined || atMs - host.atMs > TAKE_OVER_MS) return null;
  const since = all.filter((line) => line.atMs > host.atMs && line.atMs < atMs);
  if (since.some((line) => startedResource(line) === node || fencedNode(line) === node))
    return null;
  return { ...loss, silentMs: host.silentMs, message: say("silent", { node }), remote: true };
}

function lostWith(loss: Loss, lines: Line[]): string[] {
  const told = around(lines, loss).find((line) => nodeOf(line, "lost-services") === loss.node);
  return is(told, "lost-services") ? told.event.services : [];
}

/** All kept running on a remote node that is reached again unfenced, unless it was started elsewhere, or had to be started again. */
function keptRunning({ node, atMs: lostMs }: Loss, back: Line, all: Line[]): boolean {
  const starts = all.filter((line) => line.atMs < back.atMs && startedResource(line));
  const there = starts.filter((line) => nodeOf(line, "operation") === node);
  const services = new Set(there.map((line) => startedResource(line)));
  if (starts.some((line) => line.atMs > lostMs && services.has(startedResource(line))))
    return false;
  // A probe that finds nothing is not recorded. It shows in a start that no stop has preceded.
  const operations = all.flatMap((line) => operationOf(line) ?? []);
  return ![...Map.groupBy(operations, ({ resource }) => resource).values()].some((own) => {
    const last = own.findLast((each) => each.node === node && each.atMs <= lostMs);
    const next = own.find(
      (each) => each.atMs >= back.atMs && (each.node === node || each.task === "start"),
    );
    const ran = last !== undefined && showsUp(last, false);
    return ran && next?.task === "start" && next.atMs - back.atMs < PROBED_MS;
  });
}

/** After a cut that healed, a node is back without a new start of its engine. */
function wasBack(all: Line[], { node, atMs: lostMs }: Loss, fencing: Line): boolean {
  const worked = all.some(
    ({ atMs, event }) =>
      atMs > lostMs &&
      atMs < fencing.atMs &&
      event?.kind === "operation" &&
      event.task === "start" &&
      event.node === node,
  );
  const lostAgain = (line: Line): boolean => line.atMs >= fencing.atMs && lostNode(line) === node;
  const met = all.some(
    (line) =>
      is(line, "snapshot") &&
      line.node !== node &&
      line.event.members.includes(node) &&
      line.atMs > lostMs &&
      line.atMs < fencing.atMs - SAME_SPLIT_MS,
  );
  return worked || met || around(all, fencing).some(lostAgain);
}

/** A node that is fenced because it never came: nobody has lost it, and it was not at work. */
function absentSinceStart(report: LineOf<"fencing-ended">, node: string, all: Line[]): Loss | null {
  const { atMs } = report;
  const start = all.findLast((line) => line.atMs < atMs && returnedNode(line) === report.node);
  const wasDue = report.event.delegate === HUMAN || isController(report.event.client);
  if (start === undefined || report.node === node || !wasDue) return null;
  // Its loss may be logged after the fencing.
  const since = all.filter((line) => line.atMs >= start.atMs && line.atMs < atMs + SAME_SPLIT_MS);
  const seen = since.some(
    (line) =>
      nodeOf(line, "node-lost", "engine-lost") === node ||
      (is(line, "operation") && line.event.resource === node),
  );
  if (seen || wasAtWork(node, report, since)) return null;
  const aliveMs = lastSignOf(node, report, all);
  if (aliveMs > start.atMs) {
    const message = say("silent-unseen", { node, witness: report.node });
    return { atMs, silentMs: aliveMs, node, message, fenced: true, backMs: null };
  }
  const message = say("already-down", { node, witness: report.node });
  return { atMs, silentMs: start.atMs, node, message, fenced: true, backMs: null };
}

/** Neither work of its next boot counts, nor what it did unseen while the reporter waited for quorum. */
function wasAtWork(node: string, report: Line, sinceStart: Line[]): boolean {
  const before = sinceStart.filter(({ atMs }) => atMs <= report.atMs);
  const isOwn = (line: Line): boolean => writersOf(line).includes(report.node);
  const quorum = before.find((line) => isOwn(line) && isQuorum(line, "acquired"));
  return before
    .filter((line) => nodeOf(line, "operation") === node)
    .some((line) => isOwn(line) || line.atMs > (quorum?.atMs ?? Infinity));
}

function writersOf({ node, alsoBy = [] }: Line): string[] {
  return [node, ...alsoBy];
}

/** The last line before `report` of another node that had seen this one work, and not lost it since. */
function lastSignOf(node: string, report: Line, all: Line[]): number {
  const witnesses = new Set<string>();
  let lastMs = -Infinity;
  for (const line of all) {
    const { atMs } = line;
    if (atMs >= report.atMs) break;
    // After a boot, the ring writes before the engine tells of its start.
    if (line.ofRing) continue;
    for (const writer of writersOf(line).filter((each) => each !== report.node)) {
      const isOut = isQuorum(line, "lost") || returnedNode(line) === writer;
      if (isOut || lostNode(line) === node) witnesses.delete(writer);
      else if (
        nodeOf(line, "operation") === node ||
        (writer === node && isQuorum(line, "acquired"))
      )
        witnesses.add(writer);
      if (witnesses.has(writer)) lastMs = atMs;
      if (is(line, "ring-lost")) witnesses.delete(writer);
    }
  }
  return lastMs;
}

function around(lines: Line[], { atMs }: Line | Loss): Line[] {
  return lines.filter((line) => Math.abs(line.atMs - atMs) < SAME_SPLIT_MS);
}

/**
 * The node that is said to be lost went on with quorum, or fenced the one that says so. Where neither
 * kept the quorum, each stops its services itself: only one that is then fenced counts as lost.
 */
function isOfLosingSide(report: Line, node: string, lines: Line[]): boolean {
  const near = around(lines, report);
  const lostQuorum = (who: string): boolean =>
    near.some((line) => line.node === who && isQuorum(line, "lost"));
  const before = lines.filter((line) => line.atMs < report.atMs + SAME_SPLIT_MS);
  const since = before.findLastIndex(
    (line) => line.atMs < report.atMs && returnedNode(line) === report.node,
  );
  const accusers = before
    .slice(since + 1)
    .filter((line) => lostNode(line) === report.node && !isOfEarlierSplit(line, report, lines));
  if (accusers.length === 0) return false;
  if (lostQuorum(report.node) && !lostQuorum(node)) return true;
  const victims = lines.filter((line) => line.atMs > report.atMs).map((l) => fencedNode(l));
  const first = victims.find((victim) => victim === node || victim === report.node);
  return lostQuorum(report.node) ? first !== node : first === report.node;
}

/** A node that stood still reports its side of a split late, but only once. */
function isOfEarlierSplit(accusation: Line, report: Line, lines: Line[]): boolean {
  return lines.some(
    (line) =>
      line.node === report.node &&
      line.atMs > accusation.atMs - SAME_SPLIT_MS &&
      line.atMs < report.atMs - SAME_SPLIT_MS &&
      lostNode(line) === accusation.node,
  );
}

/** Only the member that has asked the power device logs its answer. */
function powerReport(report: Line, node: string, lines: Line[]): LineOf<"no-power"> | undefined {
  return around(lines, report)
    .filter((line) => is(line, "no-power"))
    .find(({ event }) => event.node === node);
}

function silentSince(report: Line, node: string, lines: Line[]): number {
  const { atMs } = report;
  if (is(report, "remote-lost") && report.event.silentMs !== undefined)
    return atMs - report.event.silentMs;
  const dead = powerReport(report, node, lines);
  if (dead !== undefined) return Math.min(atMs, dead.atMs - dead.event.forMs);
  // The warning is of this loss only if no other membership has come since.
  const [warning] = lines
    .filter((line) => line.node === report.node && line.atMs <= atMs)
    .filter((line) => is(line, "token-late", "membership"))
    .slice(-2)
    .filter((line) => is(line, "token-late"));
  const waitedMs = warning?.event.forMs ?? 0;
  const fits = warning !== undefined && atMs - warning.atMs < 4 * waitedMs + 1000;
  return fits ? warning.atMs - waitedMs : atMs;
}

function silence(report: Line, node: string, lines: Line[]): Loss {
  const silentMs = silentSince(report, node, lines);
  const message = whySilent(report, node, silentMs, lines);
  return { atMs: report.atMs, silentMs, node, message, fenced: false, backMs: null };
}

function whySilent(report: Line, node: string, silentMs: number, lines: Line[]): Message {
  // The result of fencing a member goes round the ring only when that has given the member up.
  const asked = fencingUnderWay(node, report, lines);
  if (asked !== null && asked.atMs < silentMs + SILENCE_ERROR_MS) {
    const values = { node, motive: motive(node, asked.client, asked.atMs, lines) };
    return say(asked.succeeded ? "fenced" : "silent-while-fenced", values);
  }
  const own = (near: Line): Line[] => around(lines, near).filter((line) => line.node === node);
  // A later end of its ring, as by the fencing, is not why it fell silent.
  const endsRing = (line: Line): boolean => line.atMs <= report.atMs && is(line, "ring-lost");
  if (own({ ...report, atMs: silentMs }).some(endsRing)) return say("ring-ended", { node });
  const livedOn = own(report).some((line) => lostNode(line) === report.node);
  if (livedOn) return say("cut-off", { node });
  return say(powerReport(report, node, lines) ? "powered-off" : "silent", { node });
}

function whyFenced(node: string, before: Line[]): Message | undefined {
  const sinceStart = before.slice(before.findLastIndex((line) => returnedNode(line) === node) + 1);
  if (sinceStart.some((line) => line.node === node && is(line, "stop-escalated")))
    return say("for-slow-shutdown");
  // The reason for an earlier fencing is none for this one.
  const decided = before.findLast(
    (line) => (nodeOf(line, "fencing-decided") ?? fencedNode(line)) === node,
  );
  return is(decided, "fencing-decided")
    ? say("for-reason", { why: say("english", { text: decided.event.reason }) })
    : undefined;
}

function isController(client: string): boolean {
  return client.startsWith("pacemaker-controld");
}

function motive(node: string, client: string, atMs: number, lines: Line[]): Message {
  if (client.startsWith("muster-drill")) return say("by-drill");
  const before = lines.filter((line) => line.atMs <= atMs);
  return (isController(client) && whyFenced(node, before)) || say("by-request", { client });
}

function fencing(report: LineOf<"fencing-ended">, node: string, lines: Line[]): Loss {
  const { atMs } = report;
  const { client, delegate } = report.event;
  const message =
    delegate === HUMAN
      ? say("confirmed-off", { node })
      : say("fenced", { node, motive: motive(node, client, atMs - 1, lines) });
  return {
    atMs,
    silentMs: silentSince(report, node, lines),
    node,
    message,
    fenced: true,
    byFencing: true,
    backMs: null,
  };
}
