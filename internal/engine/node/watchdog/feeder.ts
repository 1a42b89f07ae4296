import type { RingQuorum } from "../../../foundations/ports/mod.ts";
import { mayFeedWatchdog } from "../../fencer/mod.ts";
import { type ClusterReport, quorumTrust, type WatcherStatus } from "../../sbd/mod.ts";
import type { NodeEffect } from "../types.ts";

/** The watchdog device of this machine. */
export interface WatchdogOptions {
  /** It resets the machine when it was not fed for this long. */
  timeoutMs: number;
  /** What it was asked for, where it may have taken another timeout. */
  askedMs?: number;
  /** Present if the SBD watcher feeds the device, and this node only reports to it. */
  watcher?: { disks: number };
}

export function watcherOptions({
  timeouts,
  deviceTimeoutMs,
  disks,
}: WatcherStatus): WatchdogOptions {
  const askedMs = 1000 * timeouts.watchdog;
  return { timeoutMs: deviceTimeoutMs, askedMs, watcher: { disks: disks.length } };
}

/** What the SBD watcher has to know of the cluster, besides quorum. */
export interface WatchedCluster {
  isBeingFenced: boolean;
  /** Peers count this node as fenced once they have waited for its watchdog. */
  countsOnWatchdog: boolean;
  consensusMs: number;
  /** The quorum device's sync_timeout; 0 without one. */
  deviceSyncMs: number;
}

/** Fed this often within its timeout, and at least once a second. */
const FEEDS = 4;
const MOST_MS = 1000;
const REPORT_MS = 500;

interface WatchdogContext {
  emit(effect: NodeEffect): void;
  /** Calls {@link Watchdog.due} after `delayMs`. */
  setTimer(delayMs: number): void;
  cluster(): WatchedCluster;
  /** Null under the original's rules, by which only quorum counts. */
  lease?(): { isHeld: boolean; doubt(): string | null } | null;
}

/**
 * Feeds the watchdog as long as this node may have resources: while it has quorum, and before it
 * first had. A node that lost quorum is reset by the device, unless it has a lease and runs nothing. Its
 * peers wait for that long and then
 * count it as fenced. Where the SBD watcher owns the device, it gets the same verdict as a report,
 * and weighs it against its disks.
 */
export class Watchdog {
  readonly #timeoutMs: number;
  readonly #watcher: WatchdogOptions["watcher"];
  readonly #context: WatchdogContext;
  /** Resources may run on this node, so the device is fed only while the node has quorum. */
  #strict: boolean;
  #quorate = false;
  #expectedVotes = 0;
  #fenced = false;
  #overdue = false;
  #starving = false;

  constructor(options: WatchdogOptions, lastEngineLeftServices: boolean, context: WatchdogContext) {
    this.#timeoutMs = options.timeoutMs;
    this.#watcher = options.watcher;
    this.#strict = lastEngineLeftServices;
    this.#context = context;
  }

  start(): void {
    this.due();
  }

  quorum(quorum: RingQuorum | null): void {
    this.#quorate = quorum !== null && mayFeedWatchdog(quorum);
    this.#expectedVotes = quorum?.expectedVotes ?? this.#expectedVotes;
    // With SBD disks, the survivor of two nodes runs services too.
    const withDisks = (this.#watcher?.disks ?? 0) > 0;
    if (this.#quorate || (withDisks && quorum?.quorate === true)) this.#strict = true;
  }

  /** Feeds the device, unless this node has to be reset. The timer calls this. */
  due(): void {
    if (this.#watcher !== undefined) {
      this.#context.setTimer(Math.min(REPORT_MS, this.#timeoutMs / FEEDS));
      return this.#report(this.#state(this.#watcher.disks));
    }
    this.#context.setTimer(Math.min(MOST_MS, this.#timeoutMs / FEEDS));
    const starve = this.#fenced || this.isUnwell;
    if (starve !== this.#starving) {
      const message = starve
        ? `The watchdog is not fed any more: this machine is reset within ${this.#timeoutMs}ms`
        : "The watchdog is fed again";
      this.#context.emit({ type: "log", level: starve ? "error" : "notice", message });
    }
    this.#starving = starve;
    if (!starve) this.#context.emit({ type: "watchdog", order: "feed" });
  }

  /** The cluster wants this node reset: nothing feeds the device again. */
  fenced(): void {
    this.#fenced = true;
    this.due();
  }

  /** The peers have stopped waiting, so the reset cannot wait for the device. */
  resetNow(): void {
    this.#overdue = true;
    this.fenced();
    if (this.#watcher === undefined) this.#context.emit({ type: "panic" });
  }

  /** With a lease, this is step 3 of the argument in internal/safety.md. */
  get isUnwell(): boolean {
    if (!this.#strict) return false;
    const lease = this.#context.lease?.();
    return lease ? !lease.isHeld && lease.doubt() !== null : !this.#quorate;
  }

  /** The engine ends. `clean`: nothing that the cluster runs is left here. */
  leave(clean: boolean): void {
    const isEmpty = clean || this.#context.lease?.()?.doubt() === null;
    if (this.#fenced || (this.#strict && !isEmpty)) return;
    if (this.#watcher !== undefined) this.#report("left");
    else this.#context.emit({ type: "watchdog", order: "disarm" });
  }

  #state(disks: number): ClusterReport["state"] {
    if (this.#fenced) return "fenced";
    // A node that has lost its disks misses its poison pill, and must not outlive it on its quorum.
    if (disks > 0 && this.#context.cluster().isBeingFenced) return "unwell";
    return this.isUnwell ? "unwell" : "well";
  }

  #report(state: ClusterReport["state"]): void {
    const { countsOnWatchdog, consensusMs, deviceSyncMs } = this.#context.cluster();
    const trust = quorumTrust(this.#timeoutMs, {
      votes: this.#expectedVotes,
      consensusMs,
      deviceSyncMs,
    });
    const doubt = state === "unwell" && this.#context.lease?.()?.doubt();
    const report = {
      state,
      required: countsOnWatchdog,
      ...trust,
      ...(doubt && { doubt }),
      ...(this.#overdue && { overdue: true }),
    };
    this.#context.emit({ type: "sbd-report", report });
  }
}
