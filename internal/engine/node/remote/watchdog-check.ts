/** Finds out whether a remote node fences itself, before the cluster counts on that. */

import { isGuest, usualNvpairs } from "../../../foundations/cib/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import { type CibChange, findNodeState, isLeaving, leftRunning } from "../../controller/mod.ts";
import { checkedWatchdogs } from "../../fencer/mod.ts";
import { LEASE_MARGIN_MS, type RemoteLeases } from "../watchdog/remote-leases.ts";
import type { RemotePromises } from "../watchdog/remote-promises.ts";
import type { RemoteLink } from "./link.ts";
import type { FromRemote } from "./messages.ts";
import type { RemoteOutput } from "./output.ts";
import { awaitsProbes, inMaintenance, watchdogChecked } from "./state.ts";

export interface WatchdogCheckOptions {
  leases: Pick<RemoteLeases, "connected" | "grant">;
  promises: Pick<RemotePromises, "of" | "review" | "withdraw">;
  cib(): Element;
  change(changes: CibChange[], reason?: "state"): void;
  /** How long the cluster would wait for that node's watchdog; null when it is not to have one. */
  watchdogWaitMs(node: string): number | null;
  /** This node has a quorum that its peers cannot have too, and that node is not being fenced. */
  mayGrantLease(node: string): boolean;
}

/** Asks once for each connection and timeout. A guest is fenced by its container instead. */
export function checkWatchdog(
  link: RemoteLink,
  options: WatchdogCheckOptions,
  output: RemoteOutput,
): void {
  const waitMs = options.watchdogWaitMs(link.name);
  if (link.phase !== "up" || waitMs === link.watchdogWaitMs) return;
  link.watchdogWaitMs = waitMs;
  if (waitMs === null || isGuest(options.cib(), link.name)) return;
  const passed = (): void => {
    link.watchdogPassedMs = waitMs;
    // No news when the connection has only moved: the transition, with its migrations, goes on.
    const known = checkedWatchdogs(options.cib()).get(link.name) === waitMs;
    options.change([watchdogChecked(link.name, waitMs)], known ? "state" : undefined);
  };
  const overdue = (): void =>
    output.log(
      "warning",
      `sbd on remote node ${link.name} does not follow the CIB, so the watchdog would not reset the node when it is lost: ` +
        "give the node a fence device",
    );
  link.session?.checkWatchdog?.(waitMs, { passed, overdue });
}

/** Answers muster's own daemon, which passes once it has heard that the cluster counts on its watchdog. */
export function grantLease(
  link: RemoteLink,
  request: Extract<FromRemote, { kind: "lease" }>,
  options: WatchdogCheckOptions,
  output: RemoteOutput,
): void {
  link.asksLeases = true;
  if (link.phase !== "up" || !options.mayGrantLease(link.name)) return;
  const waitMs = options.watchdogWaitMs(link.name);
  const { timeoutMs, proof } = request;
  const resetMs = proof === "failed" ? Infinity : Number(proof) || 0;
  const fits = waitMs !== null && Math.max(timeoutMs + LEASE_MARGIN_MS, resetMs) <= waitMs;
  const required = fits && !isGuest(options.cib(), link.name);
  const passedMs = required && request.required ? waitMs : null;
  // The promise comes first, so that a watchdog which counts also does after a power cut.
  link.watchdogFitsMs = required ? waitMs : null;
  const promised = options.promises.review(link, request.promised === true);
  if (passedMs !== link.watchdogPassedMs) {
    link.watchdogPassedMs = passedMs;
    options.change([watchdogChecked(link.name, passedMs ?? 0)]);
  }
  link.mostQuietMs = passedMs === null ? Infinity : timeoutMs;
  const terms = options.leases.grant(link.name, request, required ? waitMs : null);
  output.tell(link, {
    kind: "lease",
    askedMs: request.askedMs,
    required: required || promised,
    promised,
    ...terms,
  });
}

/** Step 2: a daemon that cannot keep the promise gets no order before that is withdrawn. */
export function keepsPromise(
  { name }: RemoteLink,
  watchdogMs: number | undefined,
  { promises }: WatchdogCheckOptions,
): boolean {
  const promisedMs = promises.of(name);
  if (promisedMs === undefined || (watchdogMs ?? Infinity) + LEASE_MARGIN_MS <= promisedMs)
    return true;
  promises.withdraw(name);
  return false;
}

/** Step 3: whether the daemon may release its watchdog although it has been told of a promise. */
export function isFreeOfPromise(link: RemoteLink, options: WatchdogCheckOptions): boolean {
  const cib = options.cib();
  if (options.promises.of(link.name) === undefined) return true;
  return !leftRunning(findNodeState(cib, link.name)) && !awaitsProbes(cib, link);
}

/** Once this connection is stopped, sbd may be stopped with the daemon, unseen, while the services run on. */
export function mayBeDisarmed(cib: Element, link: RemoteLink, nowMs: number): boolean {
  const waitMs = checkedWatchdogs(cib).get(link.name);
  const state = findNodeState(cib, link.name);
  if (waitMs === undefined || !leftRunning(state)) return false;
  if (link.stopping || isLeaving(state)) return true;
  // sbd asks for the CIB each second: after so long without it, it has reset the node.
  if (nowMs - link.spokeMs > waitMs) return false;
  // Other stops are taken for a cut: a start mostly follows, and if that fails the node must be fenced.
  return inMaintenance(state) || isDisabled(cib.byId(link.name, "primitive"));
}

function isDisabled(connection: Element | null): boolean {
  if (connection === null) return true;
  const role = usualNvpairs(connection, "meta_attributes").get("target-role");
  return role?.toLowerCase() === "stopped";
}
