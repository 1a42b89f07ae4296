import type { SimulatedCluster } from "./cluster.ts";
import type { Machine } from "./machine.ts";

/** Orders given before quorum was lost may still be on their way for this long. */
const ORDER_IN_FLIGHT_MS = 1_000;
const FENCING_REQUEST = /^Requesting fencing \((?:reboot|off)\) of node (\S+)/;

/** What is remembered of a node while its partition has no quorum. */
interface Loss {
  sinceMs: number;
  /** What the partition, with all that were in it since, ran or was starting when quorum was lost, or had yet to recover. */
  ran: Set<string>;
}

/**
 * Quorum is for more than half of the nodes. Nothing starts in a partition without it. With no-quorum-policy=freeze it goes on managing what
 * it ran, which may move, but only to nodes that had quorum before: those the other side fences.
 * A DC that knows that it has no quorum has no node outside its partition fenced.
 */
export class QuorumWatch {
  readonly #cluster: SimulatedCluster;
  readonly #fail: (text: string) => void;
  /** An administrator may take a node that is off from the list, and the others hear late of its return. */
  #fewestListed = Infinity;
  /** The resources whose starts are under way, by node and its life. */
  readonly #starting = new Map<string, Set<string>>();
  readonly #losses = new Map<number, Loss>();
  /** Process ids of the engines that have had quorum, by node id. */
  readonly #quorate = new Map<number, number>();

  constructor(cluster: SimulatedCluster, fail: (text: string) => void) {
    this.#cluster = cluster;
    this.#fail = fail;
    cluster.onNote.push((who, text) => {
      const target = FENCING_REQUEST.exec(text)?.[1];
      if (target !== undefined) this.#fencingRequested(cluster.machine(who), target);
    });
  }

  #fencingRequested(dc: Machine, target: string): void {
    const quorum = dc.engine?.quorum;
    const victim = this.#cluster.machines.find(({ name }) => name === target);
    if (quorum?.quorate !== false || victim === undefined || policyOf(dc) === "ignore") return;
    if (!quorum.members.includes(victim.nodeId))
      this.#fail(`${dc.name} has no quorum, and requests the fencing of ${target}`);
  }

  /** To be called after every change of the ring or of an engine. */
  check(): void {
    const { machines, ring, world, queue } = this.#cluster;
    const sides = new Map<number, Loss[]>();
    const listed = Math.min(this.#fewestListed, ring.files.plan.nodes.length);
    this.#fewestListed = listed;
    for (const { name, nodeId, engine } of machines) {
      const { side, quorate, members } = ring.view(nodeId);
      if (quorate) {
        if (
          members * 2 <= listed - Number(this.#cluster.breaksTies) &&
          !this.#cluster.hasGoneAlone
        ) {
          this.#fail(`${name} says that ${members} of ${listed} nodes have quorum`);
        }
        this.#losses.delete(nodeId);
        if (engine !== null) this.#quorate.set(nodeId, engine.pid);
        continue;
      }
      let loss = this.#losses.get(nodeId);
      if (loss === undefined) {
        loss = {
          sinceMs: queue.nowMs,
          ran: new Set([...world.activeOn(name), ...world.diedOn(name), ...this.#startingOn(name)]),
        };
        this.#losses.set(nodeId, loss);
      }
      sides.set(side, [...(sides.get(side) ?? []), loss]);
    }
    for (const losses of sides.values()) {
      const ran = new Set(losses.flatMap((loss) => [...loss.ran]));
      for (const loss of losses) loss.ran = ran;
    }
  }

  #startingOn(node: string): Set<string> {
    const key = `${node}/${this.#cluster.machine(node).lives}`;
    if (!this.#starting.has(key)) this.#starting.set(key, new Set());
    return this.#starting.get(key)!;
  }

  startEnded(node: string, resource: string): void {
    this.#startingOn(node).delete(resource);
  }

  started(node: string, resource: string, atMs: number): void {
    this.#startingOn(node).add(resource);
    const machine = this.#cluster.machine(node);
    const loss = this.#losses.get(machine.nodeId);
    if (loss === undefined) return;
    // Whoever stood still learns of it late.
    if (atMs - Math.max(loss.sinceMs, machine.resumedMs) <= ORDER_IN_FLIGHT_MS) return;
    const frozen = policyOf(machine) === "freeze";
    if (!frozen || !loss.ran.has(resource)) {
      this.#fail(`${resource} starts on ${node}, which has no quorum`);
    } else if (this.#quorate.get(machine.nodeId) !== machine.engine?.pid) {
      this.#fail(`${resource} starts on ${node}, which has had no quorum since it came`);
    }
  }
}

function policyOf({ node }: Machine): string | null {
  const pair = node?.cib
    .first("configuration")
    ?.descendants("nvpair")
    .find((each) => each.get("name") === "no-quorum-policy");
  return pair?.get("value") ?? null;
}
