import { type Result, shell } from "../../foundations/base/mod.ts";
import { type ClusterEvent, record } from "../../foundations/events/mod.ts";
import type { Cancel, Clock, Log } from "../../foundations/ports/mod.ts";
import { DiskWatch } from "./disk-watch.ts";
import { decideFeeding, type Feeding, REPORT_VALID_MS } from "./feeding.ts";
import { isPill, type Mail, type Pill, type Timeouts } from "./format.ts";
import { runProgram, type SectorPort } from "./program.ts";
import type { ClusterReport, DiskStatus, WatcherStatus } from "./records.ts";
import type { WatcherSettings } from "./settings.ts";
import {
  DEFAULT_TIMEOUTS,
  deliveryWaitMs,
  deviceProblem,
  disksToRead,
  timeoutsProblem,
} from "./timeouts.ts";

const TICK_MS = 250;
const PUBLISH_MS = 1_000;

/** None of these may wait for a disk. */
export interface WatcherPorts {
  clock: Clock;
  log: Log;
  disk(path: string): SectorPort;
  clusterReport(): ClusterReport | null;
  /** Opens the watchdog device, which also feeds it, and gives the timeout that it took. */
  arm(timeoutMs: number): Result<number>;
  feed(): void;
  disarm(): void;
  /** Takes the machine down. The watcher does nothing more afterwards. */
  reset(action: Pill): void;
  /** Null: no watcher owns the watchdog any more. */
  publish(status: WatcherStatus | null): void;
  /** The cluster may start on this node. */
  ready(): void;
  /** `failure` says why the watcher could not start. */
  ended(failure: string | null): void;
}

/** The SBD watcher: obeys the messages on the disks, and feeds the watchdog while the node may live. */
export class Watcher {
  readonly #settings: WatcherSettings;
  readonly #ports: WatcherPorts;
  readonly #disks = new Map<string, DiskWatch>();
  readonly #startedMs: number;
  /** An earlier watcher of this boot left the watchdog armed. */
  readonly #takesOver: boolean;
  /** An earlier watcher died while it started. It may have wiped a pill whose sender still waits. */
  readonly #startsAgain: boolean;
  readonly #cancels: Cancel[] = [];
  #cancelTick: Cancel | null = null;
  #phase: WatcherStatus["phase"] | "ended" = "starting";
  #timeouts: Timeouts | null = null;
  #deviceTimeoutMs: number | null = null;
  #stopping = false;
  #fedMs = 0;
  #lastFeedingMs: number | null = null;
  #longestGapMs = 0;
  #publishedMs = Number.NEGATIVE_INFINITY;
  #feeding: Feeding | null = null;
  readonly #loggedStates = new Map<string, DiskStatus["state"]>();

  /** `previous` is the status that an earlier watcher of this boot has left behind. */
  constructor(settings: WatcherSettings, ports: WatcherPorts, previous: WatcherStatus | null) {
    this.#settings = settings;
    this.#ports = ports;
    this.#startedMs = ports.clock.monotonicMs();
    this.#takesOver = previous?.phase === "watching";
    this.#startsAgain = previous?.phase === "starting" && settings.disks.length > 0;
    if (previous?.phase === "watching") {
      // Peers may be counting down already: a restart must not win this node any time.
      this.#phase = "watching";
      this.#timeouts = previous.timeouts;
      this.#fedMs = previous.fedMs;
    } else if (settings.disks.length === 0)
      this.#timeouts = { ...DEFAULT_TIMEOUTS, watchdog: settings.watchdogTimeout };
  }

