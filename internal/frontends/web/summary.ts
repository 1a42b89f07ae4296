/** The first screen's words and order, for the page and the terminal alike. */
import {
  type Finding,
  type Instance,
  isOnline,
  isUnexplained,
  messagesOf,
  type NodeState,
  type Overview,
  type ResourceState,
  rowOf,
} from "../../reports/status/mod.ts";
import { inLanguage, t } from "./frame.ts";

export type Tone = "ok" | "busy" | "warning" | "critical" | "notice";
export type State = NodeState["state"] | Instance["state"] | "stopped" | "disabled";

export const TONES: Record<State, Tone> = {
  online: "ok",
  started: "ok",
  promoted: "ok",
  unpromoted: "notice",
  standby: "notice",
  maintenance: "notice",
  disabled: "notice",
  joining: "busy",
  leaving: "busy",
  starting: "busy",
  stopping: "busy",
  promoting: "busy",
  demoting: "busy",
  migrating: "busy",
  offline: "warning",
  unclean: "critical",
  failed: "critical",
  blocked: "critical",
  lost: "critical",
  stopped: "critical",
};

export function findingText(finding: Finding): string {
  return inLanguage(messagesOf(finding).text);
}

/** For a cluster whose verdict is `ok`. */
export function calmHeadline({ findings }: Overview): string {
  return t(findings.length === 0 ? "All is well" : "No faults, but there are notices");
}

/** The gravest first; but a lost node comes before the resources that are down with it. */
export function causeFirst(findings: Finding[]): Finding[] {
  const [first] = findings;
  if (!first || !(isUnexplained(first) || first.kind === "under-way")) return findings;
  const isCause = (found: Finding): number => Number(rowOf(found)?.cause === "lost-node");
  return findings.toSorted((a, b) => isCause(b) - isCause(a));
}

export function headline(overview: Overview): string {
  const { assessment, engine, findings } = overview;
  if (assessment.overall === "ok") return calmHeadline(overview);
  if (assessment.overall === "unknown" && engine === "running")
    return t("Not known whether a failover would work");
  const first = causeFirst(findings)[0]!;
  const alike = findings.flatMap(({ kind, resources }) => (kind === first.kind ? resources : []));
  return first.kind === "not-running" && alike.length > first.resources.length
    ? t("{0} resources are not running", alike.length)
    : findingText(first);
}

/** How many of the enabled resources are in service, and how many of the nodes online. */
export function tallies(overview: Overview): Record<"resources" | "nodes", [number, number]> {
  const nodes = machines(overview);
  const online = nodes.filter(isOnline);
  const wanted = overview.resources.filter(({ disabled }) => !disabled);
  return {
    resources: [wanted.filter(({ serving }) => serving).length, wanted.length],
    nodes: [online.length, nodes.length],
  };
}

export function counts(overview: Overview): string[] {
  if (overview.engine !== "running") return [];
  const { nodes } = tallies(overview);
  const wanted = overview.services.filter(({ state }) => state !== "stopped");
  const serving = wanted.filter(({ state }) => state === "running");
  return [
    overview.quorate || serving.length > 0
      ? t("{0} of {1} services serve", serving.length, wanted.length)
      : t("the other nodes cannot be seen"),
    t("{0} of {1} nodes online", ...nodes),
    t(overview.quorate ? "has quorum" : "no quorum"),
  ];
}

export function machines({ nodes }: Overview): NodeState[] {
  return nodes.filter(({ type }) => type !== "bundle");
}

/** As configured, so that rows stay in place. Where not all fit, those in trouble come first. */
export function inOrder(
  resources: ResourceState[],
  { findings }: Overview,
  room: number,
): ResourceState[] {
  if (resources.length <= room) return resources;
  const troubled = new Set(findings.map(({ subject }) => subject));
  const rank = ({ id, serving, disabled }: ResourceState): number =>
    Number(serving || disabled) + Number(!troubled.has(id));
  return resources.toSorted((a, b) => rank(a) - rank(b));
}

/** Null for a resource that is active somewhere. */
export function idleState({ instances, disabled }: ResourceState): State | null {
  if (instances.length > 0) return null;
  return disabled ? "disabled" : "stopped";
}

/** `{0}` stands for the job's unit. */
export function jobPhrase({
  isRunning,
  hasFailed,
}: NonNullable<ResourceState["jobs"]>[number]):
  | "{0} is running"
  | "{0} has failed"
  | "{0} is idle" {
  return isRunning ? "{0} is running" : hasFailed ? "{0} has failed" : "{0} is idle";
}
