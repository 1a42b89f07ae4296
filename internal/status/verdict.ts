/** The one verdict on health. `muster status`, `muster top`, the page, the metrics and the alert all use it. */
import type { Assessment, Facts, Finding, Overview } from "./model.ts";
import { nounOf } from "./resource-findings.ts";
import type { FindingKind } from "./sentences.ts";

/** The exit codes of monitoring plugins. */
export const VERDICT_CODES = { ok: 0, warning: 1, critical: 2, unknown: 3 } as const;

type Part = Exclude<keyof Assessment, "overall">;

const OF_SERVICES: readonly string[] = [
  "stopped",
  "no-quorum",
  "fencing-failed",
  "unclean",
  "unclean-spared",
  "multiply-active",
  "multiply-promoted",
  "blocked",
  "failed",
  "given-up",
  "left-behind",
  "network-lost",
  "address-cut-off",
  "address-maybe-cut-off",
  "health-check-fails",
  "health-check-pending",
  "invalid",
  "stop-all",
  "not-running",
  "not-promoted",
  "under-way",
  "failure-ignored",
] satisfies FindingKind[];

/** With one of these, it is not known whether the services would survive a failure. */
const INCOMPLETE: readonly string[] = [
  "unchecked",
  "partial-view",
  "node-silent",
  "node-unauthorized",
];
const OF_VISIBILITY: readonly string[] = [
  ...INCOMPLETE,
  "silent",
  "hidden",
  "unwatched",
  "check-unusable",
  "check-not-run",
  "role-unwatched",
  "no-monitor",
  "no-promoted-monitor",
  "alert-undelivered",
  "alert-agent-missing",
  "alert-recipient",
  "alert-cannot-mail",
  "no-alert",
];

export function leavesUnknown({ kind }: Finding): boolean {
  return INCOMPLETE.includes(kind);
}

/** Every kind that is not listed above is about the next failure, and so is a fence device that is down. */
export function partOf({ kind, subject }: Finding, { resources }: Facts): Part {
  if (OF_VISIBILITY.includes(kind)) return "visibility";
  const isDevice = (): boolean =>
    resources.some((each) => each.id === subject && nounOf(each) === "stonith");
  return OF_SERVICES.includes(kind) && !isDevice() ? "services" : "redundancy";
}

/** `findings` has the gravest first. */
export function gradeOf([gravest]: Finding[]): Overview["health"] {
  return gravest === undefined || gravest.severity === "notice" ? "ok" : gravest.severity;
}

/** A known fault counts before what is not known, and what is not known is never `ok`. */
export function assess(facts: Facts, findings: Finding[]): Assessment {
  if (facts.engine !== "running") {
    const overall = facts.engine === "stopped" ? "critical" : "unknown";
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
