/** What is only passing: a start that the cluster is about to make, and a failure that it has repaired. */
import { addScores } from "../base/mod.ts";
import { failCount } from "../crm-output/mod.ts";
import { decide, type Resource, type WorkingSet } from "../scheduler/mod.ts";
import type { Facts } from "./model.ts";

/** Each failure of a resource counts for this long after the last one, so that one that keeps failing stays a warning. */
const COUNTS_S = { each: 20, most: 600 };

/** Whether a resource has failed, but not lately, and no node is barred to it for that. */
export function hasOnlyOldFailures({ nodes, nowSeconds }: WorkingSet, copies: Resource[]): boolean {
  const all = copies.flatMap((copy) =>
    nodes.map((node) => ({ ...failCount(copy, node), threshold: copy.migrationThreshold })),
  );
  const count = all.reduce((sum, each) => addScores(sum, each.count), 0);
  if (count === 0 || all.some((each) => each.threshold > 0 && each.count >= each.threshold))
    return false;
  const lastS = Math.max(...all.map(({ last }) => last));
  return Math.abs(nowSeconds - lastS) >= Math.min(COUNTS_S.each * count, COUNTS_S.most);
}

/** Adds where the resources that are out of service are about to be started or promoted. This uses up `working`. */
export function withDueStarts(facts: Facts, working: WorkingSet): Facts {
  const isWaiting = facts.resources.some(({ serving, disabled }) => !serving && !disabled);
  if (!isWaiting || !facts.quorate || facts.dc === null) return facts;
  const due = Map.groupBy(
    decide(working).working.actions.filter(
      ({ task, node, runnable, optional }) =>
        (task === "start" || task === "promote") && node !== null && runnable && !optional,
    ),
    ({ resource, task }) => `${resource?.xml.id} ${task}`,
  );
  const resources = facts.resources.map((each) => {
    const actions = each.serving
      ? undefined
      : due.get(`${each.id} ${each.promotable ? "promote" : "start"}`);
    return actions ? { ...each, dueOn: [...new Set(actions.map(({ node }) => node!.name))] } : each;
  });
  return { ...facts, resources };
}
