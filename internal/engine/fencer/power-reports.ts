import type { Context } from "./context.ts";
import { type DeviceQueue, saysOff, type Work } from "./device-queue.ts";
import type { Devices } from "./devices.ts";
import { powerDeviceSets } from "./power-devices.ts";
import type { FenceDevice } from "./types.ts";

/** For so long after its last "on", a device's "off" is believed. */
const TRUST_MS = 360_000;
/** For so long an "off" still says something about the node. */
const FRESH_MS = 60_000;
const TIMEOUT_MS = 20_000;
const OWNER = "power-check";

/** What one device has said about one node. Times are those of the questions, on the monotonic clock. */
interface Report {
  /** The device's configuration at that time. */
  settings: string;
  onAtMs: number;
  /** Null unless its last answer was "off". */
  offAtMs: number | null;
  isAsked: boolean;
}

/**
 * Asks power devices about nodes, and decides whose "off" is trusted. The power check, the wait in a
 * split and the choice of a fencing level all go by this. internal/safety.md explains why it is safe.
 */
export class PowerReports {
  readonly #context: Context;
  readonly #queue: DeviceQueue;
  readonly #devices: Devices;
  /** By node, and then by device. */
  readonly #reports = new Map<string, Map<string, Report>>();

  constructor(context: Context, queue: DeviceQueue, devices: Devices) {
    this.#context = context;
    this.#queue = queue;
    this.#devices = devices;
  }

  /** The sets of power devices of which each is enough to fence `target`. */
  sets(target: string): FenceDevice[][] {
    const setup = { usable: this.#devices.all(), agentInfo: this.#context.options.agentInfo };
    return powerDeviceSets(this.#devices.configuration, target, setup);
  }

  /** Those whose devices have all said "on" lately, since the node joined and with their present settings. */
  trustedSets(target: string): FenceDevice[][] {
    const saidOn = (device: FenceDevice): boolean =>
      this.#ageMs(this.#of(target, device).onAtMs) <= TRUST_MS;
    return this.sets(target).filter((set) => set.every(saidOn));
  }

  /** The devices of all trusted sets that say "off" now. If there are any, the node has no power. */
  sayingOff(target: string): FenceDevice[] {
    const saidOff = (device: FenceDevice): boolean =>
      this.#ageMs(this.#of(target, device).offAtMs) <= FRESH_MS;
    return [
      ...new Set(
        this.trustedSets(target)
          .filter((set) => set.every(saidOff))
          .flat(),
      ),
    ];
  }

  /** The node was running at that time. A device that had called it "off" before has to say "on" again. */
  wasAlive(target: string, atMs: number): void {
    for (const report of this.#reports.get(target)?.values() ?? [])
      if (report.offAtMs !== null && report.offAtMs < atMs) report.onAtMs = -Infinity;
  }

  /** A node that joins may have been connected to other outlets meanwhile. */
  forget(target: string): void {
    this.#reports.delete(target);
  }

  /** Asks each of these devices that is not being asked already, so that a dead one holds up no other. */
  ask(
    target: string,
    sets: FenceDevice[][],
    answered: (device: FenceDevice, work: Work) => void,
    fencingWaits = false,
  ): void {
    const { monotonicMs } = this.#context.now;
    for (const device of new Set(sets.flat())) {
      const report = this.#of(target, device);
      if (report.isAsked) continue;
      report.isAsked = true;
      this.#queue.askPower(
        device,
        target,
        { timeoutMs: TIMEOUT_MS, owner: OWNER, fencingWaits },
        (work) => {
          report.isAsked = false;
          if (work.ok) Object.assign(report, { onAtMs: monotonicMs, offAtMs: null });
          else if (saysOff(work)) report.offAtMs = monotonicMs;
          answered(device, work);
        },
      );
    }
  }

  /** Leaves the devices to a fencing, on whichever node: some allow only one session. */
  withdraw(): void {
    this.#queue.withdraw(OWNER);
  }

  #ageMs(atMs: number | null): number {
    return this.#context.now.monotonicMs - (atMs ?? -Infinity);
  }

  #of(target: string, device: FenceDevice): Report {
    const reports = this.#reports.get(target) ?? new Map<string, Report>();
    this.#reports.set(target, reports);
    const settings = JSON.stringify([device.agent, device.parameters]);
    if (reports.get(device.id)?.settings !== settings)
      reports.set(device.id, { settings, onAtMs: -Infinity, offAtMs: null, isAsked: false });
    return reports.get(device.id)!;
  }
}
