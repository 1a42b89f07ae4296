import type { Silence } from "../../foundations/ports/mod.ts";
import type { Context } from "./context.ts";
import { saysOff } from "./device-queue.ts";
import type { Devices } from "./devices.ts";
import { devicesOf } from "./head-start.ts";
import { countsOnFullWait } from "./power-devices.ts";
import type { PowerReports } from "./power-reports.ts";
import type { FenceDevice } from "./types.ts";

/** The devices are asked about a healthy member so long after it or they have changed, and then at an interval. */
const FIRST_CHECK_MS = 250;
const CHECK_INTERVAL_MS = 300_000;
/**
 * Some devices allow only one session, and all members learn of a change together. So where one device
 * serves several nodes, each member makes its first check this much later than the member before it.
 */
const STAGGER_MS = 500;
/** A check that had to give way to other work is repeated after this long. */
const RETRY_MS = 1_000;
/** So is one that has failed, with a pause that doubles each time. */
const FAILED_RETRY_MS = 5_000;
/** Silences about which the devices are asked in any one period. */
const MOST_QUESTIONS = 6;
const QUESTION_PERIOD_MS = 60_000;
const TIMER = "f:power-check";

/**
 * Asks the power devices about a member that has fallen silent, and tells the ring if it has no
 * power. Each member watches the next one in the list of members, because nothing can be agreed on
 * while the token is lost. internal/safety.md explains why this is safe.
 */
export class PowerCheck {
  readonly #context: Context;
  readonly #reports: PowerReports;
  readonly #devices: Devices;
  readonly #fencingUnderWay: () => boolean;
  #target: string | null = null;
  /** Of this node in the list of members. */
  #place = 0;
  /** The target and the devices as they were configured when the checks began. */
  #subject = "";
  /** By device: how many regular checks in a row it has answered with "off". */
  readonly #offCounts = new Map<string, number>();
  #askedAtMs: number[] = [];
  /** The `heardAt` of the last silence that was found to be a loss of power. */
  #concluded: number | null = null;

  constructor(
    context: Context,
    reports: PowerReports,
    devices: Devices,
    fencingUnderWay: () => boolean,
  ) {
    this.#context = context;
    this.#reports = reports;
    this.#devices = devices;
    this.#fencingUnderWay = fencingUnderWay;
  }

  membersChanged(names: string[]): void {
    const { self } = this.#context;
    const next = names[(names.indexOf(self) + 1) % names.length];
    this.#target = next === undefined || next === self ? null : next;
    this.#place = Math.max(0, names.indexOf(self));
    this.configured();
  }

  /** Checks soon after the watched member or the devices have changed. */
  configured(): void {
    const { clusterDevices, levels, enabled } = this.#devices.configuration;
    const target = enabled && clusterDevices.length > 0 ? this.#target : null;
    const subject = target === null ? "" : JSON.stringify([target, clusterDevices, levels]);
    if (subject === this.#subject) return;
    this.#subject = subject;
    this.#offCounts.clear();
    if (target === null) return this.#context.clearTimer(TIMER);
    const shared = devicesOf(devicesOf(clusterDevices, target), this.#context.self).length > 0;
    this.#checkAfter(FIRST_CHECK_MS + (shared ? this.#place * STAGGER_MS : 0));
  }

  silent(target: string, silence: Silence): void {
    if (target !== this.#target || this.#fencingUnderWay()) return;
    const nowMs = this.#context.now.monotonicMs;
    const heardMs = nowMs - silence.forMs;
    if (this.#concludeIfOff(target, silence, heardMs)) return;
    const sets = this.#reports.trustedSets(target);
    this.#askedAtMs = this.#askedAtMs.filter((atMs) => nowMs - atMs < QUESTION_PERIOD_MS);
    if (sets.length === 0 || this.#askedAtMs.length >= MOST_QUESTIONS) return;
    this.#askedAtMs.push(nowMs);
    this.#reports.ask(target, sets, () => this.#concludeIfOff(target, silence, heardMs));
  }

  #concludeIfOff(target: string, silence: Silence, heardMs: number): boolean {
    this.#reports.wasAlive(target, heardMs);
    const off = this.#reports.sayingOff(target);
    if (off.length === 0) return false;
    if (this.#concluded === silence.heardAt) return true;
    this.#concluded = silence.heardAt;
    const devices = off.map(({ id }) => id);
    const forMs = Math.round(this.#context.now.monotonicMs - heardMs);
    this.#context.record({ kind: "no-power", node: target, forMs, devices });
    // A live node that was given up by mistake would fence back.
    const mayFenceBack = this.#context.options.bothSidesMayFence?.() ?? true;
    if (!mayFenceBack && !countsOnFullWait(this.#devices.configuration))
      this.#context.emit({ type: "known-dead", silence });
    return true;
  }

  #checkAfter(delayMs: number): void {
    this.#context.setTimer(TIMER, delayMs, () => this.#check(delayMs));
  }

  /** The regular check: a device that controls this member says "on". */
  #check(waitedMs: number): void {
    const [target, subject] = [this.#target, this.#subject];
    if (target === null) return;
    if (this.#fencingUnderWay()) return this.#checkAfter(RETRY_MS);
    const laterMs = Math.min(2 * waitedMs, CHECK_INTERVAL_MS);
    // It stays at that if the meta-data of an agent is still on its way, or no device can be asked now.
    this.#checkAfter(laterMs);
    let nextMs = CHECK_INTERVAL_MS;
    this.#reports.ask(target, this.#reports.sets(target), (device, work) => {
      if (subject !== this.#subject) return;
      if (work.withdrawn === true) nextMs = RETRY_MS;
      else if (work.ok) this.#offCounts.delete(device.id);
      else if (saysOff(work)) this.#countOff(device, target);
      else nextMs = Math.min(nextMs, Math.max(FAILED_RETRY_MS, laterMs));
      this.#checkAfter(nextMs);
    });
  }

  /** The device loses its trust at once, but only a second "off" is logged: the member may have just died. */
  #countOff({ id }: FenceDevice, target: string): void {
    const count = (this.#offCounts.get(id) ?? 0) + 1;
    this.#offCounts.set(id, count);
    this.#reports.wasAlive(target, Infinity);
    if (count !== 2) return;
    this.#context.log(
      "warning",
      `Fence device ${id} says that ${target} has no power, although ${target} is ` +
        "running: check that the device's address, plug and pcmk_host_map are those of that node",
    );
  }
}