  start(): void {
    const { clock, log } = this.#ports;
    for (const path of this.#settings.disks) {
      const watch = new DiskWatch(path, {
        settings: this.#settings,
        clock,
        log,
        agreeOn: (offered) => this.#agreeOn(offered),
        delayLeftMs: () => this.#delayLeftMs(),
        obeys: (...found) => this.#obeys(...found),
      });
      this.#disks.set(path, watch);
      this.#cancels.push(
        runProgram(watch.run(), { disk: this.#ports.disk(path), clock }, () => {}),
      );
    }
    this.#tick();
    if (!this.#takesOver || this.#phase === "ended") return;
    log.write("warning", "Taking over from an SBD watcher that left the watchdog armed");
    this.#ports.ready();
  }

  /** An orderly stop, as for SIGTERM. It waits for as long as the cluster runs on this node. */
  stop(): void {
    if (this.#phase === "starting") this.#end(null);
    if (this.#phase !== "watching" || this.#stopping) return;
    this.#stopping = true;
    if (!this.#stopIfClusterIsGone())
      this.#ports.log.write("notice", "SBD stops when the cluster has stopped on this node");
  }

  #tick(): void {
    const { clock } = this.#ports;
    this.#cancelTick = clock.timer(TICK_MS, () => this.#tick());
    const nowMs = clock.monotonicMs();
    if (this.#phase === "starting") this.#tryToBegin(nowMs);
    else if (!this.#stopping || !this.#stopIfClusterIsGone()) this.#watch(nowMs);
    if (nowMs - this.#publishedMs >= PUBLISH_MS) this.#publish(nowMs);
  }

  #tryToBegin(nowMs: number): void {
    const { disks, startTimeout, watchdog } = this.#settings;
    if (this.#delayLeftMs() > 0) return;
    if (disks.length > 0 && this.#readableDisks(nowMs) < disksToRead(disks.length)) {
      const pillMs = this.#timeouts === null ? 0 : deliveryWaitMs(this.#timeouts, 0);
      if (nowMs - this.#startedMs < 1000 * startTimeout + this.#delayMs() + pillMs) return;
      const problems = this.#diskStatuses(nowMs).flatMap(({ path, problem }) =>
        problem === null ? [] : `${path} ${problem}`,
      );
      return this.#end(`Not enough SBD disks after ${startTimeout} s: ${problems.join("; ")}`);
    }
    const failure = this.#arm();
    if (failure !== null) return this.#end(failure);
    this.#phase = "watching";
    this.#fedMs = nowMs;
    record(this.#ports.log, {
      kind: "sbd-watching",
      node: this.#settings.node,
      disks: disks.join(", ") || "none",
      watchdog: watchdog ?? "none",
      seconds: this.#timeoutMs / 1000,
    });
    this.#watch(nowMs);
    this.#publish(nowMs);
    this.#ports.ready();
  }

  /** Gives the reason if the device cannot be used. */
  #arm(): string | null {
    const armed = this.#ports.arm(this.#timeoutMs);
    if (!armed.ok) return armed.error;
    this.#deviceTimeoutMs = armed.value;
    const { disks, keepDeviceTimeout } = this.#settings;
    // Without disks, the engine compares the device's timeout with stonith-watchdog-timeout.
    if (disks.length > 0 && !keepDeviceTimeout) {
      const problem = deviceProblem(this.#timeouts ?? DEFAULT_TIMEOUTS, armed.value / 1000);
      if (problem !== null) return problem;
    }
    if (armed.value > this.#timeoutMs) {
      this.#ports.log.write(
        "warning",
        `The watchdog uses ${armed.value / 1000} s instead of ${this.#timeoutMs / 1000} s, ` +
          "so a node that hangs is reset later than its peers expect. Set SBD's watchdog timeout to the longer value on all nodes",
      );
    }
    return null;
  }

  #watch(nowMs: number): void {
    this.#logDisks(nowMs);
    const { disks, needs, timeoutAction } = this.#settings;
    const report = this.#ports.clusterReport();
    const feeding = decideFeeding({
      nowMs,
      disks: disks.length,
      readableDisks: this.#readableDisks(nowMs),
      report,
      needs,
    });
    // Also if it could be fed again by now: the peers may already count this node as down.
    if (nowMs - this.#fedMs >= this.#timeoutMs || report?.overdue) {
      const why = feeding.feed ? "the sbd process did not get to run in time" : feeding.reason;
      return this.#reset(timeoutAction, {
        kind: "sbd-timed-out",
        action: timeoutAction,
        reason: why,
      });
    }
    this.#logFeeding(feeding);
    if (!feeding.feed) return;
    const failure = this.#deviceTimeoutMs === null ? this.#arm() : null;
    if (failure !== null) return this.#reset(timeoutAction, failure);
    this.#ports.feed();
    this.#fedMs = Math.max(this.#fedMs, feeding.atMs);
    this.#longestGapMs = Math.max(this.#longestGapMs, nowMs - (this.#lastFeedingMs ?? nowMs));
    this.#lastFeedingMs = nowMs;
  }

  #obeys(path: string, { message, sender }: Mail, old: boolean): boolean {
    const { log } = this.#ports;
    const found = `message '${message}' from ${sender} on ${path}`;
    if (!old || (this.#takesOver && isPill(message))) {
      if (isPill(message))
        this.#reset(message, { kind: "sbd-pill", action: message, sender, disk: path });
      else {
        log.write(
          "warning",
          `SBD exits because of the ${found}: no poison pill can fence this node now`,
        );
        this.#end(null);
      }
      return true;
    }
    if (!isPill(message)) return false;
    if (this.#settings.cleanStart && this.#phase === "starting") {
      this.#end(
        `Found fencing ${found} - aborting start-up, as SBD_STARTMODE is clean. ` +
          `To let this node start, run '${shell`sbd message ${this.#settings.node} clear`}'`,
      );
      return true;
    }
    log.write(
      "notice",
      `Wiping the poison pill of an earlier fencing, then waiting until msgwait has passed: ${found}`,
    );
    return false;
  }

  /** True if the watcher has ended. */
  #stopIfClusterIsGone(): boolean {
    const { clock, log } = this.#ports;
    const report = this.#ports.clusterReport();
    if (report === null || report.state === "left") {
      this.#end(null);
      return true;
    }
    const nowMs = clock.monotonicMs();
    if (nowMs - report.atMs <= REPORT_VALID_MS) return false;
    log.write(
      "error",
      "The cluster did not shut down cleanly and services may still run: the watchdog stays armed, " +
        "and resets this machine unless SBD starts again at once",
    );
    this.#publish(nowMs);
    this.#halt();
    this.#ports.ended(null);
    return true;
  }

  #reset(action: Pill, cause: ClusterEvent | string): void {
    const { log } = this.#ports;
    if (typeof cause !== "string") record(log, cause);
    else log.write("error", `SBD takes this machine down (${action}): ${cause}`);
    this.#halt();
    this.#ports.reset(action);
  }

