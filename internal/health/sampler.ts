import type { FollowedAddress, HealthCheck } from "../cib/mod.ts";
import type { Miss } from "../events/mod.ts";
import type { Cancel } from "../ports/mod.ts";
import { printReport, type Report } from "./report.ts";

/** Time is counted in ticks, so a pause of this machine is not blamed on the service. */
export const TICK_MS = 500;
const NETWORK_TIMEOUT_MS = 1_500;
/** How long it usually takes to notice that a network is lost, although the carrier is still there. */
export const NETWORK_NOTICE_MS = NETWORK_TIMEOUT_MS + 2 * TICK_MS;
/** These are faults of the check, and say nothing about the service. */
const INCONCLUSIVE: Miss["code"][] = ["foreign-address", "bad-program", "cannot-ask"];
/** The kernel is sure of these, so a second look is enough. */
const CERTAIN: Miss["code"][] = ["no-interface", "no-carrier"];

/** For how long a check has missed when it begins to fail. A network's check has no `timeoutMs` of its own. */
export function missedForMs(
  miss: Miss | undefined,
  timeoutMs: number = NETWORK_TIMEOUT_MS,
): number {
  return miss && CERTAIN.includes(miss.code) ? TICK_MS : timeoutMs;
}

/** What a node wants checked again and again. `peers`: the other nodes' addresses on that network. */
export type Watch =
  | ({ kind: "service"; resource: string } & HealthCheck)
  | ({ kind: "network"; peers: string[] } & FollowedAddress);

/** The result of one attempt. It has passed if it has no `miss`. */
export type Sample = Omit<Report, "state">;
export type Attempt = (done: (sample: Sample) => void) => Cancel;

/** Repeats a check, and tells of changes: passing, doubtful, failing or unknown. */
export class Sampler {
  readonly #attempt: Attempt;
  readonly #tell: (report: Report) => void;
  readonly #isNetwork: boolean;
  readonly #timeoutTicks: number;
  /** Requests overlap, so that one that is stuck does not decide alone. */
  readonly #mostOpen: number;
  readonly #open = new Set<{ tick: number; cancel: Cancel }>();
  #tick = 0;
  /** When the first attempt after the last good answer began. */
  #askedAt: number | null = null;
  #last: Sample = {};
  #told: Report | null = null;

  constructor(watch: Watch, attempt: Attempt, tell: (report: Report) => void) {
    this.#attempt = attempt;
    this.#tell = tell;
    this.#isNetwork = watch.kind === "network";
    const timeoutMs = watch.kind === "network" ? NETWORK_TIMEOUT_MS : watch.timeoutMs;
    this.#timeoutTicks = Math.ceil(timeoutMs / TICK_MS);
    this.#mostOpen = watch.kind === "service" && watch.target.type === "program" ? 2 : 4;
    this.#ask();
  }

  /** A service is asked at every second tick, and at each one while its state is open. */
  tick(): void {
    this.#tick += 1;
    for (const open of this.#open) {
      if (this.#tick - open.tick < this.#timeoutTicks) continue;
      this.#open.delete(open);
      open.cancel();
      if (open.tick >= (this.#askedAt ?? Infinity))
        this.#last = { miss: { code: "silent", detail: "" } };
    }
    const isUndecided = this.#askedAt !== null && this.#tick - this.#askedAt < this.#timeoutTicks;
    if (this.#isNetwork || isUndecided || this.#tick % 2 === 0) this.#ask();
    this.#judgeWait();
  }

  close(): void {
    for (const open of this.#open) {
      this.#open.delete(open);
      open.cancel();
    }
  }

  #ask(): void {
    if (this.#open.size >= this.#mostOpen) return;
    this.#askedAt ??= this.#tick;
    const open = { tick: this.#tick, cancel: (): void => undefined };
    this.#open.add(open);
    open.cancel = this.#attempt((sample) => {
      if (!this.#open.delete(open)) return;
      this.#last = sample;
      if (sample.miss && !INCONCLUSIVE.includes(sample.miss.code)) return this.#judgeWait();
      this.#askedAt = null;
      this.#report(sample.miss ? "unknown" : "passing");
      this.#last = {};
    });
  }

  #judgeWait(): void {
    if (this.#askedAt === null) return;
    const waited = this.#tick - this.#askedAt;
    const { miss } = this.#last;
    const limit = missedForMs(miss, this.#timeoutTicks * TICK_MS) / TICK_MS;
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
