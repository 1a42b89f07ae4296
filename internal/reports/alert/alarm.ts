/** Which changes of the verdict the built-in alert reports. It looks at the cluster again and again, and remembers what it has told. */

import { z } from "zod";
import type { Look } from "../../engine/node/mod.ts";
import { knownAgent } from "../../foundations/cib/mod.ts";
import { type Finding, isOfCheck, isOnline, type Overview, partOf, rowOf } from "../status/mod.ts";
import { Unheard } from "./unheard.ts";

/** A change counts when a second look finds it at least this much later. */
const LASTING_MS = 10_000;
/** A problem that returns within this time is flapping. It is then over only after so long without it. */
const FLAPPING_MS = 600_000;
/** A recovery says how the cluster is now, so it waits this much longer for a current result of `muster check`. */
const CHECK_MS = 30_000;
/** A node that has left in order gets this long to return. After that, or a standby, a replica gets as long to catch up. */
const CATCH_UP_MS = 600_000;
const MOST_PROBLEMS = 150;
/** The key of the last incident, if no finding stands for it. */
const INCIDENT = "incident";

/** How bad a problem is. */
const [NONE, AT_RISK, DOWN] = [0, 1, 2];

const Problem = z.object({
  key: z.string(),
  text: z.string(),
  /** It is a finding of `muster check`. */
  checked: z.boolean(),
  /** The nodes that had not answered the check when it last found this, if there were any. */
  unasked: z.array(z.string()).optional(),
  /** Its level at the last look, since when it has that, and the level that the recipient knows of. */
  level: z.number(),
  sinceMs: z.number(),
  told: z.number(),
  /** It came with an order, or was there before the alert. */
  accepted: z.boolean(),
  /** For a replica that planned work has left behind: when that work was last seen. */
  workMs: z.number().optional(),
  /** How often it has come back since it was first told; null before that. */
  returns: z.number().nullable(),
});
type Problem = z.infer<typeof Problem>;

/** `explained`: an order or an incident accounts for what the next complete look finds anew. */
const Memory = z.object({
  explained: z.boolean(),
  problems: z.array(Problem),
  unheard: Unheard.optional(),
});

export interface Alarm {
  /** The findings that are new or have become worse. */
  worse: Finding[];
  /** What was told, and is over or has become less grave. */
  over: { text: string; returns: number; acknowledged?: true }[];
  /** For the next look, if the message is delivered. */
  memory: string;
  /** A change waits for a second look, or a problem for its end. */
  soon: boolean;
}

interface Occasion extends Pick<Look, "memory" | "ordered" | "busy"> {
  /** The cause of the incident that this look tells, if it tells one. */
  incident?: string | undefined;
  unheard?: Unheard | undefined;
  /** The findings with those that are acknowledged. */
  all?: Finding[];
  nowMs: number;
}

