/** The findings that a change of the cluster would create, for a dry run. */

import type { Forecast } from "../forecast/mod.ts";
import { type Finding, judge, rowOf } from "../status/mod.ts";
import { type Cluster, type ClusterInput, clusterOf, namesOf } from "./cluster.ts";
import type { AgentStates } from "./report.ts";
import { checkCluster, checkFailures } from "./table.ts";

/** Nodes times resources. Beyond this, simulating every failure would make a dry run slow. */
const MOST_SIMULATED_PLACES = 400;

export interface Change {
  before: ClusterInput;
  /** At rest. */
  after: ClusterInput;
  steps: Forecast["steps"];
  /** Gives null if that node cannot be asked. Absent where there are no nodes, as for a file. */
  askAgents: ((node: string, agents: string[]) => Promise<AgentStates | null>) | undefined;
}

export async function newFindings(
  change: Change,
): Promise<{ findings: Finding[]; unknowns: string[] }> {
  const [before, after] = [clusterOf(change.before), clusterOf(change.after)];
  const unknowns: string[] = [];
  await Promise.all(
    [...agentsToStart(before, after, change.steps)].map(async ([node, agents]) => {
      const states = await change.askAgents?.(node, agents);
      if (states === null) unknowns.push(`Whether ${node} has the agents: it could not be asked.`);
      else if (states !== undefined) after.agents.set(node, states);
    }),
  );
  const simulates = after.working.nodes.length * after.primitives.length <= MOST_SIMULATED_PLACES;
  if (!simulates)
    unknowns.push("Whether every failover still works: run 'muster check' afterwards.");
  const findingsOf = (cluster: Cluster): Finding[] => {
    const checked = [
      ...checkCluster(cluster),
      ...(simulates ? checkFailures(cluster).findings : []),
    ];
    // The overview's other findings repeat what a forecast says anyway.
    return judge(cluster.state, checked).findings.filter(
      (each) => checked.includes(each) || rowOf(each)?.cause === "setting",
    );
  };
  const found = findingsOf(after);
  const known = Map.groupBy(found.length === 0 ? [] : findingsOf(before), ({ id }) => id);
  // A finding that only comes to cover one more resource is not new, unless that resource would be lost.
  const isNew = ({ id, text, severity, resources, nodes }: Finding): boolean =>
    !known
      .get(id)
      ?.some((old) =>
        resources.length + nodes.length === 0
          ? old.text === text
          : severity !== "critical" || resources.every((each) => old.resources.includes(each)),
      );
  return { findings: found.filter(isNew), unknowns: unknowns.sort() };
}

/** By node: the agents of what would start there, and of new resources that may go there. */
function agentsToStart(
  before: Cluster,
  after: Cluster,
  steps: Forecast["steps"],
): Map<string, string[]> {
  const old = new Set(before.primitives.map(({ id, agent }) => `${id} ${agent}`));
  const starts = Map.groupBy(
    steps.filter(({ action, anyway }) => action === "start" && !anyway),
    ({ resource }) => resource,
  );
  const places = after.primitives
    .filter(({ wanted, resource }) => wanted && !resource.isConnection)
    .flatMap(({ id, agent, possible }) => {
      const nodes = old.has(`${id} ${agent}`)
        ? (starts.get(id) ?? []).map(({ node }) => node)
        : namesOf(possible);
      return nodes.map((node) => ({ node, agent }));
    })
    .filter(({ node }) => before.working.nodesByName.get(node)?.online);
  return new Map(
    [...Map.groupBy(places, ({ node }) => node)].map(([node, all]) => [
      node,
      [...new Set(all.map(({ agent }) => agent))],
    ]),
  );
}
