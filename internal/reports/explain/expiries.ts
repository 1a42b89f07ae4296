/** Bans that end by themselves. */

import { failCount, nextTryS, type Resource, type WorkingSet } from "../../engine/scheduler/mod.ts";
import { timeoutSeconds } from "../../foundations/base/mod.ts";
import { type Message, say } from "../../foundations/messages/mod.ts";

export function* expiries(working: WorkingSet, resource: Resource): Iterable<Message> {
  const left = (since: number, ms: number): number =>
    since + timeoutSeconds(ms) + 1 - working.nowSeconds;
  const { lockNode, lockTime } = resource;
  const { shutdownLockMs } = working.config;
  if (lockNode !== null && shutdownLockMs > 0 && left(lockTime, shutdownLockMs) > 0)
    yield say("explain.lock-ends", {
      node: lockNode.name,
      seconds: left(lockTime, shutdownLockMs),
    });
  const seconds = nextTryS(working, resource) - working.nowSeconds;
  if (resource.assignedTo === null && seconds > 0) yield say("explain.tries-again", { seconds });
  for (const node of working.nodes) {
    const reasons = working.reasons?.of(resource, node) ?? [];
    if (!reasons.some(({ reason }) => ["migration-threshold", "avoided"].includes(reason.kind)))
      continue;
    const { count, lastFailure } = failCount(working, node, resource, { effective: true }, null);
    if (count === 0 || lastFailure === 0 || resource.failureTimeoutMs === 0) continue;
    yield say("explain.failures-expire", {
      node: node.name,
      seconds: left(lastFailure, resource.failureTimeoutMs),
    });
  }
}
