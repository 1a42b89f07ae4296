/** Operations on resources, as the logs tell of them. */
import { exitText, readableInterval } from "../base/mod.ts";
import type { Line } from "./log-lines.ts";

export interface Operation {
  atMs: number;
  /** Without the number of a clone's instance. */
  resource: string;
  /** That number; anonymous clones mostly have none. */
  instance?: string;
  task: string;
  intervalMs: number;
  node: string;
  phase: "began" | "ended" | "failed";
  /** The result in words, with the agent's reason. */
  outcome: string;
}

const OPERATION =
  /^Operation (\S+?)(?::(\d+))?_(migrate_to|migrate_from|[^_\s]+)_(\d+) on (\S+) \[.*?\] (began|ended|failed):? ?(.*)$/;

export function operationOf({ atMs, text }: Line): Operation | null {
  const match = OPERATION.exec(text);
  if (match === null) return null;
  const [, resource = "", instance, task = "", interval, node = "", phase, outcome = ""] = match;
  const intervalMs = Number(interval);
  const what = { resource, ...(instance !== undefined && { instance }), task, intervalMs };
  return { atMs, ...what, node, phase: phase as Operation["phase"], outcome };
}

export function operationText(operation: Operation): string {
  const { resource, task, intervalMs, node, phase, outcome } = operation;
  if (task === "asyncmon")
    return `resource ${resource} on ${node} was reported as failed: ${outcome}`;
  const name = task === "monitor" && intervalMs === 0 ? "probe" : task;
  const every = intervalMs > 0 ? ` (every ${readableInterval(intervalMs)})` : "";
  return `${name} of ${resource} on ${node}${every} ${phase}${outcome ? `: ${outcome}` : ""}`;
}

const INITIATING = /^Initiating (\w+) operation (\S+?)(?::\d+)?(_\1_\d+) (?:locally )?on (\S+)/;
const BAD_RESULT = /^Result of (\S+) on (\S+): (\d+) \(expected (?!\3\))(\d+)/;
const TRANSITION_END = /^Transition \d+ \(/;

/**
 * The first release logged no "Operation" lines. For the time before the first one, they are made
 * from the DC's lines: an operation has ended by the next on its resource, or with its transition.
 */
export function withOlderOperations(lines: Line[]): Line[] {
  const first = lines.findIndex(({ text }) => OPERATION.test(text));
  const older = first < 0 ? lines.length : startOfTransition(lines, first);
  const underWay = new Map<string, string>();
  const reasons = new Map<string, string>();
  const made = lines.slice(0, older).flatMap((line) => {
    const texts = olderTexts(line.text, underWay, reasons);
    return [...texts.map((text) => ({ ...line, text: `Operation ${text}` })), line];
  });
  return made.concat(lines.slice(older));
}

function startOfTransition(lines: Line[], index: number): number {
  const start = lines.findLastIndex(({ text }, i) => i < index && text.startsWith("Calculated "));
  return Math.max(0, start);
}

/** `underWay`: `KEY on NODE` by resource and node. `reasons`: the agents' last, by key. */
function olderTexts(
  text: string,
  underWay: Map<string, string>,
  reasons: Map<string, string>,
): string[] {
  const end = (chosen: (place: string, what: string) => boolean): string[] =>
    [...underWay]
      .filter(([place, what]) => chosen(place, what) && underWay.delete(place))
      .map(([, what]) => `${what} [] ended: OK`);
  const said = /^(\S+) error output \[ ocf-exit-reason:(.*) \]$/.exec(text);
  if (said !== null) reasons.set(said[1]!, `, reason: ${said[2]}`);
  const [, key, on, rc, expected] = BAD_RESULT.exec(text) ?? [];
  if (key !== undefined) {
    end((_, what) => what === `${key} on ${on}`);
    const phase = expected === "7" && (rc === "0" || rc === "8") ? "ended" : "failed";
    const reason = reasons.get(key) ?? "";
    reasons.delete(key);
    return [`${key} on ${on} [] ${phase}: ${exitText(Number(rc))}${reason}`];
  }
  const [, task, resource, suffix, node] = INITIATING.exec(text) ?? [];
  if (task === undefined) return TRANSITION_END.test(text) ? end(() => true) : [];
  const ended = end(
    (place, what) =>
      place === `${resource} ${node}` ||
      (task === "start" && what.startsWith(`${resource}_stop_0 `)),
  );
  if (task === "monitor" || task === "notify") return ended;
  underWay.set(`${resource} ${node}`, `${resource}${suffix} on ${node}`);
  return [...ended, `${resource}${suffix} on ${node} [] began`];
}
