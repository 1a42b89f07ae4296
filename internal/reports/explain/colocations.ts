/** What other resources have to do with a ban. */

import {
  type Node,
  primitivesOf,
  type Resource,
  Role,
  type ScoreReason,
} from "../../engine/scheduler/mod.ts";
import { INFINITY_SCORE } from "../../foundations/base/mod.ts";
import { type Message, say } from "../../foundations/messages/mod.ts";
import { lineage } from "../forecast/mod.ts";
import { type Lead, nodeList, type Spot, type Wording } from "./cause.ts";
import { because, isInternal } from "./words.ts";

type Colocated = Extract<ScoreReason, { kind: "colocation" }>;

/** The nodes where a resource is to run, in a role or any; of a bundle, those of its containers. */
export function destinations(resource: Resource, role: Role = Role.unknown): Node[] {
  const inRole = role === Role.promoted || role === Role.unpromoted;
  return primitivesOf(resource).flatMap((part) => {
    const node = part.assignedTo;
    if (node === null || (inRole && part.nextRole !== role)) return [];
    if (resource.isBundle && part.isConnection) return [];
    if (
      part.actions.some(({ task, runnable }) => task === "start" && !runnable) &&
      !staysActive(part)
    )
      return [];
    return (
      (resource.isBundle && node.isBundle ? node.connection?.launcher?.assignedTo : node) ?? []
    );
  });
}

function staysActive({ activeOn, actions }: Resource): boolean {
  return activeOn.length > 0 && !actions.some((each) => each.task === "stop" && each.isDue);
}

export function colocationCause({ working, resource, node }: Spot, reason: Colocated): Wording {
  const other = working.resourcesById.get(reason.with);
  if (other === undefined) return { why: because(reason) };

  const family = [...lineage(resource), ...lineage(other)];
  const colocation = working.colocations.find(
    ({ id, dependent, primary }) =>
      id === reason.constraint && family.includes(dependent) && family.includes(primary),
  );
  const apart = (colocation?.score ?? 0) < 0;
  const own = resource.bundle() === null ? say("explain.its-group") : say("explain.its-bundle");
  const by = isInternal(reason.constraint)
    ? own
    : say("explain.constraint", { constraint: reason.constraint });
  const partner = say("explain.partner", { resource: other.id, by });
  if (reason.wish) {
    const dependents = withDependents(other);
    const rival = apart ? other : keptApartOn(node, dependents);
    if (rival !== undefined) return { why: say("explain.kept-apart", { resource: rival.id }) };
    const behind = dependents.map((part): Lead => ({ resource: part, node, as: "dependent" }));
    return { why: because(reason), behind, link: say("explain.goes-where", { partner }) };
  }
  const promoted = colocation?.primaryRole === Role.promoted;
  if (promoted && !apart && !other.top().promotable && !other.top(true).isBundle)
    return { why: say("explain.partner-not-promotable", { partner }) };
  const dependency = {
    behind: primitivesOf(other).map(
      (part): Lead => ({ resource: part, node, ...(promoted && { as: "promoted" }) }),
    ),
    link: promoted ? say("explain.with-promoted", { partner }) : say("explain.with", { partner }),
  };
  if (colocation === undefined || colocation.nodeAttribute !== "#uname")
    return { why: because(reason), behind: dependency.behind };
  const nodes = destinations(other, colocation.primaryRole);
  const future = (place: Message): Message =>
    promoted ? say("explain.will-be-promoted", { place }) : say("explain.will-run", { place });
  if (apart !== nodes.includes(node) || colocation.primaryRole === Role.unpromoted)
    return { why: because(reason), ...(apart ? { behind: dependency.behind } : dependency) };
  if (apart) {
    const values = { partner, future: future(say("explain.here")) };
    return {
      why: say(
        colocation.score <= -INFINITY_SCORE
          ? "explain.may-not-be-with"
          : "explain.should-not-be-with",
        values,
      ),
    };
  }
  const place =
    nodes.length === 0
      ? say("explain.nowhere")
      : say("explain.on-nodes", { nodes: nodeList(nodes) });
  return { why: say("explain.must-be-with", { partner, future: future(place) }), ...dependency };
}

/** A resource that is to run on the node, and that a colocation keeps away from one of these. */
function keptApartOn(node: Node, resources: Resource[]): Resource | undefined {
  return resources
    .flatMap(lineage)
    .flatMap(({ withThis }) => withThis)
    .find(({ score, dependent }) => score < 0 && destinations(dependent).includes(node))?.dependent;
}

/** The primitives of a resource and of all that must be with it, directly or not; nearest first. */
function withDependents(resource: Resource): Resource[] {
  const found = new Set(primitivesOf(resource));
  // The set grows while it is walked.
  for (const part of found)
    for (const { score, dependent } of lineage(part).flatMap(({ withThis }) => withThis))
      if (score > 0) for (const each of primitivesOf(dependent)) found.add(each);
  return [...found];
}
