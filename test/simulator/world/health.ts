import type { SimulatedCluster } from "./cluster.ts";
import type { Machine } from "./machine.ts";
import { type Deed, KILLED, NOT_STARTED } from "./world.ts";

/** An engine that died and is started again within this costs its node nothing. */
const RESPAWN_MS = 4_000;
/** An engine may stand still for so long: no operation's result is overdue by then. */
const STANDSTILL_MS = 60_000;
/** A ring that was disturbed has formed anew after so many token timeouts. */
const FORMING_TOKENS = 3;
/** What ailed a node is no reason any more when the cluster has been at rest with it for so long. */
const FORGIVEN_MS = 5_000;

/** What is remembered of one machine; times are those of the queue. */
interface Chart {
  machine: Machine;
  lives: number;
  /** Something ailed it, and the cluster may not have dealt with that yet. */
  suspect: boolean;
  /** Since when nothing has ailed it and the cluster has been at rest. */
  wellSinceMs: number;
  /** Resources whose stop failed in this life. */
  unstopped: Set<string>;
  /** How many machines it reached at the last look, itself included. */
  reach: number;
}

/**
 * Which machines are healthy, by what really happened to them and never by what an engine says of them.
 * There is reason to fence one that lost power; that was out of the majority's reach for longer than
 * the token; whose engine stayed away or stood still for long; on which a stop ran and failed; or of
 * which an administrator said so, or a power device (power-status.ts). A slow disk, a queue, a clock, an engine that is not started yet
 * are none.
 */
export class Health {
  readonly #cluster: SimulatedCluster;
  readonly #charts: Chart[];
  /** When the present spell of changes in who reaches whom began, and its last change. */
  #spell = { fromMs: 0, lastMs: 0 };
  #lookedMs = 0;

  constructor(cluster: SimulatedCluster) {
    this.#cluster = cluster;
    this.#charts = cluster.machines.map((machine) => ({
      machine,
      lives: 0,
      suspect: false,
      wellSinceMs: 0,
      reach: 0,
      unstopped: new Set<string>(),
    }));
    cluster.world.listeners.push((deed) => this.#deed(deed));
  }

  healthy(name: string): boolean {
    this.#examine();
    const { machine, suspect } = this.#chart(name);
    return machine.powered && !suspect;
  }

  /** To be called after every event. */
  check(): void {
    if (this.#cluster.queue.nowMs - this.#lookedMs >= 1) this.#examine();
  }

  #examine(): void {
    const { queue, machines, devices } = this.#cluster;
    this.#lookedMs = queue.nowMs;
    for (const chart of this.#charts) this.#measureReach(chart);
    // Status is kept in memory only: a power cut leaves nobody who could hold anything against a node.
    const dark = machines.every((machine) => !machine.powered) && devices.underWay.size === 0;
    for (const chart of this.#charts) {
      const ails = this.#lostPower(chart) || this.#ails(chart);
      chart.suspect = !dark && (chart.suspect || ails);
      if (!chart.suspect) continue;
      if (ails || !this.#atRestWith(chart.machine)) chart.wellSinceMs = Number.POSITIVE_INFINITY;
      else chart.wellSinceMs = Math.min(chart.wellSinceMs, queue.nowMs);
      if (queue.nowMs - chart.wellSinceMs > FORGIVEN_MS) chart.suspect = false;
    }
  }

  #atRestWith({ node, nodeId }: Machine): boolean {
    const cluster = this.#cluster;
    const member = node?.synced === true && cluster.ring.view(nodeId).quorate;
    return member && cluster.devices.underWay.size === 0 && cluster.settled();
  }

  #measureReach(chart: Chart): void {
    const { ring, machines, queue } = this.#cluster;
    const reach = machines.reduce(
      (sum, other) => sum + Number(ring.reaches(chart.machine.nodeId, other.nodeId)),
      0,
    );
    if (reach === chart.reach) return;
    chart.reach = reach;
    if (!this.#forming()) this.#spell.fromMs = queue.nowMs;
    this.#spell.lastMs = queue.nowMs;
  }

  #forming(): boolean {
    const { ring, queue } = this.#cluster;
    return queue.nowMs - this.#spell.lastMs < FORMING_TOKENS * ring.tokenMs;
  }

  #lostPower(chart: Chart): boolean {
    if (chart.lives === chart.machine.lives) return false;
    chart.lives = chart.machine.lives;
    chart.unstopped.clear();
    return true;
  }

  #ails(chart: Chart): boolean {
    const { world, ring } = this.#cluster;
    const { machine } = chart;
    if (chart.unstopped.size > 0 || ring.rough) return true;
    if (world.undead.has(machine.name) || world.condemned.has(machine.name)) return true;
    if (this.#cluster.powerStatus?.takeMisreport(machine.name)) return true;
    if (this.#cluster.sbd?.lacksDisks(machine.name) || machine.sbd?.stoodStill) return true;
    return this.#engineAils(machine) || this.#outOfReach(chart);
  }

  #engineAils(machine: Machine): boolean {
    const { queue, watchdogMs, world } = this.#cluster;
    const { engine, diedMs } = machine;
    // A watchdog was last fed some time before, and after a death only an engine with quorum feeds it.
    const borneMs = (watchdogMs ?? Number.POSITIVE_INFINITY) / 2;
    if (engine?.paused) return queue.nowMs - engine.pausedMs > Math.min(STANDSTILL_MS, borneMs);
    if (engine !== null) return false;
    if (diedMs === null) return world.activeOn(machine.name).length > 0;
    // While the ring forms, nobody can hear that it is back.
    return this.#forming() || queue.nowMs - diedMs > Math.min(RESPAWN_MS, borneMs);
  }

  #outOfReach({ machine, reach }: Chart): boolean {
    const { ring, machines, queue, watchdogMs } = this.#cluster;
    if (reach * 2 > machines.length) return false;
    if (queue.nowMs - this.#spell.fromMs < ring.tokenMs) return false;
    if (watchdogMs !== null && machine.powered) return true;
    // Only who has been missed is suspect: by a node that has quorum, or had it with this one.
    return machines.some(
      (other) => other.engine?.hadQuorum === true && !ring.reaches(machine.nodeId, other.nodeId),
    );
  }

  #deed({ node, resource, action, rc, meta }: Deed): void {
    if (action !== "stop" || rc === null || rc === 0 || rc === NOT_STARTED || rc === KILLED) return;
    this.#examine();
    if (meta("on_fail") !== "block") this.#chart(node).unstopped.add(resource);
  }

  #chart(name: string): Chart {
    return this.#charts.find((chart) => chart.machine.name === name)!;
  }
}
