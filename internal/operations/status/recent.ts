/** Adds the incidents of the last 24 hours to an overview. */

import { callersReadAccess } from "../../command-support/cluster/mod.ts";
import type { Lanes } from "../../reports/availability/mod.ts";
import type { Overview } from "../../reports/status/mod.ts";
import { is, lastRunOf } from "../../reports/timeline/mod.ts";
import { incidentsIn, readLogs } from "../incident/mod.ts";

const DAY_MS = 86_400_000;
const DAYS = 30;
const MOST_INCIDENTS = 50;
const MOST_ABSENCES = 50;
/** Reading the logs takes time, so it waits until a failover has come to rest. */
const SETTLED_MS = 1_500;
const REREAD_MS = 600_000;
/** The same, while a node has not told what it has seen. */
const REASK_MS = 60_000;

interface Past extends Pick<Overview, "recent" | "recentLacks"> {
  /** The record of the last days, with what the other nodes have seen of late. */
  shared?: Lanes;
}

export async function withRecent(overview: Overview): Promise<Overview> {
  const { shared: _, ...past } = await readPast(overview, 1);
  return { ...overview, ...past };
}

async function readPast(overview: Overview, days: number): Promise<Past> {
  const { seenFrom, engine } = overview;
  // Logs can tell of anything in the CIB.
  if (engine === "hidden" || (await callersReadAccess()) === "partial")
    return { recent: undefined };
  const [nowMs, sinceMs] = [Date.now(), Date.now() - DAY_MS];
  const logged = await readLogs(seenFrom, sinceMs);
  if (logged === null) return { recent: undefined };
  const own = await incidentsIn(logged, sinceMs);
  const run = lastRunOf(logged.facts);
  const lastMs = Math.max(
    run?.endedMs ? run.nextMs : 0,
    ...own.flatMap(({ atMs, absences }) => [atMs, ...absences.map(({ toMs }) => toMs ?? 0)]),
  );
  // This node has seen no fault, and has not been out.
  if (lastMs < sinceMs) return { recent: [] };
  // A node that has returned may know more.
  const metMs = logged.facts.lines.findLast((line) => is(line, "snapshot"))?.atMs ?? 0;
  const changedMs = isAtRest(overview) ? Math.max(lastMs, metMs) : null;
  const { recordInPassing } = await import("../availability/mod.ts");
  const { RecordedOutages } = await import("../../reports/availability/mod.ts");
  const period = { fromMs: nowMs - days * DAY_MS, toMs: nowMs };
  const { lanes, unanswered } = await recordInPassing(period, changedMs);
  const recent = new RecordedOutages(lanes, logged.part.cib)
    .complete(own, sinceMs)
    .slice(-MOST_INCIDENTS)
    .reverse()
    .map(({ absences, services = [], ...incident }) => ({
      ...incident,
      absences: absences.slice(0, MOST_ABSENCES),
      services: services.slice(0, MOST_ABSENCES),
    }));
  return { recent, ...(unanswered.length > 0 && { recentLacks: unanswered }), shared: lanes };
}

/** During a failover, the status waits for no other node. */
function isAtRest({ engine, quorate, nodes, services }: Overview): boolean {
  return (
    engine === "running" &&
    quorate &&
    nodes.every(({ state }) => state !== "unclean") &&
    services.every(({ state }) => state !== "down")
  );
}

async function readDays(overview: Overview, shared?: Lanes): Promise<Overview["days"]> {
  const period = { fromMs: Date.now() - DAYS * DAY_MS, toMs: Date.now() };
  const own = await (await import("../availability/mod.ts")).quickLanes(overview, period);
  if (own === null) return undefined;
  const { figuresOf, laneKey, merge, shareOf, stripOf } = await import(
    "../../reports/availability/mod.ts"
  );
  const lanes = merge([own, shared ?? new Map()]);
  return Object.fromEntries(
    overview.services.map(({ name }) => {
      const lane = lanes.get(laneKey("service", name)) ?? [];
      const states = stripOf(lane, period.fromMs, DAY_MS, DAYS);
      return [name, { ...shareOf(figuresOf(name, lane)), states }];
    }),
  );
}

/** {@link withRecent} for a series of overviews, with each service's last days. It reads the logs again only after a change. */
export function followRecent(): (overview: Overview) => Promise<Overview> {
  let past: Pick<Overview, "recent" | "recentLacks" | "days"> = {};
  let seen = { state: "", atMs: 0 };
  let read: typeof seen | null = null;
  return async (overview) => {
    const now = { state: stateOf(overview), atMs: performance.now() };
    if (now.state !== seen.state) seen = now;
    const isDue =
      read === null ||
      now.atMs - read.atMs > (past.recentLacks ? REASK_MS : REREAD_MS) ||
      (seen.atMs > read.atMs && now.atMs - seen.atMs > SETTLED_MS);
    if (isDue) {
      const { shared, ...recent } = await readPast(overview, DAYS);
      past = { ...recent, days: await readDays(overview, shared) };
      read = now;
    }
    return { ...overview, ...past };
  };
}

/** What changes with an incident; the epoch stands for the ACLs. */
function stateOf({ engine, cibVersion, nodes, resources, failures, fencing }: Overview): string {
  return JSON.stringify([
    engine,
    cibVersion.replace(/\.\d+$/, ""),
    nodes.map(({ state }) => state),
    resources.map(({ serving }) => serving),
    failures,
    fencing.history,
  ]);
}
