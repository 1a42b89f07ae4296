import type { ClusterReport, WatchdogProof } from "../../sbd/mod.ts";
import type { FromRemote, ToRemote } from "./messages.ts";
import { GRACE_SHARE } from "./self-emptying.ts";

export const LEASE_INTERVAL_MS = 500;

/** The SBD watcher on a remote node. */
export interface RemoteWatcher {
  timeoutMs: number;
  disks: number;
  /** The daemon before this one has promised the cluster a reset, and was not released from it. */
  required: boolean;
  /** It had heard that the configuration says so too. */
  promised?: boolean;
  proof?: WatchdogProof | null;
}

export interface WatcherEffect {
  type: "sbd-report";
  report: Omit<ClusterReport, "atMs">;
  /** So long ago the state was last known to hold. */
  ageMs: number;
}

/**
 * Tells a remote node's SBD watcher whether the cluster still wants the node to live. The daemon asks
 * its driver for a lease again and again. A lease counts from when it was asked for, so one that was
 * held up in the network wins no time.
 */
export class DaemonWatchdog {
  readonly #watcher: RemoteWatcher;
  readonly #emit: (effect: WatcherEffect) => void;
  /** The cluster counts this node as fenced once it has waited for the watchdog. */
  #required: boolean;
  /** The configuration may promise this watchdog, so only a host that knows of promises can release it. */
  #promised: boolean;
  /** The cluster has ended the connection, and knows that the watchdog may be off. */
  #released = false;
  #awaitsFirstLease = true;
  /** The cluster has ordered its reset. */
  #isCondemned = false;
  /** When it last fed because nothing ran here. */
  #emptyMs = -Infinity;
  /** When the longest grant ends. */
  #entitledMs = -Infinity;

  constructor(watcher: RemoteWatcher, emit: (effect: WatcherEffect) => void) {
    this.#watcher = watcher;
    this.#emit = emit;
    this.#required = watcher.required;
    this.#promised = watcher.promised === true;
  }

  /** Undefined for a watchdog that has failed its test. */
  get timeoutMs(): number | undefined {
    return this.#watcher.proof === "failed" ? undefined : this.#watcher.timeoutMs;
  }

  /** The cluster may be waiting for this node's reset. */
  isInDoubt(nowMs: number): boolean {
    return this.#required && nowMs > this.#entitledMs;
  }

  /** It has fed its watchdog beyond its last grant, so it may count as fenced by now. */
  hasOutlivedGrant(nowMs: number): boolean {
    return this.#emptyMs > this.#entitledMs && this.isInDoubt(nowMs);
  }

  /** No other host has taken over in the time that it has for that. */
  isAbandoned(nowMs: number): boolean {
    const { disks, timeoutMs } = this.#watcher;
    return disks === 0 && !this.#isCondemned && this.isInDoubt(nowMs - GRACE_SHARE * timeoutMs);
  }

  /** To be called every {@link LEASE_INTERVAL_MS}; gives the request for the driver. */
  due(nowMs: number, isEmpty: boolean): Extract<FromRemote, { kind: "lease" }> {
    const { disks, proof, timeoutMs } = this.#watcher;
    if (isEmpty) this.#emptyMs = nowMs;
    if (this.#released || (disks === 0 && (isEmpty || !this.#required))) this.#report("well");
    // Only the disks count until then. Without a report, the watcher would take this daemon for stopped.
    else if (this.#awaitsFirstLease && !this.#required) this.#report("well", 0, false);
    else if (nowMs - this.#entitledMs < LEASE_INTERVAL_MS) this.#reportGrant(nowMs);
    return {
      kind: "lease",
      askedMs: nowMs,
      timeoutMs,
      required: this.#required,
      promised: this.#promised,
      ...(proof && { proof }),
    };
  }

  granted(
    { askedMs, required, promised, forMs = 0, isLast }: Extract<ToRemote, { kind: "lease" }>,
    nowMs: number,
  ): void {
    this.#isCondemned ||= isLast === true;
    this.#promised = promised ?? this.#promised;
    this.#required = required || this.#promised;
    this.#awaitsFirstLease = false;
    // A poison pill is timed by the watchdog's timeout alone.
    const longerMs = this.#watcher.disks === 0 ? forMs : 0;
    this.#entitledMs = Math.max(this.#entitledMs, askedMs + longerMs);
    this.#reportGrant(nowMs);
  }

  #reportGrant(nowMs: number): void {
    this.#report("well", Math.max(0, nowMs - this.#entitledMs));
  }

  driverConnected(isPromised: boolean): void {
    // Until now it has fed its watchdog by itself, so this report wins it no time.
    const wasFree = this.#released || !this.#required;
    const reports = this.#released || (isPromised && wasFree);
    this.#released = false;
    this.#promised ||= isPromised;
    this.#required ||= isPromised;
    if (reports) this.#report("well");
  }

  /** `isFree`: the host has confirmed that no promise stands against that. */
  release(isFree: boolean): void {
    if (this.#promised && !isFree) return;
    this.#promised = false;
    this.#required = false;
    this.#released = true;
    this.#report("well");
  }

  /** The daemon ends in order. The watchdog stays armed if the cluster could fence services that run on. */
  leave(servicesRun: boolean): void {
    if (!this.#required && (this.#watcher.disks === 0 || !servicesRun)) this.#report("left");
  }

  #report(state: ClusterReport["state"], ageMs = 0, replacesDisks = true): void {
    const report = {
      state: this.#isCondemned ? "fenced" : state,
      required: this.#required,
      promised: this.#promised,
      replacesDisks,
      quorumLagMs: 0,
    };
    this.#emit({ type: "sbd-report", report, ageMs });
  }
}
