/** Changes of the status section that the daemons make beside the results of operations. */

import { failurePattern } from "../../engine/attributes/mod.ts";
import { historiesOf, statesOf, transientPairsOf } from "../../foundations/cib/mod.ts";
import type { Element } from "../../foundations/xml/mod.ts";
import { pairsOf, setPair } from "./pairs.ts";

export function transientPair(state: Element, name: string): Element | undefined {
  return pairsOf(state.first("transient_attributes"), "instance_attributes", name)[0];
}

export function setTransient(state: Element, name: string, value: string | null): void {
  transientPair(state, name)?.remove();
  const holder = state.ensure("transient_attributes").set("id", state.id);
  setPair(holder, "instance_attributes", name, value);
}

/** Which failures are meant; what is left out means all. */
export interface FailureFilter {
  resource?: string;
  operation?: string;
  intervalMs?: number;
}

/** Fail counts and times of last failure, each with its resource. */
function* failuresOf(state: Element, filter: FailureFilter): Iterable<[Element, string]> {
  const pattern = failurePattern(filter);
  for (const pair of transientPairsOf(state)) {
    const name = pair.get("name") ?? "";
    if (pattern.test(name)) yield [pair, name.replace(failurePattern({}), "").split("#")[0]!];
  }
}

export function hasFailures(cib: Element, node: string, resource: string): boolean {
  return statesOf(cib, node).some((state) => [...failuresOf(state, { resource })].length > 0);
}

/** Removes fail counts and times of last failure; the resources that had some. */
export function clearFailures(state: Element, filter: FailureFilter): Set<string> {
  const cleared = new Set<string>();
  for (const [pair, resource] of failuresOf(state, filter)) {
    pair.remove();
    cleared.add(resource);
  }
  return cleared;
}

/** Operations that are under way end as they are expected to. */
export function finishPending(cib: Element): void {
  for (const history of statesOf(cib).flatMap((state) => historiesOf(state))) {
    const operations = history.elements("lrm_rsc_op");
    for (const operation of operations.filter((each) => each.get("op-status") === "-1")) {
      if (isOver(operation, operations)) continue;
      const key = operation.get("transition-key") ?? "";
      const rc = key.split(":")[2] ?? "0";
      const lastCall = Math.max(0, ...operations.map((each) => Number(each.get("call-id")) || 0));
      operation
        .set("op-status", "0")
        .set("rc-code", rc)
        .set("call-id", String(lastCall + 1));
      operation.set("transition-magic", `0:${rc};${key}`);
    }
  }
}

/** The entry of a recurring operation stays pending when its first result is a failure, also after a stop. */
function isOver(pending: Element, operations: Element[]): boolean {
  const time = (entry: Element): number => Number(entry.get("last-rc-change"));
  const endsIt = (entry: Element): boolean =>
    entry.id.endsWith("_last_failure_0") || entry.get("operation") === "stop";
  if (!(Number(pending.get("interval")) > 0)) return false;
  return operations.some((entry) => endsIt(entry) && time(entry) >= time(pending));
}
