/** Compares what the nodes have of the things that resources need. */
import { nameList, say } from "../../../foundations/messages/mod.ts";
import { type Cluster, namesOf, outliers } from "../cluster.ts";
import { type Need, needKey, needsOf } from "../needs.ts";
import { allPrimariesOf, isStorage, type Primitive } from "../primitives.ts";
import type { Check } from "../types.ts";

export const NEED_CHECKS: readonly Check<Cluster>[] = [
  {
    id: "missing-on-node",
    title: "a file, device, user or interface that a resource needs, and only some nodes have",
    basis: "guessed",
    severity: "notice",
    *find(cluster) {
      const told = new Set<Primitive>();
      for (const { primitive, need, answers } of answered(cluster)) {
        const nodes = answers.filter(({ value }) => value === null).map(({ node }) => node);
        // A resource that runs without it does not need it.
        if (
          nodes.length === 0 ||
          nodes.length === answers.length ||
          primitive.activeOn.some(({ name }) => nodes.includes(name)) ||
          told.has(primitive)
        )
          continue;
        told.add(primitive);
        const { id } = primitive;
        yield {
          subject: id,
          nodes,
          resources: [id],
          text: say(`missing-on-node.${need.kind}`, {
            id,
            name: need.name,
            nodes: nameList(nodes),
          }),
        };
      }
    },
  },
  {
    id: "user-id-differs",
    title: "a service on shared storage whose user has different ids on the nodes",
    basis: "guessed",
    severity: "notice",
    *find(cluster) {
      for (const {
        primitive: { id, resource },
        need,
        answers,
      } of answered(cluster)) {
        const existing = answers.filter(({ value }) => value !== null);
        const { odd } = outliers(existing, ({ value }) => value);
        if (need.kind !== "user" || odd.length === 0 || !allPrimariesOf(resource).some(isStorage))
          continue;
        const detail = existing.map(({ node, value }) => `${node} ${value}`).join(", ");
        yield {
          subject: id,
          nodes: odd,
          resources: [id],
          detail,
          text: say("user-id-differs.text", { id, name: need.name }),
        };
      }
    },
  },
  {
    id: "set-up-at-boot",
    title:
      "a mount, volume group, export, address or virtual machine that a node also sets up at boot",
    basis: "observed",
    severity: "warning",
    *find({ reports }) {
      const all = reports.flatMap(({ node, rivals = [] }) =>
        rivals.map((each) => ({ ...each, node })),
      );
      for (const [id, found] of Map.groupBy(all, ({ resource }) => resource)) {
        const nodes = [...new Set(found.map(({ node }) => node))];
        yield {
          subject: id,
          nodes,
          resources: [id],
          text: say("set-up-at-boot.text", { id, file: found[0]!.file, nodes: nameList(nodes) }),
        };
      }
    },
  },
];

/** Each need, with the answers of the nodes on which its resource may run. */
function* answered({ primitives, reports }: Cluster): Generator<{
  primitive: Primitive;
  need: Need;
  answers: { node: string; value: string | null }[];
}> {
  for (const need of reports.length < 2 ? [] : needsOf(primitives)) {
    const primitive = primitives.find(({ id }) => id === need.resource)!;
    const answers = reports.flatMap(({ node, needs }) => {
      const value = needs?.[needKey(need)];
      return value === undefined || !namesOf(primitive.possible).includes(node)
        ? []
        : { node, value };
    });
    if (primitive.wanted) yield { primitive, need, answers };
  }
}
