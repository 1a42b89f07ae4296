import { type FenceConfiguration, usableDevices } from "./configuration.ts";
import type { Context } from "./context.ts";
import {
  type HostCheck,
  hasHost,
  hostCheck,
  inStaticList,
  parseHostList,
  portOf,
  runsOnTarget,
  supports,
} from "./device-parameters.ts";
import { type DeviceQueue, saysOff, type Work } from "./device-queue.ts";
import { because } from "./reason-text.ts";
import type { FenceAction, FenceDevice, Fencing } from "./types.ts";

/** How long what a device said of its ports is believed. */
const LIST_MS = 60_000;
/** The least time for the agent actions that find out what a device can fence. */
const ASK_MS = 20_000;
/** How long, and how often, the meta-data of an agent is waited for that decides on unfencing. */
const INFO_MS = 200;
const INFO_TRIES = 25;

interface Listed {
  ports: string[];
  atMs: number;
}

/** The devices that this node may use, and what they can fence. */
export class Devices {
  readonly #context: Context;
  readonly #queue: DeviceQueue;
  #configuration: FenceConfiguration = {
    enabled: false,
    devices: [],
    clusterDevices: [],
    levels: [],
    watchdog: null,
    nodeAttributes: new Map(),
  };
  /** Registered by a start on this node though the CIB does not have them here. */
  readonly #registered = new Map<string, FenceDevice>();
  readonly #verified = new Set<string>();
  readonly #lists = new Map<string, Listed>();
  /** Devices whose list never worked, and that nobody told to be asked for one. */
  readonly #unlistable = new Set<string>();

  constructor(context: Context, queue: DeviceQueue) {
    this.#context = context;
    this.#queue = queue;
  }

  get configuration(): FenceConfiguration {
    return this.#configuration;
  }

  configure(configuration: FenceConfiguration): void {
    for (const device of configuration.devices) {
      // Asked now, the agent's meta-data is there when it is needed.
      this.#context.options.agentInfo(device.agent);
      const old = this.get(device.id);
      if (old !== undefined && !sameDevice(old, device)) {
        this.#forget(device.id);
      }
    }
    this.#configuration = configuration;
  }

  register(device: FenceDevice): void {
    this.#registered.set(device.id, device);
    // The agent may have been upgraded since the last start.
    this.#context.options.agentInfo(device.agent, true);
  }

  remove(id: string): void {
    this.#registered.delete(id);
    this.#forget(id);
  }

  #forget(id: string): void {
    this.#verified.delete(id);
    this.#lists.delete(id);
    this.#unlistable.delete(id);
  }

  #check(device: FenceDevice): HostCheck {
    const check = hostCheck(device, this.#context.options.agentInfo(device.agent));
    // The list may have been tried before the agent had said that it has none.
    return check === "dynamic-list" && this.#unlistable.has(device.id) ? "status" : check;
  }

  /** What the CIB says of a device goes before what a start said of it. */
  get(id: string): FenceDevice | undefined {
    return this.all().find((device) => device.id === id) ?? this.#registered.get(id);
  }

  /** None that is disabled or deleted: after a refresh, no stop ends its registration. */
  all(): FenceDevice[] {
    return usableDevices(this.#configuration, (id) => this.#registered.has(id));
  }

  isVerified(id: string): boolean {
    return this.#verified.has(id);
  }

  /** A monitor succeeded or failed here. */
  verify(id: string, works: boolean): void {
    if (works) this.#verified.add(id);
    else this.#verified.delete(id);
  }

  /** Devices that can fence a target, as far as that is known without asking any. */
  known(target: string): FenceDevice[] {
    return this.all().filter((device) => this.#knownFor(device, target) === true);
  }

  /** Finds the devices that can carry out a request; asks those that have to be asked. */
  find(request: Fencing, done: (devices: FenceDevice[]) => void, tries = INFO_TRIES): void {
    const { target, action } = request;
    // Whether a device has to unfence, and where, its agent alone says.
    if (action === "on" && tries > 0 && this.#unknownAgents()) {
      const timer = this.#context.newId("f:info:");
      this.#context.setTimer(timer, INFO_MS, () => this.find(request, done, tries - 1));
      return;
    }
    const able: FenceDevice[] = [];
    const candidates = this.all().filter((device) => this.#allowed(device, target, action));
    let open = candidates.length;
    if (open === 0) {
      done([]);
      return;
    }
    for (const device of candidates) {
      this.#canFence(device, request, (can) => {
        if (can) able.push(device);
        open -= 1;
        // In the order of the configuration, not of the answers.
        if (open === 0) done(candidates.filter((candidate) => able.includes(candidate)));
      });
    }
  }

  #unknownAgents(): boolean {
    return this.all().some(({ agent }) => this.#context.options.agentInfo(agent) === null);
  }

  #allowed(device: FenceDevice, target: string, action: FenceAction): boolean {
    const info = this.#context.options.agentInfo(device.agent);
    if (runsOnTarget(action, info) && target !== this.#context.self) return false;
    // Every agent has to know `off`, which stands in for a reboot too.
    return action !== "on" || supports(device, action, info);
  }

  /** Null when the device has to be asked. */
  #knownFor(device: FenceDevice, target: string): boolean | null {
    const check = this.#check(device);
    if (check === "none") return true;
    if (check === "static-list") return inStaticList(device, target);
    if (check === "status") return null;
    const listed = this.#lists.get(device.id);
    if (listed === undefined || this.#context.now.monotonicMs - listed.atMs > LIST_MS) return null;
    return hasHost(listed.ports, portOf(device, target));
  }

  #canFence(
    device: FenceDevice,
    { target, timeoutMs }: Fencing,
    done: (can: boolean) => void,
  ): void {
    const known = this.#knownFor(device, target);
    if (known !== null) {
      done(known);
      return;
    }
    const askMs = Math.max(ASK_MS, timeoutMs);
    if (this.#check(device) === "status") {
      // On or off, the device knows the target.
      this.#queue.perform(device, "status", target, askMs, (work) =>
        done(work.ok || saysOff(work)),
      );
      return;
    }
    this.#queue.perform(device, "list", null, askMs, (work) => {
      this.#listed(device, work);
      const listed = this.#lists.get(device.id);
      done(listed !== undefined && hasHost(listed.ports, portOf(device, target)));
    });
  }

  #listed(device: FenceDevice, work: Work): void {
    const { monotonicMs } = this.#context.now;
    if (work.ok) {
      this.#lists.set(device.id, { ports: parseHostList(work.output), atMs: monotonicMs });
      return;
    }
    const before = this.#lists.get(device.id);
    const kept = before === undefined ? "" : "; using its previous list";
    const why = because(work.reason);
    this.#context.log(
      "warning",
      `${device.id} could not list the nodes that it can fence${why}${kept}`,
    );
    if (before !== undefined || device.parameters["pcmk_host_check"] !== undefined) return;
    this.#context.log("notice", `Switching to pcmk_host_check='status' for ${device.id}`);
    this.#unlistable.add(device.id);
  }
}

function sameDevice(a: FenceDevice, b: FenceDevice): boolean {
  return a.agent === b.agent && JSON.stringify(a.parameters) === JSON.stringify(b.parameters);
}
