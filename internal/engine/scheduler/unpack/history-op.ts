import type { Element } from "../../../foundations/xml/mod.ts";
import type { OnFail } from "../model/constants.ts";
import type { Node } from "../model/node.ts";
import type { Resource } from "../model/resource.ts";
import type { WorkingSet } from "../model/working-set.ts";
import { intervalOf } from "./op-interval.ts";
import { isMaskedProbe, Status } from "./results.ts";

/** What is carried from one operation of an entry to the next. */
export interface HistoryState {
  lastFailure: Element | null;
  onFail: OnFail;
}

/** One lrm_rsc_op, read. `rc` and `status` are what is left after remapping. */
export interface HistoryOp {
  xml: Element;
  resource: Resource;
  node: Node;
  task: string;
  intervalMs: number;
  rc: number;
  expected: number;
  status: number;
  probe: boolean;
  /** See {@link isMaskedProbe}. */
  masked: boolean;
}

const TASKS = new Set([
  "monitor",
  "start",
  "stop",
  "promote",
  "demote",
  "migrate_to",
  "migrate_from",
  "asyncmon",
]);

/** NaN for what is no whole number. One digit, as most are, needs no expression. */
export function wholeNumber(text: string | null): number {
  if (text === null) return Number.NaN;
  if (text.length === 1) {
    const digit = text.charCodeAt(0) - 48;
    return digit >= 0 && digit <= 9 ? digit : Number.NaN;
  }
  return /^\s*[+-]?\d+\s*$/.test(text) ? Number(text) : Number.NaN;
}

/** The third part of a transition key: the exit code that was hoped for; -1 where it has none. */
function expectedResult(key: string | null): number {
  if (key === null) return -1;
  const start = key.indexOf(":", key.indexOf(":") + 1) + 1;
  const end = key.indexOf(":", start);
  if (start < 2 || end < 0) return -1;
  const text = key.slice(start, end);
  if (text.length !== 1 && !/^-?\d+$/.test(text)) return -1;
  return Number.isNaN(wholeNumber(text)) ? -1 : Number(text);
}

export function readOp(
  ws: WorkingSet,
  resource: Resource,
  node: Node,
  xml: Element,
): HistoryOp | null {
  const task = xml.get("operation");
  const id = xml.get("id");
  const ignore = (what: string) => {
    const entry = id === null ? "" : ` ${id}`;
    const text = `Ignoring resource history entry${entry} for ${resource.id} on ${node.name} ${what}`;
    ws.messages.push({ level: "error", text });
    return null;
  };
  if (id === null) return ignore("without ID");
  if (task === null) return ignore("without operation");
  if (!TASKS.has(task)) return null;
  const status = wholeNumber(xml.get("op-status"));
  const rc = wholeNumber(xml.get("rc-code"));
  const unknown = Number.isNaN(status) || status < Status.pending || status > Status.noSecrets;
  if (unknown || status === Status.cancelled) {
    return ignore(`with invalid op-status '${xml.get("op-status") ?? ""}'`);
  }
  if (Number.isNaN(rc) || rc < 0 || rc > 255) {
    return ignore(`with invalid rc-code '${xml.get("rc-code") ?? ""}'`);
  }
  const expected = expectedResult(xml.get("transition-key"));
  const intervalMs = intervalOf(xml);
  const probe = task === "monitor" && intervalMs === 0;
  const masked = probe && isMaskedProbe(resource, rc, status);
  return { xml, resource, node, task, intervalMs, rc, expected, status, probe, masked };
}

/** The key of an operation as history records it; older entries have it as their id. */
export function opName(xml: Element): string | null {
  return xml.get("operation_key") ?? xml.get("id");
}
