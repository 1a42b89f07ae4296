/** Single failures that the cluster would not survive. */

import { schedule } from "../../../engine/scheduler/mod.ts";
import { shell, withoutInstance } from "../../../foundations/base/mod.ts";
import { isMoveOrBan } from "../../../foundations/cib/mod.ts";
import { joined, nameList, say } from "../../../foundations/messages/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import { diagnoseLoss } from "../../explain/mod.ts";
import { type ForecastWarning, lineage, warningMessage } from "../../forecast/mod.ts";
import type { Cluster } from "../cluster.ts";
import { type Simulated, unfitPlaces } from "../failures.ts";
import { allPrimariesOf, type Primitive } from "../primitives.ts";
import type { Check, Found } from "../types.ts";

/** One failure of a cluster. */
export interface FailureInput extends Simulated {
  cluster: Cluster;
}

/** An explanation costs several decisions of the scheduler, each of which grows with both numbers. */
const MOST_EXPLAINED_PLACES = 2_000;

export const FAILURE_CHECKS: readonly Check<FailureInput>[] = [
  {
    id: "no-failover",
    title: "a node whose loss leaves a service down",
    basis: "computed",
    severity: "critical",
    trait: "one-failure",
    *find({ cluster, failure, after, warnings, leavesCommitsWaiting }) {
      const { kind, subject } = failure;
      // The finding about the maintenance says that the cluster recovers nothing there.
      if (kind !== "node" || cluster.members.some(({ maintenance }) => maintenance)) return;
      const lost = failure.lost.filter(
        (id) => !belongsTo(cluster, id, subject) && !needsUnmanaged(cluster, id),
      );
      if (lost.length === 0 || cluster.working.config.maintenanceMode) return;
      const lostTops = cluster.primitives
        .filter(({ id }) => lost.includes(id))
        .map(({ resource }) => resource.top().id);
      const unfit = unfitPlaces(cluster).filter(({ resource }) =>
        [...lost, ...lostTops].includes(resource),
      );
      const cause =
        unfit.length === 0 &&
        !leavesCommitsWaiting &&
        warnings.every(({ code }) => code === "promotes-stale")
          ? explained(cluster, after, { ...failure, lost })
          : {
              causes: [
                ...unfit.map(({ node }) => `unfit:${node}`),
                ...warnings.map(({ code }) => code),
              ],
            };
      yield {
        subject,
        nodes: [subject],
        resources: lost,
        severity: severityOfLoss(cluster),
        text: say("no-failover.text", { subject, lost: nameList(lost) }),
        detail: joined("sentences", warnings.map(warningMessage)),
        effect: say("no-failover.until-back", { subject }),
        ...cause,
        ...(leavesCommitsWaiting && {
          next: say("commits-wait.after-failure"),
        }),
        ...(unfit.length > 0 && {
          next: say("no-failover.repair-nodes", {
            nodes: nameList([...new Set(unfit.map(({ node }) => node))]),
          }),
        }),
        ...(warnings.some(
          ({ code, values }) => code === "cannot-fence" && values.node === subject,
        ) && {
          next: say("no-failover.give-device", { subject }),
        }),
        ...quorumAdvice(cluster, warnings),
      };
    },
  },
  {
    id: "split-runs-twice",
    title: "a link whose loss runs a service twice",
    basis: "computed",
    severity: "critical",
    trait: "one-failure",
    limit: 1,
    *find({ cluster, failure: { subject, twice } }) {
      // A stateless cluster has accepted that, and another check looks for its data.
      if (twice.length === 0 || cluster.working.config.stateless) return;
      yield {
        subject,
        nodes: [subject],
        resources: twice,
        text: say("split-runs-twice.text", { subject, twice: nameList(twice) }),
        command: ["property", "set", "stonith-enabled=true"],
      };
    },
  },
  {
    id: "single-point-of-failure",
    title: "a fence device or arbitrator whose loss stops a service",
    basis: "computed",
    severity: "critical",
    trait: "one-failure",
    *find({ cluster, failure: { kind, subject, lost } }) {
      if ((kind !== "fence-device" && kind !== "arbitrator") || lost.length === 0) return;
      const values = { subject, lost: nameList(lost) };
      const lacksVotes = kind === "arbitrator" && cluster.members.some(({ online }) => !online);
      yield {
        subject: subject || kind,
        resources: lost,
        severity: severityOfLoss(cluster),
        ...(lacksVotes && { next: say("no-failover.bring-back") }),
        text: say(`single-point-of-failure.${kind === "arbitrator" ? kind : "text"}`, values),
      };
    },
  },
];

