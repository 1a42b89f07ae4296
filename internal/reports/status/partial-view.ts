/** What can be said to a user from whom the ACLs hide a part of the CIB. */
import { finding } from "./finding.ts";
import { judge } from "./findings.ts";
import type { Facts, Fencing, Overview, ResourceState } from "./model.ts";
import { nounOf } from "./resource-findings.ts";
import { isSteady } from "./resources.ts";

/** What is hidden from the configuration only looks deleted or invalid. */
export function withinSight(facts: Facts): Facts {
  const { resources, fencing } = facts;
  const devices = resources.filter((each) => nounOf(each) === "stonith");
  const mayHideDevice = devices.length === 0 || devices.some(({ orphaned }) => orphaned);
  return {
    ...facts,
    invalid: [],
    undelivered: undefined,
    nodes: facts.nodes.map((each) => ({ ...each, spared: each.spared && !facts.quorate })),
    // A hidden constraint may forbid a start that seems to be due.
    resources: resources.map((each) => ({
      ...(each.orphaned ? knownByHistory(each) : each),
      dueOn: undefined,
    })),
    fencing: mayHideDevice ? withHiddenDevice(fencing) : fencing,
  };
}

export function judgePartialView(facts: Facts): Overview {
  return judge(withinSight(facts), facts.engine === "running" ? [finding("partial-view")] : []);
}

/** It may be a clone, whose instances the scheduler takes for one resource with one role. */
function knownByHistory(resource: ResourceState): ResourceState {
  const instances = resource.instances.map((each): typeof each =>
    isSteady(each.state) ? { ...each, state: "started" } : each,
  );
  return { ...resource, orphaned: false, multiplyActive: false, instances };
}

function withHiddenDevice(fencing: Fencing): Fencing {
  const targets = fencing.targets.map((each): typeof each =>
    each.fenceable === "no" ? { ...each, fenceable: "unknown" } : each,
  );
  return { ...fencing, targets };
}
