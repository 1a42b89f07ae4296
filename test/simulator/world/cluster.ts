import type {
  CibCall,
  LocalAnswer,
  LocalCommand,
  LocalReply,
  LocalRequest,
} from "../../../internal/engine/node/mod.ts";
import { IDLE_NOTE } from "../../../internal/engine/node/mod.ts";
import type { ClusterEvent } from "../../../internal/foundations/events/mod.ts";
import type { Element } from "../../../internal/foundations/xml/mod.ts";
import { answersFor } from "./address-watch.ts";
import { Devices } from "./devices.ts";
import { EventQueue } from "./event-queue.ts";
import { Machine, type MachineContext } from "./machine.ts";
import { POWER_AGENT, PowerStatus } from "./power-status.ts";
import { QuorumDevices } from "./qdevice/devices.ts";
import { SeededRandom } from "./random.ts";
import { type Ring, SimulatedRing } from "./ring.ts";
import { SBD_TIMEOUTS, SbdSite, SimulatedWatcher } from "./sbd.ts";
import { TotemRing } from "./totem-ring.ts";
import { setUpAsInit, type Watchdogs } from "./watchdogs/init.ts";
import { World } from "./world.ts";
import { ZONES, type Zone } from "./zones.ts";

export const FENCE_MS = 500;

/**
 * What fencing devices do: their work; nothing, and say so; nothing, and say that they did; their
 * work on the wrong node; or they never end.
 */
export type FencingMode = "works" | "fails" | "lies" | "wrong" | "hangs";

/** How long the order to end takes to reach a ring. */
const EXPEL_MS = 10;

export interface ClusterOptions {
  nodes: number;
  seed: number;
  /** A fenced machine is powered on again after this long; null: never. */
  rebootMs: number | null;
  /** What every node finds on its disk at first, as XML text; absent: an empty CIB. */
  cib?: string;
  /** One of two nodes has quorum, as with two_node in corosync.conf. */
  twoNode?: boolean;
  /** The algorithm of a quorum device for two nodes. It needs `packets`. */
  qdevice?: string | undefined;
  /** Who wins an even split: `lowest`, `highest` or a node id. It needs `packets`. */
  tieBreaker?: string | undefined;
  /** The ring as it ships, packet by packet, instead of a model of what its users see. */
  packets?: boolean;
  /** Timeout of each machine's watchdog device; absent: they have none. */
  watchdogMs?: number | null;
  /** The machines run SBD on so many shared disks, and are fenced through them. */
  disks?: number;
  /** The cluster of `muster init`, with such watchdogs. It needs `packets` and `watchdogMs`. */
  init?: Watchdogs | undefined;
  /** Its option `--pause`. */
  pauseS?: number | undefined;
  /** The fence agents are known to switch power, so silent members are asked about. */
  powerCheck?: boolean;
  /** The time zone of all machines, a name of {@link ZONES}; absent: UTC. */
  zone?: string;
}

/** A whole cluster in one thread, from one seed, in simulated time. */
export class SimulatedCluster {
  readonly queue: EventQueue;
  readonly zone: Zone;
  readonly random: SeededRandom;
  readonly devices = new Devices(this);
  readonly powerStatus: PowerStatus | null;
  readonly world = new World((what) => this.excuseGrave("an injected lie", what));
  readonly ring: Ring;
  readonly quorumDevices: QuorumDevices | null = null;
  readonly machines: Machine[];
  readonly sbd: SbdSite | null;
  readonly log: string[] = [];
  readonly fenced: { atMs: number; target: string; by: string; action: string }[] = [];
  /** How often any node's scheduler has run. */
  schedulerRuns = 0;
  /** When one last did: in truth, and by the wall clock of its machine. */
  lastDecision = { atMs: 0, clockMs: 0 };
  /** How often an agent has written an attribute during a probe. A node repeats its probe for an hour after a failure. */
  writingProbes = 0;
  fencing: FencingMode = "works";
  /** How long a fencing device takes. */
  fencingMs = FENCE_MS;
  /** Told when a device says that it fenced a node, whatever it did. */
  readonly onConfirmed: ((target: string, action: string) => void)[] = [];
  /** Told when a fencing device has done its work. */
  readonly onFenced: ((target: string, by: string, action: string) => void)[] = [];
  /** What went wrong for a cause that the manual lists among the known limits. */
  readonly knownLimits: string[] = [];
  /** How often the checkers have let something pass, by their reason. */
  readonly excuses = new Map<string, number>();
  /** Told of each line of the log. */
  readonly onNote: ((who: string, text: string) => void)[] = [];
  /** Told of each event that an engine records. */
  readonly onEvent: ((event: ClusterEvent) => void)[] = [];
  /** Told of each input of a scheduler. */
  readonly onScheduled: ((cib: Element) => void)[] = [];
  /** A node was told to go on without the others, so that a minority can have quorum until all have met again. */
  hasGoneAlone = false;
  /** Other nodes have run beside it (L140). Nothing that follows can be judged. */
  hasTwoSides = false;
  /** How many faults have been injected. */
  faultsStruck = 0;
  /** Told before a watchdog resets its machine. */
  readonly onReset: ((machine: Machine) => void)[] = [];
  /** Told when an engine has ended for good, as one does that hears of its own fencing. */
  readonly onGaveUp: ((machine: Machine) => void)[] = [];
  /** Told when an engine left in order: it says that all its services are stopped. */
  readonly onLeft: ((machine: Machine) => void)[] = [];
  /** Told when somebody has the failures of a resource on a node forgotten. */
  onCleanup: ((resource: string, node: string) => void) | null = null;
  /** Carries what engines send to remote nodes, where there are any. */
  onRemote: MachineContext["remote"] | null = null;
  #options: ClusterOptions;

