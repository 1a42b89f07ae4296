/** One entry of a node's records: an event, or a line of a log that no code reads. */
import type { ClusterEvent, EventOf } from "../../foundations/events/mod.ts";
import type { Message } from "../../foundations/messages/mod.ts";

export interface Line {
  atMs: number;
  node: string;
  /** Both are empty for a stored event. */
  level: string;
  text: string;
  event?: ClusterEvent | undefined;
  /** The process that wrote it. */
  pid?: number;
  /** By how much the clock was set back after it; `atMs` allows for that. */
  setBackMs?: number;
  /** From the event store, and not from a log. */
  stored?: true;
  /** From the ring's log. */
  ofRing?: true;
  /** Other nodes whose copy of it was dropped when the records were merged. */
  alsoBy?: string[];
}

type Kind = ClusterEvent["kind"];
export type LineOf<K extends Kind> = Line & { event: EventOf<K> };

/** Is told of what limits a timeline, such as a step of a clock. */
export type Remark = (message: Message) => void;

export function is<K extends Kind>(line: Line | undefined, ...kinds: K[]): line is LineOf<K> {
  return kinds.includes(line?.event?.kind as K);
}

export function isQuorum(line: Line | undefined, turn: "acquired" | "lost"): boolean {
  return is(line, "quorum") && line.event.quorate === (turn === "acquired");
}

/** The node that the event is about, if it is of one of these kinds. */
export function nodeOf(
  line: Line | undefined,
  ...kinds: Extract<ClusterEvent, { node: unknown }>["kind"][]
): string | undefined {
  return (is(line, ...kinds) && line.event.node) || undefined;
}

/** The members tell what they run within this time after they have met. */
const JOIN_MS = 5_000;

/** What the snapshot at this index shows once all members have told what they run. */
export function instancesFound(lines: Line[], index: number): EventOf<"snapshot">["instances"] {
  const untilMs = lines[index]!.atMs + JOIN_MS;
  const end = lines.findIndex(
    (line, i) => i > index && (line.atMs > untilMs || is(line, "operation")),
  );
  const last = lines
    .slice(index, end < 0 ? undefined : end)
    .findLast((line) => is(line, "snapshot"));
  return last?.event.instances ?? [];
}

export function byTime(a: { atMs: number }, b: { atMs: number }): number {
  return a.atMs - b.atMs;
}
