/** What keeps a resource off one node. */

import {
  type Node,
  nextTryS,
  primitivesOf,
  type Resource,
  type ScoreReason,
  scoreOf,
  type WorkingSet,
} from "../../engine/scheduler/mod.ts";
import { INFINITY_SCORE } from "../../foundations/base/mod.ts";
import { clauses, joined, type Message, say } from "../../foundations/messages/mod.ts";
import { shownAttribute } from "../../foundations/secrets/mod.ts";
import type { Element } from "../../foundations/xml/mod.ts";
import { awaitedSetter, isLost, lineage, primitivesNamed, resourceName } from "../forecast/mod.ts";
import type { Cause, Spot, Wording } from "./cause.ts";
import { colocationCause } from "./colocations.ts";
import { targetRole } from "./hindrances.ts";
import {
  cleanUp,
  confirmDown,
  constraintOf,
  endStandby,
  forget,
  obtainTicket,
  type Remedy,
  removeLeftover,
  startNode,
  unlock,
  unsetAttribute,
} from "./remedies.ts";
import { because, isHealth, lastFailure } from "./words.ts";

/** Why a node takes no resources at all; null when it takes them. */
export function nodeObstacle(working: WorkingSet, node: Node): Cause | null {
  const mode = (name: string, remedy: Remedy): Cause => ({
    code: `node-${name}`,
    why: say("explain.node-in-mode", { mode: name }),
    remedies: [remedy],
  });
  if (node.unclean)
    return {
      code: "awaits-fencing",
      values: { node: node.name },
      why: say("explain.node-unclean"),
      remedies: isLost(node) ? [confirmDown(node)] : [],
    };
  if (node.pending)
    return { code: "node-joining", values: { node: node.name }, why: say("explain.node-joining") };
  if (node.connection !== null && (!node.online || node.shutdown)) {
    return {
      code: "node-disconnected",
      why: say("explain.node-disconnected"),
      behind: [{ resource: node.connection, node: null }],
      link: say("explain.needs-connection", { node: node.name }),
    };
  }
  if (!node.online)
    return { code: "node-offline", why: say("explain.node-offline"), remedies: startNode(node) };
  if (node.standbyOnFail) {
    const failed = working.failedOps.filter((each) => each.node === node.name);
    const resources = failed.flatMap(({ xml }) => primitivesNamed(working, xml.parent?.id ?? ""));
    return {
      code: "standby-after-failure",
      why: say("explain.standby-after-failure"),
      isFailure: true,
      remedies: resources.map((each) => cleanUp(each, node)),
    };
  }
  if (node.standby) return mode("standby", endStandby(working.cib, node));
  if (node.maintenance)
    return mode("maintenance", unsetAttribute(working.cib, node, "maintenance", "unmaintenance"));
  return node.shutdown ? { code: "node-leaving", why: say("explain.node-leaving") } : null;
}

/** Why its score there is below zero; empty when it is not. */
export function bansOf(spot: Spot): Cause[] {
  const { working, resource, node } = spot;
  if (!resource.allowed.has(node)) {
    if (resource.top().parent !== null)
      return [{ code: "outside-bundle", why: say("explain.outside-bundle") }];
    if (working.config.symmetric) return [{ code: "not-allowed", why: say("explain.not-allowed") }];
    return [{ code: "not-opted-in", why: say("explain.not-opted-in") }];
  }
  if (resource.allowed.score(node) >= 0) return [];
  const causes = heaviestReasons(spot).map((reason): Cause => {
    const { kind, ...values } = reason;
    return { code: kind, values, ...causeOf(spot, reason) };
  });
  return causes.length > 0
    ? causes
    : [{ code: "negative-score", why: say("explain.negative-score") }];
}

function heaviestReasons({ working, resource, node }: Spot): ScoreReason[] {
  const against = working.reasons?.of(resource, node).filter(({ delta }) => delta < 0) ?? [];
  const bans = against.filter(({ delta }) => delta <= -INFINITY_SCORE);
  return (bans.length > 0 ? bans : against).map(({ reason }) => reason);
}

function causeOf(spot: Spot, reason: ScoreReason): Wording {
  const { working, resource, node } = spot;
  const why = because(reason);
  switch (reason.kind) {
    case "location":
      return isHealth(reason.constraint) ? health(spot) : location(spot, reason);
    case "colocation":
      return colocationCause(spot, reason);
    case "instance-limit":
    case "instance-surplus":
    case "bundle-node":
      return { why, isIncidental: true };
    case "migration-threshold":
      return failure(spot, why, false);
    case "avoided":
      return reason.cause === "network" || reason.failCount === 0
        ? { why }
        : failure(spot, why, false);
    case "failed-operation":
    case "final-failure":
      return (reason.failed && leftBehind(working, reason.failed, why)) ?? failure(spot, why, true);
    case "masked-probe":
      return {
        why,
        isFailure: true,
        remedies: [
          forget(
            "refresh",
            resource,
            node.name,
            say("explain.once-agent-works", { node: node.name }),
          ),
        ],
      };
    case "shutdown-lock": {
      const { lockNode } = resource;
      if (lockNode === null) return { why };
      return { why, remedies: [...startNode(lockNode), unlock(resource, lockNode)] };
    }
    case "ticket": {
      const ticket = working.tickets.get(reason.ticket);
      return {
        why: ticket?.granted ? say("explain.ticket-standby", { ticket: ticket.id }) : why,
        remedies: ticket ? [obtainTicket(ticket)] : [],
      };
    }
    case "target-role":
      return targetRole(working, resource);
    case "to-be-stopped":
      return failure(spot, why, true);
    case "collective-banned": {
      const whole = lineage(resource)
        .slice(1)
        .find(({ id }) => id === reason.collective);
      return (whole && bansOf({ ...spot, resource: whole })[0]) ?? { why };
    }
    case "utilization":
      return capacity(spot, why);
    default:
      return { why };
  }
}

