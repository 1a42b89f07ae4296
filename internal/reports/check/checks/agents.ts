/** Whether each node can run what it may get. */

import type { Node } from "../../../engine/scheduler/mod.ts";
import { md5, Ocf, withoutInstance } from "../../../foundations/base/mod.ts";
import { historiesOf, statesOf } from "../../../foundations/cib/mod.ts";
import { asMessage, type Message, nameList, say } from "../../../foundations/messages/mod.ts";
import { type Cluster, idsOf, namesOf, outliers } from "../cluster.ts";
import type { Primitive } from "../primitives.ts";
import { gist, refusalsIn } from "../refusals.ts";
import type { Check } from "../types.ts";
import { SECOND_COPY_CHECKS } from "./second-copies.ts";

/** The `op-status` of an operation whose agent could not be started. */
const NOT_INSTALLED = "7";

export const AGENT_CHECKS: readonly Check<Cluster>[] = [
  {
    id: "agent-missing",
    title: "an agent or unit that is missing, masked or not executable on a node",
    basis: "observed",
    severity: "warning",
    trait: "cannot-run",
    *find(cluster) {
      const probed = probeProblems(cluster);
      for (const [agent, users] of byAgent(cluster)) {
        const places = users.flatMap((primitive) =>
          primitive.possible.flatMap((node) => {
            const problem =
              cluster.agents.get(node.name)?.[agent]?.problem ??
              (primitive.activeOn.includes(node)
                ? undefined
                : probed.get(`${node.name} ${primitive.id}`));
            return problem === undefined ? [] : { id: primitive.id, node: node.name, problem };
          }),
        );
        if (places.length === 0) continue;
        const resources = [...new Set(idsOf(places))];
        const nodes = [...new Set(places.map(({ node }) => node))];
        yield {
          subject: agent,
          nodes,
          resources,
          text: say("agent-missing.text", {
            resources: nameList(resources),
            nodes: nameList(nodes),
            agent,
            problem: asMessage(places[0]!.problem),
          }),
          command: ["resource", "refresh", ...(resources.length === 1 ? resources : [])],
        };
      }
    },
  },
  {
    id: "agent-differs",
    title: "an agent or unit whose file differs between the nodes",
    basis: "observed",
    severity: "warning",
    trait: "incidental",
    *find(cluster) {
      // An upgrade reaches one node after the other.
      for (const [agent, users] of cluster.state.rolling ? [] : byAgent(cluster)) {
        const copies = [...cluster.agents].flatMap(([node, agents]) =>
          agents[agent]?.problem === null ? { node, digest: agents[agent].digest } : [],
        );
        const { odd, usual } = outliers(copies, ({ digest }) => digest);
        if (odd.length === 0) continue;
        const text = say("agent-differs.text", {
          agent,
          odd: nameList(odd),
          usual: nameList(usual),
        });
        yield { subject: agent, nodes: odd, resources: idsOf(users), text };
      }
    },
  },
  {
    id: "validation-fails",
    title: "a resource whose agent refuses its parameters on a node (`validate-all`)",
    basis: "observed",
    severity: "warning",
    trait: "cannot-run",
    *find(cluster) {
      for (const [id, all] of Map.groupBy(refusalsIn(cluster), ({ resource }) => resource)) {
        const proofs = all.filter(({ isProof }) => isProof);
        const failures = proofs.length > 0 ? proofs : all;
        const nodes = failures.map(({ node }) => node);
        yield {
          subject: id,
          resources: [id],
          text: say("validation-fails.text", { id, nodes: nameList(nodes) }),
          detail: failures[0]!.reason,
          ...(proofs.length > 0
            ? {
                nodes,
                causes: proofs.map(({ reason, node }) => md5(gist(reason, node)).slice(0, 8)),
              }
            : {
                basis: "guessed",
                effect: say("validation-fails.unproven"),
                next: say("validation-fails.try"),
              }),
        };
      }
    },
  },
  {
    id: "service-config-broken",
    title: "a configuration file that haproxy or Apache refuses on a node",
    basis: "observed",
    severity: "warning",
    trait: "cannot-run",
    *find({ reports }) {
      const all = reports.flatMap(({ node, brokenConfigs }) =>
        brokenConfigs.map((each) => ({ ...each, node })),
      );
      for (const [id, failures] of Map.groupBy(all, ({ resource }) => resource)) {
        const nodes = failures.map(({ node }) => node);
        const { file, reason } = failures[0]!;
        const text = say("service-config-broken.text", { id, file, nodes: nameList(nodes) });
        yield { subject: id, nodes, resources: [id], text, detail: reason };
      }
    },
  },
  {
    id: "not-validated",
    title: "a node that could not validate all resources in time",
    basis: "observed",
    severity: "notice",
    find: ({ reports }) =>
      reports
        .filter(({ unvalidated }) => unvalidated.length > 0)
        .map(({ node, unvalidated }) => ({
          subject: node,
          nodes: [node],
          resources: unvalidated,
          text: say("not-validated.text", { node, unvalidated: nameList(unvalidated) }),
          fix: "muster check --timeout 300",
        })),
  },
  ...SECOND_COPY_CHECKS,
  {
    id: "capacity",
    title: "a resource that needs more capacity than a node has",
    basis: "computed",
    severity: "warning",
    *find({ working, primitives }) {
      if (working.config.placementStrategy === "default") return;
      for (const { id, wanted, resource, possible } of primitives) {
        const lacks = (node: Node): string[] =>
          [...resource.utilization]
            .filter(([name, need]) => Number(need) > Number(node.utilization.get(name) ?? 0))
            .map(([name, need]) => `${name}=${need}`);
        const small = possible.filter((node) => lacks(node).length > 0);
        if (!wanted || small.length === 0) continue;
        yield {
          subject: id,
          nodes: namesOf(small),
          resources: [id],
          text: say("capacity.text", {
            id,
            needs: nameList(lacks(small[0]!)),
            nodes: nameList(namesOf(small)),
          }),
        };
      }
    },
  },
  {
    id: "utilization-ignored",
    title: "utilization that the placement strategy ignores",
    basis: "computed",
    severity: "warning",
    *find({ working, primitives, members }) {
      const resources = idsOf(primitives.filter(({ resource }) => resource.utilization.size > 0));
      const isMeant = resources.length > 0 && members.some((node) => node.utilization.size > 0);
      if (!isMeant || working.config.placementStrategy !== "default") return;
      yield {
        resources,
        text: say("utilization-ignored.text", { resources: nameList(resources) }),
        command: ["property", "set", "placement-strategy=balanced"],
      };
    },
  },
];

function byAgent({ primitives }: Cluster): Map<string, Primitive[]> {
  return Map.groupBy(
    primitives.filter(({ wanted, resource }) => wanted && !resource.isConnection),
    ({ agent }) => agent,
  );
}

/** By node and resource. The cluster goes by its last probe, even if the agent has been installed since. */
function probeProblems({ working }: Cluster): Map<string, Message> {
  const problems = new Map<string, Message>();
  for (const state of statesOf(working.cib)) {
    for (const op of historiesOf(state).flatMap((history) => history.elements("lrm_rsc_op"))) {
      const isAbsent = op.get("op-status") === NOT_INSTALLED;
      if (op.get("operation") !== "monitor") continue;
      if (!isAbsent && op.get("rc-code") !== String(Ocf.notInstalled)) continue;
      // An agent that is there gives this answer too, for a program or a setting that it misses.
      const reason = (!isAbsent && op.get("exit-reason")) || "not installed";
      const place = `${state.get("uname")} ${withoutInstance(op.parent!.id)}`;
      problems.set(place, say("detail.probe-answer", { reason }));
    }
  }
  return problems;
}
