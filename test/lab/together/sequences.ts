/** Sequences as words, such as `cut:primary,8,reboot:site`, and how a seed draws them. A number is the seconds between two beginnings. */
import { ensure } from "../harness/checks.ts";
import type { Cluster } from "./clusters.ts";
import type { Event } from "./events/event.ts";
import { PLANTED } from "./events/planted.ts";
import { eventsOf, suffixesOf } from "./events.ts";
import { hasTarget } from "./targets.ts";

export type Sequence = { event: Event; suffix: string; afterS: number }[];

/** The word for a sequence without events. */
const NOTHING = "nothing";
/** The second event begins before the first is noticed, during the fencing, or during the recovery. */
const DELAYS_S = [1, 4, 10, 20, 32];

export function parse(word: string, cluster: Cluster): Sequence {
  const sequence: Sequence = [];
  let afterS = 0;
  for (const part of word === NOTHING ? [] : word.split(",")) {
    if (/^\d+$/.test(part)) {
      afterS = Number(part);
      continue;
    }
    const [name, given] = part.split(":");
    const known = eventsOf(cluster);
    const rows = [...known, ...PLANTED];
    const event =
      rows.find((each) => each.name === part) ?? rows.find((each) => each.name === name);
    ensure(
      event !== undefined,
      `${cluster.name} has no event '${name}'. It has: ${known.map((each) => each.name).join(" ")}`,
    );
    const suffix = given ?? suffixesOf(event, cluster)[0] ?? "";
    ensure(hasTarget(cluster, suffix), `${cluster.name} has no '${suffix}' for ${name}`);
    sequence.push({ event, suffix, afterS });
    afterS = 0;
  }
  return sequence;
}

export function wordOf(sequence: Sequence): string {
  const parts = sequence.flatMap(({ event, suffix, afterS }) => [
    ...(afterS > 0 ? [`${afterS}`] : []),
    event.targets.length > 1 ? `${event.name}:${suffix}` : event.name,
  ]);
  return parts.join(",") || NOTHING;
}

const rank = (seed: string, what: string): number =>
  Bun.hash.crc32(Bun.SHA256.hash(`${seed} ${what}`));

function shuffled<T>(all: T[], seed: string, keyOf: (each: T) => string): T[] {
  const ranked = all.map((each) => ({ each, place: rank(seed, keyOf(each)) }));
  return ranked.sort((a, b) => a.place - b.place).map(({ each }) => each);
}

function drawn(event: Event, cluster: Cluster, seed: string, afterS: number): Sequence[number] {
  const suffixes = suffixesOf(event, cluster);
  return { event, suffix: suffixes[rank(seed, event.name) % suffixes.length]!, afterS };
}

/** Each event once. A seed draws their order and their targets. */
export function singles(cluster: Cluster, seed: string | undefined): Sequence[] {
  const events = eventsOf(cluster);
  if (seed === undefined) return events.map(({ name }) => parse(name, cluster));
  return shuffled(events, seed, ({ name }) => name).map((each) => [drawn(each, cluster, seed, 0)]);
}

/** Without targets and delays. */
export const nameOf = (sequence: { event: Event }[]): string =>
  sequence.map(({ event }) => event.name).join(",");

/** All ordered pairs of different events in an order that is drawn for each cluster, with those that have `run` at the end. */
export function pairs(cluster: Cluster, seed: string, run: ReadonlySet<string>): Sequence[] {
  const events = eventsOf(cluster);
  const all = events.flatMap((first) =>
    events
      .filter((second) => second !== first)
      .map((second) => ({ first, second, name: nameOf([{ event: first }, { event: second }]) })),
  );
  return shuffled(all, `${seed} ${cluster.name}`, ({ name }) => name)
    .sort((a, b) => Number(run.has(a.name)) - Number(run.has(b.name)))
    .map(({ first, second, name }) => [
      drawn(first, cluster, `${seed} ${name}`, 0),
      drawn(
        second,
        cluster,
        `${seed} ${name}`,
        DELAYS_S[rank(seed, `${name} delay`) % DELAYS_S.length]!,
      ),
    ]);
}
