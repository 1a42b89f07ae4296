import type { Incident } from "../../internal/operations/incident/mod.ts";
import {
  type Decision,
  eventLines,
  outageLines,
  type Timeline,
  timelineFactsOf,
  timelineOf,
  wasNotBegun,
} from "../../internal/reports/timeline/mod.ts";

/**
 * The whole story as lines, or with `brief` its outages alone. `same` is false when some transition
 * comes out otherwise now.
 */
export function replay(
  incident: Incident,
  brief = false,
): { lines: string[]; timeline: Timeline; same: boolean } {
  const { parts, missing, savedMs, version } = incident;
  const facts = timelineFactsOf(parts, savedMs);
  const timeline = timelineOf(facts);
  const logged = facts.decisions.filter(({ run }) => run !== null);
  const differing = logged.filter((each) => each.strange.length + each.absent.length > 0);
  const same = differing.length === 0;
  const names = parts.map((part) => part.node).join(", ");
  const head = [
    `Incident saved at ${new Date(savedMs).toISOString()} by muster ${version}, from ${names}`,
    ...missing.map(({ node, why }) => `No data from ${node}: ${why}`),
    ...outageLines(timeline, savedMs),
    ...parts.flatMap(({ node, leftOut = [] }) =>
      leftOut.map((what) => `Left out of ${node}: ${what}`),
    ),
  ];
  const details = brief
    ? []
    : ["", "Timeline", ...eventLines(timeline), "", "Decisions", ...facts.decisions.flatMap(told)];
  const agreement = logged.length === 0 ? "nothing to compare" : "the same transitions";
  const verdict = `${logged.length} scheduler runs replayed: ${same ? agreement : `${differing.length} differ`}`;
  return { lines: [...head, ...details, "", verdict], timeline, same };
}

function told(decision: Decision): string[] {
  const { run, node, file, summary, strange, absent } = decision;
  return [
    `  Transition ${run ?? "?"} of ${node} (${file}): ${courseOf(decision)}`,
    ...summary.map((line) => `    ${line}`),
    ...strange.map(
      (action) =>
        `    DIFFERS: the cluster ran this action, but the replay does not plan it: ${action}`,
    ),
    ...absent.map(
      (action) =>
        `    DIFFERS: the replay plans this action, but the cluster did not run it: ${action}`,
    ),
  ];
}

function courseOf(decision: Decision): string {
  const { run, outcome, started, decided } = decision;
  if (run === null) return "not in the log";
  if (wasNotBegun(decision)) return "no action was started";
  if (outcome === null && started.length === 0) return "nothing to do";
  return `${outcome ?? "its end is not in the log"}; ${started.length} of ${decided.length} actions started`;
}
