/**
 * What a node does about the results of its checks. It has two cures: it fails the resource's monitor, which restarts
 * the resource, and it asks the scheduler to avoid this node. internal/README.md says why neither can go on for ever.
 */
import type { AvoidMark } from "../cib/mod.ts";
import type { Miss } from "../events/mod.ts";
import { Comparison } from "./comparison.ts";
import { Cures } from "./cures.ts";
import type { Report } from "./report.ts";

/** After a service has left, nothing tells whether its node is repaired. So the node is avoided for this long. */
const AVOID_MS = 600_000;
/** Instances notice a shared cause at different times, and the addresses have already left the one that waits. */
const INSTANCE_PATIENCE_MS = 5_000;
/** The wait for a service whose warm-up is not known, and the longest wait for one that gives no answer at all. */
const BLIND_PATIENCE_MS = 10_000;
/** A service has to pass for this long to count as cured. Some pass after each start, until they have tried their back end. */
const WELL_MS = 15_000;
const OUTDONE: AvoidMark = { serial: 0 };
/** A restarted service that gives the same wrong answer gets this time, and twice its usual warm-up. */
const RELAPSE_MS = 5_000;

export interface Circumstances {
  /** On the monotonic clock. */
  nowMs: number;
  /** By node, as they have come round the ring. */
  reports: ReadonlyMap<string, Report>;
  avoided: ReadonlyMap<string, AvoidMark>;
  /** False in maintenance and without quorum. */
  mayCure: boolean;
}

export interface Judgement {
  report: Report;
  avoid: AvoidMark | null;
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
    return { report, avoid: this.#avoid ? OUTDONE : null, fails: false, dueMs: time.dueMs };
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
  /** Rightly or wrongly. */
  hasAnswered: boolean;
  hasFailed: boolean;
}

function isAnswer(miss: Miss | undefined): boolean {
  return miss?.code === "status" || miss?.code === "exit";
}

export class ServiceJudge {
  readonly #self: string;
  readonly #comparison: Comparison;
  readonly #isCloned: boolean;
  readonly #cures = new Cures();
  #run: Run | null = null;
  /** The check has failed on some node, and has passed on none since. */
  #isOutage = false;
  #passingSinceMs = Infinity;
  /** The shortest time that the service has needed here to start and pass. */
  #warmUpMs: number | null = null;
  #isOutdone = false;
  #move: { mark: AvoidMark; untilMs: number } | null = null;
  #couldCure = true;

  /** `former` judged the check that this one replaces. The reports on that one prove nothing about this one. */
  constructor(self: string, isCloned: boolean, former: ServiceJudge | null) {
    this.#self = self;
    this.#isCloned = isCloned;
    this.#comparison = former ? former.#comparison.withoutRanks() : new Comparison(self);
    if (former !== null) this.#warmUpMs = former.#warmUpMs;
  }

  get isRunning(): boolean {
    return this.#run !== null;
  }

  started(start: Start | null): void {
    this.#run = { start, sample: null, failingSinceMs: 0, hasAnswered: false, hasFailed: false };
  }

  stopped(): void {
    this.#run = null;
  }

