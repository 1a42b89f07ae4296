/** What is left to do about a failed operation. */

import { shell } from "../../foundations/base/mod.ts";
import { type Message, mentions, messageKey, say } from "../../foundations/messages/mod.ts";
import type { Facts } from "./facts.ts";
import { nodeOf } from "./line.ts";
import type { Operation } from "./operations.ts";
import { leavingNode } from "./triggers.ts";

/** `isOpen`: a service is still away for it. */
export function failureRemedy(failure: Operation, isOpen: boolean, facts: Facts): Message {
  const { resource, node } = failure;
  // The command also ends a shutdown lock, so it is not named without need.
  if (isOpen && isShutDownSince(failure, facts))
    return say("repair-and-refresh", {
      resource,
      node,
      command: shell`pcs resource refresh ${resource} node=${node}`,
    });
  return isCleared(failure, facts)
    ? say("repair-only", { resource, node })
    : say("repair-and-clean", { resource, command: shell`pcs resource cleanup ${resource}` });
}

function isShutDownSince({ atMs, node }: Operation, { lines, news }: Facts): boolean {
  const leftMs = lines.findLast((line) => leavingNode(line) === node)?.atMs ?? -Infinity;
  const returns = [
    ...lines.filter((line) => nodeOf(line, "engine-started") === node),
    ...news.filter(({ message }) => message.code === "joined" && mentions(message, [node])),
  ];
  return leftMs > atMs && returns.every((each) => each.atMs <= atMs);
}

function isCleared({ resource, node }: Operation, { operations, news }: Facts): boolean {
  const last = operations.findLast(
    (each) => each.phase === "failed" && each.resource === resource && each.node === node,
  );
  const cleared = messageKey(say("failures-cleared", { resource, node }));
  return news.some(
    ({ atMs, message }) => atMs > (last?.atMs ?? Infinity) && messageKey(message) === cleared,
  );
}
