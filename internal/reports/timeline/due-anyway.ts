/** Any change makes the scheduler run. Whether it had a part in the decision shows only without it. */
import { resourceParameters, type WorkingSet } from "../../engine/scheduler/mod.ts";
import { HIDDEN } from "../../foundations/secrets/mod.ts";
import type { Element } from "../../foundations/xml/mod.ts";
import { cibOf, type Decision, disturbancesOf, scheduleAt } from "./decisions.ts";
import { idOf } from "./snapshot.ts";
import type { Saved } from "./types.ts";

/** `time`: it was not due yet at the decision before. `state`: it follows from the status alone. */
export type Due = "time" | "state";

/** The resources that `decision` would disturb alike with the configuration of the one before. */
export function dueAnyway(before: Decision, decision: Decision): Map<string, Due> {
  const { input, byFirstRelease } = decision;
  const run = (cib: Element, at: Saved): WorkingSet =>
    scheduleAt(cib.clone(), at, byFirstRelease).working;
  const fates = (working: WorkingSet): Map<string, string> => {
    const byId = Map.groupBy(disturbancesOf(working), ({ resource }) => idOf(resource));
    // A copy, since a name that was cut from the document would keep all of it in memory.
    return structuredClone(
      new Map(
        [...byId].map(([id, own]) => [
          id,
          own
            .map(({ change }) => change)
            .sort()
            .join(),
        ]),
      ),
    );
  };
  try {
    const cib = cibOf(input);
    const decided = fates(run(cib, input));
    cib.first("configuration")!.replaceWith(cibOf(before.input).first("configuration")!.clone());
    const without = run(cib, input);
    if (redefinesHidden(without)) return new Map();
    const unchanged = fates(without);
    const due = [...decided.keys()].filter((id) => unchanged.get(id) === decided.get(id));
    const earlier = due.length === 0 ? unchanged : fates(run(cib, before.input));
    return new Map(due.map((id) => [id, earlier.has(id) ? "state" : "time"]));
  } catch {
    // A status need not fit an older configuration; then nothing is ruled out.
    return new Map();
  }
}

/** A digest that was removed, or made with a secret, fits no definition, so that proves no change. */
function redefinesHidden(working: WorkingSet): boolean {
  const removed = new Set(
    working.cib
      .descendants("lrm_rsc_op")
      .filter((op) => op.get("op-digest") === HIDDEN)
      .map((op) => op.ancestor("lrm_resource")?.id),
  );
  return working.actions.some(
    ({ reason, resource, node }) =>
      reason?.kind === "definition-changed" &&
      resource !== null &&
      (removed.has(resource.nameInHistory) ||
        resourceParameters(working, resource, node)
          .values()
          .some((value) => value.includes(HIDDEN))),
  );
}
