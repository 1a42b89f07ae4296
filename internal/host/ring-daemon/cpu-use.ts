/** Tells a ring that is busy from one that spins, by what it has to show for its CPU time. */

/** Totals since the start. */
export interface Work {
  /** Frames that the ring has ordered. */
  frames: number;
  /** Time of the steps that did so: one frame may hold a thousand messages. */
  orderingMs: number;
  /** Datagrams that arrived, good or bad. */
  datagrams: number;
  /** Time spent on local clients. */
  clientMs: number;
}

export interface CpuSample extends Work {
  nowMs: number;
  cpuMs: number;
}

/** `flooded`: much time is used and nothing comes of it. `runaway`: no input explains it either. */
export type CpuVerdict = "calm" | "undecided" | "flooded" | "runaway";

/** Several times what it costs to receive and decrypt the largest frame or datagram. */
const ALLOWANCE_MS = 1;
/** The collector and the kernel work outside the handlers that we time, too. */
const HANDLER_FACTOR = 3;
/** Shares of one core. Several rings that spin on one machine get only a part each. */
const HOT_SHARE = 0.25;
const CALM_SHARE = 0.05;
/** To lower the priority is harmless; a restart can cost the node, so it takes more evidence. */
const HOT_SAMPLES = 3;
const RUNAWAY_SAMPLES = 6;
const CALM_SAMPLES = 30;

/** More CPU time than a start takes on ordinary hardware. */
const START_MS = 400;
const MOST_SLOWNESS = 20;

/** By how much this machine is slower than the limits assume, as under an emulator; at least 1. */
export function slownessOf(startCpuMs: number): number {
  return Math.min(Math.max(startCpuMs / START_MS, 1), MOST_SLOWNESS);
}

export class CpuUse {
  readonly #slowness: number;
  #last: CpuSample;
  #unexplained = 0;
  #fruitless = 0;
  #calm = 0;
  /** Of one core, between the last two samples. */
  share = 0;

  constructor(first: CpuSample, slowness = 1) {
    this.#slowness = slowness;
    this.#last = first;
  }

  judge(sample: CpuSample): CpuVerdict {
    const last = this.#last;
    this.#last = sample;
    const rate = (key: keyof CpuSample): number =>
      (sample[key] - last[key]) / (sample.nowMs - last.nowMs);
    this.share = rate("cpuMs");
    const allowanceMs = ALLOWANCE_MS * this.#slowness;
    const fruitless =
      this.share - rate("frames") * allowanceMs - rate("orderingMs") * HANDLER_FACTOR;
    const input = rate("datagrams") * allowanceMs + rate("clientMs") * HANDLER_FACTOR;
    this.#unexplained = fruitless - input > HOT_SHARE ? this.#unexplained + 1 : 0;
    this.#fruitless = fruitless > HOT_SHARE ? this.#fruitless + 1 : 0;
    this.#calm = fruitless < CALM_SHARE ? this.#calm + 1 : 0;
    if (this.#unexplained >= RUNAWAY_SAMPLES * this.#slowness) return "runaway";
    if (this.#fruitless >= HOT_SAMPLES) return "flooded";
    return this.#calm >= CALM_SAMPLES ? "calm" : "undecided";
  }
}
