import { z } from "zod";
import { localTime } from "../../../foundations/base/mod.ts";
import { localDate, memberRuleInput, stopsOrphansNow } from "../../../foundations/cib/mod.ts";
import { mayFeedWatchdog } from "../../fencer/mod.ts";
import type { Parts } from "../parts.ts";
import { CONNECTION_LOST } from "../remote/link.ts";
import { RemoteLinks } from "../remote/links.ts";
import { startStateChanges } from "../start-state.ts";

/** The connections to remote nodes within a node: what they ask for, put into the node's effects. */
export function remoteLinks(parts: Parts): RemoteLinks {
  const { attributes, changes, effects, executor, requests, watchers } = parts;
  const of = (node: string) => ({ nodes: [node], remote: true });
  return new RemoteLinks({
    nodeName: parts.options.nodeName,
    health: parts.remoteHealth,
    leases: parts.remoteLeases,
    promises: parts.remotePromises,
    uuid: String(parts.options.nodeId),
    port: parts.options.agentEnv["PCMK_remote_port"],
    shutdowns: parts.journal.topic("remote-shutdown", z.boolean()),
    startState(name, state) {
      const wanted = startStateChanges(parts.cib, { uuid: name, name, remote: true }, state);
      if (wanted.length > 0) changes.own("client", wanted, null, null);
    },
    fail(resource) {
      const agent = { class: "ocf", provider: "pacemaker", type: "remote" };
      const { nodeName: node } = parts.options;
      executor.order(
        { order: "fail", node, resource, ...agent, reason: CONNECTION_LOST },
        () => {},
      );
    },
    clearFailedStart(resource) {
      const { nodeName: node } = parts.options;
      const start = { resource, operation: "start", intervalMs: 0 };
      // The whole history: its last entry, too, may be the failure.
      executor.order({ order: "history-delete", node, resource }, () => {});
      attributes.request({ task: "clear-failure", nodes: [node], ...start });
    },
    cib: () => parts.cib,
    ruleInput() {
      const now = localDate(localTime(parts.nowMs, parts.timeZone));
      return memberRuleInput(parts.cib, parts.options.nodeName, now, { transient: true });
    },
    watchdogWaitMs: (node) => parts.fencer.watchdogWaitMs(node),
    hasFenceDevice: (node) => parts.fencer.hasDeviceFor(node),
    mayGrantLease(node) {
      const { quorum, returning } = parts.membership;
      // A host that runs nothing is not reset, and a ring that stands still reports no loss of quorum.
      if (parts.lease.isInEffect && !parts.lease.isHeld) return false;
      return (
        quorum !== null && mayFeedWatchdog(quorum) && !returning && !parts.fencer.isFencing(node)
      );
    },
    isBeingFenced: (node) => parts.fencer.isFencing(node),
    hasQuorum: () => parts.membership.quorum?.quorate === true,
    isReturning: () => parts.membership.returning,
    catchUp: (done) => changes.catchUp(done),
    hasOlderDc: () =>
      [...parts.group.offers().values()].some(
        ({ name, rules }) => name === parts.leadership.dcName && rules === undefined,
      ),
    now: () => parts.now,
    emit: (effect) => effects.emit(effect),
    execute: (event) => effects.toExecutor(event),
    record: (outcome, done, reason) => executor.apply(outcome, reason ?? "client", done),
    stop: (node) => executor.apply(executor.local.disconnect(node, parts.nowMs)),
    result: (node, result) => executor.alert(node, result),
    stopsOrphans: (node) => stopsOrphansNow(parts, node),
    isMonitored: (node) => executor.isMonitored(node),
    isDeleted: (resource) => executor.deleted.has(resource),
    deletedParameters: (resource) => executor.deleted.parametersOf(resource),
    declined: (transitionKey) => effects.send({ kind: "acknowledge", transitionKey, ok: false }),
    queued: (transitionKeys) => effects.send({ kind: "queued", transitionKeys }),
    change: (wanted, reason) => changes.ofRemote(wanted, reason),
    forgetAttributes: (node) => attributes.request({ task: "peer-remove", ...of(node) }),
    setAttribute: (node, name, value) => attributes.request({ name, value, ...of(node) }),
    request: (id, command, body, peer) => requests.handle(id, command, body, peer),
    requestGone: (id) => requests.gone(id),
    watch: (id, what, peer) => watchers.add(id, what, peer),
    watchGone: (id) => watchers.remove(id),
  });
}
