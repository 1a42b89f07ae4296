import type { SimulatedCluster } from "../cluster.ts";
import type { Machine } from "../machine.ts";

/** A stop that ends so shortly before the watchdog does is late: engine and watcher each need a turn. */
const LATE_MS = 1_000;

/**
 * Judges fencing by watchdog by what really runs: a node that counts as fenced runs nothing, no service
 * starts while it is active elsewhere, and no idle, healthy node is reset.
 */
export class ResetWatch {
  /** Since the last repair. */
  resets: string[] = [];
  /** Nodes to which a fault has given another reason for a reset than their services. */
  readonly ailing = new Set<string>();
  readonly #cluster: SimulatedCluster;
  /** When each node last began or ended a start or stop. */
  readonly #workedMs = new Map<string, number>();
  /** Starts under way, as `NODE/LIFE/RESOURCE`. */
  readonly #starting = new Set<string>();

  constructor(cluster: SimulatedCluster) {
    this.#cluster = cluster;
    cluster.onReset.push((machine) => this.#reset(machine));
    cluster.world.listeners.push(({ node, resource, action, rc, atMs }) => {
      if (action !== "start" && action !== "stop") return;
      this.#workedMs.set(node, atMs);
      const key = `${node}/${cluster.machine(node).lives}/${resource}`;
      if (action === "stop" || rc !== null) return void this.#starting.delete(key);
      for (const other of cluster.machines)
        if (other.name !== node && this.#running(other).includes(resource))
          cluster.wrong(`${resource} starts on ${node}, is active on ${other.name}`);
      this.#starting.add(key);
    });
    for (const machine of cluster.machines)
      machine.onEffect = (effect) => {
        const event = effect.type === "log" ? effect.event : undefined;
        if (event?.kind !== "fencing-ended" || !event.succeeded) return;
        const running = this.#running(cluster.machine(event.node));
        if (running.length > 0)
          cluster.wrong(`${event.node} counts as fenced, and runs ${running}`);
      };
  }

  forget(): void {
    this.resets = [];
    this.ailing.clear();
  }

  #running({ name, lives, agents }: Machine): string[] {
    const prefix = `${name}/${lives}/`;
    const starting =
      agents.size === 0 ? [] : [...this.#starting].filter((key) => key.startsWith(prefix));
    return [
      ...this.#cluster.world.activeOn(name),
      ...starting.map((key) => key.slice(prefix.length)),
    ];
  }

  #reset(machine: Machine): void {
    const { name } = machine;
    this.resets.push(name);
    const idleMs = this.#cluster.queue.nowMs - (this.#workedMs.get(name) ?? 0);
    const isIdle =
      this.#running(machine).length === 0 && machine.agents.size === 0 && idleMs > LATE_MS;
    if (isIdle && !this.ailing.has(name))
      this.#cluster.wrong(`${name} was reset, although it was idle and healthy`);
  }
}
