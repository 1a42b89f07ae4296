/** Broken replication as findings. `forecast/replication.ts` knows how each agent shows it. */
import { finding } from "./finding.ts";
import type { Facts, Finding } from "./model.ts";

/** One finding for each resource with a replica that is behind, whether or not it is acknowledged. */
export function replicasBehind({ resources }: Facts): Finding[] {
  return resources.flatMap(({ id, replicas = [] }) => {
    const behind = replicas.filter(({ state }) => state === "behind");
    if (behind.length === 0) return [];
    const detail = behind.map(({ node, evidence }) => `${node}: ${evidence}`).join(", ");
    return { ...finding("replica-behind", id, [], detail), nodes: behind.map(({ node }) => node) };
  });
}
