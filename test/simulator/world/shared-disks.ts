import {
  create,
  runProgram,
  type SectorPort,
  type SectorRequest,
  type Timeouts,
} from "../../../internal/engine/sbd/mod.ts";
import { err, ok, type Result } from "../../../internal/foundations/base/mod.ts";
import type { Clock } from "../../../internal/foundations/ports/mod.ts";
import { EventQueue } from "./event-queue.ts";

const SECTOR = 512;
const SECTORS = 512;

/** How one machine reaches one disk. `hangs`: requests wait until the path works again. */
export interface DiskPath {
  state: "works" | "fails" | "hangs";
  latencyMs: number;
  changedMs: number;
}

const HEALTHY: DiskPath = { state: "works", latencyMs: 2, changedMs: Number.NEGATIVE_INFINITY };

export function queueClock(queue: EventQueue): Clock {
  return {
    monotonicMs: () => queue.nowMs,
    wallMs: () => queue.nowMs,
    timer: (delayMs, callback) => queue.after(delayMs, callback),
  };
}

/** A disk that all machines share, each over a path of its own. */
export class SharedDisk {
  readonly bytes = new Uint8Array(SECTORS * SECTOR);
  readonly #queue: EventQueue;
  readonly #paths = new Map<string, DiskPath>();
  #hanging: (() => void)[] = [];

  /** With `timeouts`, it has been prepared for SBD. */
  constructor(queue: EventQueue, timeouts: Timeouts | null) {
    this.#queue = queue;
    if (timeouts === null) return;
    const disk: SectorPort = { request: (request, done) => done(this.#perform(request)) };
    const uuid = "00000000-0000-4000-8000-000000000001";
    runProgram(create(timeouts, uuid), { disk, clock: queueClock(new EventQueue(0)) }, () => {});
  }

  pathOf(machine: string): DiskPath {
    return this.#paths.get(machine) ?? HEALTHY;
  }

  /** What is left out is healthy. */
  setPath(machine: string, path: Partial<DiskPath> = {}): void {
    this.#paths.set(machine, { ...HEALTHY, ...path, changedMs: this.#queue.nowMs });
    const hanging = this.#hanging;
    this.#hanging = [];
    for (const retry of hanging) retry();
  }

  /**
   * `powered` tells whether the machine still is
   * in the boot that sent it: a hung request outlives its process, but not its machine.
   */
  port(machine: string, powered: () => boolean = () => true): SectorPort {
    const request: SectorPort["request"] = (wanted, done) => {
      if (!powered()) return;
      const { state, latencyMs } = this.pathOf(machine);
      if (state === "hangs") return void this.#hanging.push(() => request(wanted, done));
      const perform = () => (state === "fails" ? err("cannot be reached") : this.#perform(wanted));
      // A write counts when it is done. A read may be outdated by all of its latency.
      const read = wanted.type === "write" ? null : perform();
      this.#queue.after(latencyMs, () => done(read ?? perform()), true);
    };
    return { request };
  }

  #perform(request: SectorRequest): Result<Uint8Array> {
    if (request.type === "open") return ok(this.bytes.slice(0, SECTOR));
    const offset = request.sector * SECTOR;
    if (request.type === "read")
      return ok(this.bytes.slice(offset, offset + request.count * SECTOR));
    this.bytes.set(request.bytes, offset);
    return ok(new Uint8Array(0));
  }
}
