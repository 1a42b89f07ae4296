/** `muster status SERVICE`: the overview, narrowed to one service. */

import { usualParameters } from "../../internal/cib/mod.ts";
import { readCib, required } from "../../internal/command-support/cluster/mod.ts";
import { requireService } from "../../internal/daily/mod.ts";
import { lineWithoutSecrets } from "../../internal/secrets/mod.ts";
import { assessed, type Overview, partsOf, serviceState } from "../../internal/status/mod.ts";

/** Also returns a line for each of its mounts and health checks. */
export async function ofService(
  overview: Overview,
  name: string,
): Promise<[Overview, details: string[]]> {
  if (overview.engine !== "running") return [overview, []];
  const cib = required(await readCib());
  const service = requireService({ cib, facts: overview }, name);
  const resources = partsOf(overview, service.resources);
  const ids = resources.flatMap(({ id, parents }) => [id, ...parents]);
  // An outage that names no resource, such as a lost quorum, concerns every service.
  const findings = overview.findings.filter(({ resources: named, trait }) =>
    named.length > 0 ? named.some((id) => ids.includes(id)) : trait === "outage",
  );
  const recent = overview.recent
    ?.map((each) => ({
      ...each,
      absences: each.absences.filter((one) => ids.includes(one.service.split(" ")[0]!)),
    }))
    .filter(({ absences }) => absences.length > 0);
  const narrowed = {
    ...overview,
    services: [serviceState(overview, service)],
    resources,
    failures: overview.failures.filter(({ resource }) => ids.includes(resource)),
    ...(recent && { recent }),
  };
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
  return [assessed(narrowed, findings), details.map((line) => lineWithoutSecrets(line))];
}
