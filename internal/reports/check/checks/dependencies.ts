/** Resources that need each other, by their parameters or by one constraint, and lack another constraint. */

import { Discovery, primitivesOf, type Resource, Role } from "../../../engine/scheduler/mod.ts";
import { INFINITY_SCORE } from "../../../foundations/base/mod.ts";
import { claimOf, isAnnouncedBy } from "../../../foundations/cib/mod.ts";
import { nameList, say } from "../../../foundations/messages/mod.ts";
import { lineage } from "../../forecast/mod.ts";
import { type Cluster, idsOf } from "../cluster.ts";
import { isAddress, isStorage, type Primitive } from "../primitives.ts";
import { idsIn, parametersOf, pathUses } from "../relations.ts";
import type { Check } from "../types.ts";

export const DEPENDENCY_CHECKS: readonly Check<Cluster>[] = [
  {
    id: "storage-elsewhere",
    title: "a resource that needs storage, and can end up on another node",
    basis: "guessed",
    severity: "notice",
    *find(cluster) {
      const apart = [...pathUses(cluster.primitives), ...orderedAfterStorage(cluster)].filter(
        ({ user, providers }) =>
          user.wanted &&
          providers.length > 0 &&
          providers.every((each) => cluster.relations.canPart(each, user)),
      );
      for (const [first] of Map.groupBy(apart, ({ user }) => user.resource.top()).values()) {
        const { user, providers } = first!;
        const storage = providers[0]!;
        yield {
          subject: user.id,
          resources: [user.id, storage.id],
          text: say("storage-elsewhere.text", { id: user.id, storage: storage.id }),
        };
      }
    },
  },
  {
    id: "storage-too-late",
    title: "a resource that may start before the storage that its parameters name",
    basis: "guessed",
    severity: "notice",
    *find({ primitives, relations }) {
      const early = pathUses(primitives).filter(
        ({ user, providers }) =>
          user.wanted &&
          providers.length > 0 &&
          !providers.some(({ id }) => relations.startsBefore(id, user.id)),
      );
      for (const [{ id }, [first]] of Map.groupBy(early, ({ user }) => user)) {
        const storage = first!.providers[0]!.id;
        yield {
          subject: id,
          resources: [id, storage],
          text: say("storage-too-late.text", { id, storage, path: first!.path }),
        };
      }
    },
  },
  {
    id: "order-misses-promotion",
    title: "a resource that needs promoted storage, and waits only for its start",
    basis: "guessed",
    severity: "notice",
    *find({ working, relations }) {
      for (const { dependent, primary, primaryRole, score } of working.colocations) {
        const storage = primitivesOf(primary).find(isStorage)?.xml.id;
        const user = primitivesOf(dependent).find((each) => !isAddress(each))?.xml.id;
        if (
          primaryRole !== Role.promoted ||
          score < INFINITY_SCORE ||
          !storage ||
          !user ||
          dependent.promotable
        )
          continue;
        if (!relations.startsBefore(storage, user) || relations.startsAfterPromotion(storage, user))
          continue;
        yield {
          subject: dependent.id,
          resources: [dependent.id, primary.id],
          text: say("order-misses-promotion.text", { id: dependent.id, storage: primary.id }),
        };
      }
    },
  },
  {
    id: "not-promotable",
    title: "a constraint on the promoted role of a resource that is not promotable",
    basis: "computed",
    severity: "warning",
    find: ({ working, relations }) =>
      [
        ...new Set([
          ...working.colocations
            .filter(({ primaryRole }) => primaryRole === Role.promoted)
            .map(({ primary }) => primary.top(true)),
          ...relations.orders
            .filter(({ awaitsPromotion }) => awaitsPromotion)
            .map(({ first }) => first.top(true)),
        ]),
      ]
        .filter(({ promotable, isBundle }) => !promotable && !isBundle)
        .map(({ id }) => ({
          subject: id,
          resources: [id],
          text: say("not-promotable.text", { id }),
        })),
  },
  {
    id: "probed-needlessly",
    title: "a node that may run no service, and is still probed for them",
    basis: "guessed",
    severity: "notice",
    *find({ members, primitives, agents }) {
      const all = primitives.filter(
        ({ resource }) => !resource.fenceDevice && resource.provider !== "pacemaker",
      );
      for (const node of members) {
        if (all.some(({ possible }) => possible.includes(node))) continue;
        const isSpared = ({ exclusiveDiscovery, locations }: Resource): boolean =>
          exclusiveDiscovery ||
          locations.some(
            ({ id, discovery, nodes }) =>
              (discovery === Discovery.never || id.startsWith("cli-")) &&
              nodes.some((each) => each.node === node),
          );
        const resources = idsOf(
          all.filter(
            ({ resource, agent }) =>
              // The probe of an agent that is missing does no harm.
              !agents.get(node.name)?.[agent]?.problem &&
              resource.cls === "ocf" &&
              !isAnnouncedBy(resource.type) &&
              !lineage(resource).some(isSpared),
          ),
        );
        if (resources.length === 0) continue;
        yield {
          subject: node.name,
          nodes: [node.name],
          resources,
          text: say("probed-needlessly.text", { node: node.name, resources: nameList(resources) }),
        };
      }
    },
  },
];

/** Lustre's targets and the clients of a file server use storage over the network. */
function* orderedAfterStorage({
  primitives,
  relations,
}: Cluster): Generator<{ user: Primitive; providers: Primitive[] }> {
  const byId = new Map(primitives.map((primitive) => [primitive.id, primitive]));
  for (const { first, later, isMandatory } of relations.orders) {
    const [storage, user] = [[...idsIn(first)].at(-1), [...idsIn(later)][0]].map((id) =>
      byId.get(id ?? ""),
    );
    if (
      !isMandatory ||
      !storage ||
      !user ||
      !isStorage(storage.resource) ||
      user.resource.top().isClone
    )
      continue;
    const isClient = user.resource.type === "Filesystem" && claimOf(user.resource.xml) === null;
    if (!isClient && parametersOf(storage)["fstype"] !== "lustre")
      yield { user, providers: [storage] };
  }
}
