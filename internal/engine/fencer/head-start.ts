import { parseDurationMs } from "../../foundations/base/mod.ts";
import { isSbdAgent } from "../sbd/mod.ts";
import { type FenceConfiguration, levelsFor } from "./configuration.ts";
import type { Context } from "./context.ts";
import { actionTimeoutMs, delays, hostCheck, inStaticList } from "./device-parameters.ts";
import { type DeviceQueue, saysOff, type Work } from "./device-queue.ts";
import type { Devices } from "./devices.ts";
import { Durations } from "./durations.ts";
import type { PowerReports } from "./power-reports.ts";
import type { FenceDevice, FenceRecord, FenceRequest, Split } from "./types.ts";

/** What fence agents allow a change of power by default. */
const SHORTEST_MS = 20_000;
/** Time to write a poison pill, and for the watcher to read it. */
const PILL_MS = 3_000;
const LONGEST_MS = 120_000;
/** The two sides do not notice a split at the same moment. */
const SKEW_MS = 5_000;
/** Fencing is several exchanges with a device, where a monitor is one. */
export const EXCHANGES = 3;
/** A fencing may take longer than the last one did. */
const MARGIN = 1.5;
const ASK_AGAIN_MS = 3_000;
/** One for each side, and one more for each that runs no services. */
const TURNS = 4;

interface Wait {
  id: string;
  request: FenceRequest;
  turns: number;
  sinceMs: number;
}

/**
 * Holds back the fencing of a node that may be fencing this one, for longer than a device takes, so
 * that one of the two survives. A node that has no power fences nobody and is not waited for.
 */
export class HeadStart {
  readonly durations = new Durations();
  readonly #context: Context;
  readonly #queue: DeviceQueue;
  readonly #devices: Devices;
  readonly #reports: PowerReports;
  readonly #fence: (request: FenceRequest) => void;
  readonly #waits = new Set<Wait>();

  constructor(
    context: Context,
    queue: DeviceQueue,
    devices: Devices,
    reports: PowerReports,
    fence: (request: FenceRequest) => void,
  ) {
    this.#context = context;
    this.#queue = queue;
    this.#devices = devices;
    this.#reports = reports;
    this.#fence = fence;
  }

