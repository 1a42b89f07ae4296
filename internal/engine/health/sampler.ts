import { type FollowedAddress, type HealthCheck, PATIENCE_MS } from "../../foundations/cib/mod.ts";
import { type Miss, meaningOf } from "../../foundations/events/mod.ts";
import type { Cancel } from "../../foundations/ports/mod.ts";
import { REACH_TIMEOUT_MS } from "./reach.ts";
import { printReport, type Report } from "./report.ts";

/** Time is counted in ticks, so a pause of this machine is not blamed on the service. */
export const TICK_MS = 500;
/**
 * A long interval does not hold for a failing check, since a restart must not rest on an old miss.
 * A followed check restarts nothing.
 */
const FAILING_TICKS = 2;
const NETWORK_TIMEOUT_MS = 1_500;
/**
 * How long it usually takes to notice that a network is lost, although the carrier is still there.
 */
export const NETWORK_NOTICE_MS = NETWORK_TIMEOUT_MS + 2 * TICK_MS;

const REACH_TIMES = { intervalMs: 10_000, timeoutMs: REACH_TIMEOUT_MS };

const SILENT: Miss = { code: "silent", detail: "" };

/** For how long one request may wait for its answer. */
export function longestWaitMs({ timeoutMs, restart }: HealthCheck): number {
  return timeoutMs + Math.max(PATIENCE_MS, restart?.afterMs ?? 0);
}

/**
 * For how long a check has missed when it begins to fail. A network's check has no `timeoutMs` of
 * its own.
 */
export function missedForMs(
  miss: Miss | undefined,
  timeoutMs: number = NETWORK_TIMEOUT_MS,
): number {
  return meaningOf(miss) === "certain" ? TICK_MS : timeoutMs;
}

/**
 * What a node wants checked again and again. `addresses`: the service's floating ones. `peers`: the
 * other nodes' addresses on that network.
 */
export type Watch =
  | ({ kind: "service"; resource: string; addresses: string[] } & HealthCheck)
  /** Whenever `announcements` grows, the node tells its neighbours again that it has the address. */
  | ({ kind: "network"; peers: string[]; announcements?: number } & FollowedAddress)
  /** Another node's address: see `reach.ts`. `retryMs` is the interval while it gives no good answer. */
  | { kind: "reach"; ip: string; port: number | null; retryMs: number };

/** An address that a node is to take over, and for which it asks meanwhile: see `address-questions.ts`. */
export type Vacancy = { kind: "vacancy" } & FollowedAddress;

/** The result of one attempt. It has passed if it has no `miss`, or only `not-on-address`. */
export type Sample = Pick<Report, "miss" | "address">;
export type Attempt = (done: (sample: Sample) => void) => Cancel;

interface Open {
  tick: number;
  cancel: Cancel;
  isOverdue: boolean;
}

type Ticks = Record<"interval" | "retry" | "whileFailing" | "timeout" | "patience", number>;

function ticksOf(watch: Watch): Ticks {
  const check = watch.kind === "service" ? watch : null;
  const times = watch.kind === "reach" ? REACH_TIMES : check;
  const ticks = (ms: number): number => Math.ceil(ms / TICK_MS);
  const interval = ticks(times?.intervalMs ?? TICK_MS);
  const timeout = ticks(times?.timeoutMs ?? NETWORK_TIMEOUT_MS);
  const retry = Math.ceil(Math.min(interval / 2, timeout / 5));
  const patience = check ? ticks(longestWaitMs(check)) : 0;
  const usual = check?.isFollowed ? interval : Math.max(retry, Math.min(interval, FAILING_TICKS));
  const whileFailing = watch.kind === "reach" ? ticks(watch.retryMs) : usual;
  return { interval, retry, whileFailing, timeout, patience };
}

/** Repeats a check, and tells of changes: passing, doubtful, failing or unknown. */
export class Sampler {
  readonly #attempt: Attempt;
  readonly #tell: (report: Report) => void;
  #ticks: Ticks;
  /** Requests overlap, so that one that is stuck does not decide alone. */
  readonly #mostOpen: number;
  /** The oldest first. */
  readonly #open = new Set<Open>();
  #tick: number;
  /** When the first attempt after the last good answer began. */
  #askedAt: number | null = null;
  #last: Sample = {};
  #told: Report | null = null;

  /** Samplers that count from the same `tick` make their attempts together. */
  constructor(watch: Watch, attempt: Attempt, tell: (report: Report) => void, tick = 0) {
    this.#tick = tick;
    this.#ticks = ticksOf(watch);
    this.#attempt = attempt;
    this.#tell = tell;
    this.#mostOpen = watch.kind === "service" && watch.target.type === "program" ? 2 : 4;
    this.#ask();
  }

  /** Takes the times of a watch that has changed. */
  retime(watch: Watch): void {
    this.#ticks = ticksOf(watch);
  }

  /** A service is asked more often while its state is open. */
  tick(): void {
    const { interval, retry, whileFailing, timeout, patience } = this.#ticks;
    this.#tick += 1;
    for (const open of this.#open) {
      const age = this.#tick - open.tick;
      if (age < timeout) continue;
      const isCurrent = open.tick >= (this.#askedAt ?? Infinity);
      if (isCurrent && !open.isOverdue) this.#last = { miss: SILENT };
      open.isOverdue = true;
      // The oldest keeps its place in the service's queue, because only a late answer tells busy from hung.
      const [oldest] = this.#open;
      if (open !== oldest || !isCurrent || age >= patience) this.#drop(open);
    }
    const isUndecided = this.#askedAt !== null && this.#tick - this.#askedAt < timeout;
    const pause = isUndecided ? retry : this.#askedAt === null ? interval : whileFailing;
    if (this.#tick % pause === 0) this.#ask();
    this.#judgeWait();
  }

  close(): void {
    for (const open of this.#open) this.#drop(open);
  }

  #drop(open: Open): void {
    this.#open.delete(open);
    open.cancel();
  }

  #ask(): void {
    if ([...this.#open].filter(({ isOverdue }) => !isOverdue).length >= this.#mostOpen) return;
    this.#askedAt ??= this.#tick;
    const open = { tick: this.#tick, cancel: (): void => undefined, isOverdue: false };
    this.#open.add(open);
    open.cancel = this.#attempt((sample) => {
      if (!this.#open.delete(open)) return;
      // A request that was passed over is lost, and must leave its place to a newer one.
      for (const each of this.#open) if (each.isOverdue) this.#drop(each);
      const passes = meaningOf(sample.miss) === "pass";
      if (passes && open.isOverdue)
        return this.#told?.state === "failing"
          ? this.#tell({ ...this.#told, isLate: true })
          : undefined;
      this.#last = sample;
      if (!passes && meaningOf(sample.miss) !== "inconclusive") return this.#judgeWait();
      this.#askedAt = null;
      this.#report(passes ? "passing" : "unknown");
      this.#last = {};
    });
  }

  #judgeWait(): void {
    if (this.#askedAt === null) return;
    const waited = this.#tick - this.#askedAt;
    const { miss } = this.#last;
    const limit = missedForMs(miss, this.#ticks.timeout * TICK_MS) / TICK_MS;
    if (waited >= limit || this.#told?.state === "failing") this.#report("failing");
    else if (miss || waited >= Math.floor(limit / 2)) this.#report("doubtful");
  }

  #report(state: Report["state"]): void {
    const report = { state, ...this.#last };
    if (this.#told !== null && printReport(this.#told) === printReport(report)) return;
    this.#told = report;
    this.#tell(report);
  }
}