  /** The resource's failures were cleared. They also expire during a long outage, which must not begin the cures anew. */
  cleared(isHere: boolean): void {
    if (this.#passingSinceMs === Infinity) return;
    this.#cures.renew();
    if (isHere || this.#move?.mark.backTo) this.#move = null;
  }

  sampled(sample: Report, nowMs: number): void {
    const run = this.#run;
    if (run === null) return;
    if (run.sample?.state !== "failing") run.failingSinceMs = nowMs;
    // Wrong answers during an outage may come from a back end, and say nothing about the warm-up.
    const wasWarming = run.sample?.state !== "unknown" && !(this.#isOutage && run.hasAnswered);
    run.sample = sample;
    run.hasAnswered ||= sample.state === "passing" || isAnswer(sample.miss);
    if (sample.state !== "passing") return;
    if (wasWarming && run.start !== null && nowMs - run.start.beganMs <= run.start.timeoutMs)
      this.#warmUpMs = Math.min(this.#warmUpMs ?? Infinity, nowMs - run.start.beganMs);
    Object.assign(run, { start: null, hasFailed: false });
    this.#cures.passed(true);
    this.#move = null;
  }

  judge(circumstances: Circumstances): Judgement {
    const { nowMs, mayCure } = circumstances;
    const time = new Deadlines(nowMs);
    this.#learn(circumstances, time);
    const report = this.#report(time);
    this.#isOutdone = this.#isCloned && isOutdone(this.#comparison, report, this.#isOutdone, time);
    const fails = mayCure && time.reached(this.#cureAtMs()) && this.#cure(nowMs, time);
    if (fails) this.#run!.hasFailed = true;
    // During an outage, the service would go to a node that it prefers, although nothing is known to be better there.
    if (this.#move && !this.#isOutage && time.reached(this.#move.untilMs)) this.#move = null;
    const avoid = this.#move?.mark ?? (this.#isOutdone ? OUTDONE : null);
    return { report, avoid, fails, dueMs: time.dueMs };
  }

  /** Whether other instances make the same check. */
  get #hasRivals(): boolean {
    return (
      this.#isCloned &&
      this.#comparison.peers.some(({ state }) => state !== "stopped" && state !== "unknown")
    );
  }

  #learn({ nowMs, reports, avoided, mayCure }: Circumstances, time: Deadlines): void {
    const news = this.#comparison.update(reports, nowMs);
    if (news.includes("passing")) this.#cures.passed(false);
    this.#cures.heard(reports);
    this.#cures.follow(avoided);
    if (news.includes("failing")) this.#isOutage = true;
    if (reports.values().some(({ state }) => state === "passing")) this.#isOutage = false;
    // The other instances of a clone say nothing about the restart of this one, and our own report lags behind.
    const states = [this.#run?.sample, ...(this.#hasRivals ? [] : this.#comparison.peers)].map(
      (each) => each?.state,
    );
    if (states.includes("passing")) {
      this.#passingSinceMs = Math.min(this.#passingSinceMs, nowMs);
      if (time.reached(this.#passingSinceMs + WELL_MS)) this.cleared(false);
    } else if (!states.includes("doubtful")) this.#passingSinceMs = Infinity;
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
    if (!this.#hasRivals) return ownMs;
    return Math.max(ownMs, this.#comparison.outdoneAtMs(run.sample) + INSTANCE_PATIENCE_MS);
  }

  /** The fault may end by itself, so a service is waited for as long as its restart would take. */
  #patienceEndMs({ start, failingSinceMs }: Run, miss: Miss | undefined): number {
    const warmUpMs = this.#warmUpMs;
    if (start === null)
      return (
        failingSinceMs +
        Math.min(warmUpMs ?? BLIND_PATIENCE_MS, isAnswer(miss) ? Infinity : BLIND_PATIENCE_MS)
      );
    const isRelapse = isAnswer(miss) && miss?.detail === this.#cures.restartedFor?.detail;
    return (
      start.beganMs +
      Math.min(start.timeoutMs, isRelapse ? RELAPSE_MS + 2 * (warmUpMs ?? Infinity) : Infinity)
    );
  }

  /** True if a cure was left. */
  #cure(nowMs: number, time: Deadlines): boolean {
    const cures = this.#cures;
    const { sample, hasAnswered } = this.#run!;
    const miss = sample!.miss ?? { code: "silent", detail: "" };
    // A clone that is asked only at its floating address has other instances waiting, so that address moves at once.
    if ((!this.#isCloned || this.#hasRivals) && cures.takeRestart(miss)) return true;
    const mark = this.#hasRivals ? null : cures.takeMove(this.#self);
    if (mark !== null) {
      this.#move = { mark, untilMs: nowMs + AVOID_MS };
      return true;
    }
    // A service that has ceased to answer will not be well again when its back end is.
    const hangs =
      cures.isProven && hasAnswered && miss.code === "silent" && time.reached(cures.hangAtMs);
    if (hangs) cures.takeHangRestart(nowMs);
    return hangs;
  }
}
