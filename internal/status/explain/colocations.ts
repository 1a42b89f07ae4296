/** What other resources have to do with a ban. */
import { INFINITY_SCORE } from "../../base/mod.ts";
import {
  type Node,
  primitivesOf,
  type Resource,
  Role,
  type ScoreReason,
} from "../../scheduler/mod.ts";
import { lineage } from "../forecast/placement.ts";
import { type Cause, nodeList, type Spot } from "./cause.ts";
import { removeConstraint } from "./remedies.ts";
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
  return (
    activeOn.length > 0 &&
    !actions.some((each) => each.task === "stop" && each.runnable && !each.optional)
  );
}

/** `causesOf` tells what keeps another resource off the same node. */
export function colocationCause(
  { working, resource, node }: Spot,
  reason: Colocated,
  causesOf: (other: Resource) => Cause[],
): Cause {
  const other = working.resourcesById.get(reason.with);
  if (other === undefined) return { why: because(reason) };
  const behind = primitivesOf(other).map((part) => ({ resource: part, node }));
  const family = [...lineage(resource), ...lineage(other)];
  const colocation = working.colocations.find(
    ({ id, dependent, primary }) =>
      id === reason.constraint && family.includes(dependent) && family.includes(primary),
  );
  const remedies = removeConstraint(working.cib, reason.constraint);
  const apart = (colocation?.score ?? 0) < 0;
  if (reason.wish) {
    if (apart)
      return { why: `'${other.id}', which is to be kept apart from it, wants this node`, remedies };
    const [cause] = behind.flatMap((each) => causesOf(each.resource));
    const why = cause && `'${other.id}', which is to be with it, may not run here: ${cause.why}`;
    return { why: why ?? because(reason), behind };
  }
  if (colocation === undefined || colocation.nodeAttribute !== "#uname")
    return { why: because(reason), behind };
  const own = resource.bundle() === null ? "its group" : "its bundle";
  const partner = `'${other.id}' (${isInternal(reason.constraint) ? own : `constraint '${reason.constraint}'`})`;
  const nodes = destinations(other, colocation.primaryRole);
  const verb = colocation.primaryRole === Role.promoted ? "be promoted" : "run";
  if (apart !== nodes.includes(node) || colocation.primaryRole === Role.unpromoted)
    return { why: because(reason), behind };
  if (apart) {
    const may = colocation.score <= -INFINITY_SCORE ? "may" : "should";
    return { why: `it ${may} not be with ${partner}, which is to ${verb} here`, remedies };
  }
  const place = nodes.length === 0 ? "nowhere" : `on ${nodeList(nodes)}`;
  return { why: `it must be with ${partner}, which is to ${verb} ${place}`, behind };
}