export function alarmOf(overview: Overview, occasion: Occasion): Alarm {
  const { incident, unheard, busy, nowMs } = occasion;
  const hasIncident = incident !== undefined;
  const memory = recall(occasion.memory);
  const explained = memory.explained || occasion.ordered || hasIncident;
  const isChecked =
    overview.engine === "running" && overview.findings.every(({ kind }) => kind !== "unchecked");
  const present = presentProblems(overview.findings);
  const hidden = new Set(presentProblems(occasion.all ?? []).keys()).difference(present);
  const problems = updated(memory.problems, present, { overview, hidden, isChecked, nowMs });
  const worse: Finding[] = [];
  let soon = false;
  for (const problem of problems) {
    const found = present.get(problem.key);
    if (found === undefined || problem.level <= problem.told) continue;
    problem.accepted ||= isAccepted(found, hasIncident, explained);
    if (problem.accepted) continue;
    if (!hasIncident) {
      if (rowOf(found)?.alert === "late" && !lasts(problem, CATCH_UP_MS, nowMs)) continue;
      const isAtWork = isPartOfWork(found, overview, explained && busy);
      if (found.kind === "replica-behind" && (isAtWork || (explained && problem.sinceMs === nowMs)))
        problem.workMs = nowMs;
      if (isAtWork || Math.abs(nowMs - (problem.workMs ?? Infinity)) < CATCH_UP_MS) continue;
    }
    if (hasIncident || lasts(problem, LASTING_MS, nowMs)) {
      worse.push(found);
      Object.assign(problem, {
        told: problem.level,
        text: found.text.slice(0, 160),
        // The engine sums up the repetitions of an incident.
        returns: hasIncident ? 0 : (problem.returns ?? 0),
      });
    } else soon = true;
  }
  // An incident that has left no new problem behind is resolved too, once no service is in trouble.
  if (hasIncident && worse.length === 0) {
    const known = problems.find(({ key }) => key === INCIDENT);
    const level = hasTrouble(overview) ? AT_RISK : NONE;
    const told = {
      ...blank(nowMs),
      key: INCIDENT,
      text: incident.slice(0, 160),
      level,
      told: AT_RISK,
    };
    if (known === undefined) problems.push(told);
    else Object.assign(known, told);
  }
  const waitMs = isChecked ? 0 : CHECK_MS;
  const over =
    worse.length > 0 || hasIncident ? [] : takeRecoveries(problems, hidden, waitMs, nowMs);
  soon ||= problems.some(({ told }) => told > NONE);
  const kept = problems.filter(
    (each) =>
      each.level + each.told > NONE || (each.returns !== null && !lasts(each, FLAPPING_MS, nowMs)),
  );
  return {
    worse,
    over,
    soon,
    memory: JSON.stringify({
      explained: explained && (busy || !isChecked),
      problems: kept,
      unheard,
    }),
  };
}

export function unheardIn(memory: string): Unheard | undefined {
  return recall(memory).unheard;
}

function blank(nowMs: number): Omit<Problem, "key"> {
  return {
    text: "",
    checked: false,
    level: NONE,
    sinceMs: nowMs,
    told: NONE,
    accepted: false,
    returns: null,
  };
}

function recall(memory: string): z.infer<typeof Memory> {
  try {
    return Memory.parse(JSON.parse(memory));
  } catch {
    return { explained: true, problems: [] };
  }
}

/** The clock may be another node's, or have been set. */
function lasts({ sinceMs }: Problem, ms: number, nowMs: number): boolean {
  return Math.abs(nowMs - sinceMs) >= ms;
}

/** The gravest finding of each problem. */
function presentProblems(findings: Finding[]): Map<string, Finding> {
  const keyOf = (found: Finding): string => {
    const whole = rowOf(found)?.stageOf;
    return whole === undefined ? found.id : `${whole}:${found.subject}`;
  };
  const counting = findings.filter(
    (each) => each.severity !== "notice" && rowOf(each)?.alert !== "never",
  );
  return new Map([...Map.groupBy(counting, keyOf)].map(([key, [gravest]]) => [key, gravest!]));
}

/** A service is down, or has failed lately. */
function hasTrouble({ findings, resources }: Overview): boolean {
  const isOld = (id: string): boolean =>
    resources.some((each) => each.id === id && each.oldFailures);
  return findings.some(({ kind, subject, trait }) =>
    kind === "failed-before" ? !isOld(subject) : trait === "outage",
  );
}

function levelOf(found: Finding | undefined, overview: Overview): number {
  if (found === undefined) return NONE;
  return found.severity === "critical" && partOf(found, overview) === "services" ? DOWN : AT_RISK;
}

/** The nodes that have not answered the check. What it has found on them before is unknown, and not over. */
function unaskedNodes({ nodes, findings }: Overview): string[] {
  const silent = findings.filter((each) => isOfCheck(each) && each.trait === "incomplete");
  return [
    ...nodes.flatMap((node) => (isOnline(node) ? [] : node.name)),
    ...silent.flatMap((each) => each.nodes),
  ];
}

