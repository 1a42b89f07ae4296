/** `muster status SERVICE`: the overview, narrowed to one service. */

import { requireService } from "../../internal/administration/daily/mod.ts";
import { readCib, required } from "../../internal/command-support/cluster/mod.ts";
import { usualParameters } from "../../internal/foundations/cib/mod.ts";
import { lineWithoutSecrets } from "../../internal/foundations/secrets/mod.ts";
import { narrowedTo, type Overview, serviceState } from "../../internal/reports/status/mod.ts";

/** Also returns a line for each of its mounts and health checks. */
export async function ofService(
  overview: Overview,
  name: string,
): Promise<[Overview, details: string[]]> {
  if (overview.engine !== "running") return [overview, []];
  const cib = required(await readCib());
  const service = requireService({ cib, facts: overview }, name);
  const narrowed = narrowedTo(overview, serviceState(overview, service));
  const { resources } = narrowed;
  const details = resources.flatMap(({ id, agent, checks = [], replicas = [] }) => {
    const primitive = cib.first("configuration")?.first("resources")?.byId(id, "primitive");
    const { directory, device } = primitive ? usualParameters(primitive) : {};
    const states = (all: { node: string; state: string }[]): string =>
      all.map(({ node, state }) => `${node} ${state}`).join(", ");
    const own = checks.filter(({ check }) => check === "service");
    return [
      ...(agent.endsWith(":Filesystem") ? [`data: ${directory}, from ${device}`] : []),
      ...(replicas.length > 0 ? [`replicas of ${id}: ${states(replicas)}`] : []),
      ...(own.length > 0 ? [`health check of ${id}: ${states(own)}`] : []),
    ];
  });
  return [narrowed, details.map((line) => lineWithoutSecrets(line))];
}
