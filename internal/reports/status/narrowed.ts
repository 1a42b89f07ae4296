/** What of an overview concerns one service, for `muster status SERVICE` and the service's page. */
import { isOfCheck } from "./finding.ts";
import { assessed } from "./findings.ts";
import type { Overview, ServiceState } from "./model.ts";
import { partsOf } from "./services.ts";

export function narrowedTo(overview: Overview, service: ServiceState): Overview {
  const resources = partsOf(overview, service.resources);
  const ids = resources.flatMap(({ id, parents }) => [id, ...parents]);
  // What the last check has found of the running service would hide that it has just been stopped.
  const isOutdated =
    service.state === "stopped" && overview.findings.some(({ kind }) => kind === "unchecked");
  const current = overview.findings.filter((each) => !(isOutdated && isOfCheck(each)));
  // An outage that names no resource, such as a lost quorum, concerns every service.
  const findings = current.filter(({ resources: named, trait }) =>
    named.length > 0 ? named.some((id) => ids.includes(id)) : trait === "outage",
  );
  const recent = overview.recent
    ?.map((each) => ({
      ...each,
      absences: each.absences.filter((one) => ids.includes(one.service.split(" ")[0]!)),
      ...(each.services && {
        services: each.services.filter((one) => one.service === service.name),
      }),
    }))
    .filter(({ absences, services = absences }) => services.length > 0);
  const narrowed = {
    ...overview,
    services: [service],
    resources,
    failures: overview.failures.filter(({ resource }) => ids.includes(resource)),
    ...(recent && { recent }),
  };
  return assessed(narrowed, findings);
}
