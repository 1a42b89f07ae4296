import type { StoredEvent } from "../../foundations/events/mod.ts";
import type { Message } from "../../foundations/messages/mod.ts";
/** What happened in a cluster, as plain data. Times are milliseconds since 1970, all by one clock. */
export interface Timeline {
  /** The node whose clock that is, and its seconds east of UTC. */
  clock: { node: string; offset: number };
  /** Those that a fault left open first, then the newest. */
  outages: Outage[];
  /** Oldest first. */
  events: TimelineEvent[];
  /** What limits the above: clocks that differ, logs that are missing. */
  remarks: string[];
  /** Here and below: the same sentences as codes with values. */
  messages: { remarks: Message[] };
}

export type EventKind =
  | "node"
  | "fencing"
  | "change"
  | "decision"
  | "operation"
  | "failure"
  | "log";

export interface TimelineEvent {
  atMs: number;
  /** Whose files tell of it. */
  node: string;
  kind: EventKind;
  text: string;
  /** Absent for a line of the log that is no event. */
  message?: Message;
}

/** One cause, and the services that were away for it. */
export interface Outage {
  atMs: number;
  cause: string;
  absences: Absence[];
  /** The same by service, with the lengths of `muster availability`. Only a running cluster has that record. */
  services?: Absence[];
  /** What the cluster did about it, in order. */
  response: string[];
  /** What is left for a person to do. */
  remedy: string[];
  messages: { cause: Message; response: Message[]; remedy: Message[] };
}

/** A fault, the related faults that followed it within a minute of each other, and their outages. */
export interface Incident {
  atMs: number;
  /** The first fault. */
  cause: string;
  /** Further faults and fencings, in order. */
  events: string[];
  /** What is still down comes first. */
  absences: Absence[];
  /** As of an {@link Outage}. */
  services?: Absence[];
  remedy: string[];
  messages: { cause: Message; events: Message[]; remedy: Message[] };
}

export interface Absence {
  /** A resource or a group; `db (promoted)` when only that role is meant. */
  service: string;
  fromMs: number;
  /** Null: it is still away. */
  toMs: number | null;
  /** The node that it ran on before, and after. */
  before: string;
  after: string | null;
  /** How often it went away between these times. */
  times: number;
  /** Its stop or demotion failed on `before`, and nothing has ended it since. */
  mayRun?: true;
  /** It is not known to have run before: `before` is where it failed to come up. */
  neverRan?: true;
  /** When it was deleted from the configuration, if it has not run since. */
  deletedMs?: number;
  /** It came back while the only witness was out: `toMs` is when that last knew it to be down. */
  endUnseen?: true;
  /** It began with a power cut that these records cannot date: `fromMs` is the boot. */
  startUnseen?: true;
}

/**
 * Which value stood behind a removed one, by setting; 0 is left out. The numbers hold among the
 * documents of one node.
 */
export type Variants = Record<string, number>;

/** A CIB of some time. */
export interface Saved {
  file: string;
  savedMs: number;
  /** Seconds east of UTC on its node then, for rules. Absent in older files, whose rules went by UTC. */
  localOffset?: number;
  /** Not in older files. */
  variants?: Variants;
  readonly xml: string;
}

/** A node's clock when its files were read, and its time zone's offsets, newest first. */
export interface NodeClock {
  nowMs: number;
  zone: { sinceMs: number; offset: number }[];
}

/** What one node has on its disk. */
export interface NodeRecords {
  node: string;
  /** The configuration now, and the numbered backups, oldest first. XML. */
  cib: string | null;
  history: Saved[];
  /** Those of `cib`. */
  cibVariants?: Variants;
  /** What the scheduler was asked, oldest first; only on nodes that were DC. */
  inputs: Saved[];
  /** Lines of the engine's log, then of the ring's, each oldest first. */
  log: string[];
  /** Those of each program in turn, oldest first. Not in the files of 0.3.0 and earlier. */
  events?: StoredEvent[];
  /** Not in older files. */
  clock?: NodeClock;
}
