/** Adds the incidents of the last 24 hours to an overview. */

import { callersReadAccess } from "../../command-support/cluster/mod.ts";
import type { Overview } from "../../reports/status/mod.ts";
import { readIncidents } from "../incident/mod.ts";

const DAY_MS = 86_400_000;
const DAYS = 30;
const MOST_INCIDENTS = 50;
const MOST_ABSENCES = 50;
/** Reading the logs takes time, so it waits until a failover has come to rest. */
const SETTLED_MS = 1_500;
const REREAD_MS = 600_000;

export async function withRecent(overview: Overview): Promise<Overview> {
  return { ...overview, recent: await readRecent(overview) };
}

async function readRecent({ seenFrom, engine }: Overview): Promise<Overview["recent"]> {
  // Logs can tell of anything in the CIB.
  if (engine === "hidden" || (await callersReadAccess()) === "partial") return undefined;
  const incidents = await readIncidents(seenFrom, Date.now() - DAY_MS);
  return incidents
    ?.slice(-MOST_INCIDENTS)
    .reverse()
    .map((incident) => ({ ...incident, absences: incident.absences.slice(0, MOST_ABSENCES) }));
}

async function readDays(overview: Overview): Promise<Overview["days"]> {
  const period = { fromMs: Date.now() - DAYS * DAY_MS, toMs: Date.now() };
  const lanes = await (await import("../availability/mod.ts")).quickLanes(overview, period);
  if (lanes === null) return undefined;
  const { figuresOf, laneKey, shareOf, stripOf } = await import(
    "../../reports/availability/mod.ts"
  );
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
  let past: Pick<Overview, "recent" | "days"> = {};
  let seen = { state: "", atMs: 0 };
  let read: typeof seen | null = null;
  return async (overview) => {
    const now = { state: stateOf(overview), atMs: performance.now() };
    if (now.state !== seen.state) seen = now;
    const isDue =
      read === null ||
      now.atMs - read.atMs > REREAD_MS ||
      (seen.atMs > read.atMs && now.atMs - seen.atMs > SETTLED_MS);
    if (isDue) {
      past = { recent: await readRecent(overview), days: await readDays(overview) };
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
