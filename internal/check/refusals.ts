/** What a failed validation proves. Agents also refuse configurations with which they run well. */
import { withoutInstance } from "../base/mod.ts";
import { historiesOf, statesOf } from "../cib/mod.ts";
import { type Cluster, namesOf } from "./cluster.ts";

export interface Refusal {
  resource: string;
  node: string;
  reason: string;
  /** False if the validation fails alike where the resource runs, or was not tried there. */
  isProof: boolean;
}

/** Without those of a node on which the resource has run since. */
export function refusalsIn(cluster: Cluster): Refusal[] {
  const { reports, services } = cluster;
  return reports.flatMap(({ node, invalid, nowMs }) =>
    invalid.flatMap(({ resource, reason, sinceMs = nowMs }) => {
      const active = namesOf(services.find(({ id }) => id === resource)?.activeOn ?? []);
      if (active.includes(node) || hasRun(cluster, resource, node, sinceMs)) return [];
      const differs = (other: (typeof reports)[number]): boolean =>
        active.includes(other.node) &&
        !other.unvalidated.includes(resource) &&
        other.invalidInUse
          ?.concat(other.invalid)
          .every(
            (each) =>
              each.resource !== resource || gist(each.reason, other.node) !== gist(reason, node),
          ) === true;
      return { resource, node, reason, isProof: active.length === 0 || reports.some(differs) };
    }),
  );
}

/** An agent's complaint may name the node, a time or a process. */
export function gist(reason: string, node: string): string {
  return reason.replaceAll(node, "").replace(/\d+/g, "");
}

/** A node's history keeps only the last operation and the last failure, so a run shows as a stop without a failure. */
function hasRun({ working }: Cluster, resource: string, node: string, sinceMs: number): boolean {
  const operations = statesOf(working.cib, node)
    .flatMap((state) => historiesOf(state))
    .filter(({ id }) => withoutInstance(id) === resource)
    .flatMap((history) => history.elements("lrm_rsc_op"))
    .filter((op) => 1000 * Number(op.get("last-rc-change")) > sinceMs);
  return (
    operations.some((op) => op.get("operation") === "stop") &&
    operations.every((op) => op.get("rc-code") === "0")
  );
}
