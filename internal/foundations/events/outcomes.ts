/** How operations and fencings are told to a reader, and which events are faults. */
import { readableInterval } from "../base/mod.ts";
import { type Message, say, withReason } from "../messages/mod.ts";
import type { ClusterEvent, EventOf } from "./schema.ts";

type Operation = EventOf<"operation">;

/** The delegate of a fencing that somebody has confirmed by hand. */
export const HUMAN = "a human";

export function isProbe({ task, intervalMs }: Pick<Operation, "task" | "intervalMs">): boolean {
  return task === "monitor" && intervalMs === 0;
}

function resultOf({ result, reason }: Operation): Message {
  return reason === "" ? say("result", { result }) : say("result-with-reason", { result, reason });
}

/** `began`, `ended: OK`, `failed: Not running`. */
export function operationResult(operation: Operation): Message {
  const what = say(operation.phase);
  return operation.result === "" ? what : say("because", { what, why: resultOf(operation) });
}

export function operationMessage(operation: Operation): Message {
  const { resource, task, intervalMs, node } = operation;
  if (task === "asyncmon")
    return say("reported-failure", { resource, node, result: resultOf(operation) });
  const values = {
    task: isProbe(operation) ? "probe" : task,
    resource,
    node,
    result: operationResult(operation),
  };
  return intervalMs === 0
    ? say("operation", values)
    : say("recurring-operation", { ...values, interval: readableInterval(intervalMs) });
}

/** Null for an unfencing that succeeded, which is routine. */
export function fencingMessage({
  node,
  action,
  delegate,
  succeeded,
  reason,
  isBack,
}: EventOf<"fencing-ended">): Message | null {
  const result = withReason(say("failed"), reason);
  if (action === "on") return succeeded ? null : say("unfencing-failed", { node, result });
  if (isBack) return say("back-unfenced", { node });
  if (!succeeded) return say("fencing-failed", { action, node, result });
  return delegate === HUMAN
    ? say("confirmed-off", { node })
    : say("fencing-succeeded", { action, node });
}

/**
 * What is a fault whatever follows from it, in short and without free text. Other events, such as a
 * loss of quorum, are faults only if the timeline finds an outage that they caused.
 */
export function faultOf(event: ClusterEvent): Message | null {
  if (event.kind === "node-lost") return say("was-lost", { node: event.node });
  if (event.kind === "fencing-ended") return fencingMessage({ ...event, reason: "" });
  // A probe fails wherever the agent is not installed, which need not matter.
  if (event.kind !== "operation" || event.phase !== "failed" || isProbe(event)) return null;
  const { task, resource, node } = event;
  return say("failure", {
    operation: say("operation", { task, resource, node, result: say("failed") }),
  });
}
