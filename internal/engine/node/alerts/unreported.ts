/** The faults that the alert has yet to report. All times are on this node's monotonic clock. */
import { type ClusterEvent, faultOf, isProbe } from "../../../foundations/events/mod.ts";
import { english, type Message, say } from "../../../foundations/messages/mod.ts";

/** The same fault again within this time belongs to the incident that it began. */
const RELAPSE_MS = 60_000;
/** So it does within this time, once it has come back that soon before. */
const FLAPPING_MS = 600_000;
/** A fault that keeps coming back is reported again after this time. */
const REMINDER_MS = 3_600_000;
/** An engine that has crashed may not have reported the faults of its last moments. */
const CRASH_MS = 90_000;
const MOST_FAULTS = 100;
const MOST_SERIES = 1_000;

interface Fault {
  /** The first and the last time that it happened. */
  sinceMs: number;
  atMs: number;
  /** Null if only the timeline can tell whether it was a fault. */
  message: Message | null;
}

interface Series {
  lastMs: number;
  /** When it last counted as a new fault. */
  countedMs: number;
  /** It has ended when it has not come back for this long. */
  quietMs: number;
  /** Its repetitions since it was counted. */
  held: Fault | null;
}

/** Events with the same key are repetitions. Null: it always counts. Undefined: no incident can come of it. */
function keyOf(event: ClusterEvent): string | null | undefined {
  switch (event.kind) {
    case "operation": {
      const { resource, task, intervalMs, node, phase } = event;
      return phase === "ended" && !isProbe(event)
        ? undefined
        : [resource, task, intervalMs, node, phase].join();
    }
    case "fencing-ended":
      return event.succeeded ? null : [event.kind, event.action, event.node].join();
    case "attribute-changed":
      return [event.kind, event.name, event.node].join();
    case "check-changed":
      return event.state === "failing"
        ? [event.check, event.resource, event.node].join()
        : undefined;
    case "reach-changed":
      return event.state === "lost" ? [event.kind, event.resource].join() : undefined;
    case "commits-changed":
      return event.state === "waiting" ? [event.kind, event.resource].join() : undefined;
    case "engine-started":
    case "snapshot":
    case "quorum":
    case "node-lost":
    case "remote-lost":
    case "ticket-changed":
      return null;
    default:
      return undefined;
  }
}

export class Unreported {
  #faults: Fault[] = [];
  readonly #series = new Map<string, Series>();

  get isEmpty(): boolean {
    return this.#faults.length === 0 && this.#series.values().every(({ held }) => held === null);
  }

  /** True if the event is news. */
  note(event: ClusterEvent, nowMs: number): boolean {
    const key = keyOf(event);
    if (key === undefined) return false;
    const sinceMs = event.kind === "engine-started" && event.restarted ? nowMs - CRASH_MS : nowMs;
    const fault = { sinceMs, atMs: nowMs, message: faultOf(event) };
    if (key !== null && this.#holdsBack(key, fault)) return false;
    this.#add(fault);
    return true;
  }

  #holdsBack(key: string, { atMs, message }: Fault): boolean {
    const series = this.#series.get(key);
    const pauseMs = atMs - (series?.lastMs ?? -Infinity);
    if (series !== undefined && pauseMs < series.quietMs && atMs - series.countedMs < REMINDER_MS) {
      series.lastMs = atMs;
      series.held = {
        sinceMs: series.held?.sinceMs ?? atMs,
        atMs,
        message: message && say("again", { fault: message }),
      };
      return true;
    }
    if (series?.held) this.#add(series.held);
    this.#series.delete(key);
    if (this.#series.size >= MOST_SERIES) this.#series.delete(this.#series.keys().next().value!);
    const quietMs = pauseMs < FLAPPING_MS ? FLAPPING_MS : RELAPSE_MS;
    this.#series.set(key, { lastMs: atMs, countedMs: atMs, quietMs, held: null });
    return false;
  }

  #add(fault: Fault): void {
    if (this.#faults.length >= MOST_FAULTS) {
      // The oldest fault says where the report begins, so it stays.
      const unsure = this.#faults.findIndex(({ message }, i) => i > 0 && message === null);
      this.#faults.splice(unsure < 0 ? MOST_FAULTS / 2 : unsure, 1);
    }
    this.#faults = [...this.#faults, fault].sort((a, b) => a.atMs - b.atMs);
  }

  /** Forgets all up to `reportedMs`. A series that has ended since then is reported once more. */
  advance(reportedMs: number, nowMs: number): void {
    for (const series of this.#series.values()) {
      const { held, quietMs } = series;
      if (held === null || (held.atMs > reportedMs && nowMs - held.atMs < quietMs)) continue;
      this.#add(held);
      series.held = null;
    }
    this.#faults = this.#faults.filter(({ atMs }) => atMs > reportedMs);
  }

  /** What is due after `reportedMs`, if anything. Its period includes the repetitions that were held back. */
  after(reportedMs: number): { firstMs: number; sinceMs: number; texts: string[] } | null {
    const due = this.#faults.filter(({ atMs }) => atMs > reportedMs);
    if (due.length === 0) return null;
    const held = [...this.#series.values()].flatMap((series) => series.held ?? []);
    return {
      firstMs: due[0]!.atMs,
      sinceMs: Math.min(...[...due, ...held].map(({ sinceMs }) => sinceMs)),
      texts: due.flatMap(({ message }) => (message === null ? [] : english(message))),
    };
  }
}
