import { callEngine } from "../../host/clients/mod.ts";
import { pendingOperations } from "../../reports/status/mod.ts";
import { PATIENT, readCib } from "./cluster.ts";

const MOST_NAMED = 3;

/** What the cluster is doing now, in one line: `start of db on node2`. */
export async function pendingWork(): Promise<string> {
  const [cib, fenced, info] = await Promise.all([
    readCib(),
    callEngine("fenceHistory", {}, PATIENT),
    callEngine("info", {}, PATIENT),
  ]);
  const fencings = (fenced.ok ? fenced.value.entries : []).filter(
    ({ state }) => state === "pending",
  );
  const work = [
    ...fencings.map(({ action, target }) => `fencing (${action}) of ${target}`),
    ...(cib.ok ? pendingOperations(cib.value) : []).map(
      ({ action, resource, node }) => `${action} of ${resource} on ${node}`,
    ),
  ];
  if (work.length === 0)
    return info.ok && info.value.dc === null
      ? "the election of a DC"
      : "the cluster's next decision";
  const more = work.length > MOST_NAMED ? `, and ${work.length - MOST_NAMED} more` : "";
  return work.slice(0, MOST_NAMED).join(", ") + more;
}
