/** A node that only the ring has lost serves its clients until it stops its services, some seconds later. */

import type { Facts } from "./facts.ts";
import type { Gap } from "./gaps.ts";
import { is, type Line } from "./line.ts";

/** A node that lives on misses the others within this time after the silence began, and has then stopped its services. */
const LIVES_ON_MS = 30_000;
/** Nobody has answered for an address during the last part of the wait for it. */
const UNANSWERED_MS = 600;

/**
 * Until when the node's own records show that it ran, and that the clients could reach it, although the ring was silent
 * from `silentMs` on. It is `silentMs` if they do not. Only `follow-network` tells of the clients' network.
 */
export function reachedUntilMs(node: string, silentMs: number, { lines, places }: Facts): number {
  if (!places.values().some(({ followsNetwork }) => followsNetwork)) return silentMs;
  const isOwn = (line: Line): boolean => line.node === node || line.alsoBy?.includes(node) === true;
  const near = lines.filter(
    (line) => line.atMs > silentMs && line.atMs < silentMs + LIVES_ON_MS && isOwn(line),
  );
  const boot = near.findIndex((line) => is(line, "engine-started"));
  const own = near.slice(0, boot < 0 ? undefined : boot).filter(({ ofRing }) => !ofRing);
  if (!own.some((line) => is(line, "node-lost"))) return silentMs;
  const untilMs = own.at(-1)!.atMs;
  const checks = lines
    .filter((line) => is(line, "check-changed"))
    .filter(
      ({ event, atMs }) => event.check === "network" && event.node === node && atMs <= untilMs,
    );
  const hasFailed = [...Map.groupBy(checks, ({ event }) => event.resource).values()].some(
    (same) => same.at(-1)!.event.state === "failing" || same.at(-1)!.atMs > silentMs,
  );
  return hasFailed ? silentMs : untilMs;
}

/** Until when something shows that the resource still served on its lost node. */
export function servedUntilMs({ resource, node, fromMs, toMs }: Gap, facts: Facts): number {
  const isWithin = ({ atMs }: { atMs: number }): boolean =>
    atMs > fromMs && atMs <= (toMs ?? Infinity);
  const stop = facts.operations.find(
    (each) =>
      each.resource === resource &&
      each.node === node &&
      (each.task === "stop" || each.task === "demote") &&
      isWithin(each),
  );
  // The next node has asked who has the address, and the lost one's kernel has answered.
  const answered = facts.lines
    .filter((line) => is(line, "address-awaited"))
    .find(
      ({ event, atMs }) =>
        event.resource === resource &&
        event.obstacle === "answered" &&
        event.outcome === "silent" &&
        isWithin({ atMs }),
    );
  return Math.min(
    Math.max(reachedUntilMs(node, fromMs, facts), (answered?.atMs ?? 0) - UNANSWERED_MS),
    stop?.atMs ?? toMs ?? Infinity,
  );
}
