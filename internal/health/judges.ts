/**
 * What a node does about the results of its checks. It has two cures: it fails the resource's monitor, which restarts
 * the resource, and it asks the scheduler to avoid this node. internal/README.md says why neither can go on for ever.
 */
import type { Miss } from "../events/mod.ts";
import { Comparison } from "./comparison.ts";
import type { Report } from "./report.ts";

/** After a service has left, nothing tells whether its node is repaired. So the node is avoided for this long. */
const AVOID_MS = 600_000;
/** Instances notice a shared cause at different times, and the addresses have already left the one that waits. */
const INSTANCE_PATIENCE_MS = 5_000;
/** A service that gives no answer at all is waited for no longer than this, however long its restart takes. */
const SILENT_PATIENCE_MS = 10_000;
/** A restarted service that gives the same wrong answer gets this time, and twice its usual warm-up. */
const RELAPSE_MS = 5_000;

export interface Circumstances {
  /** On the monotonic clock. */
  nowMs: number;
  /** By node, as they have come round the ring. */
  reports: ReadonlyMap<string, Report>;
  avoided: ReadonlySet<string>;
  /** False in maintenance and without quorum. */
  mayCure: boolean;
}

export interface Judgement {
  report: Report;
  avoid: boolean;
  /** The resource's monitor is to fail now. */
  fails: boolean;
  /** Time alone may change the judgement then. */
  dueMs: number;
}

/** Tells whether a time has come, and notes the earliest that has not. */
class Deadlines {
  dueMs = Infinity;
  readonly #nowMs: number;

  constructor(nowMs: number) {
    this.#nowMs = nowMs;
  }

  reached(atMs: number): boolean {
    if (atMs > this.#nowMs) this.dueMs = Math.min(this.dueMs, atMs);
    return atMs <= this.#nowMs;
  }
}

/** Every node checks the network of an address, so the nodes can be compared. */
export class NetworkJudge {
  readonly #comparison: Comparison;
  #report: Report = { state: "doubtful" };
  #avoid = false;

  constructor(self: string) {
    this.#comparison = new Comparison(self);
  }

  /** The nodes that should answer there. One that has no carrier names no address. */
  get peers(): string[] {
    return this.#comparison.peers.flatMap(({ address }) => address ?? []).sort();
  }

  sampled(report: Report): void {
    this.#report = report;
  }

  judge({ nowMs, reports }: Circumstances): Judgement {
    const time = new Deadlines(nowMs);
    const report = this.#report;
    this.#comparison.update(reports, nowMs);
    this.#avoid = isOutdone(this.#comparison, report, this.#avoid, time);
    return { report, avoid: this.#avoid, fails: false, dueMs: time.dueMs };
  }
}

function isOutdone(comparison: Comparison, own: Report, was: boolean, time: Deadlines): boolean {
  return was ? comparison.isStillOutdone(own) : time.reached(comparison.outdoneAtMs(own));
}

/** The operation after which a service has to become healthy. */
export interface Start {
  beganMs: number;
  timeoutMs: number;
}

/** One stay of the service on this node. */
interface Run {
  /** Null once it has passed, and for a service that was found running. */
  start: Start | null;
  sample: Report | null;
  failingSinceMs: number;
  hasFailed: boolean;
}

export class ServiceJudge {
  readonly #comparison: Comparison;
  readonly #isCloned: boolean;
  #run: Run | null = null;
  /** The check has passed on this node since it last caused a restart here. */
  #mayRestart = false;
  /** The check has passed on some node since it last caused a move. */
  #mayMove = false;
  /** The check has failed on some node, and has passed on none since. */
  #isOutage = false;
  /** The shortest time that the service has needed here to start and pass. */
  #warmUpMs: number | null = null;
  #restartedFor: Miss | undefined;
  #avoided: ReadonlySet<string> = new Set();
  #avoidUntilMs = -Infinity;
  #couldCure = true;

  /** `outdated`: the reports on the check that this one replaces. They prove nothing about this one. */
  constructor(self: string, isCloned: boolean, outdated: Circumstances | null) {
    this.#comparison = new Comparison(self);
    this.#isCloned = isCloned;
    if (outdated !== null) this.#comparison.update(outdated.reports, outdated.nowMs);
  }

  get isRunning(): boolean {
    return this.#run !== null;
  }

  started(start: Start | null): void {
    this.#run = { start, sample: null, failingSinceMs: 0, hasFailed: false };
  }

  stopped(): void {
    this.#run = null;
  }