  constructor(options: ClusterOptions) {
    this.#options = options;
    const random = new SeededRandom(options.seed);
    this.random = random;
    this.zone = ZONES[options.zone ?? "UTC"]!;
    this.queue = new EventQueue(this.zone.startMs);
    const nodes = Array.from({ length: options.nodes }, (_, index) => ({
      nodeId: index + 1,
      name: `node${index + 1}`,
    }));
    const broke = (nodeId: number, error: unknown): void =>
      this.#defect(`ring of node${nodeId}`, error);
    this.ring =
      options.packets === true
        ? new TotemRing(this.queue, random, nodes, "simulated", this.twoNode, broke)
        : new SimulatedRing(this.queue, random, nodes, "simulated", this.twoNode);
    if (this.ring instanceof TotemRing) {
      this.ring.files.plan.tieBreaker = options.tieBreaker;
      this.ring.onKnownLimit = (text) => this.knownLimits.push(text);
    }
    if (options.qdevice !== undefined) {
      if (!(this.ring instanceof TotemRing)) throw new Error("a quorum device needs 'packets'");
      this.quorumDevices = new QuorumDevices(this.queue, random, (...line) => this.note(...line));
      this.quorumDevices.isIdle = (nodeId) => this.machines[nodeId - 1]!.journal.has(IDLE_NOTE);
      this.ring.useQuorumDevice(this.quorumDevices, options.qdevice);
    }
    this.powerStatus = options.powerCheck === true ? new PowerStatus(this) : null;
    if (this.ring instanceof SimulatedRing) this.ring.reportsSilence = this.powerStatus !== null;
    const context = this.#context(nodes);
    this.machines = nodes.map(
      ({ nodeId, name }) => new Machine(nodeId, name, context, options.cib),
    );
    this.sbd = options.disks === undefined ? null : new SbdSite(this, options.disks);
    if (this.sbd !== null || options.init !== undefined)
      for (const each of this.machines) each.sbd = new SimulatedWatcher(this, each);
    if (options.init !== undefined) setUpAsInit(this, options.init, options.pauseS);
  }

