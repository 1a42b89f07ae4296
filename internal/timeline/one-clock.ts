/** Puts the logs of several nodes on the first one's clock, by the lines that all members write alike. */
import { readableInterval } from "../base/mod.ts";
import { byTime, type Line } from "./log-lines.ts";

/** Written by every member for the same message. */
const SHARED = /^(Operation \S+ on|Configuration [\d.]+ by|(reboot|off|on) of \S+ (by|for)) /;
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

  add(node: string, lines: Line[], remark: (text: string) => void): void {
    const known = sharedByText(this.#lines);
    const anchors = [...sharedByText(lines)].flatMap(([text, own]): Anchor[] => {
      const common = known.get(text);
      const unique = own.length === 1 && common?.length === 1;
      return unique ? [{ ownMs: own[0]!.atMs, commonMs: common[0]!.atMs }] : [];
    });
    this.#anchors.set(node, anchors);
    const doubt = this.#lines.length > 0 && lines.length > 0 ? clockRemark(node, anchors) : null;
    if (doubt !== null) remark(doubt);
    for (const line of lines) {
      const atMs = this.commonTime(node, line.atMs);
      const first = known.get(line.text)?.find((other) => Math.abs(other.atMs - atMs) <= NEAR_MS);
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

function sharedByText(lines: Line[]): Map<string, Line[]> {
  return Map.groupBy(
    lines.filter(({ text }) => SHARED.test(text)),
    ({ text }) => text,
  );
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

function clockRemark(node: string, anchors: Anchor[]): string | null {
  if (anchors.length === 0) return `The clock of ${node} could not be compared with the others.`;
  const leads = anchors.map(({ ownMs, commonMs }) => ownMs - commonMs).sort((a, b) => a - b);
  const leadMs = leads[leads.length >> 1]!;
  if (Math.abs(leadMs) <= NEAR_MS) return null;
  const how = `${readableInterval(Math.abs(leadMs))} ${leadMs > 0 ? "ahead" : "behind"}`;
  return `The clock of ${node} was ${how}; its times are corrected.`;
}
