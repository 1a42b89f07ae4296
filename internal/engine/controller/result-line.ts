import { execStatusText, exitText, readableInterval } from "../../foundations/base/mod.ts";
import type { HistoryResult } from "./dc-types.ts";
import { effectiveRc } from "./fail-count.ts";

/** The exit codes with which a probe reports a resource that works. */
const FOUND: Record<number, string> = { 0: "running", 8: "promoted" };

/** The DC's log line for a result that differs from its plan, or that no transition waits for. */
export function resultLine(
  { resource, task, intervalMs, node, rc, status }: HistoryResult,
  expectedRc: number,
  isExpected: boolean,
): { level: "info" | "warning"; text: string } {
  const isProbe = task === "monitor" && intervalMs === 0;
  const state = isProbe && status <= 0 ? FOUND[effectiveRc(rc)] : undefined;
  if (state !== undefined)
    return { level: "info", text: `Probe found ${resource} already ${state} on ${node}` };
  const every = intervalMs > 0 ? ` (every ${readableInterval(intervalMs)})` : "";
  const what = `Result of the ${isProbe ? "probe" : task} of ${resource} on ${node}${every}`;
  const outcome = status > 0 ? execStatusText(status) : `${exitText(rc)} (exit code ${rc})`;
  return isExpected
    ? { level: "info", text: `${what}: ${outcome}, as expected` }
    : { level: "warning", text: `${what}: ${outcome}, but expected ${exitText(expectedRc)}` };
}
