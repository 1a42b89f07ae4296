/** Which nodes were lost or fenced, and when. Each side of a split says that it lost the other. */

import { ENDED, fencingUnderWay, REQUESTED } from "./fencings.ts";
import type { Line } from "./log-lines.ts";
import { sbdCause } from "./sbd.ts";

export interface Loss {
  /** When the cluster knew. */
  atMs: number;
  /** When the node fell silent, as near as the logs tell. */
  silentMs: number;
  node: string;
  text: string;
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

/** Only its driver logs the loss of a remote node, but every member logs the failed monitor. */
const REMOTE_LOST =
  /^Lost connection to remote node (\S+): |^Operation (\S+)_monitor_[1-9].* to remote executor$/;
const LOST = new RegExp(String.raw`^Lost (\S+): node is gone|${REMOTE_LOST.source}`);
const FENCED = /^(?:reboot|off) of (\S+) (?:by .+? )?for (\S+) succeeded/;
const BACK = /^(?:Engine of node (\S+) .*started|Connected to remote node (\S+))/;
const STARTED = /^Operation (\S+)_start_0 on .* ended: /;
const RING_ENDED = /^Lost the connection to (?:corosync|the ring)/;
const SILENCE = /^Token has not been received in (\d+) ms/;
const NO_POWER = /^(\S+) has been silent for (\d+) ms and has no power/;
const REMOTE_SILENCE = /: it kept silent for (\d+) s$/;
const WHY_FENCED = / node (\S+) will be fenced: (.*)/;
const ESCALATED = /^The orderly stop took too long/;
const SERVICES = /^(?:Services that ran only on|Only) (\S+?)(?: ran)?: (.*)/;
const RELEVANT = [
  ESCALATED,
  LOST,
  REQUESTED,
  ENDED,
  SERVICES,
  BACK,
  RING_ENDED,
  SILENCE,
  NO_POWER,
  WHY_FENCED,
  /^Quorum lost|^A new membership/,
];
/** Nodes notice the same split within this time. */
const SAME_SPLIT_MS = 10_000;
/** The beginning of a silence is known no better. */
const SILENCE_ERROR_MS = 1_500;

function nodeIn(form: RegExp, line: Line): string | undefined {
  const match = form.exec(line.text);
  return match?.[1] ?? match?.[2] ?? match?.[3];
}

export function lossesOf(all: Line[]): Loss[] {
  const remotes = new Set(all.flatMap((line) => nodeIn(REMOTE_LOST, line) ?? []));
  const lines = all.filter(
    (line) =>
      RELEVANT.some((form) => form.test(line.text)) || remotes.has(nodeIn(STARTED, line) ?? ""),
  );
  const losses: Loss[] = [];
  const latest = (node: string | undefined): Loss | undefined =>
    losses.findLast((loss) => loss.node === node && loss.backMs === null);
  for (const line of lines) {
    const returned = latest(nodeIn(BACK, line) ?? nodeIn(STARTED, line));
    if (returned !== undefined) returned.backMs = line.atMs;
    if (
      returned?.fenced === false &&
      remotes.has(returned.node) &&
      keptRunning(returned, line, all)
    )
      losses.splice(losses.indexOf(returned), 1);
    const fenced = nodeIn(FENCED, line);
    const node = fenced ?? nodeIn(LOST, line);
    if (node === undefined) continue;
    const known = latest(node);
    const recent = known !== undefined && line.atMs - known.atMs < SAME_SPLIT_MS;
    if (fenced === undefined) {
      if (!recent && !isOfLosingSide(line, node, lines)) losses.push(silence(line, node, lines));
    } else if (known?.fenced === false && (recent || !wasBack(all, known, line)))
      known.fenced = true;
    else losses.push(absentSinceStart(line, node, all) ?? fencing(line, node, lines));
  }
  return losses.map((loss) => ({
    ...loss,
    text: [loss.text, sbdCause(loss, all)].filter((part) => part !== null).join("; "),
    remote: remotes.has(loss.node),
    services: servicesOf(loss, lines),
  }));
}

function servicesOf(loss: Loss, lines: Line[]): string[] {
  const told = around(lines, loss).find((line) => nodeIn(SERVICES, line) === loss.node);
  return SERVICES.exec(told?.text ?? "")?.[2]?.split(", ") ?? [];
}

/** So did all on a remote node that is reached again unfenced, unless it was started elsewhere. */
function keptRunning({ node, atMs: lostMs }: Loss, back: Line, all: Line[]): boolean {
  const starts = all.filter(({ atMs, text }) => atMs < back.atMs && STARTED.test(text));
  const there = starts.filter(({ text }) => text.includes(` on ${node} [`));
  const services = new Set(there.map((line) => nodeIn(STARTED, line)));
  return !starts.some((line) => line.atMs > lostMs && services.has(nodeIn(STARTED, line)));
}

/** After a cut that healed, a node is back without a new start of its engine. */
function wasBack(all: Line[], { node, atMs: lostMs }: Loss, fencing: Line): boolean {
  const worked = all.some(
    ({ atMs, text }) =>
      atMs > lostMs && atMs < fencing.atMs && text.includes(`_start_0 on ${node} [`),
  );
  const lostAgain = (line: Line): boolean =>
    line.atMs >= fencing.atMs && nodeIn(LOST, line) === node;
  return worked || around(all, fencing).some(lostAgain);
}

/** A node that is fenced because it never came: nobody has lost it, and it was not at work. */
function absentSinceStart(report: Line, node: string, all: Line[]): Loss | null {
  const { atMs } = report;
  const start = all.findLast((line) => line.atMs < atMs && nodeIn(BACK, line) === report.node);
  const wasDue = / by a human | for pacemaker-controld/.test(report.text);
  if (start === undefined || report.node === node || !wasDue) return null;
  const signs = [`Lost ${node}: `, `Operation ${node}_`];
  // Its loss may be logged after the fencing.
  const since = all.filter((line) => line.atMs >= start.atMs && line.atMs < atMs + SAME_SPLIT_MS);
  const seen = since.some((line) => signs.some((sign) => line.text.includes(sign)));
  if (seen || wasAtWork(node, report, since)) return null;
  const aliveMs = lastSignOf(node, report, all);
  if (aliveMs > start.atMs) {
    const text = `${node} stopped answering while ${report.node} was cut off; the outage is counted from the last sign of life of ${node}, so it may really have been shorter`;
    return { atMs, silentMs: aliveMs, node, text, fenced: true, backMs: null };
  }
  const text = `${node} was already down when ${report.node} started (a power cut?); the time before that is NOT counted below`;
  return { atMs, silentMs: start.atMs, node, text, fenced: true, backMs: null };
}

/** Neither work of its next boot counts, nor what it did unseen while the reporter waited for quorum. */
function wasAtWork(node: string, report: Line, sinceStart: Line[]): boolean {
  const before = sinceStart.filter(({ atMs }) => atMs <= report.atMs);
  const isOwn = (line: Line): boolean => writersOf(line).includes(report.node);
  const quorum = before.find((line) => isOwn(line) && line.text.startsWith("Quorum acquired"));
  return before
    .filter(({ text }) => text.includes(` on ${node} [`))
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
    const { atMs, text } = line;
    if (atMs >= report.atMs) break;
    // After a boot, the ring writes before the engine tells of its start.
    if (line.ofRing) continue;
    for (const writer of writersOf(line).filter((each) => each !== report.node)) {
      const isOut = text.startsWith("Quorum lost") || nodeIn(BACK, line) === writer;
      if (isOut || nodeIn(LOST, line) === node) witnesses.delete(writer);
      else if (
        text.includes(` on ${node} [`) ||
        (writer === node && text.startsWith("Quorum acquired"))
      )
        witnesses.add(writer);
      if (witnesses.has(writer)) lastMs = atMs;
      if (RING_ENDED.test(text)) witnesses.delete(writer);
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
    near.some((line) => line.node === who && line.text.startsWith("Quorum lost"));
  const before = lines.filter((line) => line.atMs < report.atMs + SAME_SPLIT_MS);
  const since = before.findLastIndex(
    (line) => line.atMs < report.atMs && nodeIn(BACK, line) === report.node,
  );
  const accusers = before
    .slice(since + 1)
    .filter((line) => nodeIn(LOST, line) === report.node && !isOfEarlierSplit(line, report, lines));
  if (accusers.length === 0) return false;
  if (lostQuorum(report.node) && !lostQuorum(node)) return true;
  const victims = lines.filter((line) => line.atMs > report.atMs).map((l) => nodeIn(FENCED, l));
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
      nodeIn(LOST, line) === accusation.node,
  );
}

/** Only the member that has asked the power device logs its answer. */
function powerReport(report: Line, node: string, lines: Line[]): Line | undefined {
  return around(lines, report).find((line) => nodeIn(NO_POWER, line) === node);
}

function silentSince(report: Line, node: string, lines: Line[]): number {
  const { atMs } = report;
  const remoteS = REMOTE_SILENCE.exec(report.text)?.[1];
  if (remoteS !== undefined) return atMs - Number(remoteS) * 1000;
  const dead = powerReport(report, node, lines);
  if (dead !== undefined) return Math.min(atMs, dead.atMs - Number(NO_POWER.exec(dead.text)![2]));
  // The warning is of this loss only if no other membership has come since.
  const [warning] = lines
    .filter((line) => line.node === report.node && line.atMs <= atMs)
    .filter((line) => SILENCE.test(line.text) || line.text.startsWith("A new membership"))
    .slice(-2)
    .filter((line) => SILENCE.test(line.text));
  const waitedMs = Number(SILENCE.exec(warning?.text ?? "")?.[1]);
  const fits = warning !== undefined && atMs - warning.atMs < 4 * waitedMs + 1000;
  return fits ? warning.atMs - waitedMs : atMs;
}

function silence(report: Line, node: string, lines: Line[]): Loss {
  const silentMs = silentSince(report, node, lines);
  const text = whySilent(report, node, silentMs, lines);
  return { atMs: report.atMs, silentMs, node, text, fenced: false, backMs: null };
}

function whySilent(report: Line, node: string, silentMs: number, lines: Line[]): string {
  // The result of fencing a member goes round the ring only when that has given the member up.
  const asked = fencingUnderWay(node, report, lines);
  if (asked !== null && asked.atMs < silentMs + SILENCE_ERROR_MS) {
    const how = asked.succeeded ? "was fenced" : "stopped answering while it was being fenced";
    return `${node} ${how}${motive(node, asked.client, asked.atMs, lines)}`;
  }
  const own = (near: Line): Line[] => around(lines, near).filter((line) => line.node === node);
  // A later end of its ring, as by the fencing, is not why it fell silent.
  const endsRing = ({ atMs, text }: Line): boolean => atMs <= report.atMs && RING_ENDED.test(text);
  if (own({ ...report, atMs: silentMs }).some(endsRing))
    return `corosync ended on ${node} (the machine kept running, as its log shows)`;
  const livedOn = own(report).some((line) => nodeIn(LOST, line) === report.node);
  if (livedOn)
    return `${node} was cut off from the others (the machine kept running, as its log shows)`;
  return powerReport(report, node, lines) !== undefined
    ? `${node} stopped answering (its fence device reported it as powered off)`
    : `${node} stopped answering (power, crash or network)`;
}

function whyFenced(node: string, before: Line[]): string | undefined {
  const sinceStart = before.slice(before.findLastIndex((line) => nodeIn(BACK, line) === node) + 1);
  if (sinceStart.some((line) => line.node === node && ESCALATED.test(line.text)))
    return "its shutdown took longer than shutdown-escalation";
  // The reason for an earlier fencing is none for this one.
  const decided = before.findLast(
    (line) => (nodeIn(WHY_FENCED, line) ?? nodeIn(FENCED, line)) === node,
  );
  return WHY_FENCED.exec(decided?.text ?? "")?.[2];
}

export const BY_DRILL = " by a drill";

function motive(node: string, client: string, atMs: number, lines: Line[]): string {
  if (client.startsWith("muster-drill")) return BY_DRILL;
  const before = lines.filter((line) => line.atMs <= atMs);
  const why = client.startsWith("pacemaker-controld") && whyFenced(node, before);
  return why ? `: ${why}` : ` at the request of ${client}`;
}

function fencing(report: Line, node: string, lines: Line[]): Loss {
  const { atMs } = report;
  const client = FENCED.exec(report.text)![2]!;
  const text = report.text.includes(" by a human ")
    ? `somebody confirmed by hand that ${node} is off`
    : `${node} was fenced${motive(node, client, atMs - 1, lines)}`;
  return {
    atMs,
    silentMs: silentSince(report, node, lines),
    node,
    text,
    fenced: true,
    byFencing: true,
    backMs: null,
  };
}
