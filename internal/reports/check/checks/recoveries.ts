/** What the scheduler would do when a node returns, when all nodes start, and when a resource fails. */

import { failCount, type Node } from "../../../engine/scheduler/mod.ts";
import { statesOf, transientPairsOf } from "../../../foundations/cib/mod.ts";
import { joined, nameList, say } from "../../../foundations/messages/mod.ts";
import { type ClusterCopy, warningMessage } from "../../forecast/mod.ts";
import type { Cluster } from "../cluster.ts";
import type { Simulator } from "../failures.ts";
import type { Primitive } from "../primitives.ts";
import type { Check } from "../types.ts";

export interface RecoveryInput {
  cluster: Cluster;
  simulator: Simulator;
}

/** A simulation costs about nodes times resources. Each check may spend this much, but runs at least one. */
const MOST_SIMULATED_PLACES = 3_000;

export const RECOVERY_CHECKS: readonly Check<RecoveryInput>[] = [
  {
    id: "needless-restart",
    title: "a resource that restarts on healthy nodes when another node returns",
    basis: "computed",
    severity: "warning",
    *find({ cluster, simulator }) {
      // Without an order constraint, nothing is restarted for the sake of another node.
      if (!cluster.relations.orders.some(({ first }) => first.top().isClone)) return;
      for (const node of affordable(
        cluster,
        cluster.members.filter(({ online }) => online),
      )) {
        const copy = simulator.copy({ kind: "node-dies", node: node.name });
        if (!copy.settle().haveQuorum) continue;
        const earlier = copy.journal.steps.length;
        startAsBefore(copy, cluster, node);
        copy.settle();
        const steps = copy.journal.steps.slice(earlier).filter((step) => step.node !== node.name);
        // A service that moves back restarts those that depend on it, and that is a matter of stickiness.
        const restarts = (stop: (typeof steps)[number]): boolean =>
          steps.some(
            (step) =>
              step.action === "start" && step.resource === stop.resource && step.node === stop.node,
          );
        const stops = steps.filter(
          ({ action, resource }) => action === "stop" && simulator.isApplication(resource ?? ""),
        );
        if (
          stops.length === 0 ||
          !stops.every(restarts) ||
          copy.journal.steps
            .slice(earlier)
            .some((step) => step.action === "promote" && step.node === node.name)
        )
          continue;
        const resources = [...new Set(stops.map(({ resource }) => resource!))];
        const clone = cluster.primitives
          .map(({ id, resource }) => ({ id, top: resource.top() }))
          .find(({ id, top }) => resources.includes(id) && top.clone?.interleave === false)?.top;
        return yield {
          resources,
          text: say("needless-restart.text", { node: node.name, resources: nameList(resources) }),
          command: clone ? ["resource", "meta", clone.id, "interleave=true"] : [],
        };
      }
    },
  },
  {
    id: "cold-start-fails",
    title: "a service that runs now, and would not start after a stop of all nodes",
    basis: "computed",
    severity: "warning",
    *find({ cluster, simulator }) {
      const { members, primitives, working } = cluster;
      // Tickets and the attributes of remote nodes come from outside.
      if (
        working.nodes.some((node) => !node.online || node.isRemote) ||
        primitives.some(({ resource }) => !resource.managed)
      )
        return;
      const copy = simulator.copy();
      for (const { name } of members) copy.confirmDown(name);
      for (const node of members) startAsBefore(copy, cluster, node);
      const forecast = simulator.forecast(copy);
      const { lost } = simulator.outcome(forecast);
      if (lost.length > 0)
        yield {
          resources: lost,
          detail: joined("sentences", forecast.coded.map(warningMessage)),
          text: say("cold-start-fails.text", { resources: nameList(lost) }),
        };
    },
  },
  {
    id: "failure-is-final",
    title: "a resource whose next failure leaves a service down",
    basis: "computed",
    severity: "warning",
    *find({ cluster, simulator }) {
      const { primitives, working, members } = cluster;
      if (members.some(({ available }) => !available)) return;
      // Below its threshold, a resource is restarted where it is.
      const mustLeave = ({ resource, activeOn }: Primitive): boolean =>
        resource.managed &&
        resource.migrationThreshold > 0 &&
        resource.failureTimeoutMs === 0 &&
        activeOn.some(
          (node) =>
            failCount(working, node, resource, { effective: true }, null).count + 1 >=
            resource.migrationThreshold,
        );
      const byTop = Map.groupBy(
        primitives.filter((each) => simulator.isApplication(each.id) && mustLeave(each)),
        ({ resource }) => resource.top(),
      );
      const suspects = [...byTop.values()]
        .map(([first]) => first!)
        .sort((a, b) => a.possible.length - b.possible.length);
      for (const { id } of affordable(cluster, suspects)) {
        const { lost } = simulator.outcome(
          simulator.forecast(simulator.copy({ kind: "resource-fails", resource: id })),
        );
        if (lost.length > 0)
          yield {
            subject: id,
            resources: lost,
            text: say("failure-is-final.text", { id, resources: nameList(lost) }),
          };
      }
    },
  },
];

function affordable<T>({ working, primitives }: Cluster, all: T[]): T[] {
  return all.slice(
    0,
    Math.max(1, MOST_SIMULATED_PLACES / (working.nodes.length * primitives.length)),
  );
}

/** The agents are taken to set the node's attributes as they are now. */
function startAsBefore(copy: ClusterCopy, { working }: Cluster, { name }: Node): void {
  copy.startNode(name);
  for (const pair of statesOf(working.cib, name).flatMap(transientPairsOf)) {
    const attribute = pair.get("name") ?? "";
    if (!/^(fail-count-|last-failure-|#)/.test(attribute))
      copy.setAttribute(name, attribute, pair.get("value"));
  }
}
