import { OpStatus } from "../../engine/executor/mod.ts";
import type { WorkingSet } from "../../engine/scheduler/mod.ts";
import { execStatusText, exitText, withoutInstance } from "../../foundations/base/mod.ts";
import { lineWithoutSecrets } from "../../foundations/secrets/mod.ts";
import type { Element } from "../../foundations/xml/mod.ts";
import { isMaskedProbe } from "../crm-output/mod.ts";
import type { Operation } from "./model.ts";
import type { Questions } from "./questions.ts";

const newestFirst = (a: Operation, b: Operation): number => b.at - a.at;

/** Failures that nobody has cleaned up. */
export function failuresOf(working: WorkingSet): Operation[] {
  return working.failedOps
    .filter(({ xml }) => !isMaskedProbe(xml))
    .map(({ xml, node, resource }) => operation(xml, node, resource))
    .sort(newestFirst);
}

/** The CIB keeps the last run of each operation, and the last failure. */
export function historyOf(cib: Element): Operation[] {
  return (cib.first("status")?.descendants("lrm_rsc_op") ?? [])
    .filter((xml) => !isSecondRecord(xml))
    .sort((a, b) => Number(b.get("call-id")) - Number(a.get("call-id")))
    .map((xml) => operation(xml, xml.ancestor("node_state")?.get("uname") ?? "", xml.parent!.id))
    .sort(newestFirst);
}

/** The operations that are under way, the oldest first. */
export function pendingOperations(cib: Element): Operation[] {
  return historyOf(cib)
    .filter(({ result }) => result === execStatusText(OpStatus.PENDING))
    .reverse();
}

/** A group, clone or bundle has the history of the primitives in it. */
export function selectHistory(
  cib: Element,
  { resource, node }: Questions["history"][0],
): Operation[] {
  const primitives = cib.first("configuration")?.descendants("primitive") ?? [];
  const members = primitives.filter((each) =>
    ["group", "clone", "bundle"].some((tag) => each.ancestor(tag)?.id === resource),
  );
  const ids = new Set([resource, ...members.map(({ id }) => id)]);
  return historyOf(cib).filter(
    (each) =>
      (resource === undefined || ids.has(each.resource)) && each.node === (node ?? each.node),
  );
}

/** A failed start or stop is both the last run and the last failure. */
function isSecondRecord(xml: Element): boolean {
  const history = xml.parent!;
  const last = history.child("lrm_rsc_op", `${history.id}_last_0`);
  return xml.id.endsWith("_last_failure_0") && last?.get("call-id") === xml.get("call-id");
}

function operation(xml: Element, node: string, resource: string): Operation {
  const number = (name: string): number => Number.parseInt(xml.get(name) ?? "", 10) || 0;
  const action = xml.get("operation") ?? "";
  const status = number("op-status");
  return {
    resource: withoutInstance(resource),
    node,
    action: action === "monitor" && number("interval") === 0 ? "probe" : action,
    intervalMs: number("interval"),
    at: number("last-rc-change") * 1000,
    durationMs: number("exec-time"),
    result: status === 0 ? exitText(number("rc-code")) : execStatusText(status),
    // A node that runs Pacemaker or an older release has not masked it.
    reason: lineWithoutSecrets(xml.get("exit-reason") ?? ""),
  };
}
