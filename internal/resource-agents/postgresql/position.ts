import type { Origin } from "./origin.ts";

/**
 * used, unused: the server has read all of its log; in an unused database nothing was ever created.
 * starting: it has not yet. broken: it does not run, or refuses our questions. empty: the node has no database.
 */
const KINDS = ["used", "unused", "starting", "broken", "empty", "promoting", "primary"] as const;

/** What a node tells the others about its data. */
export interface Position {
  node: string;
  kind: (typeof KINDS)[number];
  /** The identifier of the database system; "0" unless the kind is `used` or `unused`. */
  system: string;
  timeline: number;
  /** Where its log ends. */
  lsn: number;
  /** The highest timeline that it has heard of. */
  newestHistory: number;
  origin: Origin;
}

export function withoutData(node: string, kind: Position["kind"], newestHistory = 1): Position {
  return { node, kind, system: "0", timeline: 0, lsn: 0, newestHistory, origin: "cluster" };
}

/**
 * The text begins with the recorded timeline, which shows that it was read after the last promotion. An origin is
 * appended to the system, so that a node of 0.5.0 sees another database, and does not count it either.
 */
export function positionText(position: Position, recordedTimeline: number): string {
  const { kind, system, timeline, lsn, newestHistory, origin } = position;
  const isPlain = origin === "cluster" && (recordedTimeline === 0 || timeline <= recordedTimeline);
  return `${recordedTimeline} ${kind} ${isPlain ? system : `${system}+${origin}`} ${timeline} ${lsn} ${newestHistory}`;
}

/** Null if the position is from before the last promotion. */
export function parsePosition(
  node: string,
  text: string,
  recordedTimeline: number,
): Position | null {
  const [tag, word, identity = "0", ...numbers] = text.split(" ");
  const kind = KINDS.find((each) => each === word);
  if (Number(tag) !== recordedTimeline || kind === undefined) return null;
  const [timeline = 0, lsn = 0, newestHistory = 1] = numbers.map(Number);
  const [system = "0", said] = identity.split("+");
  // A node of 0.5.0 does not know where its timeline comes from.
  const presumed = recordedTimeline > 0 && timeline > recordedTimeline ? "outside" : "cluster";
  const origin = said === "cluster" || said === "backup" ? said : said ? "outside" : presumed;
  return { node, kind, system, timeline, lsn, newestHistory, origin };
}
