import { showsRunning } from "../../../../internal/engine/controller/mod.ts";
import { unpackStatus } from "../../../../internal/engine/scheduler/mod.ts";
import { localTime } from "../../../../internal/foundations/base/mod.ts";
import { historiesOf, lastOperation, statesOf } from "../../../../internal/foundations/cib/mod.ts";
import { Element } from "../../../../internal/foundations/xml/mod.ts";
import { hasLease, resetCause } from "../../../../internal/reports/forecast/mod.ts";
import type { SimulatedCluster } from "../cluster.ts";
import type { Machine } from "../machine.ts";
import { FORGETTING_MS } from "../parameter-watch.ts";
import { type Deed, KILLED } from "../world.ts";
import { timeZone } from "../zones.ts";

const LOOK_MS = 250;
/** An operation that takes longer can make a node late with its stops. */
const QUICK_MS = 1_000;
/** A node needs this long to hear that it has no quorum, to stop its quick services, and to look. */
const EMPTYING_MS = 4_000;
/** After a pause in which its clocks stood still, a node trusts its old lease and watchdog for less than this. */
const STOOD_STILL_MS = 40_000;
/** What a monitor answers when all is well, or nothing runs. */
const HONEST = [0, 7, 8];

/** A node that counts as fenced runs nothing, and is not starting anything. */
export function watchFencings(cluster: SimulatedCluster, fail: (text: string) => void): void {
  const { world } = cluster;
  const starts = new Map<string, Deed>();
  /** The stops that were made without quorum, with the node's count of quorums by then. Only its own probe may end its doubt. */
  const unbelieved = new Map<string, number>();
  world.listeners.push((deed) => {
    const key = `${deed.node}/${deed.resource}`;
    const machine = cluster.machines.find(({ name }) => name === deed.node);
    if (deed.action === "stop" && deed.rc === null && machine?.engine?.quorum?.quorate === false)
      unbelieved.set(key, machine.quorums);
    if (deed.action === "start" && deed.rc === null) starts.set(key, deed);
    else if (deed.action !== "meta-data") starts.delete(key);
  });
  /** The nodes that have stopped in order while another could not store that, was cut off from them, or was down since before the maintenance. */
  const forgotten = new Set<Machine>();
  /** For each node that has stopped, those that ran on another side of a split then. */
  const apart = new Map<Machine, Machine[]>();
  cluster.onLeft.push((left) => {
    const sideOf = ({ nodeId }: Machine): number => cluster.ring.view(nodeId).side;
    const others = cluster.machines.filter((other) => other !== left);
    const unreached = others.filter(
      (other) => other.engine !== null && sideOf(other) !== sideOf(left),
    );
    apart.set(left, unreached);
    const isCutOff = (other: Machine): boolean =>
      unreached.includes(other) ||
      (other.engine === null && apart.get(other)?.includes(left) === true);
    // A node that is itself cut off from the quorum has to leave its watchdog armed.
    const { quorate } = cluster.ring.view(left.nodeId);
    const wasDown = (other: Machine): boolean =>
      other.engine === null && knowsOfMaintenance(left) && !knowsOfMaintenance(other);
    const isMissed = others.some(
      (other) => other.disk.full || wasDown(other) || (quorate && isCutOff(other)),
    );
    forgotten[isMissed ? "add" : "delete"](left);
  });
  cluster.onEvent.push((event) => {
    if (event.kind !== "fencing-ended" || !event.succeeded) return;
    const machine = cluster.machines.find(({ name }) => name === event.node);
    if (machine === undefined) return;
    const { name, agents, engine, offMs, quorums } = machine;
    const lie = (what: string): true =>
      cluster.excuseGrave("an injected lie", `a fenced node ${what}`);
    if (world.undead.has(name)) return void lie("lives, but was said to be off");
    const starting = [...starts.values()]
      .filter(({ node, atMs }) => node === name && atMs > offMs && agents.size > 0)
      .map(({ resource }) => resource);
    const isBelieved = (id: string): boolean => unbelieved.get(`${name}/${id}`) !== quorums;
    const running = [
      ...[...world.activeOn(name), ...starting].filter(
        (id) =>
          !(
            world.deceived.has(id) &&
            isBelieved(id) &&
            lie("runs what a stop with quorum has left")
          ),
      ),
      ...world
        .leftoversOn(name)
        .filter(
          (id) =>
            !(engine === null && isBelieved(id) && lie("runs what a stop with quorum has left")),
        )
        .map((unit) => `a process of ${unit}`),
    ];
    const text = `${name} counts as fenced, and runs ${running.join(", ")}`;
    if (running.length > 0 && engine === null && forgotten.has(machine)) {
      cluster.knownLimits.push(`L18, a node has missed a stop in maintenance: ${text}`);
      world.undead.add(name);
    } else if (
      running.length > 0 &&
      cluster.queue.nowMs - machine.suspendedUntilMs < STOOD_STILL_MS
    ) {
      cluster.knownLimits.push(`L110, its clocks have stood still: ${text}`);
      world.undead.add(name);
    } else if (running.length > 0) fail(text);
    else for (const tell of cluster.onConfirmed) tell(name, "off");
  });
}

