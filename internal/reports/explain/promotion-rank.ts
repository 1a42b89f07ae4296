/** Why one instance is promoted and another is not, and whether the role could fail over. */

import { primitivesOf, type Resource, Role, type WorkingSet } from "../../engine/scheduler/mod.ts";
import { formatScore } from "../../foundations/base/mod.ts";
import { joined, type Message, say } from "../../foundations/messages/mod.ts";
import { whyOf } from "./cause.ts";
import { barsToPromotion, instanceOf } from "./promotion.ts";
import { because } from "./words.ts";

/** Sentences about an instance's role. None if no instance is to be promoted: `unpromoted` tells why. */
export function* roleRemarks(working: WorkingSet, resource: Resource): Iterable<Message> {
  const clone = resource.top();
  if (!clone.promotable || resource.assignedTo === null || !resource.managed) return;
  const placed = primitivesOf(clone).filter(
    ({ configId, assignedTo }) => configId === resource.configId && assignedTo !== null,
  );
  const { promoted = [], standbys = [] } = Object.groupBy(placed, ({ nextRole }) =>
    nextRole === Role.promoted ? "promoted" : "standbys",
  );
  if (promoted.length === 0) return;
  const bars = (each: Resource): Message | null => whyOf(barsToPromotion(working, each));
  const ranks = (list: Resource[]): Message[] => list.map((each) => rankOf(working, each));
  if (!promoted.includes(resource)) {
    if (!isEligible(resource))
      yield say("explain.not-promotable", {
        why: bars(resource) ?? say("explain.rank-below-zero"),
      });
    else if (promoted.every(({ managed }) => !managed))
      yield say(promoted.length === 1 ? "explain.role-is-held" : "explain.roles-are-held", {
        why: promoted.map(whyRoleStays),
      });
    else yield say("explain.outranked", { own: ranks([resource]), best: ranks(promoted) });
    return;
  }
  const rivals = standbys.filter(isEligible);
  const rank = instanceOf(resource).promotionPriority;
  const isTie = rivals.some((each) => instanceOf(each).promotionPriority === rank);
  const tie =
    resource.currentRole === Role.promoted ? say("explain.tie-stays") : say("explain.tie-first");
  const own = ranks([resource]);
  const first =
    rivals.length === 0
      ? say("explain.gets-role", { own })
      : say("explain.wins-role", { own, others: ranks(rivals) });
  yield isTie ? say("sentences", { first, second: tie }) : first;
  if (rivals.length > 0) return;
  const why = standbys.flatMap((each) => bars(each) ?? []);
  if (standbys.length === 0) yield say("explain.no-standby");
  else if (why.length === 0) yield say("explain.no-successor");
  else yield say("explain.no-successor-because", { why });
}

/** The cluster may not demote this instance, so its rank decides nothing. */
function whyRoleStays({ assignedTo, blocked, roleDoubt }: Resource): Message {
  const state = blocked
    ? say("explain.instance-blocked", { node: assignedTo!.name })
    : say("explain.instance-unmanaged", { node: assignedTo!.name });
  return roleDoubt === null
    ? say("explain.keeps-role", { state })
    : say("explain.may-keep-role", { state, why: say(`explain.doubt.${roleDoubt.because}`) });
}

function isEligible(resource: Resource): boolean {
  return instanceOf(resource).promotionPriority >= 0;
}

/** Such as "150 on node1 (promotion score 100, location constraint 'l' 50)". */
function rankOf({ reasons }: WorkingSet, resource: Resource): Message {
  const instance = instanceOf(resource);
  // The clone's own records repeat the sum of the instance's parts as one promotion score.
  const ofClone = (reasons?.promotion(instance) ?? []).filter(
    ({ reason }) => reason.kind !== "promotion-score" && reason.kind !== "promotion-order",
  );
  const parts = [...(reasons?.rankParts(instance) ?? []), ...ofClone]
    .filter(({ delta }) => delta !== 0)
    .map(({ delta, reason }) =>
      reason.kind === "promotion-score"
        ? because(reason)
        : say("explain.score-for", { score: formatScore(delta), why: because(reason) }),
    );
  const node = resource.assignedTo!;
  const host = node.isBundle ? node.connection?.launcher?.assignedTo : node;
  const sum = say("explain.score-on", {
    score: formatScore(instance.promotionPriority),
    node: (host ?? node).name,
  });
  return parts.length === 0 ? sum : say("aside", { what: sum, detail: joined("comma", parts)! });
}