  /** The resource's failures on this node were cleared. */
  cleared(): void {
    if (!this.#isCloned) this.#avoidUntilMs = -Infinity;
  }

  sampled(sample: Report, nowMs: number): void {
    const run = this.#run;
    if (run === null) return;
    if (run.sample?.state !== "failing") run.failingSinceMs = nowMs;
    run.sample = sample;
    if (sample.state !== "passing") return;
    // During an outage, the time may be that of a back end's repair.
    if (run.start !== null && !this.#isOutage)
      this.#warmUpMs = Math.min(this.#warmUpMs ?? run.start.timeoutMs, nowMs - run.start.beganMs);
    Object.assign(run, { start: null, hasFailed: false });
    this.#mayRestart = true;
    this.#restartedFor = undefined;
    this.#avoidUntilMs = -Infinity;
  }

  judge(circumstances: Circumstances): Judgement {
    const { nowMs, mayCure } = circumstances;
    const time = new Deadlines(nowMs);
    this.#learn(circumstances);
    const report = this.#report(time);
    if (this.#isCloned) {
      const avoid = isOutdone(this.#comparison, report, this.#avoidUntilMs > nowMs, time);
      this.#avoidUntilMs = avoid ? Infinity : -Infinity;
    }
    const fails = mayCure && time.reached(this.#cureAtMs()) && this.#cure(nowMs);
    // The service would go back to a node that it prefers, although nothing is known to be better there.
    const isHeld = this.#isOutage && this.#avoidUntilMs > -Infinity;
    if (!isHeld && time.reached(this.#avoidUntilMs)) this.#avoidUntilMs = -Infinity;
    return { report, avoid: this.#avoidUntilMs > -Infinity, fails, dueMs: time.dueMs };
  }

  #learn({ nowMs, reports, avoided, mayCure }: Circumstances): void {
    const news = this.#comparison.update(reports, nowMs);
    if (!avoided.isSubsetOf(this.#avoided)) this.#mayMove = false;
    this.#avoided = avoided;
    if (news.includes("passing")) this.#mayMove = true;
    if (news.includes("failing")) this.#isOutage = true;
    if (reports.values().some(({ state }) => state === "passing")) this.#isOutage = false;
    // Somebody may have started the service by hand at the end of the maintenance.
    if (!this.#couldCure && this.#run !== null) this.#run.failingSinceMs = nowMs;
    this.#couldCure = mayCure;
  }

  #report(time: Deadlines): Report {
    if (this.#run === null) return { state: "stopped" };
    const { start, sample } = this.#run;
    if (sample === null) return { state: "starting" };
    if (start === null || sample.state === "unknown") return sample;
    const isLate = this.#isOutage || time.reached(start.beganMs + start.timeoutMs);
    return sample.state === "failing" && isLate ? sample : { ...sample, state: "starting" };
  }

  #cureAtMs(): number {
    const run = this.#run;
    if (run?.sample?.state !== "failing" || run.hasFailed) return Infinity;
    const ownMs = this.#patienceEndMs(run, run.sample.miss);
    const others = this.#comparison.peers.filter(
      ({ state }) => state !== "stopped" && state !== "unknown",
    );
    if (!this.#isCloned || others.length === 0) return ownMs;
    return Math.max(ownMs, this.#comparison.outdoneAtMs(run.sample) + INSTANCE_PATIENCE_MS);
  }

  /** The fault may end by itself, so a service is waited for as long as its restart would take. */
  #patienceEndMs({ start, failingSinceMs }: Run, miss: Miss | undefined): number {
    const warmUpMs = this.#warmUpMs;
    const answers = miss?.code === "status" || miss?.code === "exit";
    if (start === null)
      return failingSinceMs + Math.min(warmUpMs ?? 0, answers ? Infinity : SILENT_PATIENCE_MS);
    const isRelapse = answers && warmUpMs !== null && miss.detail === this.#restartedFor?.detail;
    return (
      start.beganMs + Math.min(start.timeoutMs, isRelapse ? RELAPSE_MS + 2 * warmUpMs : Infinity)
    );
  }

  /** First a restart, then a move, and then nothing until the check has passed again. */
  #cure(nowMs: number): boolean {
    if (this.#mayRestart) {
      this.#mayRestart = false;
      this.#restartedFor = this.#run!.sample!.miss;
    } else if (this.#mayMove && !this.#isCloned) {
      this.#mayMove = false;
      this.#avoidUntilMs = nowMs + AVOID_MS;
    } else return false;
    this.#run!.hasFailed = true;
    return true;
  }
}
