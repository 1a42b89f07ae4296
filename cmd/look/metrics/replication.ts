import { metric, type Overview, type Sample } from "../../../internal/reports/status/mod.ts";

/** A replica whose agent does not measure something has no sample for it. */
export function replicationMetrics({ resources }: Overview): string {
  const all = resources.flatMap(({ id, replicas = [] }) =>
    replicas.map((each) => ({ ...each, labels: { resource: id, node: each.node } })),
  );
  const states = all.map(({ labels, state }): Sample => [{ ...labels, state }, 1]);
  const lags = all.flatMap(({ labels, lagBytes }): Sample[] =>
    lagBytes === undefined ? [] : [[labels, lagBytes]],
  );
  return (
    metric("muster_replica", "1 for each replica, with its state", states) +
    metric("muster_replica_lag_bytes", "How much of the primary's log a replica lacks", lags)
  );
}