/** A node that is out of service has a finding of its own, and its absence is often planned. */
function severityOfLoss({ members }: Cluster): "critical" | "warning" {
  return members.length > 1 && members.every(({ available }) => available) ? "critical" : "warning";
}

/** Why the first of the lost services would stay down, and what would let it start. */
function explained(
  { working, primitives, options }: Cluster,
  after: Element | null,
  { subject, lost }: Simulated["failure"],
): Partial<Found> {
  if (after === null || working.nodes.length * primitives.length > MOST_EXPLAINED_PLACES) return {};
  const decided = schedule(after, { ...options, explain: true, rules: "muster" });
  const diagnosis = diagnoseLoss(decided.working, lost[0]!, subject);
  if (diagnosis === null) return {};
  const { why: detail, unpromoted, remedies, causes } = diagnosis;
  const conditions = remedies.flatMap(({ first }) => first ?? []);
  if (remedies.length > 0)
    return {
      detail,
      causes,
      commands: remedies.map(({ words }) => words),
      ...(conditions.length > 0 && {
        next: say("advice.run-this", { conditions: joined("comma-and", conditions)! }),
      }),
    };
  const isOfData = unpromoted.some(({ code }) =>
    ["promotion-banned", "no-promotion-score", "promotion-score"].includes(code),
  );
  const places = primitives.find(({ id }) => id === withoutInstance(lost[0]!))?.possible ?? [];
  const allow = places.every(({ online }) => online) ? "allow-elsewhere" : "bring-back";
  return {
    detail,
    causes,
    next: say(`no-failover.${isOfData ? "check-replication" : allow}`),
    fix: shell`pcs resource explain ${lost[0]!}`,
  };
}

/** Whether a service, or one that it needs, is in maintenance or unmanaged. */
function needsUnmanaged({ state, primitives, relations }: Cluster, name: string): boolean {
  const id = withoutInstance(name);
  const resource = primitives.find((each) => each.id === id)?.resource;
  const primaries = resource ? allPrimariesOf(resource).map(({ xml }) => xml.id) : [];
  return state.resources.some(
    (each) =>
      each.leftAlone && (primaries.includes(each.id) || relations.startsBefore(each.id, id)),
  );
}

/**
 * Whether a resource is one node's own, as a local mount is: constraints tie it to that node, and
 * either another node has its counterpart, or the others do not even probe it. A single ban may
 * just have been forgotten. An instance of a unique clone is one too, if the limits of the clone leave it no other place.
 */
function belongsTo({ primitives, working }: Cluster, id: string, node: string): boolean {
  const locations =
    working.cib.first("configuration")?.first("constraints")?.elements("rsc_location") ?? [];
  const own = ({ resource }: Primitive): Element[] =>
    locations.filter((each) => lineage(resource).some(({ xml }) => xml.id === each.get("rsc")));
  const homeOf = (each: Primitive): string | undefined =>
    each.possible.length === 1 && own(each).length > 0 && !own(each).some(isMoveOrBan)
      ? each.possible[0]?.name
      : undefined;
  const primitive = primitives.find((each) => each.id === withoutInstance(id));
  if (primitive === undefined) return false;
  const { clone, unique } = primitive.resource.top();
  const others = primitive.possible.length - 1;
  if (clone) return unique && others > 0 && clone.max > clone.nodeMax * others;
  if (homeOf(primitive) !== node) return false;
  return (
    own(primitive).some((each) => (each.get("resource-discovery") ?? "always") !== "always") ||
    primitives.some((each) => each.agent === primitive.agent && (homeOf(each) ?? node) !== node)
  );
}

function quorumAdvice(
  { members, conf, fencing }: Cluster,
  warnings: ForecastWarning[],
): Partial<Found> {
  if (!warnings.some(({ code, values }) => code === "quorum-lost" || values.quorate === false))
    return {};
  if (members.some(({ online }) => !online)) return { next: say("no-failover.bring-back") };
  if (members.length !== 2 || conf?.quorum.device)
    return {
      next: say("no-failover.correct-votes"),
    };
  return {
    next: say(fencing.watchdog === null ? "no-failover.add-vote" : "no-failover.add-vote-or-disk"),
  };
}
