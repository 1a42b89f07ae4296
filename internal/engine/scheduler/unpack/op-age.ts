import { isUnbegun } from "../../../foundations/cib/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import { mergeSort } from "../model/merge-sort.ts";
import type { WorkingSet } from "../model/working-set.ts";

function integer(text: string | null, fallback: number): number {
  if (text === null || !/^\s*[+-]?\d+\s*$/.test(text)) return fallback;
  return Number(text);
}

interface Magic {
  uuid: string;
  transition: number;
}

function magicOf(op: Element): Magic | null {
  const match = /^(-?\d+):(-?\d+);(-?\d+):(-?\d+):(?:(-?\d+):)?(.*)$/.exec(
    op.get("transition-magic") ?? "",
  );
  if (match === null) return null;
  return { transition: Number(match[4]), uuid: match[6]! };
}

/**
 * Positive when `a` is newer than `b`, negative when older, 0 when neither is known. Call ids count
 * where both say that they ran on the same node, or neither says anything.
 */
export function compareAge(a: Element, b: Element): number {
  const nodeA = a.get("on_node");
  const nodeB = b.get("on_node");
  const sameNode = nodeA === nodeB || nodeA?.toLowerCase() === nodeB?.toLowerCase();
  if (sameNode && a.get("id") === b.get("id")) return 0;
  const callA = integer(a.get("call-id"), -1);
  const callB = integer(b.get("call-id"), -1);
  if (callA === -1 && callB === -1) return 0;
  if (sameNode && callA >= 0 && callA < callB) return -1;
  if (sameNode && callB >= 0 && callA > callB) return 1;
  if (callA >= 0 && callB >= 0 && (!sameNode || callA === callB)) {
    const changeA = integer(a.get("last-rc-change"), -1);
    const changeB = integer(b.get("last-rc-change"), -1);
    if (changeA >= 0 && changeA < changeB) return -1;
    if (changeB >= 0 && changeA > changeB) return 1;
    return 0;
  }
  return comparePending(a, b, callA, callB);
}

/** The same by the transitions that asked for them, if one DC did: no clock has a say. */
export function compareTransitions(a: Element, b: Element): number {
  const [first, second] = [magicOf(a), magicOf(b)];
  if (first === null || first.uuid !== second?.uuid) return 0;
  return first.transition < 0 || second.transition < 0 ? 0 : first.transition - second.transition;
}

/**
 * A monitor that succeeds and fails within one second leaves two entries of the same age. If the
 * success counted as the later one, the failure would seem healed, and it is never reported again.
 */
export function compareAgeFailureLast(a: Element, b: Element): number {
  return compareAge(a, b) || Number(isRecurringFailure(a)) - Number(isRecurringFailure(b));
}

function isRecurringFailure(op: Element): boolean {
  return op.id.endsWith("_last_failure_0") && integer(op.get("interval"), 0) > 0;
}

/** Oldest first. An unbegun monitor has no consistent age, and would upset the order of the rest: it comes last. */
export function sortByAge(ws: WorkingSet, ops: Element[], compare = compareAge): Element[] {
  const list = ops.toReversed();
  if (!list.some(isUnbegun) || !ws.corrects.pendingMonitors) return mergeSort(list, compare);
  const begun = list.filter((op) => !isUnbegun(op));
  return [...mergeSort(begun, compare), ...list.filter(isUnbegun)];
}

/** One of the two is pending: the transition that asked for it tells its age. */
function comparePending(a: Element, b: Element, callA: number, callB: number): number {
  const magicA = magicOf(a);
  const magicB = magicOf(b);
  if (magicA === null || magicB === null) return 0;
  if (magicA.uuid !== magicB.uuid || magicA.transition === magicB.transition) {
    if (callB === -1) return -1;
    if (callA === -1) return 1;
    return 0;
  }
  // Transition -1 is a shutdown, which always comes last.
  const a1 = magicA.transition;
  const b1 = magicB.transition;
  if ((a1 >= 0 && a1 < b1) || b1 === -1) return -1;
  if ((b1 >= 0 && a1 > b1) || a1 === -1) return 1;
  return 0;
}
