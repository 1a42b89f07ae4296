import type { Report } from "./report.ts";

/** Another node must have had its better result for this long. When a shared cause ends, the nodes do not notice that together. */
const STEADY_MS = 5_000;
/** When a shared cause begins, the doubts of the other nodes arrive within this time after our own failure. */
const SETTLE_MS = 300;

/** A node that reaches the other nodes but not the gateway still serves the clients in its own network. */
function rankOf({ state, miss }: Report): number {
  if (state === "passing") return 2;
  return state === "failing" && miss?.code === "no-gateway" ? 1 : 0;
}

interface Seen extends Report {
  /** Since when it has had its rank; a doubt does not interrupt that. */
  rank: number;
  rankMs: number;
  /** Since when it has had its state. */
  stateMs: number;
}

/** The reports of all nodes on one check, in the order of the ring. All times are on this node's monotonic clock. */
export class Comparison {
  readonly #self: string;
  #seen = new Map<string, Seen>();

  constructor(self: string) {
    this.#self = self;
  }

  get peers(): Seen[] {
    return [...this.#seen].flatMap(([node, seen]) => (node === this.#self ? [] : seen));
  }

  /** For a check that was changed: what the nodes have said so far is neither news nor a sign of a better place. */
  withoutRanks(): this {
    for (const seen of this.#seen.values()) seen.rank = 0;
    return this;
  }

  /** Returns the states that are new. */
  update(reports: ReadonlyMap<string, Report>, nowMs: number): Report["state"][] {
    const before = this.#seen;
    const news: Report["state"][] = [];
    this.#seen = new Map();
    for (const [node, report] of reports) {
      const last = before.get(node);
      const rank = report.state === "doubtful" ? (last?.rank ?? 0) : rankOf(report);
      const rankMs = last?.rank === rank ? last.rankMs : nowMs;
      const stateMs = last?.state === report.state ? last.stateMs : nowMs;
      if (last?.state !== report.state) news.push(report.state);
      this.#seen.set(node, { ...report, rank, rankMs, stateMs });
    }
    return news;
  }

  /** From when on another node counts as the better place; Infinity if none is. */
  outdoneAtMs(own: Report): number {
    const better = this.#better(own).filter(({ state }) => state !== "doubtful");
    const steadyMs = Math.min(...better.map(({ rankMs }) => rankMs + STEADY_MS));
    if (own.state === "starting" || own.state === "stopped") return steadyMs;
    // While our own report has not come round the ring, we cannot have heard the others either.
    const heard = this.#seen.get(this.#self);
    if (own.state !== "failing" || heard?.state !== "failing") return Infinity;
    return Math.max(steadyMs, heard.stateMs + SETTLE_MS);
  }

  /** Whether a node that is avoided should remain so. */
  isStillOutdone(own: Report): boolean {
    if (own.state === "failing" && rankOf(own) === 0) return true;
    return own.state !== "unknown" && this.#better(own).length > 0;
  }

  #better(own: Report): Seen[] {
    return this.peers.filter(({ rank }) => rank > rankOf(own));
  }
}