  #context(nodes: MachineContext["nodes"]): MachineContext {
    const { queue, random, ring, world, zone, watchdogMs } = this;
    return {
      queue,
      random,
      ring,
      world,
      zone,
      watchdogMs,
      nodes,
      fenceAgent: this.powerStatus && POWER_AGENT,
      expel: (nodeId) => this.queue.after(EXPEL_MS, () => this.machines[nodeId - 1]?.stopRing()),
      reset: (machine) => this.#reset(machine),
      left: (machine) => {
        for (const listener of this.onLeft) listener(machine);
      },
      remote: (machine, effect) => this.onRemote?.(machine, effect),
      gaveUp: (machine) => {
        for (const tell of this.onGaveUp) tell(machine);
      },
      defect: (machine, error) => this.#defect(`engine of ${machine.name}`, error),
      scheduled: ({ clockMs }, cib) => {
        for (const tell of this.onScheduled) tell(cib);
        this.schedulerRuns += 1;
        this.lastDecision = { atMs: queue.nowMs, clockMs };
      },
      isAnswered: (resource) =>
        world.clients.hasProxyArp || this.machines.some((each) => answersFor(this, each, resource)),
      log: (who, kind, text) => this.note(who, kind, text),
      recorded: (event) => {
        for (const tell of this.onEvent) tell(event);
      },
      fence: (by, run, done) => this.devices.run(by, run, done),
    };
  }

  get watchdogMs(): number | null {
    if (this.#options.disks !== undefined) return 1000 * SBD_TIMEOUTS.watchdog;
    return this.#options.watchdogMs ?? null;
  }

  /** Its only fencing is by watchdogs with leases. */
  get isOfInit(): boolean {
    return this.#options.init !== undefined;
  }

  machine(name: string): Machine {
    const found = this.machines.find((machine) => machine.name === name);
    if (found === undefined) throw new Error(`no machine ${name}`);
    return found;
  }

  /** One of two nodes has quorum. */
  get twoNode(): boolean {
    return this.#options.twoNode === true || this.#options.qdevice !== undefined;
  }

  /** Half of the nodes can have quorum. */
  get breaksTies(): boolean {
    return this.twoNode || this.#options.tieBreaker !== undefined;
  }

  /** Milliseconds since the simulation began. */
  get elapsedMs(): number {
    return this.queue.nowMs - this.zone.startMs;
  }

  /** One line of the log: simulated second, who, what kind, and the text. */
  note(who: string, kind: string, text: string): void {
    if (kind === "fault") this.faultsStruck += 1;
    const at = (this.elapsedMs / 1000).toFixed(3).padStart(9);
    this.log.push(`${at} ${who.padEnd(7)} ${kind.padEnd(7)} ${text}`);
    for (const tell of this.onNote) tell(who, text);
  }

  /** From now on, the log has the agents' operations and the devices' fencings. */
  noteDeeds(): void {
    this.world.listeners.push(({ node, resource, action, rc }) => {
      const well = action === "monitor" && (rc === 0 || rc === 8);
      if (rc === null || action === "meta-data" || well) return;
      this.note(node, "agent", `${action} ${resource} rc=${rc}`);
    });
    this.onFenced.push((target, by, action) =>
      this.note(by, "device", `fenced ${target} (${action})`),
    );
  }

  powerOn(): void {
    for (const machine of this.machines) machine.powerOn();
  }

  run(ms: number): void {
    this.queue.runUntil(this.queue.nowMs + ms);
  }

  /** Runs until the condition holds; false when it does not within `limitMs`. */
  runUntil(condition: () => boolean, limitMs: number, stepMs = 20): boolean {
    for (let passed = 0; passed < limitMs; passed += stepMs) {
      if (condition()) return true;
      this.run(stepMs);
    }
    return condition();
  }

  /** Asks a node; runs until it answers. */
  call<K extends LocalCommand>(node: string, command: K, body: LocalRequest<K>): LocalReply<K> {
    const answers: LocalAnswer[] = [];
    this.machine(node).request(command, body, (answer) => answers.push(answer));
    this.runUntil(() => answers.length > 0, 120_000, 5);
    const [answer] = answers;
    if (answer === undefined) throw new Error(`${node} does not answer ${command}`);
    if (!answer.ok) throw new Error(`${command} on ${node}: ${answer.error.message}`);
    return answer.value as LocalReply<K>;
  }

  cib(node: string, call: CibCall): LocalReply<"cib"> {
    return this.call(node, "cib", call);
  }

  /** Nothing is left to do, and all engines agree on who is DC. */
  settled(): boolean {
    const nodes = this.machines.flatMap((machine) => (machine.node === null ? [] : [machine.node]));
    const dc = nodes[0]?.dcName;
    return nodes.every((node) => node.dcName === dc) && nodes.some((n) => n.dcState === "S_IDLE");
  }

  #defect(where: string, error: unknown): void {
    const text = error instanceof Error ? (error.stack ?? error.message) : String(error);
    this.wrong(`${where}: ${text}`);
  }

  /** Something happened that must not, seen by somebody else than the checkers. */
  wrong(text: string): void {
    this.world.violations.push(`${(this.elapsedMs / 1000).toFixed(3)} ${text}`);
    this.note("-", "WRONG", text);
  }

  /** A check of the first class lets something pass. Nothing but these causes can excuse that. */
  excuseGrave(
    cause: "an injected lie" | "a node that is not healthy" | `L${number}`,
    what: string,
  ): true {
    return this.excuse(`first class, ${cause}: ${what}`);
  }

  /** A lesser check lets something pass that it would otherwise report. */
  excuse(reason: string): true {
    this.excuses.set(reason, (this.excuses.get(reason) ?? 0) + 1);
    return true;
  }

  /** A machine's own watchdog resets it. */
  #reset(machine: Machine): void {
    this.note(machine.name, "watchdog", "was not fed: reset");
    for (const tell of this.onReset) tell(machine);
    machine.powerOff();
    this.bootLater(machine);
  }

  /** A pill was judged when it was ordered. */
  resetBySbd(machine: Machine, byPill: boolean): void {
    if (!byPill) return this.#reset(machine);
    machine.powerOff();
    this.bootLater(machine);
  }

  /** A machine that was fenced or reset comes back, if such do. */
  bootLater(machine: Machine): void {
    const { rebootMs } = this.#options;
    if (rebootMs !== null) this.queue.after(rebootMs, () => machine.powerOn());
  }
}
