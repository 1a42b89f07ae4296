/** The scheduler in a thread of its own: a large cluster must not keep the engine from its peers. */

import {
  concessionNotices,
  doubleRuns,
  type Look,
  lookOf,
  nextTryS,
  primitivesOf,
  schedule,
  thresholdReached,
  type WorkingSet,
} from "../../internal/engine/scheduler/mod.ts";
import type { LocalTime } from "../../internal/foundations/base/mod.ts";
import { upgradeCib } from "../../internal/foundations/cib/mod.ts";
import type { EventOf } from "../../internal/foundations/events/mod.ts";
import { parseXml } from "../../internal/foundations/xml/mod.ts";
import { serveJobs } from "../../internal/host/daemon/mod.ts";

export interface ScheduleJob {
  cib: string;
  time: LocalTime;
  /** Nothing is decided: this node only asks where it has to look. */
  lookOn?: string;
}

export interface ScheduleDone {
  /** XML text of the transition graph. */
  graph: string | null;
  error: string | null;
  /** What the log must tell, since the status shows it only until the transition has run. */
  alarms?: string[];
  look?: Look | null;
  twice?: { resource: string; nodes: string[] }[];
  barred?: EventOf<"threshold-reached">[];
}

const MOST_ALARMS = 100;

serveJobs(decide);

function decide({ cib: text, time, lookOn }: ScheduleJob): ScheduleDone {
  try {
    const parsed = parseXml(text);
    if (!parsed.ok) return { graph: null, error: parsed.error.message };
    const upgraded = upgradeCib(parsed.value);
    if (!upgraded.ok) return { graph: null, error: upgraded.error.message };
    const options = { ...time, rules: "muster" } as const;
    if (lookOn !== undefined)
      return { graph: null, error: null, look: lookOf(upgraded.value, lookOn, options) };
    const decoder = new TextDecoder();
    let graph = "";
    const result = schedule(upgraded.value, { ...options, namesTiedSets: true });
    for (const piece of result.graphText(false)) graph += decoder.decode(piece, { stream: true });
    const twice = doubleRuns(result.working)
      .slice(0, MOST_ALARMS)
      .map(({ resource, nodes }) => ({ resource: resource.id, nodes }));
    const alarms = [...checked(result), ...concessionNotices(result.working)].slice(0, MOST_ALARMS);
    return {
      graph: graph + decoder.decode(),
      error: null,
      alarms,
      twice,
      barred: barredIn(result.working),
    };
  } catch (error) {
    const why = error instanceof Error ? (error.stack ?? error.message) : String(error);
    return { graph: null, error: why };
  }
}

/** Where failures keep a resource off a node. One that tries again by itself only pauses. */
function barredIn(working: WorkingSet): EventOf<"threshold-reached">[] {
  const barred: EventOf<"threshold-reached">[] = [];
  for (const each of working.resources.flatMap(primitivesOf)) {
    for (const node of working.nodes) {
      const reached = thresholdReached(working, each, node);
      if (reached !== null && nextTryS(working, each) === 0)
        barred.push({ kind: "threshold-reached", resource: reached.resource.id, node: node.name });
    }
  }
  return barred.slice(0, MOST_ALARMS);
}

/** A defect of the check must not keep the cluster from acting on the graph. */
function checked(result: ReturnType<typeof schedule>): string[] {
  try {
    return result.violations().map(({ text }) => `Scheduler check: ${text}`);
  } catch (error) {
    return [`Scheduler check: it could not be completed: ${error}`];
  }
}
