/** What a node knows of the times in which it could not see the cluster. Only the records of all nodes together decide. */
import type { Message } from "../../foundations/messages/mod.ts";
import { engineStartsOf, is, type Operation, ofPowerCut, reachedUntilMs } from "../timeline/mod.ts";
import { isWatched, type Scene } from "./scene.ts";
import type { Condition } from "./spans.ts";

interface Period {
  fromMs: number;
  toMs: number;
}

/** The two sides of a split date its beginning differently by up to this much. */
const SAME_SILENCE_MS = 1_500;
/** A node that is cut off records its failing check only when its ring has given up on the others. */
const UNREPORTED_MS = 10_000;

export class BlindTimes {
  /** The others had lost this node, and its clients had not. */
  readonly #reached: Period[];
  /** Those of this node within these periods. */
  readonly #stops: Operation[];
  readonly #powerCuts: (Period & { cause: Message })[];
  /** This node had lost the network of that address. */
  readonly #unplugged: (Period & { resource: string })[];
  /** Another cluster node was lost. */
  readonly #losses: Period[];

  constructor(scene: Scene, losses: Period[]) {
    const { facts, period } = scene;
    this.#losses = losses;
    this.#reached = facts.losses
      .filter(({ atMs, remote }) => !remote && atMs > period.fromMs - 60_000)
      .filter(({ atMs }) => !isWatched(scene, atMs))
      .map(({ silentMs }) => ({
        silentMs,
        toMs: reachedUntilMs(facts.clock.node, silentMs, facts),
      }))
      .filter(({ silentMs, toMs }) => toMs > silentMs)
      .map(({ silentMs, toMs }) => ({ fromMs: silentMs - SAME_SILENCE_MS, toMs }));
    this.#stops = facts.operations.filter(
      ({ node, task, atMs }) =>
        node === facts.clock.node &&
        (task === "stop" || task === "demote") &&
        this.#reached.some((each) => isWithin(atMs, each)),
    );
    const checks = facts.lines
      .filter((line) => is(line, "check-changed"))
      .filter(({ event }) => event.check === "network" && event.node === facts.clock.node);
    // A new engine knows of no failing check, so it records no end of one.
    const starts = engineStartsOf(facts);
    this.#unplugged = [...Map.groupBy(checks, ({ event }) => event.resource)].flatMap(
      ([resource, own]) =>
        own.flatMap(({ event, atMs }, at) => {
          if (event.state !== "failing") return [];
          const ends = [own[at + 1], starts.find((start) => start.atMs > atMs)];
          const toMs = Math.min(...ends.map((end) => end?.atMs ?? Infinity));
          return { resource, fromMs: atMs - UNREPORTED_MS, toMs };
        }),
    );
    this.#powerCuts = facts.powerCuts.map((cut) => ({
      fromMs: cut.silentMs ?? cut.atMs,
      toMs: cut.knownMs,
      cause: ofPowerCut(cut).message,
    }));
  }

  turns(): number[] {
    const periods = [...this.#reached, ...this.#powerCuts, ...this.#unplugged, ...this.#losses];
    return [
      ...periods.flatMap(({ fromMs, toMs }) => [fromMs, toMs]),
      ...this.#stops.map(({ atMs }) => atMs),
    ];
  }

  /** Whether the clients still reached this node, and it had stopped none of these resources. */
  livedOn(atMs: number, resources: readonly string[]): boolean {
    const since = this.#reached.find((each) => isWithin(atMs, each));
    const hasStopped = (stop: Operation): boolean =>
      resources.includes(stop.resource) && stop.atMs >= since!.fromMs && stop.atMs <= atMs;
    return since !== undefined && !this.#stops.some(hasStopped);
  }

  /**
   * Whether this node had lost another node, and the network of one of these resources. If the network was lost before
   * the events begin, only `worst` tells of it.
   */
  wasCutOff(atMs: number, resources: readonly string[], worst: Condition | null): boolean {
    if (!this.#losses.some((each) => isWithin(atMs, each))) return false;
    return (
      worst?.cause?.code === "network-check-failed" ||
      this.#unplugged.some((each) => resources.includes(each.resource) && isWithin(atMs, each))
    );
  }

  /** The fault that keeps a service down unless another node runs it. `worst` is what this node's events say of its parts. */
  causeAt(atMs: number, worst: Condition | null): Message | undefined {
    if (worst === null) return this.#powerCuts.find((each) => isWithin(atMs, each))?.cause;
    return worst.state === "unplanned" ? worst.cause : undefined;
  }
}

function isWithin(atMs: number, { fromMs, toMs }: Period): boolean {
  return fromMs <= atMs && atMs < toMs;
}
