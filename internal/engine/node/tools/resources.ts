/** Requests that the executor of some node carries out. */
import { ExitCode, withoutInstance } from "../../../foundations/base/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import { cleanupOf, propertyChange } from "../../controller/mod.ts";
import { type AgentId, agentName } from "../../executor/mod.ts";
import { type LocalOrder, toWire } from "../group/messages.ts";
import type { Parts } from "../parts.ts";
import { routerOf } from "../remote/takeover.ts";
import type { Peer } from "../types.ts";
import { type Asked, failed, type Handler, noMember } from "./asked.ts";

export const historyDelete: Handler<"historyDelete"> = (parts, call, asked) => {
  const { node, resource, router } = call;
  const { erases, offline } = cleanupOf(parts.cib, node, resource);
  if (offline !== null) {
    // Its node is down and cannot be asked.
    parts.changes.own("membership", offline, null, null);
    return asked.answer({ ok: true, value: {} });
  }
  const order: LocalOrder =
    erases === "failure"
      ? { order: "failure-clear", resource, node, operation: null, intervalMs: null }
      : { order: "history-delete", resource, node };
  send(parts, asked, router ?? node, order, () => noteRefresh(parts, asked.peer));
};

export const resourceFail: Handler<"resourceFail"> = (parts, { router, ...call }, asked) => {
  const order = { order: "fail", provider: null, ...call } as const;
  // The stop of what no node knows would fail, and get the node fenced.
  if (!hasHistory(parts.cib, call.resource, order)) {
    const message = `No node has probed or run ${call.resource} (${agentName(order)}), so it cannot be marked as failed`;
    return asked.answer(failed({ code: ExitCode.NOSUCH, message, legacy: -6 }));
  }
  send(parts, asked, router ?? call.node, order);
};

function hasHistory(cib: Element, resource: string, agent: AgentId): boolean {
  const histories = cib.first("status")?.descendants("lrm_resource") ?? [];
  return histories.some(
    (history) =>
      withoutInstance(history.id) === withoutInstance(resource) &&
      (["class", "provider", "type"] as const).every((part) => history.get(part) === agent[part]),
  );
}

export const reprobe: Handler<"reprobe"> = (parts, { node }, asked) => {
  send(parts, asked, node ?? null, { order: "reprobe", node, withRemotes: node === undefined });
};

/** To one node or the one that drives it, or with null to all. */
function send(
  { cib, effects, membership, waiting }: Parts,
  asked: Asked,
  node: string | null,
  order: LocalOrder,
  succeeded = (): void => {},
): void {
  const to = node && (routerOf(cib, node) ?? node);
  const running = membership.nodes().map(({ name }) => name);
  if (to !== null && !running.includes(to)) return asked.answer(noMember(to));
  const wait = to === null ? { succeeded, from: running } : { succeeded };
  waiting.add(asked, wait, (token) => effects.send({ kind: "local", to, token, order }));
}

/** A history was deleted by hand: as with the original, a property says when that was last done. */
function noteRefresh({ changes, cib, nowMs }: Parts, peer: Peer): void {
  const change = propertyChange(cib, { "last-lrm-refresh": String(Math.floor(nowMs / 1000)) });
  if (change !== null) changes.ofClient([toWire(change)], peer, () => {});
}
