/** The facts as one list, in the order in which they happened. */
import {
  type ClusterEvent,
  messageOf,
  operationMessage,
  recorded,
} from "../../foundations/events/mod.ts";
import { english, type Message, say, someOf } from "../../foundations/messages/mod.ts";
import { changeMessage } from "./changes.ts";
import { type Decision, wasNotBegun } from "./decisions.ts";
import type { Facts } from "./facts.ts";
import { byTime, type Line } from "./line.ts";
import { topicOfLine } from "./old-logs.ts";
import type { EventKind, TimelineEvent } from "./types.ts";

/** The heading of each event. Other kinds are listed only if they are warnings. */
const TOPICS: [EventKind, ClusterEvent["kind"][]][] = [
  ["log", ["transition-calculated", "action-initiated", "transition-ended"]],
  ["failure", ["check-changed", "service-killed"]],
  [
    "change",
    ["attribute-changed", "commits-changed", "reach-changed", "ticket-changed", "file-changed"],
  ],
  [
    "fencing",
    [
      "address-awaited",
      "fencing-decided",
      "fencing-initiated",
      "fencing-requested",
      "fencing-ended",
      "sbd-watching",
      "sbd-pill",
      "sbd-timed-out",
      "sbd-starving",
      "sbd-feeding",
    ],
  ],
  [
    "node",
    [
      "engine-started",
      "engine-stopping",
      "engine-stopped",
      "ring-lost",
      "quorum",
      "dc",
      "node-lost",
      "engine-lost",
      "loss-recorded",
      "membership",
      "no-power",
      "remote-connected",
      "remote-lost",
      "remote-unreachable",
      "driver-connected",
    ],
  ],
];
const MOST_ITEMS = 20;

export function eventsOf({ lines, changes, news, decisions }: Facts): TimelineEvent[] {
  return [
    ...changes.map((change) => entry(change, "change", changeMessage(change, MOST_ITEMS))),
    ...lines.flatMap((line) => eventOf(line) ?? []),
    ...news.map((each) => entry(each, "change", each.message)),
    ...decisions
      .filter((each, i) => each.summary.length > 0 && !isRepeatedBy(each, decisions[i + 1]))
      .map((each) => {
        const actions = each.items.map(({ message }) => message);
        return entry(each, "decision", say("decided", { actions: someOf(actions, MOST_ITEMS) }));
      }),
  ].sort(byTime);
}

function entry(
  { atMs, node }: { atMs: number; node: string },
  kind: EventKind,
  message: Message,
): TimelineEvent {
  return { atMs, node, kind, text: english(message), message };
}

/** A decision that was dropped before its first action, and then made again, is told once. */
function isRepeatedBy(decision: Decision, next: Decision | undefined): boolean {
  return wasNotBegun(decision) && decision.summary.join() === next?.summary.join();
}

function eventOf(line: Line): TimelineEvent | null {
  const { atMs, node, text, event } = line;
  if (event?.kind === "operation") {
    const kind = event.phase === "failed" ? "failure" : "operation";
    return entry({ atMs, node: event.node }, kind, operationMessage(event));
  }
  if (event?.kind === "check-changed" && event.state !== "failing")
    return event.state === "passing" ? entry(line, "operation", messageOf(event)) : null;
  const topic = event
    ? TOPICS.find(([, kinds]) => kinds.includes(event.kind))?.[0]
    : topicOfLine(text);
  const { level } = event && line.stored ? recorded(event) : line;
  if (topic === undefined && !["crit", "error", "warning"].includes(level)) return null;
  const kind = topic ?? "log";
  // Pacemaker's lines about a transition have more in them than the event.
  return event && (line.stored || topic !== "log")
    ? entry(line, kind, messageOf(event))
    : { atMs, node, kind, text };
}
