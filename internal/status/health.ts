/** Whether a cluster has recovered from a planned disturbance. */
import { finding, gravestFirst } from "./finding.ts";
import { judge } from "./findings.ts";
import type { Facts, Finding } from "./model.ts";
import { serves } from "./resources.ts";

/**
 * What is wrong now and was not before, the gravest first; nothing if the cluster is as healthy as
 * before. Services may run on other nodes. Acknowledged findings count too.
 */
export function healthLostSince(before: Facts, now: Facts): Finding[] {
  const findingsOf = (facts: Facts): Finding[] =>
    judge({ ...facts, acknowledged: [] }).findings.filter(({ severity }) => severity !== "notice");
  const keyOf = ({ id, nodes }: Finding): string => `${id} ${nodes}`;
  const known = new Set(findingsOf(before).map(keyOf));
  const earlier = new Map(before.resources.map(({ id, instances }) => [id, instances]));
  const thinned = now.resources.flatMap(({ id, instances }) => {
    const old = earlier.get(id) ?? [];
    if (instances.length < old.length) return finding("instances-stopped", id);
    return instances.filter(serves).length < old.filter(serves).length
      ? finding("promotions-missing", id)
      : [];
  });
  return gravestFirst([...findingsOf(now).filter((each) => !known.has(keyOf(each))), ...thinned]);
}
