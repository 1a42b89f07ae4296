/** Which events have passed and which pairs have run on which cluster, so that the next run chooses others. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { version } from "../../../package.json";
import { CLUSTERS, type Cluster } from "./clusters.ts";
import { eventsOf } from "./events.ts";

/** One line for each: the cluster, and two events with a comma, or one event and the release that has passed it. */
export const RUNS = join(import.meta.dir, "run.txt");

const lines = (): string[] => readFileSync(RUNS, "utf8").split("\n").filter(Boolean);

export function recordedOn({ name }: Cluster): Set<string> {
  const own = lines()
    .map((line) => line.split(" "))
    .filter(([cluster, , release = version]) => cluster === name && release === version);
  return new Set(own.map(([, events]) => events!));
}

export function record({ name }: Cluster, events: string): void {
  const line = events.includes(",") ? `${name} ${events}` : `${name} ${events} ${version}`;
  writeFileSync(RUNS, `${[...new Set([...lines(), line])].sort().join("\n")}\n`);
}

/** A line for each cluster. An event that is gone does not count. */
export function shares(): string[] {
  return CLUSTERS.map((cluster) => {
    const names = eventsOf(cluster).map(({ name }) => name);
    const known = [...recordedOn(cluster)]
      .map((line) => line.split(","))
      .filter((events) => events.every((name) => names.includes(name)));
    const passed = known.filter(({ length }) => length === 1).length;
    const [run, all] = [known.length - passed, names.length * (names.length - 1)];
    return `${cluster.name}: ${passed} of ${names.length} events have passed; ${run} of ${all} pairs have run (${((100 * run) / (all || 1)).toFixed(1)} %)`;
  });
}
