/** Asks the scheduler what a job's bans would do, before an order relies on them. */
import { type JobBan, jobBansIn, setJobBans } from "../../foundations/cib/mod.ts";
import { ClusterCopy } from "../../reports/forecast/mod.ts";
import { type Facts, factsOf, nodesOf, partsOf } from "../../reports/status/mod.ts";
import type { Movable, Snapshot } from "../work/mod.ts";

/** How long an agent may take to set a promotion score, or a replica to catch up. */
export const AGENT_MS = 120_000;

const AN_HOUR_MS = 3_600_000;

/** The cluster at rest after each of these sets of bans in turn. The bans of a job that has died are left out. */
export function tryBans({ cib, time, votes }: Snapshot, ...turns: JobBan[][]): Facts[] {
  const copy = new ClusterCopy(cib, { ...time, votes });
  for (const ban of jobBansIn(copy.cib)) ban.remove();
  return turns.map((bans) => {
    setJobBans(copy.cib, { id: "muster-job-trial", kind: "move" }, bans, time.nowMs + AN_HOUR_MS);
    return factsOf(copy.settle(), "");
  });
}

export function placeOf(facts: Facts, { id, promoted }: Movable): string[] {
  return nodesOf(partsOf(facts, [id]), promoted);
}

/** The nodes that can take a service. */
export function onlineNodes({ nodes }: Facts): string[] {
  return nodes.flatMap(({ name, state, type }) =>
    state === "online" && type !== "bundle" ? name : [],
  );
}
