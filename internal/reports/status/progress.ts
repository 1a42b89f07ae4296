/** What is only passing: a start that the cluster is about to make, and a failure that it has repaired. */

import {
  decide,
  type Resource,
  unpackStatus,
  type WorkingSet,
} from "../../engine/scheduler/mod.ts";
import { INFINITY_SCORE } from "../../foundations/base/mod.ts";
import { jobBansIn, readJobBan } from "../../foundations/cib/mod.ts";
import type { Element } from "../../foundations/xml/mod.ts";
import { failCount } from "../crm-output/mod.ts";
import { holdUps } from "../forecast/mod.ts";
import type { Facts, ResourceState } from "./model.ts";

/** Each failure of a resource counts for this long after the last one, so that one that keeps failing stays a warning. */
const COUNTS_S = { each: 20, most: 600 };

/** Whether a resource's last failure is no longer recent, and whether it may then run on every node again. */
export function ageOfFailures(
  { nodes, nowSeconds }: WorkingSet,
  copies: Resource[],
): Pick<ResourceState, "oldFailures"> {
  const all = copies
    .flatMap((copy) =>
      nodes.map((node) => ({ ...failCount(copy, node), threshold: copy.migrationThreshold })),
    )
    .filter(({ count }) => count > 0);
  // One failed start sets the count to INFINITY.
  const count = all.reduce((sum, each) => sum + (each.count >= INFINITY_SCORE ? 1 : each.count), 0);
  const ageS = Math.abs(nowSeconds - Math.max(...all.map(({ last }) => last)));
  if (count === 0 || ageS < Math.min(COUNTS_S.each * count, COUNTS_S.most)) return {};
  const isBarred = all.some((each) => each.threshold > 0 && each.count >= each.threshold);
  return { oldFailures: isBarred ? "barring" : "repaired" };
}

/** The stop of a `muster restart` ends by itself, so it is no reason to call a service down. */
function withoutRestartStop(working: WorkingSet): WorkingSet {
  const isStop = (ban: Element): boolean => readJobBan(ban).except.length === 0;
  if (!jobBansIn(working.cib).some(isStop)) return working;
  const cib = working.cib.clone();
  for (const ban of jobBansIn(cib).filter(isStop)) ban.remove();
  return unpackStatus(cib, working.options);
}

/** Adds where the resources that are out of service are about to be started or promoted. This uses up `working`. */
export function withDueStarts(facts: Facts, working: WorkingSet): Facts {
  const isWaiting = facts.resources.some(({ serving, disabled }) => !serving && !disabled);
  if (!isWaiting || !facts.quorate || facts.dc === null) return facts;
  const decided = decide(withoutRestartStop(working)).working;
  const holdUpOf = holdUps(decided);
  const due = Map.groupBy(
    decided.actions.filter(
      ({ task, node, isDue }) => (task === "start" || task === "promote") && node !== null && isDue,
    ),
    ({ resource, task }) => `${resource?.xml.id} ${task}`,
  );
  const resources = facts.resources.map((each) => {
    const actions = each.serving
      ? undefined
      : due.get(`${each.id} ${each.promotable ? "promote" : "start"}`);
    if (actions === undefined) return each;
    const dueOn = [...new Set(actions.map(({ node }) => node!.name))];
    // An instance that is being started is no reason why its clone waits.
    const heldUpBy = holdUpOf(actions[0]!.resource!);
    return { ...each, dueOn, ...(heldUpBy && heldUpBy.resource !== each.id && { heldUpBy }) };
  });
  return { ...facts, resources };
}
