import {
  type Node,
  primitivesOf,
  type Resource,
  Role,
  type WorkingSet,
} from "../../engine/scheduler/mod.ts";
import { formatScore, INFINITY_SCORE, parseScore } from "../../foundations/base/mod.ts";
import { say } from "../../foundations/messages/mod.ts";
import { lineage, resourceName } from "../forecast/mod.ts";
import { type Cause, nodeList } from "./cause.ts";
import { targetRole } from "./hindrances.ts";
import {
  constraintOf,
  endStandby,
  obtainTicket,
  type Remedy,
  removeLeftover,
  setPromotionScore,
  startNode,
} from "./remedies.ts";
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
      yield {
        code: "ticket",
        values: { ticket: ticket.id },
        why: say("explain.ticket-missing", { ticket: ticket.id }),
        remedies: [obtainTicket(ticket)],
      };
  }
  yield* absentPartners(clone);
  yield* roleBans(working, resource, node);
  const names = new Set(
    parts.flatMap((part) => [`master-${resourceName(part)}`, `master-${part.nameInHistory}`]),
  );
  const nodes = parts.flatMap(({ assignedTo }) => assignedTo ?? []);
  const holders = nodes.flatMap((each) => [each, each.connection?.launcher?.assignedTo ?? each]);
  if (!holders.some(({ attributes }) => [...names].some((name) => attributes.has(name)))) {
    const away = returnOfNodes(working, resource);
    const remedies =
      resource.activeOn.includes(node) && !resource.startPending
        ? [setPromotionScore(resource, node)]
        : [];
    return yield {
      code: "no-promotion-score",
      why: say("explain.no-scores", { resource: resourceName(resource), nodes: nodeList(nodes) }),
      remedies: away.length > 0 ? away : remedies,
    };
  }
  yield* barsToPromotion(working, resource)
    .filter(({ isRoleBan }) => !isRoleBan)
    .map((cause) => ({
      ...cause,
      remedies: [...returnOfNodes(working, resource), ...(cause.remedies ?? [])],
    }));
}

/** The instance of a promotable clone that a primitive is, or is a member of. */
export function instanceOf(resource: Resource): Resource {
  return resource.parent?.group ? resource.parent : resource;
}

/** Why this instance could not be promoted even if the role were free. */
export function barsToPromotion(
  working: WorkingSet,
  resource: Resource,
): (Cause & { isRoleBan?: boolean })[] {
  const [instance, node] = [instanceOf(resource), resource.assignedTo];
  if (node === null || instance.promotionPriority >= 0) return [];
  const parts = [
    ...(working.reasons?.rankParts(instance) ?? []),
    ...(working.reasons?.promotion(instance) ?? []),
  ].filter(({ delta, reason }) => delta < 0 && reason.kind !== "promotion-order");
  const attribute = say("explain.score-attribute", { resource: resourceName(resource) });
  return parts.map(({ delta, reason }) => {
    if (reason.kind === "no-promotion-score")
      return {
        code: "no-promotion-score",
        values: { node: node.name },
        why: say("explain.score-unset", { node: node.name, attribute }),
      };
    if (reason.kind === "promotion-score")
      return {
        code: "promotion-score",
        values: { node: node.name, score: delta },
        why: say("explain.score-is", { node: node.name, score: formatScore(delta), attribute }),
      };
    const why = say("explain.counts", {
      node: node.name,
      why: because(reason),
      score: formatScore(delta),
    });
    if (reason.kind !== "location") return { code: reason.kind, why };
    const isRoleBan = reason.role === "Promoted" && delta <= -INFINITY_SCORE;
    return {
      code: "location",
      values: { constraint: reason.constraint },
      why,
      isRoleBan,
      remedies: removeLeftover(working.cib, reason.constraint),
    };
  });
}

/** They count for the instance's rank, not among the scores of its node. */
function* roleBans(working: WorkingSet, resource: Resource, node: Node): Iterable<Cause> {
  const bans = lineage(resource)
    .flatMap(({ locations }) => locations)
    .filter(({ role }) => role === Role.promoted)
    .filter(({ nodes }) =>
      nodes.some((each) => each.node === node && each.score <= -INFINITY_SCORE),
    );
  for (const id of new Set(bans.map((ban) => constraintOf(working.cib, ban.id)?.id ?? ban.id))) {
    yield {
      code: "promotion-banned",
      values: { constraint: id, node: node.name },
      why: say("explain.promotion-banned", { constraint: id, node: node.name }),
      remedies: [...returnOfNodes(working, resource), ...removeLeftover(working.cib, id)],
    };
  }
}

/** The newest data may be on a node that is away. The one whose agent last gave the best score comes first. */
function returnOfNodes({ cib, nodes }: WorkingSet, resource: Resource): Remedy[] {
  const id = resourceName(resource);
  const rank = ({ attributes }: Node): number =>
    attributes.get(`${id}-data-status`) === "LATEST"
      ? INFINITY_SCORE
      : (parseScore(attributes.get(`master-${id}`) ?? "") ?? 0);
  return nodes
    .toSorted((a, b) => rank(b) - rank(a))
    .flatMap((node) => {
      if (!node.online) return startNode(node);
      return node.standby ? endStandby(cib, node) : [];
    });
}

function* absentPartners({ thisWith }: Resource): Iterable<Cause> {
  for (const { id, score, dependentRole, primary } of thisWith) {
    if (dependentRole !== Role.promoted || score < INFINITY_SCORE) continue;
    const parts = primitivesOf(primary);
    if (parts.some(({ assignedTo }) => assignedTo !== null)) continue;
    yield {
      code: "partner-stopped",
      values: { constraint: id, resource: primary.id },
      why: say("explain.partner-stopped", { resource: primary.id, constraint: id }),
      behind: parts.map((resource) => ({ resource, node: null })),
      link: say("explain.promoted-only-with", { resource: primary.id, constraint: id }),
    };
  }
}
