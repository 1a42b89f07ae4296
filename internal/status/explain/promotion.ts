import { INFINITY_SCORE } from "../../base/mod.ts";
import { type Resource, Role, type WorkingSet } from "../../scheduler/mod.ts";
import { primitivesOf, serviceName } from "../forecast/placement.ts";
import { type Cause, nodeList } from "./cause.ts";
import { targetRole } from "./hindrances.ts";
import { obtainTicket, removeConstraint, setPromotionScore } from "./remedies.ts";
import { waiting } from "./waiting.ts";
import { because } from "./words.ts";

/** Why an instance that is to run is not promoted, where no other is either; else empty. */
export function* unpromoted(working: WorkingSet, resource: Resource): Iterable<Cause> {
  const [clone, node] = [resource.top(), resource.assignedTo];
  if (!clone.promotable || node === null || !resource.managed) return;
  const parts = primitivesOf(clone);
  if (parts.some(({ nextRole }) => nextRole === Role.promoted))
    return yield* waiting(working, resource, ["promote"]);
  if (/^(unpromoted|slave)$/i.test(resource.meta.get("target-role") ?? ""))
    return yield targetRole(working, resource);
  for (const { ticket } of clone.tickets) {
    if (!ticket.granted || ticket.standby)
      yield { why: `ticket '${ticket.id}' is missing`, remedies: [obtainTicket(ticket)] };
  }
  yield* absentPartners(clone);
  const names = new Set(
    parts.flatMap((part) => [`master-${serviceName(part)}`, `master-${part.nameInHistory}`]),
  );
  const nodes = parts.flatMap(({ assignedTo }) => assignedTo ?? []);
  const holders = nodes.flatMap((each) => [each, each.connection?.launcher?.assignedTo ?? each]);
  if (!holders.some(({ attributes }) => [...names].some((name) => attributes.has(name)))) {
    const unset = `node attribute master-${serviceName(resource)} is unset on ${nodeList(nodes)}`;
    const remedies =
      resource.activeOn.includes(node) && !resource.startPending
        ? [setPromotionScore(resource, node)]
        : [];
    return yield { why: `no running instance has a promotion score (${unset})`, remedies };
  }
  const instance = resource.parent === clone ? resource : (resource.parent ?? resource);
  for (const { delta, reason } of working.reasons?.promotion(instance) ?? []) {
    if (delta >= 0 || reason.kind === "promotion-order") continue;
    yield {
      why: `on ${node.name}, ${because(reason)}`,
      remedies: reason.kind === "location" ? removeConstraint(working.cib, reason.constraint) : [],
    };
  }
}

function* absentPartners({ thisWith }: Resource): Iterable<Cause> {
  for (const { id, score, dependentRole, primary } of thisWith) {
    if (dependentRole !== Role.promoted || score < INFINITY_SCORE) continue;
    const parts = primitivesOf(primary);
    if (parts.some(({ assignedTo }) => assignedTo !== null)) continue;
    yield {
      why: `the promoted one must be with '${primary.id}' (constraint '${id}'), which is to run nowhere`,
      behind: parts.map((resource) => ({ resource, node: null })),
    };
  }
}
