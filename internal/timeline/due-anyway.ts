/** Any change makes the scheduler run. Whether it had a part in the decision shows only without it. */
import type { Element } from "../xml/mod.ts";
import { cibOf, type Decision, disturbancesOf, scheduleAt } from "./decisions.ts";
import { idOf } from "./snapshot.ts";
import type { Saved } from "./types.ts";

/** `time`: it was not due yet at the decision before. `state`: it follows from the status alone. */
export type Due = "time" | "state";

/** The resources that `decision` would disturb alike with the configuration of the one before. */
export function dueAnyway(before: Decision, decision: Decision): Map<string, Due> {
  const { input, byFirstRelease } = decision;
  const fates = (cib: Element, at: Saved): Map<string, string> => {
    const all = disturbancesOf(scheduleAt(cib.clone(), at, byFirstRelease).working);
    const byId = Map.groupBy(all, ({ resource }) => idOf(resource));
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
    const decided = fates(cib, input);
    cib.first("configuration")!.replaceWith(cibOf(before.input).first("configuration")!.clone());
    const unchanged = fates(cib, input);
    const due = [...decided.keys()].filter((id) => unchanged.get(id) === decided.get(id));
    const earlier = due.length === 0 ? unchanged : fates(cib, before.input);
    return new Map(due.map((id) => [id, earlier.has(id) ? "state" : "time"]));
  } catch {
    // A status need not fit an older configuration; then nothing is ruled out.
    return new Map();
  }
}