function location(spot: Spot, reason: Extract<ScoreReason, { kind: "location" }>): Wording {
  const id = reason.constraint;
  const { working } = spot;
  const constraint = constraintOf(working.cib, id);
  const rule = constraint?.first("rule") ?? null;
  const [end, attributes] = [lifetimeEnd(rule), attributesOf(rule)];
  const what = because({ ...reason, constraint: constraint?.id ?? id });
  const values = valuesOf(spot, attributes);
  const named = values === null ? what : say("explain.by-attribute", { what, values });
  return {
    why: end === null ? named : say("explain.ends-at", { what: named, end }),
    remedies: removeLeftover(working.cib, id),
  };
}

/** The date after which a rule never holds again, as it is written there. */
export function lifetimeEnd(rule: Element | null): string | null {
  if (rule === null || rule.get("boolean-op") === "or") return null;
  const limit = rule.elements("date_expression").find((each) => each.get("operation") === "lt");
  return limit?.get("end") ?? null;
}

function attributesOf(rule: Element | null): string[] {
  const names = rule?.descendants("expression").flatMap((each) => each.get("attribute") ?? []);
  return [...new Set(names)].filter((name) => !/^#|%/.test(name));
}

/** What a rule goes by: a lost gateway shows nowhere else. */
function valuesOf({ working, node }: Spot, attributes: string[]): Message | null {
  const facts = attributes.map((name) => {
    const text = node.attribute(name) ?? null;
    const fact =
      text === null
        ? say("explain.is-not-set", { name })
        : say("explain.has-value", { name, text: shownAttribute(name, text) });
    const resource = awaitedSetter(working, node, name);
    return resource === null ? fact : say("explain.set-by-agent", { fact, resource });
  });
  return joined("comma", facts);
}

function health({ working, node }: Spot): Wording {
  const bad = [...node.attributes].filter(
    ([name, value]) => name.startsWith("#health") && scoreOf(working, value, 0) < 0,
  );
  const facts = bad.map(([name, value]) => say("explain.attribute-is", { name, text: value }));
  return {
    why: joined("comma-and", [
      ...facts,
      say("explain.has-value", {
        name: "node-health-strategy",
        text: working.config.healthStrategy,
      }),
    ])!,
    remedies: bad.map(([name]) => ({
      ...unsetAttribute(working.cib, node, name),
      first: say("explain.once-healthy", { name }),
    })),
  };
}

/** A failure on a node that is offline: no status shows it, and no cleanup reaches it. */
function leftBehind(
  working: WorkingSet,
  { resource, node }: { resource: string; node: string },
  why: Message,
): Wording | null {
  const [part] = primitivesNamed(working, resource);
  if (part === undefined || working.nodesByName.get(node)?.online !== false) return null;
  const first = say("explain.once-harmless", { resource, node });
  return {
    why: say("explain.failed-on-offline", { why, resource, node }),
    remedies: [forget("refresh", part, node, first)],
    isFailure: true,
  };
}

/** `anywhere`: a failure on another node may be the one that bans it here. */
function failure({ working, resource, node }: Spot, why: Message, anywhere: boolean): Wording {
  const parts = [...primitivesOf(resource), ...primitivesOf(resource.top())];
  const failures = (anywhere ? [node, ...working.nodes] : [node]).flatMap((where) => {
    const part = parts.find((each) => hasFailed(working, each, where));
    return part === undefined ? [] : [{ part, where }];
  });
  const remedies = failures.map(({ part, where }) => cleanUp(part, where));
  const [first] = failures;
  if (first === undefined) return { why, remedies: [cleanUp(resource, node)] };
  const name = resourceName(first.part);
  const last = lastFailure(working, first.part, first.where);
  const withResult = (what: Message): Message =>
    last === undefined ? what : say("explain.with-result", { what, reason: last.result });
  const cause = { remedies, isFailure: true };
  if (first.where !== node || name !== resourceName(resource))
    return {
      ...cause,
      why: say("explain.failed-elsewhere", { why, resource: name, node: first.where.name }),
    };
  if (anywhere) return { ...cause, why };
  const startFailures = scoreOf(working, node.attributes.get(`fail-count-${name}#start_0`), 0);
  if (startFailures >= INFINITY_SCORE && !why.code.startsWith("explain.avoided")) {
    const failure = withResult(say("explain.start-failed"));
    const isTriedAgain = nextTryS(working, first.part) > 0;
    return { ...cause, why: isTriedAgain ? failure : say("explain.start-is-fatal", { failure }) };
  }
  return {
    ...cause,
    why:
      last === undefined ? why : withResult(say("explain.last-failure", { why, task: last.task })),
  };
}

function hasFailed(working: WorkingSet, resource: Resource, node: Node): boolean {
  const name = resourceName(resource);
  if ([...node.attributes.keys()].some((key) => key.startsWith(`fail-count-${name}#`))) return true;
  return working.failedOps.some((each) => each.node === node.name && each.xml.parent?.id === name);
}

function capacity({ resource, node }: Spot, otherwise: Message): Wording {
  const needs = [...resource.utilization].map(([name, amount]) => {
    const total = Number(node.utilization.get(name) ?? 0);
    return { name, needed: Number(amount), total, left: node.capacity.get(name) ?? total };
  });
  const short = needs.filter(({ needed, left }) => needed > left);
  const texts = short.map(({ name, needed, total, left }) =>
    needed > total
      ? say("explain.node-too-small", { name, needed, total })
      : say("explain.node-too-full", { name, needed, left, total }),
  );
  return { why: clauses(texts) ?? otherwise };
}