function updated(
  known: Problem[],
  present: Map<string, Finding>,
  {
    overview,
    hidden,
    isChecked,
    nowMs,
  }: { overview: Overview; hidden: Set<string>; isChecked: boolean; nowMs: number },
): Problem[] {
  const keys = new Set(known.map(({ key }) => key));
  const fresh = [...present].flatMap(([key, found]) =>
    keys.has(key) ? [] : { ...blank(nowMs), key, checked: isOfCheck(found) },
  );
  const down = new Set(
    overview.resources.flatMap(({ id, serving, disabled, keptUnpromoted }) =>
      serving || disabled || keptUnpromoted ? [] : id,
    ),
  );
  const unasked = unaskedNodes(overview);
  const all = [...known, ...fresh].map((earlier): Problem => {
    const found = present.get(earlier.key);
    const problem =
      earlier.checked && found
        ? { ...earlier, unasked: unasked.length > 0 ? unasked : undefined }
        : earlier;
    const level = levelOf(found, overview);
    // A problem is not over while it cannot be seen, or while its resource is down or only just starting.
    const isUnknown =
      overview.engine !== "running" ||
      (problem.checked && !isChecked) ||
      (problem.checked &&
        !hidden.has(problem.key) &&
        unasked.some((node) => !problem.unasked?.includes(node))) ||
      (found === undefined &&
        !hidden.has(problem.key) &&
        down.has(problem.key.replace(/^.*?:/, ""))) ||
      (problem.key === INCIDENT && hasTrouble(overview)) ||
      found?.kind === "under-way";
    if (level === problem.level || (level < problem.level && isUnknown)) return problem;
    // After so long, neither its return nor its end is flapping.
    const wasSteady = lasts(problem, FLAPPING_MS, nowMs);
    if (problem.level === NONE && wasSteady)
      return { ...problem, ...blank(nowMs), checked: problem.checked, level };
    const before = wasSteady ? 0 : (problem.returns ?? 0);
    const returns = problem.returns === null ? null : before + Number(problem.level === NONE);
    return { ...problem, level, sinceMs: nowMs, accepted: false, workMs: undefined, returns };
  });
  // Many findings about the configuration must not leave a fault without room.
  return all.sort((a, b) => +a.checked - +b.checked).slice(0, MOST_PROBLEMS);
}

function isAccepted(found: Finding, hasIncident: boolean, explained: boolean): boolean {
  if (rowOf(found)?.alert === "with-incident") return !hasIncident;
  return explained && (isOfCheck(found) || (found.kind === "unfenceable" && !hasIncident));
}

/** A resource may be down while it moves, and may lack a replica while a node is out of service. */
function isPartOfWork(found: Finding, overview: Overview, isMoving: boolean): boolean {
  if (found.resources.length === 0 || isOfCheck(found)) return false;
  if (isMoving) return true;
  const out = overview.nodes.filter(({ state, type }) => state !== "online" && type !== "bundle");
  if (out.length === 0) return false;
  if (found.kind !== "replica-behind") return found.kind === "idle-replica";
  const lacksPeer = overview.resources.some(
    ({ id, agent, instances, cloneMax = 0 }) =>
      id === found.subject && knownAgent(agent).needsAllPeers && instances.length < cloneMax,
  );
  return lacksPeer || found.nodes.every((node) => out.some(({ name }) => name === node));
}

/** Marks what has become better as told, and returns that. What ends at about the same time goes into one message. */
function takeRecoveries(
  problems: Problem[],
  acknowledged: Set<string>,
  waitMs: number,
  nowMs: number,
): Alarm["over"] {
  // A node that is offline and no longer unclean is no news while a service is still down.
  const isDown = problems.some(({ level, told }) => level === DOWN && told === DOWN);
  const better = problems
    .filter((each) => each.level === NONE || !isDown)
    .filter((each) => each.level < each.told && (!each.returns || lasts(each, FLAPPING_MS, nowMs)));
  if (!better.every((each) => lasts(each, LASTING_MS + waitMs, nowMs))) return [];
  for (const each of better) each.told = each.level;
  // Beside other problems, the incident was only a repetition of theirs.
  return better
    .filter(({ key }) => key !== INCIDENT || better.length === 1)
    .map(({ key, text, returns }) => ({
      text,
      returns: returns ?? 0,
      ...(acknowledged.has(key) && { acknowledged: true }),
    }));
}
