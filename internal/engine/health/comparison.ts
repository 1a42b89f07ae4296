import type { Report } from "./report.ts";

/**
 * Another node must have had its better result for this long. When a shared cause ends, the nodes
 * do not notice that together.
 */
const STEADY_MS = 5_000;
/**
 * When a shared cause begins, the doubts of the other nodes arrive within this time after our own
 * failure.
 */
const SETTLE_MS = 300;
/** `STEADY_MS` and `SETTLE_MS` allow for checks that are this far apart. */
const USUAL_INTERVAL_MS = 1_000;

/** Tells whether a time has come, and notes the earliest that has not. */
export class Deadlines {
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

/**
 * A node that reaches the other nodes but not the gateway still serves the clients in its own
 * network.
 */
function rankOf({ state, miss }: Report): number {
  if (state === "passing") return 2;
  return state === "failing" && miss?.code === "no-gateway" ? 1 : 0;
}

interface Seen extends Report {
  /** The node's rank by its last certain report. A doubtful report does not change it. */
  rank: number;
  rankMs: number;
  /** Since when the node has reported its present state. */
  stateMs: number;
}

/**
 * The reports of all nodes on one check, in the order of the ring. All times are on this node's
 * monotonic clock.
 */
export class Comparison {
  readonly steadyMs: number;
  /** When another node last began to fail. */
  peerFailedMs = -Infinity;
  /** The check has failed on some node, and has passed on none since. */
  isOutage = false;
  readonly #self: string;
  readonly #settleMs: number;
  #seen = new Map<string, Seen>();
  #hasBetterPeer = false;

  constructor(self: string, intervalMs: number) {
    const lagMs = Math.max(0, intervalMs - USUAL_INTERVAL_MS);
    this.#self = self;
    this.steadyMs = STEADY_MS + lagMs;
    this.#settleMs = SETTLE_MS + lagMs;
  }

  get peers(): Seen[] {
    return [...this.#seen].flatMap(([node, seen]) => (node === this.#self ? [] : seen));
  }

  /** False if no other node makes the check. */
  get allPeersFail(): boolean {
    const asking = this.peers.filter(({ state }) => state !== "stopped" && state !== "unknown");
    return asking.length > 0 && asking.every(({ rank }) => rank === 0);
  }

  update(reports: ReadonlyMap<string, Report>, nowMs: number): void {
    const before = this.#seen;
    this.#seen = new Map();
    for (const [node, report] of reports) {
      const last = before.get(node);
      const rank = report.state === "doubtful" ? (last?.rank ?? 0) : rankOf(report);
      const rankMs = last?.rank === rank ? last.rankMs : nowMs;
      const stateMs = last?.state === report.state ? last.stateMs : nowMs;
      this.#seen.set(node, { ...report, rank, rankMs, stateMs });
      if (report.state !== "failing" || last?.state === "failing") continue;
      this.isOutage = true;
      if (node !== this.#self) this.peerFailedMs = nowMs;
    }
    if (reports.values().some(({ state }) => state === "passing")) this.isOutage = false;
  }

  /** From when on another node has done better for long enough; Infinity if none does. */
  steadyAtMs(own: Report): number {
    const better = this.#better(own).filter(({ state }) => state !== "doubtful");
    return Math.min(...better.map(({ rankMs }) => rankMs + this.steadyMs));
  }

  /**
   * Whether this node should be avoided because another is known to be the better place, and the report to publish.
   *
   * A lost network can stall the ring, and the node that has the token then hears only itself. So a failing node first
   * sends its report again. That takes a round of the token, which brings the reports of the other nodes.
   */
  compare(own: Report, time: Deadlines): { avoid: boolean; report: Report } {
    const seemsWorse = this.#hasBetterPeer
      ? this.#isStillWorse(own)
      : time.reached(this.#worseAtMs(own));
    const mustRepeat = seemsWorse && own.state === "failing";
    const isWaiting = mustRepeat && !this.#seen.get(this.#self)?.isRepeated;
    this.#hasBetterPeer = seemsWorse && (this.#hasBetterPeer || !isWaiting);
    return { avoid: this.#hasBetterPeer, report: mustRepeat ? { ...own, isRepeated: true } : own };
  }

  #worseAtMs(own: Report): number {
    const steadyMs = this.steadyAtMs(own);
    if (own.state === "starting" || own.state === "stopped") return steadyMs;
    // While our own report has not come round the ring, we cannot have heard the others either.
    const heard = this.#seen.get(this.#self);
    if (own.state !== "failing" || heard?.state !== "failing") return Infinity;
    return Math.max(steadyMs, heard.stateMs + this.#settleMs);
  }

  #isStillWorse(own: Report): boolean {
    if (own.state === "failing" && rankOf(own) === 0) return true;
    return own.state !== "unknown" && this.#better(own).length > 0;
  }

  #better(own: Report): Seen[] {
    return this.peers.filter(({ rank }) => rank > rankOf(own));
  }
}
