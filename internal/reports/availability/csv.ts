/** A report for a spreadsheet, as in RFC 4180. */
import type { Availability } from "../status/mod.ts";
import { percentText } from "./report.ts";

const HEADS = [
  "service",
  "from",
  "to",
  "available_percent",
  "serving_s",
  "planned_down_s",
  "unplanned_down_s",
  "unknown_s",
  "planned_outages",
  "unplanned_outages",
  "longest_outage_s",
  "longest_outage_began",
  "longest_outage_cause",
];

export function csvOf({ services, toMs }: Availability): string {
  const rows = services.map(({ longest: [longest], ...each }) => [
    text(each.name),
    time(each.sinceMs),
    time(toMs),
    each.available === null ? "" : percentText(each.available),
    ...[each.servingMs, each.plannedMs, each.unplannedMs, each.unknownMs].map((ms) => ms / 1000),
    each.plannedOutages,
    each.unplannedOutages,
    longest ? (longest.toMs - longest.fromMs) / 1000 : "",
    time(longest?.fromMs ?? null),
    text(longest?.cause ?? ""),
  ]);
  return [HEADS, ...rows].map((row) => `${row.join(",")}\r\n`).join("");
}

function time(ms: number | null): string {
  return ms === null ? "" : `${new Date(ms).toISOString().slice(0, 19)}Z`;
}

/**
 * A spreadsheet takes a cell that begins with one of `=+-@` for a formula, and in some languages it also ends a cell
 * at a semicolon. An apostrophe keeps such a text a text.
 */
function text(value: string): string {
  const plain = value.replace(/\p{Cc}/gu, " ").replace(/(^|;)(?=[\s"]*[=+\-@])/g, "$1'");
  return `"${plain.replaceAll('"', '""')}"`;
}
