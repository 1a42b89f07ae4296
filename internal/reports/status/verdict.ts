/** The one verdict on health. `muster status`, `muster top`, the page, the metrics and the alert all use it. */
import type { Assessment, Facts, Finding, Overview } from "./model.ts";
import { nounOf } from "./resource-findings.ts";

/** The exit codes of monitoring plugins. */
export const VERDICT_CODES = { ok: 0, warning: 1, critical: 2, unknown: 3 } as const;

type Part = Exclude<keyof Assessment, "overall">;

export function leavesUnknown({ trait }: Finding): boolean {
  return trait === "incomplete";
}

/** All other findings are about the next failure, and so is a fence device that is down. */
export function partOf({ trait, subject }: Finding, { resources }: Facts): Part {
  if (trait === "incomplete" || trait === "unnoticed") return "visibility";
  const isDevice = (): boolean =>
    resources.some((each) => each.id === subject && nounOf(each) === "stonith");
  return trait === "outage" && !isDevice() ? "services" : "redundancy";
}

/** `findings` has the gravest first. */
export function gradeOf([gravest]: Finding[]): Overview["health"] {
  return gravest === undefined || gravest.severity === "notice" ? "ok" : gravest.severity;
}

/** A known fault counts before what is not known, and what is not known is never `ok`. */
export function assess(facts: Facts, findings: Finding[]): Assessment {
  if (facts.engine !== "running") {
    const isPlanned = findings.some(({ kind }) => kind === "own-turn");
    const overall = isPlanned ? "warning" : facts.engine === "stopped" ? "critical" : "unknown";
    return { overall, services: "unknown", redundancy: "unknown", visibility: overall };
  }
  const {
    services = [],
    redundancy = [],
    visibility = [],
  } = Object.groupBy(findings, (each) => partOf(each, facts));
  const isIncomplete = findings.some(leavesUnknown);
  const grade = (some: Finding[]): Assessment["overall"] =>
    gradeOf(some) === "ok" && isIncomplete ? "unknown" : gradeOf(some);
  return {
    // A user from whom the ACLs hide a part gets the verdict on the rest, with a notice that says so.
    overall: findings.some(({ kind }) => kind === "partial-view")
      ? gradeOf(findings)
      : grade(findings),
    services: gradeOf(services),
    redundancy: grade(redundancy),
    visibility: grade(visibility),
  };
}

export function verdictOf({ assessment }: Overview): Assessment["overall"] {
  return assessment.overall;
}