  grant(request: FenceRequest, split: Split): void {
    const { target, action } = request;
    const { configuration } = this.#devices;
    const nodes = [this.#context.self, target];
    const lengthMs = this.#lengthMs(target);
    const { turns, lateMs } = nextTurn(split, lengthMs, this.#deviceMs(target));
    const leftMs = turns * lengthMs - lateMs;
    const noDevices = configuration.clusterDevices.length === 0;
    if (leftMs <= 0 || noDevices || delaysDiffer(configuration, nodes)) {
      this.#fence(request);
      return;
    }
    const wait = {
      id: this.#context.newId("f:head-start:"),
      request,
      turns,
      sinceMs: this.#context.now.monotonicMs - lateMs,
    };
    this.#waits.add(wait);
    this.#context.log(
      "notice",
      `No fencing delay decides which node survives this split, so ${target} may fence first: this node waits ` +
        `${Math.round(leftMs / 1000)}s before it fences (${action}) ${target}, or less if that node is found to be powered off`,
    );
    this.#waitOn(wait);
    this.#askPower(wait);
    this.#measureUntrusted(wait);
  }

  /** A device that is slow today lengthens the wait. The questions about power measure the trusted ones. */
  #measureUntrusted({ id, request: { target } }: Wait): void {
    const trusted = this.#reports.trustedSets(target).flat();
    for (const device of devicesOf(this.#devices.all(), target)) {
      if (!trusted.includes(device))
        this.#queue.perform(device, "monitor", null, SHORTEST_MS, () => undefined, id);
    }
  }

  /** The requests that waited for this node; they are not carried out. */
  callOff(target: string): FenceRequest[] {
    const waits = [...this.#waits].filter(({ request }) => request.target === target);
    for (const wait of waits) this.#end(wait);
    return waits.map(({ request }) => request);
  }

  /** Learns from a fencing that has succeeded. */
  measure(pending: FenceRecord): void {
    const tookMs = this.durations.succeed(pending, this.#context.now.monotonicMs);
    const { configuration } = this.#devices;
    const devices = configuration.clusterDevices;
    const coveredMs = Math.max(SHORTEST_MS - SKEW_MS, ...devices.map(declaredMs));
    if (devices.length === 0 || tookMs <= coveredMs || onlyPills(configuration)) return;
    if (delaysDiffer(configuration, [this.#context.self, pending.target])) return;
    this.#context.log(
      "warning",
      `Fencing ${pending.target} took ${Math.round(tookMs / 1000)}s. If both sides of a split ` +
        "can fence, set the device's pcmk_reboot_timeout higher than that, so that one side waits for the other's fencing to finish",
    );
  }

  #lengthMs(target: string): number {
    return turnMs(this.#devices.configuration, this.#deviceMs(target));
  }

  /** How long a fencing may take, as far as that is declared or measured. */
  #deviceMs(target: string): number {
    if (onlyPills(this.#devices.configuration)) return EXCHANGES * this.#queue.slowestMs;
    const measuredMs = Math.max(this.durations.of(this.#context.self), this.durations.of(target));
    const declared = this.#devices.configuration.clusterDevices.map(declaredMs);
    return Math.max(EXCHANGES * this.#queue.slowestMs, MARGIN * measuredMs, ...declared);
  }

  /** The length is taken anew at its end: the device may have shown itself slower meanwhile. */
  #waitOn(wait: Wait): void {
    const endMs = wait.sinceMs + wait.turns * this.#lengthMs(wait.request.target);
    const leftMs = Math.round(endMs - this.#context.now.monotonicMs);
    if (leftMs > 0) this.#context.setTimer(wait.id, leftMs, () => this.#waitOn(wait));
    else if (this.#end(wait)) this.#fence(wait.request);
  }

  #askPower(wait: Wait): void {
    const { target } = wait.request;
    const sets = this.#reports.trustedSets(target);
    if (sets.length === 0 || !this.#waits.has(wait)) return;
    this.#context.setTimer(`${wait.id}:ask`, ASK_AGAIN_MS, () => this.#askPower(wait));
    const answered = ({ id }: FenceDevice, work: Work): void => {
      const isOff = saysOff(work) && this.#reports.sayingOff(target).some((each) => each.id === id);
      if (isOff && this.#end(wait)) this.#fence(wait.request);
    };
    this.#reports.ask(target, sets, answered, true);
  }

  #end(wait: Wait): boolean {
    this.#context.clearTimer(wait.id);
    this.#context.clearTimer(`${wait.id}:ask`);
    this.#queue.withdraw(wait.id);
    return this.#waits.delete(wait);
  }
}

/** How long one side of a split waits for the other. `measuredMs` is what a fencing is known to take. */
export function turnMs(configuration: FenceConfiguration, measuredMs = 0): number {
  if (onlyPills(configuration))
    return Math.min(LONGEST_MS, Math.max(PILL_MS, measuredMs) + SKEW_MS);
  const deviceMs = Math.max(measuredMs, ...configuration.clusterDevices.map(declaredMs));
  return Math.min(LONGEST_MS, Math.max(SHORTEST_MS, deviceMs + SKEW_MS));
}

/** A poison pill takes effect once it is read. Its sender's wait and the device's timeouts do not count. */
function onlyPills({ clusterDevices }: FenceConfiguration): boolean {
  return clusterDevices.length > 0 && clusterDevices.every(({ agent }) => isSbdAgent(agent));
}

/** The sides have every other turn. One that is late would fence within the other's: it takes its next. */
function nextTurn({ turns, lateMs }: Split, lengthMs: number, deviceMs: number): Split {
  const late = lateMs / lengthMs;
  // The device has to be done when the turn ends.
  const spare = Math.min(0.5, Math.max(SKEW_MS, lengthMs - deviceMs) / lengthMs);
  if (late <= spare || late >= TURNS) return { turns, lateMs: 0 };
  const missed = Math.max(0, Math.ceil((late - turns - spare) / 2));
  return { turns: turns + 2 * missed, lateMs };
}

/** The administrator has chosen who goes first, or left it to chance. */
export function delaysDiffer(configuration: FenceConfiguration, nodes: string[]): boolean {
  if (nodes.some((node) => beginsAtRandom(configuration, node))) return true;
  const devices = configuration.clusterDevices;
  const byNode = nodes.map((node) =>
    devicesOf(devices, node).map((device) => delayRange(device, node)),
  );
  if (new Set(byNode.flat(2)).size <= 1) return false;
  const patterns = new Set(byNode.map((ranges) => ranges.map(String).sort().join()));
  // A device without a list may be that of one node alone.
  return patterns.size > 1 || !devices.every(listed);
}

/** How long the devices that are tried first wait before they fence a node, on average. */
export function meanDelayMs(configuration: FenceConfiguration, node: string): number {
  const [first] = levelsFor(configuration, node);
  const ends = devicesOf(configuration.clusterDevices, node)
    .filter(({ id }) => first?.devices.includes(id) ?? true)
    .flatMap((device) => delayRange(device, node));
  return ends.reduce((sum, ms) => sum + ms / ends.length, 0);
}

/** A random delay of a device that is only a backup parts nobody. */
function beginsAtRandom(configuration: FenceConfiguration, node: string): boolean {
  const devices = devicesOf(configuration.clusterDevices, node);
  const random = devices.filter((device) => {
    const [leastMs, mostMs] = delayRange(device, node);
    return leastMs < mostMs;
  });
  const [first] = levelsFor(configuration, node);
  if (first !== undefined) return random.some(({ id }) => first.devices.includes(id));
  return random.length > 0 && random.length === devices.length;
}

/** The devices that can fence a node, or that have to be asked whether they can. */
export function devicesOf(devices: FenceDevice[], node: string): FenceDevice[] {
  return devices.filter((device) => !listed(device) || inStaticList(device, node));
}

function listed(device: FenceDevice): boolean {
  return hostCheck(device, null) === "static-list";
}

/** The least and the most that a device and its agent wait before they fence a node. */
export function delayRange(device: FenceDevice, node: string): [number, number] {
  const { baseMs, maxMs } = delays(device, node);
  const agentMs = parameterMs(device, "delay");
  return [baseMs + agentMs, maxMs + agentMs];
}

/** How long a device's configuration says that it may take; 0 when it does not say. */
function declaredMs(device: FenceDevice): number {
  const agentMs = parameterMs(device, "delay") + parameterMs(device, "power_timeout");
  return Math.max(agentMs, actionTimeoutMs(device, "reboot", 0), actionTimeoutMs(device, "off", 0));
}

function parameterMs(device: FenceDevice, name: string): number {
  return parseDurationMs(device.parameters[name] ?? "") ?? 0;
}
