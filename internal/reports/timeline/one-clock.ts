/** Puts the logs of several nodes on the first one's clock, by the lines that all members write alike. */

import { readableInterval } from "../../foundations/base/mod.ts";
import { messageOf } from "../../foundations/events/mod.ts";
import { type Message, messageKey, say } from "../../foundations/messages/mod.ts";
import { byTime, is, type Line, type Remark } from "./line.ts";

/** Copies of such a line are no further apart, and clocks no further apart count as equal. */
const NEAR_MS = 1_000;

/** One moment by a node's own clock and by the common one. */
interface Anchor {
  ownMs: number;
  commonMs: number;
}

export class MergedLog {
  #lines: Line[] = [];
  readonly #anchors = new Map<string, Anchor[]>();

  /** Oldest first; what several nodes wrote alike stands once. */
  get lines(): Line[] {
    return this.#lines;
  }

  add(node: string, lines: Line[], remark: Remark): void {
    if (this.#lines.length === 0) {
      this.#lines = [...lines];
      return;
    }
    const known = sharedEvents(this.#lines);
    const anchors = [...sharedEvents(lines)].flatMap(([key, own]): Anchor[] => {
      const common = known.get(key);
      const unique = own.length === 1 && common?.length === 1;
      // Two nodes may each have seen another of several such changes.
      if (
        is(
          own[0],
          "attribute-changed",
          "check-changed",
          "commits-changed",
          "reach-changed",
          "ticket-changed",
        )
      )
        return [];
      return unique ? [{ ownMs: own[0]!.atMs, commonMs: common[0]!.atMs }] : [];
    });
    this.#anchors.set(node, anchors);
    const doubt = lines.length > 0 ? clockRemark(node, anchors) : null;
    if (doubt !== null) remark(doubt);
    for (const line of lines) {
      const atMs = this.commonTime(node, line.atMs);
      const first = known
        .get(sharedKey(line) ?? "")
        ?.find((other) => Math.abs(other.atMs - atMs) <= NEAR_MS);
      if (first === undefined) this.#lines.push({ ...line, atMs });
      else first.alsoBy = [...(first.alsoBy ?? []), node];
    }
    this.#lines.sort(byTime);
  }

  /** Goes by the nearer anchor, and never passes one: a cause stays before its effect. */
  commonTime(node: string, ownMs: number): number {
    const anchors = this.#anchors.get(node) ?? [];
    const index = countUpTo(anchors, ownMs);
    const [before, after] = [anchors[index - 1], anchors[index]];
    const early = after === undefined || (before && ownMs - before.ownMs < after.ownMs - ownMs);
    const nearer = early ? before : after;
    const ms = nearer === undefined ? ownMs : ownMs + nearer.commonMs - nearer.ownMs;
    return Math.max(before?.commonMs ?? -Infinity, Math.min(ms, (after?.commonMs ?? Infinity) - 1));
  }
}

/** What identifies an event that every member records for the same message; null for any other. */
function sharedKey({ event }: Line): string | null {
  switch (event?.kind) {
    case "operation": {
      const { resource, instance, task, intervalMs, node, transition, phase, result } = event;
      return [resource, instance, task, intervalMs, node, transition, phase, result].join();
    }
    case "configuration-changed":
    case "fencing-ended":
    case "attribute-changed":
    case "check-changed":
    case "commits-changed":
    case "reach-changed":
    case "ticket-changed":
      return messageKey(messageOf(event));
    default:
      return null;
  }
}

function sharedEvents(lines: Line[]): Map<string | null, Line[]> {
  const shared = Map.groupBy(lines, sharedKey);
  shared.delete(null);
  return shared;
}

function countUpTo(anchors: Anchor[], ownMs: number): number {
  let [low, high] = [0, anchors.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (anchors[middle]!.ownMs <= ownMs) low = middle + 1;
    else high = middle;
  }
  return low;
}

function clockRemark(node: string, anchors: Anchor[]): Message | null {
  if (anchors.length === 0) return say("clock-unknown", { node });
  const leads = anchors.map(({ ownMs, commonMs }) => ownMs - commonMs).sort((a, b) => a - b);
  const leadMs = leads[leads.length >> 1]!;
  if (Math.abs(leadMs) <= NEAR_MS) return null;
  const duration = readableInterval(Math.abs(leadMs));
  return say(leadMs > 0 ? "clock-ahead" : "clock-behind", { node, duration });
}
