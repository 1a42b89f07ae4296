import { connectionMovedBy, type GraphAction, isMigration, type Synapse } from "./graph.ts";
import { occupiedNodes, type Slots } from "./slots.ts";

/**
 * A connection that moves gives up what is under way on its remote node, so the two take turns. A guest's
 * move begins with that of its machine. An ordering in the graph would make loops.
 */
type Claim = [connection: string, use: "move" | "work"];

/** Synapses that need the same of the same nodes: when the first has to wait, all have. */
interface Lane {
  nodes: string[];
  migrates: boolean;
  claims: Claim[];
  /** The one whose turn is first is at the end. */
  synapses: Synapse[];
}

/** Synapses whose inputs are done, given out by rank as their nodes have free job slots. */
export class ReadyQueue {
  readonly #slots: Slots;
  readonly #migrationLimit: number;
  readonly #rank: (synapse: Synapse) => number;
  readonly #lanes = new Map<string, Lane>();
  /** In flight, by connection; 0 once it has ended. */
  readonly #uses = { move: new Map<string, number>(), work: new Map<string, number>() };

  constructor(slots: Slots, migrationLimit: number, rank: (synapse: Synapse) => number) {
    this.#rank = rank;
    this.#slots = slots;
    this.#migrationLimit = migrationLimit > 0 ? migrationLimit : Number.POSITIVE_INFINITY;
  }

  get empty(): boolean {
    return [...this.#lanes.values()].every((lane) => lane.synapses.length === 0);
  }

  get waiting(): Synapse[] {
    return [...this.#lanes.values()].flatMap((lane) => lane.synapses);
  }

  add(synapse: Synapse): void {
    const nodes = synapse.actions.flatMap(occupiedNodes);
    const migrates = synapse.actions.some(isMigration);
    const claims = synapse.actions.flatMap(claimsOf);
    const key = `${migrates} ${nodes.join(" ")} ${claims.join(" ")}`;
    const lane = this.#lanes.get(key) ?? { nodes, migrates, claims, synapses: [] };
    this.#lanes.set(key, lane);
    const later = lane.synapses.findLastIndex((other) => this.#rank(other) > this.#rank(synapse));
    lane.synapses.splice(later + 1, 0, synapse);
  }

  retain(wanted: (synapse: Synapse) => boolean): void {
    for (const lane of this.#lanes.values()) lane.synapses = lane.synapses.filter(wanted);
  }

  /** The first whose nodes have free slots. Its actions occupy those until they are released. */
  take(): Synapse | null {
    let first: Lane | null = null;
    for (const lane of this.#lanes.values()) {
      const head = lane.synapses.at(-1);
      if (head === undefined || !this.#hasRoom(lane)) continue;
      if (first === null || this.#rank(head) < this.#rank(first.synapses.at(-1)!)) first = lane;
    }
    const synapse = first?.synapses.pop() ?? null;
    for (const action of synapse?.actions ?? []) {
      this.#slots.occupy(action);
      this.#countUses(action, 1);
    }
    return synapse;
  }

  release(action: GraphAction): void {
    this.#slots.release(action);
    this.#countUses(action, -1);
  }

  #hasRoom({ nodes, migrates, claims }: Lane): boolean {
    const isTaken = ([connection, use]: Claim): boolean =>
      use === "move" ? (this.#uses.work.get(connection) ?? 0) > 0 : this.#isMoving(connection);
    if (claims.some(isTaken)) return false;
    return nodes.every(
      (node) =>
        this.#slots.hasRoom(node) &&
        (!migrates || this.#slots.migrationsOn(node) < this.#migrationLimit),
    );
  }

  /** Also between two of its steps: no work gets ahead of the next. */
  #isMoving(connection: string): boolean {
    const steps = this.#uses.move.get(connection);
    if (steps === undefined) return false;
    const isStep = ([id, use]: Claim): boolean => id === connection && use === "move";
    const waits = ({ claims, synapses }: Lane): boolean =>
      synapses.length > 0 && claims.some(isStep);
    return steps > 0 || this.#lanes.values().some(waits);
  }

  #countUses(action: GraphAction, by: number): void {
    for (const [connection, use] of claimsOf(action))
      this.#uses[use].set(connection, (this.#uses[use].get(connection) ?? 0) + by);
  }
}

/** A monitor is renewed after the move, and a notification may be left out. */
function claimsOf(action: GraphAction): Claim[] {
  const { kind, node, router, intervalMs, operation } = action;
  if (kind !== "rsc_op" || intervalMs > 0 || operation === "notify") return [];
  const moved = connectionMovedBy(action);
  const claims: Claim[] = moved === undefined ? [] : [[moved, "move"]];
  return router === null || node === null ? claims : [...claims, [node, "work"]];
}
