/** Which pairs of events have run on which cluster, so that the next run chooses others. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { CLUSTERS, type Cluster } from "./clusters.ts";
import { eventsOf } from "./events.ts";

/** One line for each pair: the cluster, and the two events. */
const FILE = join(import.meta.dir, "pairs.txt");

const lines = (): string[] => readFileSync(FILE, "utf8").split("\n").filter(Boolean);

export function pairsRun({ name }: Cluster): Set<string> {
  const own = lines().filter((line) => line.startsWith(`${name} `));
  return new Set(own.map((line) => line.slice(name.length + 1)));
}

export function recordPair({ name }: Cluster, pair: string): void {
  writeFileSync(FILE, `${[...new Set([...lines(), `${name} ${pair}`])].sort().join("\n")}\n`);
}

/** A line for each cluster. Pairs with an event that is gone do not count. */
export function shares(): string[] {
  return CLUSTERS.map((cluster) => {
    const names = eventsOf(cluster).map(({ name }) => name);
    const run = [...pairsRun(cluster)].filter((pair) =>
      pair.split(",").every((name) => names.includes(name)),
    ).length;
    const all = names.length * (names.length - 1);
    return `${cluster.name}: ${names.length} events; ${run} of ${all} pairs have run (${((100 * run) / (all || 1)).toFixed(1)} %)`;
  });
}