function knowsOfMaintenance({ disk }: Machine): boolean {
  const pairs = disk.read().cib.first("configuration")?.descendants("nvpair") ?? [];
  return pairs.some((pair) =>
    /^maintenance(-mode)?=(true|on)$/.test(`${pair.get("name")}=${pair.get("value")}`),
  );
}

/** The troubles of a machine that can cost it its reset. */
const OWN = {
  network: "the network loses packets",
  stalled: "its engine or its watcher stood still or died",
  ordered: "it was ordered to reset",
  leftover: "a stop has left a process",
  lie: "a stop has left its service running",
  operation: "one of its own operations was slow or has failed",
  look: "the probe of a service that it has run, or has no history of, was slow or has failed",
};
/** Those of a machine that it reaches. They count only if it had services to stop. */
const OTHERS = {
  stalled: "an engine or a scheduler on its side stood still, died or was slow",
  operation: "its stops waited for a slow or failed operation on its side",
};

/** A node is reset only where `muster check` has said so, or after a trouble that explains it. */
export class ResetWatch {
  readonly #cluster: SimulatedCluster;
  readonly #fail: (text: string) => void;
  /** When each machine last had each trouble. */
  readonly #troubledMs = new Map<string, number>();
  /** When each machine's engine last had quorum, or a ring that was not yet formed. */
  readonly #unawareMs = new Map<Machine, number>();
  /** When each machine's engine last had quorum in a ring that worked. */
  readonly #quorateMs = new Map<Machine, number>();
  /** The CIB that each machine had when it last knew of no loss of quorum. */
  readonly #cibs = new Map<Machine, Element>();
  /** The operations under way, by `NODE/LIFE/RESOURCE`. */
  readonly #underWay = new Map<string, Deed>();
  /** Where the last stop has failed, by the same key. */
  readonly #failed = new Set<string>();
  /** When a resource was last started or stopped, by the same key. */
  readonly #ranMs = new Map<string, number>();
  /** When each machine last ran anything. */
  readonly #servedMs = new Map<Machine, number>();

  constructor(cluster: SimulatedCluster, fail: (text: string) => void) {
    this.#cluster = cluster;
    this.#fail = fail;
  }

  watch(): void {
    const cluster = this.#cluster;
    cluster.onReset.push((machine) => this.#reset(machine));
    cluster.world.listeners.push((deed) => this.#deed(deed));
    const look = (): void => {
      this.#look();
      cluster.queue.after(LOOK_MS, look);
    };
    look();
  }

  #deed(deed: Deed): void {
    const { node, resource, action, rc, atMs } = deed;
    const machine = this.#cluster.machine(node);
    const key = `${node}/${machine.lives}/${resource}`;
    if (action === "meta-data") return;
    if (action !== "monitor" && action !== "notify") this.#ranMs.set(key, atMs);
    if (rc === null) return void this.#underWay.set(key, deed);
    this.#underWay.delete(key);
    const isGood = action === "monitor" ? HONEST.includes(rc) || rc === KILLED : rc === 0;
    if (!isGood) this.#troubledBy(deed);
    if (action === "stop" && !isGood) this.#failed.add(key);
    else if (action === "stop") this.#failed.delete(key);
  }

  #own<T extends [string, unknown]>({ name, lives }: Machine, entries: Iterable<T>): T[] {
    return [...entries].filter(([key]) => key.startsWith(`${name}/${lives}/`));
  }

