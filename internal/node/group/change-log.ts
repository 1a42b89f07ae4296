/**
 * Log lines that every member writes alike, at the same point of the order. So each node's log tells
 * the whole story, and the timeline (which reads these words) can align the nodes' clocks by them.
 */
import type { AttributeMessage } from "../../attributes/mod.ts";
import { execStatusText, exitText } from "../../base/mod.ts";
import { cibVersion, formatVersion } from "../../cib/mod.ts";
import {
  type HistoryResult,
  operationKey,
  parseTransitionKey,
  soleServices,
} from "../../controller/mod.ts";
import { OpStatus } from "../../executor/mod.ts";
import { type Element, parseXml } from "../../xml/mod.ts";
import type { WireRequest } from "./messages.ts";

/** Running, and promoted: no failure if a probe finds it. */
const ACTIVE = [0, 8];
/** The same with a warning: no failure in any monitor. */
const DEGRADED = [190, 191];

export function configurationLine(cib: Element): string {
  const who = `${cib.get("update-user") ?? "somebody"} on ${cib.get("update-origin") ?? "some node"}`;
  return `Configuration ${formatVersion(cibVersion(cib))} by ${who}`;
}

/** For a node that is lost: this log may have begun after its services did. */
export function lostServicesLine(cib: Element, node: string): string | null {
  const services = soleServices(cib, node);
  return services.length === 0 ? null : `Only ${node} ran: ${services.join(", ")}`;
}

/** The nodes that a message asks to empty. Their own logs may be out of reach afterwards. */
export function leavingNodes(sender: string, message: AttributeMessage): string[] {
  if (message.kind !== "change") return [];
  const { name, value, nodes } = message.request;
  if (name !== "shutdown" || !(Number(value) > 0)) return [];
  return nodes.length === 0 ? [sender] : nodes;
}

/** Null for what is no news: a monitor that begins, a probe that finds nothing. */
export function operationLine(result: HistoryResult, requests: WireRequest[]): string | null {
  const { resource, task, intervalMs, node, status, rc, transitionKey } = result;
  const what = `Operation ${operationKey(resource, task, intervalMs)} on ${node} [${transitionKey}]`;
  if (status === OpStatus.PENDING) return task === "monitor" ? null : `${what} began`;
  const done = status === OpStatus.DONE;
  const expected = done && rc === (parseTransitionKey(transitionKey)?.targetRc ?? 0);
  const probe = task === "monitor" && intervalMs === 0;
  const found = done && ((probe && ACTIVE.includes(rc)) || DEGRADED.includes(rc));
  if (probe && expected && !found) return null;
  const outcome = done ? exitText(rc) : execStatusText(status);
  if (expected || found) return `${what} ended: ${outcome}`;
  const reason = exitReason(requests);
  return `${what} failed: ${outcome}${reason ? `, reason: ${reason}` : ""}`;
}

function exitReason(requests: WireRequest[]): string | null {
  const parsed = parseXml(requests.at(-1)?.input ?? "");
  return parsed.ok ? (parsed.value.descendants("lrm_rsc_op")[0]?.get("exit-reason") ?? null) : null;
}
