import type { Element } from "../../../internal/foundations/xml/mod.ts";
import type { SimulatedCluster } from "./cluster.ts";
import { steadyMembers } from "./operation-watch.ts";
import type { Deed } from "./world.ts";

const WATCHED = /^(start|stop|promote|demote|migrate_to|migrate_from|notify)$/;

/** An operation that a DC has asked for. */
interface Asked {
  resource: string;
  task: string;
  node: string;
  transition: number;
  /** If the members have changed since, the DC may have given the operation up. */
  members: string | null;
  batchLimit: number;
}

/**
 * Judges transitions that overlap, by what the agents really do. Resources that the configuration ties together
 * never have operations of two transitions under way. An optional order and `batch-limit` hold across transitions.
 * It reads the constraints by itself, so that a mistake in `engine/scheduler/ties.ts` is not repeated here.
 */
export class OverlapWatch {
  readonly #cluster: SimulatedCluster;
  readonly #fail: (text: string) => void;
  /** Both by `NODE/RESOURCE/TASK`. */
  readonly #asked = new Map<string, Asked>();
  readonly #underWay = new Map<string, Asked>();
  /** The configuration with which each transition was calculated. */
  readonly #configurations = new WeakMap<Asked, Element>();
  #decidedWith: Element | null = null;

  constructor(cluster: SimulatedCluster, fail: (text: string) => void) {
    this.#cluster = cluster;
    this.#fail = fail;
  }

  watch(): void {
    const cluster = this.#cluster;
    cluster.onScheduled.push((cib) => {
      this.#decidedWith = cib.first("configuration");
    });
    cluster.onEvent.push((event) => {
      if (event.kind === "action-initiated" && WATCHED.test(event.task))
        this.#ask(event.key.replace(/(:\d+)?_.*/, ""), event.task, event.node, event.run!);
    });
    cluster.world.listeners.push((deed) => this.#deed(deed));
  }

  #ask(resource: string, task: string, node: string, transition: number): void {
    const configuration = this.#decidedWith!;
    const limit = configuration.descendants("nvpair").find((p) => p.get("name") === "batch-limit");
    const members = steadyMembers(this.#cluster);
    const batchLimit = Number(limit?.get("value") ?? 0);
    const asked = { resource, task, node, transition, members, batchLimit };
    this.#asked.set(`${node}/${resource}/${task}`, asked);
    this.#configurations.set(asked, configuration);
  }

  #deed({ node, resource, action, rc }: Deed): void {
    const key = `${node}/${resource}/${action}`;
    const asked = this.#asked.get(key);
    this.#underWay.delete(key);
    if (rc !== null || asked === undefined) return;
    this.#asked.delete(key);
    if (asked.members === null || asked.members !== steadyMembers(this.#cluster)) return;
    const others = [...this.#underWay.values()].filter(({ members }) => members === asked.members);
    this.#underWay.set(key, asked);
    const limited = others.filter(({ batchLimit }) => batchLimit === asked.batchLimit);
    if (asked.batchLimit > 0 && limited.length >= asked.batchLimit)
      this.#fail(`${describe(asked)} exceeds batch-limit=${asked.batchLimit}`);
    for (const other of others) {
      if (other.transition === asked.transition) continue;
      const [earlier, later] = [other, asked].toSorted((a, b) => a.transition - b.transition);
      // A constraint that was removed still counts, and so does a new one.
      const configurations = [earlier!, later!].map((each) => this.#configurations.get(each)!);
      if (configurations.some((each) => tiedTo(resource, each).has(other.resource)))
        this.#fail(`${describe(asked)} overlaps the tied ${describe(other)}`);
      if (later === asked && configurations.every((each) => isOrdered(other, asked, each)))
        this.#fail(`${describe(asked)} does not wait for the ${describe(other)}`);
    }
  }
}

function describe({ task, resource, node, transition }: Asked): string {
  return `${task} of ${resource} on ${node} (transition ${transition})`;
}

/** The ids of the resource, and of all that shares a group or clone with it. */
function family(id: string, configuration: Element): string[] {
  const top = configuration
    .first("resources")
    ?.elements()
    .find((each) => each.id === id || each.byId(id) !== null);
  return top === undefined ? [id] : [top.id, ...top.descendants("primitive").map(({ id }) => id)];
}

/** What constraints connect with the resource, with or without the optional orders. */
export function tiedTo(resource: string, configuration: Element, loosely = false): Set<string> {
  const pairs = (configuration.first("constraints")?.elements() ?? [])
    .filter((each) => each.name !== "rsc_location" && (loosely || each.get("kind") !== "Optional"))
    .map((each) => ["rsc", "with-rsc", "first", "then"].flatMap((side) => each.get(side) ?? []))
    .filter((pair) => pair.every((id) => configuration.byId(id) !== null));
  const tied = new Set([resource]);
  // The loop also visits what it adds.
  for (const id of tied)
    for (const other of [
      family(id, configuration),
      ...pairs.filter((pair) => pair.includes(id)),
    ].flat())
      tied.add(other);
  return tied;
}

function isOrdered(first: Asked, then: Asked, configuration: Element): boolean {
  const matches = (order: Element, side: string, { resource, task }: Asked): boolean =>
    family(resource, configuration).includes(order.get(side) ?? "") &&
    (order.get(`${side}-action`) ?? "start") === task;
  return configuration
    .descendants("rsc_order")
    .some((order) => matches(order, "first", first) && matches(order, "then", then));
}
