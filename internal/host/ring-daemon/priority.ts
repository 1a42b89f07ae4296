import { existsSync, rmSync, writeFileSync } from "node:fs";
import type { CorosyncConfig } from "../../foundations/corosync-conf/mod.ts";
import {
  cpuDeadline,
  enterRealTime,
  leaveRealTime,
  lockMemory,
  moveToRootCgroup,
} from "../daemon/mod.ts";
import { Paths, underRoot } from "../os/mod.ts";
import { type CpuSample, CpuUse, slownessOf, type Work } from "./cpu-use.ts";
import { RingExit } from "./exit-codes.ts";
import type { RingLog } from "./log.ts";
import { keepSmall } from "./memory.ts";

const SAMPLE_MS = 1000;
/** CPU seconds without a turn of the event loop; more than all threads can use between samples. */
const STUCK_S = 5;
const Nice = { highest: -20, flooded: -10, ordinary: 0 } as const;

/** Gives the ring its real-time priority, and takes it away before it starves the machine. */
export class PriorityGuard {
  readonly #settings: CorosyncConfig;
  readonly #log: RingLog;
  /** Left by a runaway for its successor, and removed once that has been calm. */
  readonly #marker = underRoot(`${Paths.runFolder}/ring.runaway`);
  #state: "raised" | "probation" | "flooded" | "runaway" = "probation";

  constructor(settings: CorosyncConfig, log: RingLog) {
    this.#settings = settings;
    this.#log = log;
  }

  start(work: () => Work): void {
    if (lockMemory()) keepSmall();
    else this.#warn("Could not lock memory of service to avoid page faults: not permitted");
    const first = sampleOf(work());
    const slowness = slownessOf(first.cpuMs);
    const postpone = cpuDeadline(
      Math.round(STUCK_S * slowness),
      "Runaway: corosync's main loop is stuck, so the process is killed.",
    );
    if (postpone === null)
      this.#warn(
        "Could not create a CPU timer, so corosync would not notice if its main loop got stuck",
      );
    const use = new CpuUse(first, slowness);
    setInterval(() => {
      postpone?.();
      this.#look(use, sampleOf(work()));
    }, SAMPLE_MS);
    if (!existsSync(this.#marker)) this.#raise();
    else
      this.#warn(
        "The previous corosync process used too much CPU, so this one runs without real-time priority until its CPU use is normal",
      );
  }

  #raise(): void {
    this.#state = "raised";
    const { schedRr, nice, moveToRootCgroup: move } = this.#settings;
    if (move === "yes" && !moveToRootCgroup()) this.#warn("Could not move to the root cgroup");
    if (!schedRr && nice !== 0) this.#setNice(nice);
    if (!schedRr || enterRealTime()) return;
    if (move === "auto" && moveToRootCgroup(enterRealTime)) return;
    this.#warn("Could not set SCHED_RR at priority 99: not permitted");
    this.#setNice(Nice.highest);
  }

  #setNice(nice: number): void {
    if (!leaveRealTime(nice)) this.#warn(`Could not set priority ${nice}: not permitted`);
  }

  #look(use: CpuUse, sample: CpuSample): void {
    const verdict = use.judge(sample);
    const uses = `corosync uses ${Math.round(use.share * 100)} % of a core`;
    if (verdict === "runaway" && this.#state !== "runaway") this.#runaway(uses);
    else if (verdict === "flooded" && this.#state === "raised" && this.#settings.schedRr) {
      this.#state = "flooded";
      leaveRealTime(Nice.flooded);
      this.#warn(
        `Overload: ${uses} without delivering messages. It runs without real-time priority until that ends.`,
      );
    } else if (verdict === "calm" && this.#state !== "raised") {
      this.#log.write(
        "notice",
        "MAIN",
        "corosync's CPU use is normal again: returning to the configured priority",
      );
      rmSync(this.#marker, { force: true });
      this.#raise();
    }
  }

  /** A restart costs the node its membership, so it is not repeated where it did not help. */
  #runaway(uses: string): void {
    this.#state = "runaway";
    leaveRealTime(Nice.ordinary);
    const again = existsSync(this.#marker);
    const next = again
      ? "A restart did not help, so it keeps running."
      : "It exits now, so that it can be restarted.";
    const text = `Runaway: ${uses} although it has no work, so it has given up real-time priority. ${next}`;
    if (again) return this.#log.write("error", "MAIN", text);
    this.#log.fatal(text);
    try {
      writeFileSync(this.#marker, "", { flag: "wx" });
    } finally {
      process.exit(RingExit.defect);
    }
  }

  #warn(text: string): void {
    this.#log.write("warning", "MAIN", text);
  }
}

function sampleOf(work: Work): CpuSample {
  const { user, system } = process.cpuUsage();
  return { ...work, nowMs: performance.now(), cpuMs: (user + system) / 1000 };
}
