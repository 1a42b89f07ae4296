/** What a node knows of the times in which it could not see the cluster. Only the records of all nodes together decide. */
import type { Message } from "../../foundations/messages/mod.ts";
import { type Operation, ofPowerCut, reachedUntilMs } from "../timeline/mod.ts";
import { isWatched, type Scene } from "./scene.ts";
import type { Condition } from "./spans.ts";

interface Period {
  fromMs: number;
  toMs: number;
}

/** The two sides of a split date its beginning differently by up to this much. */
const SAME_SILENCE_MS = 1_500;

export class BlindTimes {
  /** The others had lost this node, and its clients had not. */
  readonly #reached: Period[];
  /** Those of this node within these periods. */
  readonly #stops: Operation[];
  readonly #powerCuts: (Period & { cause: Message })[];

  constructor(scene: Scene) {
    const { facts, period } = scene;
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
    this.#powerCuts = facts.powerCuts.map((cut) => ({
      fromMs: cut.silentMs ?? cut.atMs,
      toMs: cut.knownMs,
      cause: ofPowerCut(cut).message,
    }));
  }

  turns(): number[] {
    return [
      ...[...this.#reached, ...this.#powerCuts].flatMap(({ fromMs, toMs }) => [fromMs, toMs]),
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

  /** The fault that keeps a service down unless another node runs it. `worst` is what this node's events say of its parts. */
  causeAt(atMs: number, worst: Condition | null): Message | undefined {
    if (worst === null) return this.#powerCuts.find((each) => isWithin(atMs, each))?.cause;
    return worst.state === "unplanned" ? worst.cause : undefined;
  }
}

function isWithin(atMs: number, { fromMs, toMs }: Period): boolean {
  return fromMs <= atMs && atMs < toMs;
}
