/** All that the nodes' files tell, by one clock and oldest first. */

import { messageOf } from "../../foundations/events/mod.ts";
import { type Message, messageKey, say } from "../../foundations/messages/mod.ts";
import { type ConfigurationHistory, historyOf } from "./changes.ts";
import { type Decision, decisionsOf } from "./decisions.ts";
import { byTime, is, type Line } from "./line.ts";
import { type Loss, lossesOf } from "./losses.ts";
import { withOlderOperations } from "./old-logs.ts";
import { MergedLog } from "./one-clock.ts";
import { type Operation, operationOf } from "./operations.ts";
import { type PowerCut, powerCutsOf } from "./power-cuts.ts";
import { recordsOf } from "./records.ts";
import { newsBetween } from "./snapshot.ts";
import type { NodeClock, NodeRecords, Timeline } from "./types.ts";

export interface Facts extends ConfigurationHistory, Pick<Timeline, "clock"> {
  remarks: Message[];
  /** When the files were read. */
  nowMs: number;
  /** Of how many nodes there is a log. */
  witnesses: number;
  lines: Line[];
  operations: Operation[];
  losses: Loss[];
  powerCuts: PowerCut[];
  decisions: Decision[];
  /** What only the scheduler's inputs tell: attributes, tickets, nodes that joined. */
  news: { atMs: number; node: string; message: Message }[];
}

/** The scheduler runs within this time after a change. */
const DECISION_MS = 60_000;

/** `nowMs`: when the files were read. */
export function timelineFactsOf(parts: NodeRecords[], nowMs: number): Facts {
  const remarks: Message[] = [];
  const remark = (message: Message): void => void remarks.push(message);
  const log = new MergedLog();
  const decisions = parts.flatMap((part) => {
    const own = recordsOf(part, clockOf(part, nowMs), remark);
    if (own.every(({ ofRing }) => ofRing)) remark(say("no-log", { node: part.node }));
    log.add(part.node, own, remark);
    return decisionsOf(part, own, remark);
  });
  for (const decision of decisions) decision.atMs = log.commonTime(decision.node, decision.atMs);
  decisions.sort(byTime);
  const lines = withOlderOperations(log.lines);
  const losses = lossesOf(lines);
  const witnesses = parts.filter(({ log, events = [] }) => log.length + events.length > 0);
  const first = witnesses[0] ?? parts[0];
  return {
    ...historyOf(parts, log, nowMs),
    clock: {
      node: first?.node ?? "",
      offset: (first && clockOf(first, nowMs).zone[0]?.offset) ?? 0,
    },
    remarks,
    nowMs,
    witnesses: witnesses.length,
    lines,
    operations: lines.flatMap((line) => operationOf(line) ?? []),
    losses,
    decisions,
    powerCuts: powerCutsOf(lines),
    news: unrecorded(newsOf(decisions, losses), lines),
  };
}

/** An event has the exact time, so it is preferred to the same news from an input. */
function unrecorded(news: Facts["news"], lines: Line[]): Facts["news"] {
  const changes = lines.filter((line) => is(line, "attribute-changed", "ticket-changed"));
  const known = Map.groupBy(changes, ({ event }) => messageKey(messageOf(event)));
  return news.filter(
    ({ atMs, message }) =>
      !known.get(messageKey(message))?.some((line) => Math.abs(atMs - line.atMs) < DECISION_MS),
  );
}

function newsOf(decisions: Decision[], losses: Loss[]): Facts["news"] {
  // To the loser of a split, all others are gone.
  const ofLoser = ({ node, atMs }: Decision): boolean =>
    losses.some(
      (loss) =>
        loss.fenced &&
        loss.node === node &&
        loss.silentMs <= atMs &&
        atMs < (loss.backMs ?? Infinity),
    );
  const valid = decisions.filter((decision, i) => !ofLoser(decision) && !isAside(decisions, i));
  return valid
    .slice(1)
    .flatMap(({ atMs, node, snapshot }, i) =>
      newsBetween(valid[i]!.snapshot, snapshot).map((message) => ({ atMs, node, message })),
    );
}

/** Made without quorum by a node that the cluster was doing without, and that met it again later. */
function isAside(decisions: Decision[], index: number): boolean {
  const { node, snapshot } = decisions[index]!;
  if (snapshot.quorate) return false;
  const last = decisions.findLast((each, i) => i < index && each.snapshot.quorate);
  if (
    last === undefined ||
    last.snapshot.online.includes(node) ||
    snapshot.online.includes(last.node)
  )
    return false;
  return decisions.some((each, i) => i > index && each.snapshot.online.includes(last.node));
}

const QUARTER_HOUR_S = 900;

/** Older files name no time zone. A backup has it: its date in local time, beside its file's. */
function clockOf({ clock, history, node }: NodeRecords, nowMs: number): NodeClock {
  if (clock !== undefined) return clock;
  const saved =
    history.findLast(({ xml }) => xml.includes(`update-origin="${node}"`)) ?? history.at(-1);
  const written = /cib-last-written="([^"]*)"/.exec(saved?.xml ?? "")?.[1];
  const aheadS = (Date.parse(`${written} UTC`) - (saved?.savedMs ?? 0)) / 1000;
  const guess =
    Math.abs(aheadS) < 15 * 3600 ? Math.round(aheadS / QUARTER_HOUR_S) * QUARTER_HOUR_S : 0;
  return { nowMs, zone: [{ sinceMs: 0, offset: saved?.localOffset || guess || 0 }] };
}
