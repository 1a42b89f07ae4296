import type {
  FailedOperation,
  Node,
  Resource,
  ScoreReason,
  WorkingSet,
} from "../../engine/scheduler/mod.ts";
import { INFINITY_SCORE } from "../../foundations/base/mod.ts";
import { type Message, say } from "../../foundations/messages/mod.ts";

/** A reason in words. */
export function because(reason: ScoreReason): Message {
  switch (reason.kind) {
    case "node-default":
      return say("explain.node-default");
    case "node-offline":
      return say("explain.node-unavailable");
    case "location": {
      const { constraint, role } = reason;
      if (isHealth(constraint)) return say("explain.health", { source: "node-health-strategy" });
      return role === undefined
        ? say("explain.location", { constraint })
        : say("explain.location-for-role", { constraint, role });
    }
    case "health":
      return say("explain.health", { source: reason.attribute });
    case "shutdown-lock":
      return say("explain.shutdown-lock", { node: reason.lockedTo });
    case "stickiness":
      return say("explain.stickiness", { score: reason.value });
    case "migration-threshold":
      if (reason.failCount >= INFINITY_SCORE) return say("explain.failed-for-ever");
      return reason.failCount === 1
        ? say("explain.failed-once", { threshold: reason.threshold })
        : say("explain.failed-often", { count: reason.failCount, threshold: reason.threshold });
    case "avoided": {
      const values = { resource: reason.resource, count: reason.failCount };
      return { code: `explain.avoided.${reason.cause}`, values };
    }
    case "exclusive-discovery":
      return say("explain.exclusive-discovery");
    case "came-without-quorum":
      return say("explain.came-without-quorum");
    case "failed-operation": {
      const { failed, onFail } = reason;
      const failure = failed === null ? say("explain.some-failure") : itsFailure(failed);
      return say("explain.on-fail", { failure, onFail });
    }
    case "final-failure":
      return reason.everywhere
        ? say("explain.bans-everywhere", { failure: itsFailure(reason.failed) })
        : say("explain.bans-from-node", { failure: itsFailure(reason.failed) });
    case "masked-probe":
      if (reason.agentMissing) return say("explain.agent-missing", { agent: reason.agent });
      return say("explain.masked-probe", { agent: reason.agent, reason: reason.failed.result });
    case "orphan":
      return say("explain.orphan");
    case "multiply-active":
      return say("explain.multiply-active");
    case "unmanaged-active":
      return say("explain.unmanaged-active");
    case "ticket":
      return say("explain.ticket-not-granted", { ticket: reason.ticket });
    case "colocation": {
      if (reason.wish) return say("explain.colocated-wish", { resource: reason.with });
      if (isInternal(reason.constraint))
        return say("explain.group-keeps", { resource: reason.with });
      return say("explain.colocation", { constraint: reason.constraint, resource: reason.with });
    }
    case "colocation-undone":
      return say("explain.colocation-undone", {
        constraint: reason.constraint,
        resource: reason.with,
      });
    case "target-role":
      return say("explain.target-role", { role: reason.role });
    case "to-be-stopped":
      return say("explain.to-be-stopped");
    case "promotion-score":
      return say("explain.promotion-score", { score: reason.score });
    case "no-promotion-score":
      return say("explain.no-promotion-score");
    case "promotion-order":
      return say("explain.promotion-order", { clone: reason.clone });
    case "instance-limit":
      return say("explain.instance-limit", { clone: reason.clone, max: reason.max });
    case "collective-banned":
      return say("explain.collective-banned", { resource: reason.collective });
    case "instance-surplus":
      return say("explain.instance-surplus", { clone: reason.clone });
    case "bundle-node":
      return say("explain.bundle-node", { bundle: reason.bundle });
    case "utilization":
      return say("explain.utilization");
    case "own-guest":
      return say("explain.own-guest", { machine: reason.machine });
    case "remote-host":
      return reason.membersOnly ? say("explain.members-only") : say("explain.remote-host");
  }
}

function itsFailure({ task, result }: FailedOperation): Message {
  return say("explain.its-failure", { task, reason: result });
}

/** Made by the program for a group's members or a bundle's parts, not written by the user. */
export function isInternal(constraint: string): boolean {
  return constraint.startsWith("#");
}

/** The scheduler turns a node's health into location constraints. */
export function isHealth(constraint: string): boolean {
  return constraint.startsWith("node-health:");
}

/** The newest failure of a primitive on a node, with the agent's own reason. */
export function lastFailure(
  working: WorkingSet,
  resource: Resource,
  node: Node,
): FailedOperation | undefined {
  return working.failedOps.findLast(
    (each) =>
      each.node === node.name &&
      [resource.nameInHistory, resource.probedId].includes(each.xml.parent?.id ?? ""),
  )?.failed;
}
