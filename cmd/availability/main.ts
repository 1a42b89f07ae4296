/** `muster availability`: for how long each service did not serve. */

import {
  addToResult,
  errOut,
  form,
  type Given,
  JSON_OPTION,
  out,
  ownCommand,
  UsageError,
} from "../../internal/command-support/program/mod.ts";
import { printable } from "../../internal/foundations/base/mod.ts";
import { localOffset } from "../../internal/host/os/mod.ts";
import { readAvailability } from "../../internal/operations/availability/mod.ts";
import { csvOf, percentText, reportOf } from "../../internal/reports/availability/mod.ts";
import {
  Availability,
  type AvailabilityRequest,
  Problem,
} from "../../internal/reports/status/mod.ts";
import { durationText, stamp } from "../../internal/reports/timeline/mod.ts";

const OPTIONS = {
  days: { type: "string", valueHint: "N", description: "the last N days (30)" },
  month: {
    type: "string",
    valueHint: "YYYY-MM",
    description: "a calendar month, by this node's time zone",
  },
  from: {
    type: "string",
    valueHint: "TIME",
    description: "from this time on, such as '2027-01-15 08:00'",
  },
  to: { type: "string", valueHint: "TIME", description: "up to this time (now)" },
  csv: { type: "boolean", description: "print a table for a spreadsheet" },
  ...JSON_OPTION,
} as const;
const DAY_MS = 86_400_000;
const MOST_OUTAGES = 5;

export const main = ownCommand({
  forms: {
    "": form({
      args: "[SERVICE...]",
      about: `Shows for how long each service did not serve, planned and unplanned apart, and the longest outages with their
causes. Time that no node observed is unknown, and does not count as available. It asks all nodes, and reaches back a year.`,
      options: OPTIONS,
      result: () => Availability,
      run: show,
    }),
  },
  examples: {
    "muster availability": "see the last 30 days",
    "muster availability shop --month 2027-01 --csv": "make a month's report",
  },
  exitCodes: { 0: "shown", 1: "an error, or a wrong command line" },
  usageCode: 1,
  refusal(error) {
    if (error instanceof Problem) return `${error.body.cause}. ${error.body.next}`;
    const isDenied = (error as NodeJS.ErrnoException).code === "EACCES";
    return isDenied ? "permission denied; run it as root or a member of haclient" : null;
  },
});

/** A time without a zone is local. */
function timeOf(text: string, option: string): number {
  const [, date, time = "00:00", zone] =
    /^(\d{4}-\d\d-\d\d)(?:[T ](\d\d:\d\d(?::\d\d)?)(Z|[+-]\d\d:\d\d)?)?$/.exec(text) ?? [];
  const ms = Date.parse(`${date}T${time}${zone ?? "Z"}`);
  if (!(ms >= 0) || new Date(`${date}T00:00Z`).toJSON()?.slice(0, 10) !== date)
    throw new UsageError(
      `--${option} needs a time such as 2027-01-15 or '2027-01-15 08:00', not '${text}'`,
    );
  return zone ? ms : ms - 1000 * localOffset(ms / 1000 - localOffset(ms / 1000));
}

function periodOf({ days, month, from, to }: Given<typeof OPTIONS>): AvailabilityRequest {
  if ([days, month, from].filter((each) => each !== undefined).length > 1 || (month && to))
    throw new UsageError(
      "name the period in one way: with --days, with --month, or with --from and --to",
    );
  if (month !== undefined) {
    if (!/^2\d{3}-(0[1-9]|1[0-2])$/.test(month))
      throw new UsageError(`--month needs a year and a month, such as 2027-01, not '${month}'`);
    const next = new Date(Date.parse(`${month}-01T00:00Z`) + 31 * DAY_MS).toISOString().slice(0, 7);
    return { fromMs: timeOf(`${month}-01`, "month"), toMs: timeOf(`${next}-01`, "month") };
  }
  const toMs = to === undefined ? undefined : timeOf(to, "to");
  if (days === undefined)
    return { fromMs: from === undefined ? undefined : timeOf(from, "from"), toMs };
  if (!/^[1-9]\d{0,2}$/.test(days))
    throw new UsageError(`--days needs a number from 1 to 999, not '${days}'`);
  return { fromMs: (toMs ?? Math.floor(Date.now() / 1000) * 1000) - Number(days) * DAY_MS, toMs };
}

async function show(given: Given<typeof OPTIONS>): Promise<number> {
  if (given.csv && given.json) throw new UsageError("choose either --csv or --json");
  const { report: all, lanes } = await readAvailability(periodOf(given));
  const known = all.services.map(({ name }) => name);
  const stray = given._.find((name) => !known.includes(name));
  if (stray !== undefined)
    throw new UsageError(`there is no service '${stray}'; 'muster status' lists them`);
  const report = given._.length === 0 ? all : { ...all, ...reportOf(lanes, given._, all) };
  addToResult(report);
  for (const { node, why } of report.unanswered)
    errOut(
      `Warning: ${printable(`${node} has not answered (${why}), so what only it has seen lately counts as unknown`)}\n`,
    );
  out(
    given.csv
      ? csvOf(report)
      : linesOf(report)
          .map((line) => `${printable(line)}\n`)
          .join(""),
  );
  return 0;
}

function localText(ms: number): string {
  return stamp(ms, { node: "", offset: localOffset(Math.floor(ms / 1000)) }).slice(0, 19);
}

function linesOf({ fromMs, toMs, services }: Availability): string[] {
  if (services.length === 0)
    return ["No service is recorded here. Only cluster nodes keep the record."];
  const length = (ms: number, count = 0): string =>
    ms === 0 ? "-" : `${durationText(ms)}${count > 1 ? ` (${count} outages)` : ""}`;
  const rows = services.map(({ name, available, sinceMs, ...each }) => [
    name,
    available === null ? "no record" : `${percentText(available)} %`,
    length(each.unplannedMs, each.unplannedOutages),
    length(each.plannedMs, each.plannedOutages),
    length(each.unknownMs),
    sinceMs !== null && sinceMs > fromMs ? `recorded since ${localText(sinceMs)}` : "",
  ]);
  const longest = services
    .flatMap(({ name, longest: own }) =>
      own.map((outage) => ({ name, ms: outage.toMs - outage.fromMs, ...outage })),
    )
    .sort((a, b) => +a.planned - +b.planned || b.ms - a.ms)
    .slice(0, Math.max(MOST_OUTAGES, Math.min(services.length, 2 * MOST_OUTAGES)))
    .map(({ name, ms, fromMs: atMs, planned, cause }) => [
      `  ${localText(atMs)}`,
      name,
      durationText(ms),
      planned ? "planned" : "unplanned",
      cause,
    ]);
  return [
    `From ${localText(fromMs)} to ${localText(toMs)}`,
    "",
    ...columns([["SERVICE", "AVAILABLE", "UNPLANNED", "PLANNED", "UNKNOWN", ""], ...rows]),
    ...(longest.length === 0
      ? []
      : ["", "The longest outages, unplanned ones first:", ...columns(longest)]),
  ];
}

function columns(rows: string[][]): string[] {
  const widths = rows[0]!.map((_, at) => Math.max(...rows.map((row) => row[at]!.length)));
  return rows.map((row) =>
    row
      .map((cell, at) => cell.padEnd(widths[at]!))
      .join("  ")
      .trimEnd(),
  );
}
