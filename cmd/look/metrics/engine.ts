import { PATIENT } from "../../../internal/command-support/cluster/mod.ts";
import type { ClusterInfo } from "../../../internal/engine/node/mod.ts";
import type { WorkingSet } from "../../../internal/engine/scheduler/mod.ts";
import { callEngine } from "../../../internal/host/clients/mod.ts";
import {
  type Fencing,
  factsOf,
  historyOf,
  metric,
  type Sample,
  withinSight,
} from "../../../internal/reports/status/mod.ts";

/** Our own metrics of services, operations, transitions and fencing. */
export async function engineMetrics(working: WorkingSet): Promise<string> {
  const [info, fenced] = await Promise.all([
    callEngine("info", {}, PATIENT),
    callEngine("fenceHistory", {}, PATIENT),
  ]);
  const facts = factsOf(working, "");
  const { resources, fencing } = info.ok && info.value.partialView ? withinSight(facts) : facts;
  const serving = resources
    .filter(({ disabled }) => !disabled)
    .map((each): Sample => [{ resource: each.id }, each.serving]);
  const durations = historyOf(working.cib)
    .filter(({ action }) => action !== "probe")
    .map(
      ({ resource, node, action, durationMs }): Sample => [
        { resource, node, action },
        durationMs / 1000,
      ],
    );
  return [
    metric("muster_resource_serving", "1 if an enabled resource is in service", serving),
    metric(
      "muster_operation_duration_seconds",
      "Duration of the operation's last run, as the CIB records it",
      durations,
    ),
    info.ok ? transitionMetrics(info.value) : "",
    fencingMetrics({ ...fencing, history: fenced.ok ? fenced.value.entries : [] }),
  ].join("");
}

function transitionMetrics({ transitions }: ClusterInfo): string {
  if (transitions === undefined) return "";
  return (
    metric(
      "muster_transitions_total",
      "Transitions that this node ran as the DC",
      [[{}, transitions.count]],
      "counter",
    ) +
    metric(
      "muster_transition_seconds_total",
      "Total time that these transitions took",
      [[{}, Math.round(transitions.totalMs) / 1000]],
      "counter",
    )
  );
}

function fencingMetrics({ targets, history }: Fencing): string {
  const fenceable = targets.map((each): Sample => [{ node: each.node }, each.fenceable !== "no"]);
  const counts: Sample[] = [];
  const times: Sample[] = [];
  for (const alike of Map.groupBy(
    history,
    (each) => `${each.state} ${each.action} ${each.target}`,
  ).values()) {
    const { target: node, action, state, completedMs } = alike[0]!;
    counts.push([{ node, action, state }, alike.length]);
    if (completedMs !== null) times.push([{ node, action, state }, completedMs / 1000]);
  }
  return (
    metric("muster_node_fenceable", "0 if no fence device could fence the node", fenceable) +
    metric("muster_fencing_actions", "Entries of the fencing history", counts) +
    metric(
      "muster_fencing_last_timestamp_seconds",
      "When the last fencing with this node, action and state ended",
      times,
    )
  );
}