  #look(): void {
    const { machines, queue, ring, world, watchdogMs } = this.#cluster;
    for (const machine of machines.filter(({ powered }) => powered)) {
      const { name, engine } = machine;
      this.#examine(machine);
      if (world.activeOn(name).length + world.diedOn(name).length > 0)
        this.#servedMs.set(machine, queue.nowMs);
      if (engine?.quorum?.quorate && engine.node.synced) this.#cibs.set(machine, engine.node.cib);
      if (engine?.quorum?.quorate !== false || ring.forming)
        this.#unawareMs.set(machine, queue.nowMs);
      const wasQuorateMs = this.#quorateMs.get(machine) ?? Infinity;
      if (engine?.quorum?.quorate && !ring.forming) this.#quorateMs.set(machine, queue.nowMs);
      // No lease and watchdog together are shorter than this. The node may have forgotten since the last look.
      if (queue.nowMs - wasQuorateMs > watchdogMs!) machine.outlivedResets += 1;
    }
  }

  #examine(machine: Machine): void {
    const { queue, ring, world } = this.#cluster;
    const { name, engine, diedMs, sbd } = machine;
    const isStalled = engine?.paused ?? diedMs !== null;
    const isSlow = machine.schedulerLagMs > 0 || queue.nowMs < machine.scheduledUntilMs;
    if (ring.rough) this.#note(machine, OWN.network);
    if (isStalled || isSlow || sbd!.stoodStill) this.#note(machine, OWN.stalled);
    if (isStalled || isSlow) this.#noteOnSide(machine, OTHERS.stalled);
    if (sbd!.report?.state === "fenced") this.#note(machine, OWN.ordered);
    if (world.leftoversOn(name).length > 0) this.#note(machine, OWN.leftover);
    if (world.activeOn(name).some((id) => world.deceived.has(id))) this.#note(machine, OWN.lie);
    for (const [, deed] of this.#own(machine, this.#underWay))
      if (queue.nowMs - deed.atMs > QUICK_MS) this.#troubledBy(deed);
    if (this.#own(machine, this.#failed.entries()).length === 0) return;
    this.#note(machine, OWN.operation);
    this.#noteOnSide(machine, OTHERS.operation);
  }

  #troubledBy({ node, resource, isLook, atMs }: Deed): void {
    const machine = this.#cluster.machine(node);
    if (!isLook) {
      this.#note(machine, OWN.operation);
      return this.#noteOnSide(machine, OTHERS.operation);
    }
    const ranMs = this.#ranMs.get(`${node}/${machine.lives}/${resource}`) ?? -Infinity;
    const history = statesOf(this.#cibs.get(machine) ?? new Element("cib"), node).flatMap((state) =>
      historiesOf(state, resource),
    );
    const isKnown = history.some(
      (each) => lastOperation(each) !== undefined && !showsRunning(each),
    );
    if (
      !isKnown ||
      ranMs >= this.#unawareMs.get(machine)! ||
      machine.forgotMs > atMs - FORGETTING_MS
    )
      this.#note(machine, OWN.look);
  }

  #note({ name }: Machine, trouble: string): void {
    this.#troubledMs.set(`${name} ${trouble}`, this.#cluster.queue.nowMs);
  }

  #noteOnSide(machine: Machine, trouble: string): void {
    const { machines, ring } = this.#cluster;
    for (const other of machines)
      if (other !== machine && ring.reaches(machine.nodeId, other.nodeId))
        this.#note(other, trouble);
  }

  #isAnnounced({ name, clockMs }: Machine, cib: Element): boolean {
    const now = localTime(clockMs, timeZone(this.#cluster.zone));
    const working = unpackStatus(cib, { ...now, rules: "muster" });
    const node = working.nodesByName.get(name);
    return node !== undefined && (!hasLease(node) || resetCause(working, node) !== null);
  }

  #reset(machine: Machine): void {
    this.#look();
    const excuse = this.#excuse(machine);
    const cause = Object.values(OWN).includes(excuse ?? "") ? "a node that is not healthy" : "L111";
    if (excuse !== undefined)
      return void this.#cluster.excuseGrave(cause, `a reset, since ${excuse}`);
    this.#fail(
      `${machine.name} was reset, although it was healthy and nothing had warned of that: ${machine.sbd!.report?.doubt}`,
    );
  }

  #excuse(machine: Machine): string | undefined {
    const { queue, watchdogMs } = this.#cluster;
    const lastFedMs = queue.nowMs - machine.watchdogFactor * watchdogMs!;
    const hadServices = (this.#servedMs.get(machine) ?? -Infinity) > lastFedMs - LOOK_MS;
    // The administrator may have changed something since the loss.
    const cibs = [this.#cibs.get(machine), machine.node?.cib];
    if (cibs.some((cib) => cib && this.#isAnnounced(machine, cib)))
      return "muster check has said so";
    const trouble = [...Object.values(OWN), ...(hadServices ? Object.values(OTHERS) : [])].find(
      (each) =>
        (this.#troubledMs.get(`${machine.name} ${each}`) ?? -Infinity) > lastFedMs - LOOK_MS,
    );
    const wasLate = this.#unawareMs.get(machine)! > lastFedMs + watchdogMs! - EMPTYING_MS;
    return trouble ?? (wasLate && hadServices ? "its ring did not form" : undefined);
  }
}