  #end(failure: string | null): void {
    this.#halt();
    if (this.#takesOver && this.#deviceTimeoutMs === null) this.#arm();
    if (this.#deviceTimeoutMs !== null) this.#ports.disarm();
    this.#ports.publish(null);
    this.#ports.ended(failure);
  }

  #halt(): void {
    this.#phase = "ended";
    this.#cancelTick?.();
    for (const cancel of this.#cancels) cancel();
  }

  #agreeOn(offered: Timeouts): Timeouts {
    if (this.#timeouts !== null) return this.#timeouts;
    this.#timeouts = offered;
    const problem = timeoutsProblem(offered);
    if (problem !== null) this.#ports.log.write("warning", `On the SBD disks, ${problem}`);
    return offered;
  }

  get #timeoutMs(): number {
    return 1000 * (this.#timeouts ?? DEFAULT_TIMEOUTS).watchdog;
  }

  #delayMs(): number {
    if (this.#takesOver) return 0;
    const pillMs = this.#startsAgain && this.#timeouts ? deliveryWaitMs(this.#timeouts, 0) : 0;
    return Math.max(pillMs, this.#configuredDelayMs());
  }

  #configuredDelayMs(): number {
    const { startDelay, disks } = this.#settings;
    if (startDelay !== "auto") return 1000 * startDelay;
    return disks.length === 0 ? 2 * this.#timeoutMs : 1000 * (this.#timeouts?.msgwait ?? 0);
  }

  #delayLeftMs(): number {
    return Math.max(0, this.#startedMs + this.#delayMs() - this.#ports.clock.monotonicMs());
  }

  #readableDisks(nowMs: number): number {
    return [...this.#disks.values()].filter((disk) => disk.isReadable(nowMs)).length;
  }

  #diskStatuses(nowMs: number): DiskStatus[] {
    return [...this.#disks.values()].map((disk) => disk.status(nowMs));
  }

  #logDisks(nowMs: number): void {
    const { log } = this.#ports;
    for (const { path, state, latencyMs, problem } of this.#diskStatuses(nowMs)) {
      const before = this.#loggedStates.get(path);
      // The start waits only for as many disks as are needed; the others get as long as a node has.
      if (before === undefined && state === "lost" && this.#isJustStarted(nowMs)) continue;
      this.#loggedStates.set(path, state);
      if (state === (before ?? "ok")) continue;
      if (state === "lost") log.write("warning", `SBD disk ${path} is lost: it ${problem}`);
      else if (state === "slow") log.write("warning", `SBD disk ${path} is slow: ${latencyMs} ms`);
      else log.write("notice", `SBD disk ${path} is healthy again`);
    }
  }

  #isJustStarted(nowMs: number): boolean {
    return nowMs - this.#startedMs < this.#delayMs() + this.#timeoutMs;
  }

  #logFeeding(feeding: Feeding): void {
    const { log } = this.#ports;
    const before = this.#feeding;
    this.#feeding = feeding;
    if (!feeding.feed) {
      if (before?.feed !== false) record(log, { kind: "sbd-starving", reason: feeding.reason });
      return;
    }
    if (before === null || (before.feed && before.basis === feeding.basis)) return;
    record(log, {
      kind: "sbd-feeding",
      hasDisks: feeding.basis !== "cluster" || this.#disks.size === 0,
    });
  }

  #publish(nowMs: number): void {
    if (this.#phase === "ended") return;
    this.#publishedMs = nowMs;
    this.#ports.publish({
      node: this.#settings.node,
      phase: this.#phase,
      updatedMs: nowMs,
      watchdog: this.#settings.watchdog,
      timeouts: this.#timeouts ?? DEFAULT_TIMEOUTS,
      deviceTimeoutMs: this.#deviceTimeoutMs ?? this.#timeoutMs,
      fedMs: this.#fedMs,
      longestGapMs: Math.round(this.#longestGapMs),
      basis: this.#feeding?.feed === true ? this.#feeding.basis : null,
      disks: this.#diskStatuses(nowMs),
    });
  }
}
