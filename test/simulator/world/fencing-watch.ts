import type { SimulatedCluster } from "./cluster.ts";
import type { FenceOrder } from "./devices.ts";
import { Health } from "./health.ts";
import type { Machine } from "./machine.ts";

/** A node that has learnt that it counts as fenced has left the ring within this. */
const LEAVE_MS = 15_000;

/**
 * No healthy node is fenced or reset by its watchdog; two nodes never fence each other; and a node
 * that lives although it counts as fenced does not go on voting.
 */
export class FencingWatch {
  readonly #cluster: SimulatedCluster;
  readonly #fail: (text: string) => void;
  readonly #health: Health;
  /** For each node, the engines that missed its last shutdown, because they counted as fenced and were cut off. */
  readonly #missedShutdown = new Map<string, Machine["engine"][]>();

  constructor(cluster: SimulatedCluster, fail: (text: string) => void) {
    this.#cluster = cluster;
    this.#fail = fail;
    this.#health = new Health(cluster);
    cluster.devices.onActing.push((order, orphaned) => this.#acting(order, orphaned));
    // The resets of a cluster with leases have a stricter judge.
    if (!cluster.isOfInit) {
      cluster.onReset.push(({ name }) => this.#judge(name, "its watchdog"));
      cluster.onReset.push((machine) => this.#judgeWithDisks(machine));
    }
    cluster.onLeft.push((machine) => this.#left(machine));
    cluster.onGaveUp.push((machine) => this.#gaveUp(machine));
  }

  /** To be called after every event. */
  check(): void {
    this.#health.check();
  }

  #acting({ action, target, by }: FenceOrder, orphaned: boolean): void {
    if (action === "on") return;
    this.#judge(target, by, this.#unawareOfShutdown(target, by));
    const { fenced, twoNode } = this.#cluster;
    const last = fenced.at(-1);
    // One from before the power was lost belongs to an earlier life.
    const recent = last !== undefined && last.atMs >= this.#cluster.machine(by).offMs;
    if (twoNode && orphaned && recent && last.target === by && last.by === target)
      this.#bothFenced(this.#cluster.machine(by), this.#cluster.machine(target));
  }

  /** `first` has just lost its power, and `second` is about to. */
  #bothFenced(first: Machine, second: Machine): void {
    const { powerStatus } = this.#cluster;
    const text = `both sides were fenced: ${first.name} and ${second.name}, each by the other`;
    if (
      powerStatus?.wasWronglyOff(first.name, first.lives - 1) ||
      powerStatus?.wasWronglyOff(second.name, second.lives)
    )
      this.#cluster.knownLimits.push(`L103, a device reported a running node as off: ${text}`);
    else this.#fail(text);
  }

  #judge(target: string, by: string, unaware?: Machine): void {
    if (!this.#health.healthy(target)) return;
    const text = `a healthy node was fenced: ${target} by ${by}`;
    if (unaware === undefined) return this.#fail(text);
    this.#cluster.knownLimits.push(
      `L106, ${unaware.name} survived its fencing and missed a shutdown: ${text}`,
    );
  }

  #left({ name, nodeId }: Machine): void {
    const { machines, ring, world } = this.#cluster;
    const absent = machines.filter(
      (other) => world.undead.has(other.name) && !ring.reaches(other.nodeId, nodeId),
    );
    this.#missedShutdown.set(
      name,
      absent.flatMap(({ engine }) => engine ?? []),
    );
  }

  /** A node on the side of `by` whose status still has the stopped `target` as lost. */
  #unawareOfShutdown(target: string, by: string): Machine | undefined {
    const cluster = this.#cluster;
    if (cluster.machine(target).engine !== null) return undefined;
    return cluster.machines.find(
      ({ engine, nodeId }) =>
        this.#missedShutdown.get(target)?.includes(engine) &&
        cluster.ring.reaches(nodeId, cluster.machine(by).nodeId),
    );
  }

  /** Whatever becomes of its quorum or its engine, only a pill takes a node that has its disks. */
  #judgeWithDisks({ name, sbd }: Machine): void {
    if (sbd === null || sbd.stoodStill || sbd.report?.state === "fenced") return;
    if (!this.#cluster.sbd!.lacksDisks(name))
      this.#fail(`${name} was reset in spite of healthy disks`);
  }

  #gaveUp(machine: Machine): void {
    const { queue, world } = this.#cluster;
    if (!world.undead.has(machine.name)) return;
    const { diedMs } = machine;
    queue.after(LEAVE_MS, () => {
      if (machine.diedMs !== diedMs || !machine.ringRuns || machine.paused) return;
      this.#fail(`${machine.name} counts as fenced, and its ring goes on voting`);
    });
  }
}
