/** Whether each node can run what it may get. */
import { Ocf, shell, withoutInstance } from "../../base/mod.ts";
import { historiesOf, statesOf } from "../../cib/mod.ts";
import type { Node } from "../../scheduler/mod.ts";
import { type Cluster, idsOf, namesOf, outliers } from "../cluster.ts";
import type { Service } from "../services.ts";
import { listed } from "../text.ts";
import type { Check } from "../types.ts";
import { unitsOf } from "../units.ts";

/** The `op-status` of an operation whose agent could not be started. */
const NOT_INSTALLED = "7";

export const AGENT_CHECKS: readonly Check<Cluster>[] = [
  {
    id: "agent-missing",
    title: "an agent or unit that is missing, masked or not executable on a node",
    severity: "warning",
    effect: "A failover to such a node is not possible.",
    next: "Install what is missing there, then have the cluster probe again. Or ban the resource from that node.",
    *find(cluster) {
      const probed = probeProblems(cluster);
      for (const [agent, users] of byAgent(cluster)) {
        const places = users.flatMap((service) =>
          service.possible.flatMap((node) => {
            const problem =
              cluster.agents.get(node.name)?.[agent]?.problem ??
              (service.activeOn.includes(node)
                ? undefined
                : probed.get(`${node.name} ${service.id}`));
            return problem === undefined ? [] : { id: service.id, node: node.name, problem };
          }),
        );
        if (places.length === 0) continue;
        const resources = [...new Set(idsOf(places))];
        const nodes = [...new Set(places.map(({ node }) => node))];
        yield {
          subject: agent,
          nodes,
          resources,
          text: `${listed(resources)} cannot run on ${listed(nodes)}: ${agent} ${places[0]!.problem} there`,
          command: ["resource", "refresh", ...(resources.length === 1 ? resources : [])],
        };
      }
    },
  },
  {
    id: "agent-differs",
    title: "an agent or unit whose file differs between the nodes",
    severity: "warning",
    effect: "After a failover, the resource may behave differently, or fail.",
    next: "Install the same version on all nodes.",
    *find(cluster) {
      for (const [agent, users] of byAgent(cluster)) {
        const copies = [...cluster.agents].flatMap(([node, agents]) =>
          agents[agent]?.problem === null ? { node, digest: agents[agent].digest } : [],
        );
        const { odd, usual } = outliers(copies, ({ digest }) => digest);
        if (odd.length === 0) continue;
        const text = `${agent} on ${listed(odd)} is not the same as on ${listed(usual)}`;
        yield { subject: agent, nodes: odd, resources: idsOf(users), text };
      }
    },
  },
  {
    id: "validation-fails",
    title: "a resource whose agent refuses its parameters on a node (`validate-all`)",
    severity: "warning",
    effect: "Its start would fail there.",
    next: "Provide what the agent asks for on that node, or correct the resource's parameters.",
    *find({ reports }) {
      const all = reports.flatMap(({ node, invalid }) =>
        invalid.map((each) => ({ ...each, node })),
      );
      for (const [id, failures] of Map.groupBy(all, ({ resource }) => resource)) {
        const nodes = failures.map(({ node }) => node);
        yield {
          subject: id,
          nodes,
          resources: [id],
          text: `The agent of ${id} says that it cannot run on ${listed(nodes)}`,
          detail: failures[0]!.reason,
        };
      }
    },
  },
  {
    id: "service-config-broken",
    title: "a configuration file that haproxy or Apache refuses on a node",
    severity: "warning",
    effect: "Its next start would fail there.",
    next: "Correct the file on these nodes. The cluster does not copy it.",
    *find({ reports }) {
      const all = reports.flatMap(({ node, brokenConfigs }) =>
        brokenConfigs.map((each) => ({ ...each, node })),
      );
      for (const [id, failures] of Map.groupBy(all, ({ resource }) => resource)) {
        const nodes = failures.map(({ node }) => node);
        const { file, reason } = failures[0]!;
        const text = `${id} refuses its configuration in ${file} on ${listed(nodes)}`;
        yield { subject: id, nodes, resources: [id], text, detail: reason };
      }
    },
  },
  {
    id: "not-validated",
    title: "a node that could not validate all resources in time",
    severity: "notice",
    effect: "A wrong parameter or a missing file may have gone unnoticed.",
    next: "Give the nodes more time.",
    find: ({ reports }) =>
      reports
        .filter(({ unvalidated }) => unvalidated.length > 0)
        .map(({ node, unvalidated }) => ({
          subject: node,
          nodes: [node],
          resources: unvalidated,
          text: `${node} had no time left to validate ${listed(unvalidated)}`,
          fix: "muster check --timeout 300",
        })),
  },
  {
    id: "enabled-at-boot",
    title: "a service that systemd also starts at boot",
    severity: "warning",
    effect:
      "After a reboot the service runs there too, until the cluster stops one or both copies.",
    next: "Leave the starting to the cluster. On each of these nodes, run:",
    *find({ services, reports }) {
      const uses = services.flatMap((service) =>
        unitsOf(service).map((unit) => ({ unit, service })),
      );
      for (const [unit, users] of Map.groupBy(uses, (each) => each.unit)) {
        const resources = users.map(({ service }) => service.id);
        const possible = users.flatMap(({ service }) => namesOf(service.possible));
        const nodes = reports
          .filter(({ node, units }) => units[unit]?.enabled && possible.includes(node))
          .map(({ node }) => node);
        if (nodes.length === 0) continue;
        yield {
          subject: unit,
          nodes,
          resources,
          text: `${unit} starts at boot on ${listed(nodes)}, but the cluster runs it as ${listed(resources)}`,
          fix: shell`systemctl disable ${unit}`,
        };
      }
    },
  },
  {
    id: "capacity",
    title: "a resource that needs more capacity than a node has",
    severity: "warning",
    effect: "A failover to such a node is not possible, even if nothing else runs there.",
    next: "Set the node's capacity with 'pcs node utilization', or lower the resource's.",
    *find({ working, services }) {
      if (working.config.placementStrategy === "default") return;
      for (const { id, wanted, resource, possible } of services) {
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
          text: `${id} needs ${listed(lacks(small[0]!))}, which is more than ${listed(namesOf(small))} can give`,
        };
      }
    },
  },
  {
    id: "utilization-ignored",
    title: "utilization that the placement strategy ignores",
    severity: "warning",
    effect: "A failover can overload a node.",
    next: "Choose a placement strategy that counts it.",
    *find({ working, services, members }) {
      const resources = idsOf(services.filter(({ resource }) => resource.utilization.size > 0));
      const isMeant = resources.length > 0 && members.some((node) => node.utilization.size > 0);
      if (!isMeant || working.config.placementStrategy !== "default") return;
      yield {
        resources,
        text: `The utilization of ${listed(resources)} has no effect with placement-strategy=default`,
        command: ["property", "set", "placement-strategy=balanced"],
      };
    },
  },
];

function byAgent({ services }: Cluster): Map<string, Service[]> {
  return Map.groupBy(
    services.filter(({ wanted, resource }) => wanted && !resource.isConnection),
    ({ agent }) => agent,
  );
}

/** By node and resource. The cluster goes by its last probe, even if the agent has been installed since. */
function probeProblems({ working }: Cluster): Map<string, string> {
  const problems = new Map<string, string>();
  for (const state of statesOf(working.cib)) {
    for (const op of historiesOf(state).flatMap((history) => history.elements("lrm_rsc_op"))) {
      const isAbsent = op.get("op-status") === NOT_INSTALLED;
      if (op.get("operation") !== "monitor") continue;
      if (!isAbsent && op.get("rc-code") !== String(Ocf.notInstalled)) continue;
      // An agent that is there gives this answer too, for a program or a setting that it misses.
      const reason = (!isAbsent && op.get("exit-reason")) || "not installed";
      const place = `${state.get("uname")} ${withoutInstance(op.parent!.id)}`;
      problems.set(place, `answered the last probe with "${reason}"`);
    }
  }
  return problems;
}
