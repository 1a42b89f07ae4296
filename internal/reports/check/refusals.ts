/** What a failed validation proves. Agents also refuse configurations with which they run well. */
import { type Cluster, namesOf } from "./cluster.ts";

export interface Refusal {
  resource: string;
  node: string;
  reason: string;
  /** False if the validation fails alike where the resource runs, or has not ended there. */
  isProof: boolean;
}

export function refusalsIn({ reports, primitives }: Cluster): Refusal[] {
  return reports.flatMap(({ node, invalid }) =>
    invalid.flatMap(({ resource, reason }) => {
      const active = namesOf(primitives.find(({ id }) => id === resource)?.activeOn ?? []);
      if (active.includes(node)) return [];
      // A node of 0.4.0 does not validate what it runs. During an upgrade, the refusal has to count.
      const differs = (other: (typeof reports)[number]): boolean =>
        active.includes(other.node) &&
        !other.unvalidated.includes(resource) &&
        [...(other.invalidInUse ?? []), ...other.invalid].every(
          (each) =>
            each.resource !== resource || gist(each.reason, other.node) !== gist(reason, node),
        );
      return { resource, node, reason, isProof: active.length === 0 || reports.some(differs) };
    }),
  );
}

/** An agent's complaint may name the node, a time or a process. */
export function gist(reason: string, node: string): string {
  return reason.replaceAll(node, "").replace(/\d+/g, "");
}
