import {
  metric,
  type Overview,
  type Sample,
  ServiceState,
  VERDICT_CODES,
  verdictOf,
} from "../../../internal/reports/status/mod.ts";

const PARTS = ["services", "redundancy", "visibility"] as const;
const SEVERITIES = ["critical", "warning", "notice"];
/** Each finding is a time series, and a cluster that is down can have one for every resource. */
const MOST_FINDINGS = 200;

/** What `muster status` says. These metrics are there also while the cluster is stopped. */
export function healthMetrics(overview: Overview): string {
  const { findings } = overview;
  const counts = SEVERITIES.map(
    (severity): Sample => [
      { severity },
      findings.filter((each) => each.severity === severity).length,
    ],
  );
  // Findings without a subject can share an id, and Prometheus refuses a series that comes twice.
  const present = [...new Map(findings.map((each) => [each.id, each])).values()]
    .slice(0, MOST_FINDINGS)
    .map(({ kind, subject, severity }): Sample => [{ kind, subject, severity }, 1]);
  const states = overview.services.flatMap(({ name: service, state: own }) =>
    ServiceState.shape.state.options.map((state): Sample => [{ service, state }, state === own]),
  );
  const places = overview.services.flatMap(({ name: service, servesOn }) =>
    servesOn.map((node): Sample => [{ service, node }, 1]),
  );
  const verdict = VERDICT_CODES[verdictOf(overview)];
  const parts = PARTS.map((part): Sample => [{ part }, VERDICT_CODES[overview.assessment[part]]]);
  return [
    metric("muster_health", "0 ok, 1 warning, 2 critical, 3 unknown", [[{}, verdict]]),
    metric("muster_health_part", "The same for each part of the verdict", parts),
    metric("muster_findings", "The number of findings", counts),
    metric("muster_finding", "1 for each finding", present),
    metric("muster_service_state", "1 for the state that the service has", states),
    metric("muster_service_node", "1 for each node on which its clients arrive", places),
  ].join("");
}
