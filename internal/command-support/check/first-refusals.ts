/** Remembers since when each validation has failed on this node, so that a later run of the resource can overrule it. */
import { readFileSync } from "node:fs";
import { gist, NodeReport } from "../../check/mod.ts";
import { writeAtomic } from "../../host/files/mod.ts";
import { Paths, underRoot } from "../../host/os/mod.ts";

const FILE = `${Paths.runFolder}/check-refusals.json`;

type Refusals = NodeReport["invalid"];

/** What is known of the resources in `undecided` is kept: they run here, or the time ran out. */
export function withFirstTimes(invalid: Refusals, undecided: readonly string[]): Refusals {
  const earlier = remembered();
  const dated = invalid.map((each) => {
    const same = earlier.find(
      ({ resource, reason }) =>
        resource === each.resource && gist(reason, "") === gist(each.reason, ""),
    );
    return { ...each, sinceMs: same?.sinceMs ?? Date.now() };
  });
  const kept = [...dated, ...earlier.filter(({ resource }) => undecided.includes(resource))];
  try {
    if (kept.length + earlier.length > 0) writeAtomic(underRoot(FILE), JSON.stringify(kept));
  } catch {
    // With a full /run, each failure counts as new.
  }
  return dated;
}

function remembered(): Refusals {
  try {
    return NodeReport.shape.invalid.parse(JSON.parse(readFileSync(underRoot(FILE), "utf8")));
  } catch {
    return [];
  }
}
