/** The line of the log for each kind of event. */

import { allOf, english, type Message, say, withReason } from "../messages/mod.ts";
import { missMessage } from "./misses.ts";
import { operationResult } from "./outcomes.ts";
import type { ClusterEvent, EventOf } from "./schema.ts";

type Level = "error" | "warning" | "notice" | "info" | "debug";
type Line = [Level, Message];

const LINES: { [Kind in ClusterEvent["kind"]]: (event: EventOf<Kind>) => Line } = {
  "engine-started": ({ kind, node, id }) => ["notice", say(kind, { node, id })],
  "engine-stopping": ({ kind }) => ["notice", say(kind)],
  "engine-stopped": ({ kind }) => ["debug", say(kind)],
  "stop-escalated": ({ kind }) => ["error", say(kind)],
  "shutdown-requested": ({ kind, node }) => ["info", say(kind, { node })],
  "ring-lost": ({ kind, reason }) => ["error", say(kind, { reason })],
  "clock-stepped": ({ kind }) => ["notice", say(kind)],
  quorum({ quorate, members, hasDevice }) {
    const lost = hasDevice ? "quorum-lost-vote" : "quorum-lost";
    return ["notice", say(quorate ? "quorum-acquired" : lost, { members })];
  },
  dc: ({ node }) => ["notice", node === null ? say("no-dc") : say("dc", { node })],
  "node-lost": ({ kind, node }) => ["warning", say(kind, { node })],
  "engine-lost": ({ kind, node }) => ["warning", say(kind, { node })],
  "loss-recorded": ({ kind, node }) => ["notice", say(kind, { node })],
  "peer-state": ({ node, state }) => ["debug", say(`peer-${state}`, { node })],
  "lost-services": ({ kind, ...values }) => ["info", say(kind, values)],
  "other-instances"({ kind, resource, instances }) {
    const places = instances.map(({ node, promoted }) => (promoted ? `${node} (promoted)` : node));
    return ["info", say(kind, { resource, places: places.length > 0 ? places : "(none)" })];
  },
  snapshot: ({ kind, members }) => ["debug", say(kind, { members })],
  membership({ kind, ring, ...ids }) {
    const part = (how: "joined" | "left"): Message | "" =>
      ids[how].length === 0 ? "" : say(`members-${how}`, { ids: ids[how].join(" ") });
    return ["notice", say(kind, { ring, joined: part("joined"), left: part("left") })];
  },
  "token-late": ({ kind, forMs }) => ["warning", say(kind, { forMs })],
  "no-power": ({ kind, node, forMs, devices }) => [
    "notice",
    say(kind, { node, forMs, devices: allOf(devices) }),
  ],
  "remote-connected": ({ kind, node }) => ["notice", say(kind, { node })],
  "remote-lost": ({ kind, node, reason }) => ["error", withReason(say(kind, { node }), reason)],
  "remote-unreachable": ({ kind, node, host, port, reason }) => [
    "notice",
    withReason(say("at-address", { what: say(kind, { node }), host, port }), reason),
  ],
  "driver-connected": ({ kind, ...values }) => ["notice", say(kind, values)],
  "fencing-decided"({ node, remote, reason }) {
    const what = say(remote ? "remote-to-fence" : "member-to-fence", { node });
    return ["warning", say("because", { what, why: say("english", { text: reason }) })];
  },
  "fencing-initiated": ({ kind, ...values }) => ["notice", say(kind, values)],
  "fencing-requested": ({ kind, coordinator, ...values }) =>
    coordinator === null
      ? ["notice", say("fencing-requested-here", values)]
      : ["info", say(kind, { ...values, coordinator })],
  "fencing-ended"({ kind, node, action, client, delegate, succeeded, reason }) {
    const values = { node, action, client, result: say(succeeded ? "succeeded" : "failed") };
    const what =
      delegate === null ? say(kind, values) : say("fencing-ended-by", { ...values, delegate });
    return succeeded ? ["notice", what] : ["warning", withReason(what, reason)];
  },
  "no-fence-device": ({ node, action }) => [
    "warning",
    say(action === "on" ? "cannot-unfence" : "cannot-fence", { node }),
  ],
  "sbd-watching": ({ kind, ...values }) => ["notice", say(kind, values)],
  "sbd-pill": ({ kind, ...values }) => ["error", say(kind, values)],
  "sbd-timed-out": ({ kind, ...values }) => ["error", say(kind, values)],
  "sbd-starving": ({ kind, reason }) => ["error", say(kind, { reason })],
  "sbd-feeding": ({ kind, hasDisks }) =>
    hasDisks ? ["notice", say(kind)] : ["warning", say("sbd-few-disks")],
  operation(event) {
    const { resource, instance, task, intervalMs, node, transition } = event;
    const key = `${resource}${instance === undefined ? "" : `:${instance}`}_${task}_${intervalMs}`;
    return [
      "info",
      say("operation-logged", { key, node, transition, result: operationResult(event) }),
    ];
  },
  "transition-calculated": ({ kind, run, path }) => [
    "notice",
    path === null ? say(kind, { run }) : say("transition-saved", { run, path }),
  ],
  "action-initiated": ({ kind, task, key, node }) => ["info", say(kind, { task, key, node })],
  "transition-ended": ({ kind, run, done, failed, total, outcome }) => [
    "notice",
    say(kind, { run, done, failed, total, outcome }),
  ],
  "ran-twice": ({ resource, nodes }) => [
    "error",
    say("active-twice", { resource, nodes: allOf(nodes) }),
  ],
  "threshold-reached": ({ kind, resource, node }) => ["debug", say(kind, { resource, node })],
  "attribute-changed": ({ kind, name, node, from, to }) => [
    "debug",
    say(kind, { name, node, from: from ?? "unset", to: to ?? "unset" }),
  ],
  "check-changed"({ check, resource, node, state, miss }) {
    if (state === "failing")
      return ["warning", say(`${check}-check-failed`, { resource, node, why: missMessage(miss) })];
    return state === "passing"
      ? ["notice", say(`${check}-check-passed`, { resource, node })]
      : ["debug", say("check-ended", { resource, node })];
  },
  "commits-changed": ({ resource, node, state }) => [
    state === "waiting" ? "warning" : "notice",
    say(`commits.${state}`, { resource, node }),
  ],
  "reach-changed": ({ resource, node, state }) => [
    ({ lost: "warning", doubted: "warning", reached: "notice", ended: "debug" } as const)[state],
    say(`reach.${state}`, { resource, node }),
  ],
  "service-killed": ({ kind, resource, node, afterMs }) => [
    "warning",
    say(kind, { resource, node, seconds: Math.round(afterMs / 1000) }),
  ],
  "address-awaited": ({ outcome, obstacle, waitedMs, resource, node }) => {
    const values = { resource, node, seconds: (waitedMs / 1000).toFixed(1) };
    const why = say(`address-awaited.${obstacle ?? "unanswered"}`);
    return ["notice", say(`address-awaited.${outcome}`, { ...values, why })];
  },
  "ticket-changed": ({ kind, ticket, from, to }) => ["debug", say(kind, { ticket, from, to })],
  "configuration-changed": ({ kind, ...values }) => ["info", say(kind, values)],
  "configuration-edits": ({ kind, version, edits }) => ["info", say(kind, { version, edits })],
  "file-changed": ({ kind, path, user }) => [
    "info",
    user === null ? say("file-found-changed", { path }) : say(kind, { user, path }),
  ],
  gap: ({ kind }) => ["warning", say(kind)],
};

function lineOf(event: ClusterEvent): Line {
  return (LINES[event.kind] as (event: ClusterEvent) => Line)(event);
}

export function messageOf(event: ClusterEvent): Message {
  return lineOf(event)[1];
}

/** The effect that records an event: the host stores it, and writes its line to the log. */
export function recorded(event: ClusterEvent): {
  type: "log";
  level: Level;
  message: string;
  event: ClusterEvent;
} {
  const [level, message] = lineOf(event);
  return { type: "log", level, message: english(message), event };
}

/** The same for code that holds the log itself. */
export function record(
  log: { write(level: Level, message: string, event: ClusterEvent): void },
  event: ClusterEvent,
): void {
  const { level, message } = recorded(event);
  log.write(level, message, event);
}
