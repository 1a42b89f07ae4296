/** The runs of the scheduler that a DC's log tells of, each made again from its input. */

import { doubleRuns, schedule, type WorkingSet } from "../../engine/scheduler/mod.ts";
import { upgradeCib } from "../../foundations/cib/mod.ts";
import type { EventOf } from "../../foundations/events/mod.ts";
import { say } from "../../foundations/messages/mod.ts";
import { type Element, parseXml } from "../../foundations/xml/mod.ts";
import {
  type PlannedChange,
  plannedChanges,
  TextSink,
  type TransitionItem,
  transitionItems,
  writeTransition,
} from "../crm-output/mod.ts";
import { walkGraph } from "../forecast/mod.ts";
import type { Line } from "./line.ts";
import { is, type Remark } from "./line.ts";
import { idOf, type Snapshot, stateAtDecision } from "./snapshot.ts";
import type { NodeRecords, Saved } from "./types.ts";

/** A run as the log tells it. */
interface Logged {
  /** Null: the log does not reach back to it. */
  run: number | null;
  /** How the transition ended; null when the log does not say. */
  outcome: string | null;
  /** It ended with actions that waited for each other. */
  stalled?: boolean;
  /** Actions that the DC started, each as `OPERATION KEY on NODE`. */
  started: string[];
  /** Its scheduler passed over changed private parameters, and had no rules for a live DC. */
  byFirstRelease: boolean;
  /** By how much the clock was set back after it. */
  setBackMs: number;
}

/** A run as it comes out now. */
interface Replayed {
  decided: string[];
  /** What changes and why, as crm_simulate tells it. */
  summary: string[];
  /** The same as data. */
  items: TransitionItem[];
  /** Resources that it stops, moves or demotes. */
  disturbed: string[];
  /** From when on the time alone can lead to another decision. */
  recheckMs: number;
  /** Resources that it finds active on several nodes. */
  twice: { resource: string; nodes: string[] }[];
  /** By the node that it fences for one. */
  lostTickets: Map<string, string>;
  snapshot: Snapshot;
}

export interface Decision extends Logged, Replayed {
  node: string;
  file: string;
  input: Saved;
  /** When its input was taken. */
  atMs: number;
  /** Started, but not decided now. Empty: the same transition, as far as it was walked. */
  strange: string[];
  /** Decided, and not started although the transition was complete. */
  absent: string[];
}

/** Times are by the node's own clock. `remark` is told of inputs that cannot be read. */
export function decisionsOf(
  { node, inputs }: NodeRecords,
  lines: Line[],
  remark: Remark,
): Decision[] {
  const runs = loggedRuns(lines);
  return inputs.flatMap((input): Decision[] => {
    const { file } = input;
    try {
      const logged = runs.get(file) ?? {
        run: null,
        outcome: null,
        started: [],
        byFirstRelease: false,
        setBackMs: 0,
      };
      const replayed = replay(input, logged.byFirstRelease);
      const [started, decided] = [new Set(logged.started), new Set(replayed.decided)];
      const strange = [...started.difference(decided)];
      const absent = logged.outcome === "Complete" ? [...decided.difference(started)] : [];
      const atMs = Math.round(input.savedMs) - logged.setBackMs;
      return [{ ...logged, ...replayed, node, file, input, atMs, strange, absent }];
    } catch (error) {
      remark(say("damaged-input", { file, node, reason: (error as Error).message }));
      return [];
    }
  });
}

/** Something new came, or the DC ended, before its first action. */
export function wasNotBegun({ run, outcome, started, decided }: Decision): boolean {
  return run !== null && outcome === null && started.length === 0 && decided.length > 0;
}

/** By input file. Their names come round again, so the last run with a name counts. */
function loggedRuns(lines: Line[]): Map<string, Logged> {
  const runs = new Map<string, Logged>();
  let current: Logged | null = null;
  /** Those that have not ended. With `independent-recovery`, that can be earlier ones too. */
  const unended = new Map<number | undefined, Logged>();
  let byFirstRelease = true;
  for (const line of lines) {
    const { event, setBackMs = 0 } = line;
    if (line.stored || is(line, "operation", "configuration-changed")) byFirstRelease = false;
    if (current !== null && !byFirstRelease) current.byFirstRelease = false;
    if (event?.kind === "engine-started") {
      [current, byFirstRelease] = [null, true];
      unended.clear();
    }
    if (event?.kind === "transition-calculated") {
      current = { run: event.run, outcome: null, started: [], byFirstRelease, setBackMs };
      runs.set(event.path?.split("/").at(-1) ?? "", current);
      unended.set(event.run, current);
    }
    if (event?.kind === "action-initiated")
      (unended.get(event.run) ?? current)?.started.push(
        actionText(event.task, event.key, event.node),
      );
    if (event?.kind === "fencing-initiated")
      current?.started.push(`${event.action} fencing of ${event.node}`);
    if (event?.kind === "transition-ended" && unended.has(event.run)) {
      const ended = unended.get(event.run)!;
      ended.outcome = outcomeOf(event);
      ended.stalled =
        event.outcome === "Complete" && event.failed === 0 && event.done < event.total;
      unended.delete(event.run);
      if (ended === current) current = null;
    }
  }
  return runs;
}

function outcomeOf({ outcome, failed, withheld }: EventOf<"transition-ended">): string {
  if (outcome !== "Complete") return outcome;
  // What waits for a failed action is never started, also where nothing aborts the transition.
  if (failed > 0) return "Ended after a failure";
  return withheld === undefined
    ? outcome
    : "Complete, apart from what had to wait for earlier transitions";
}

/** Log and graph differ in whether they number the instances of a clone. */
function actionText(operation: string, key: string, node: string): string {
  return `${operation} ${key.replace(/:\d+_/, "_")} on ${node}`;
}

export function cibOf({ xml }: Saved): Element {
  const parsed = parseXml(xml);
  const cib = parsed.ok ? upgradeCib(parsed.value) : parsed;
  if (!cib.ok) throw new Error(cib.error.message);
  return cib.value;
}

/** Runs the scheduler as the DC did, at the time of an input. */
export function scheduleAt(
  cib: Element,
  { savedMs, localOffset = 0 }: Saved,
  byFirstRelease: boolean,
): ReturnType<typeof schedule> {
  return schedule(cib, {
    nowMs: savedMs,
    localOffset,
    sanitized: byFirstRelease,
    rules: byFirstRelease ? "pacemaker" : "muster",
  });
}

export function disturbancesOf({ resources }: WorkingSet): PlannedChange[] {
  return resources
    .flatMap(plannedChanges)
    .filter(({ change }) => !["Start", "Promote", "Reload"].includes(change));
}

function replay(input: Saved, byFirstRelease: boolean): Replayed {
  const cib = cibOf(input);
  const { graph, working } = scheduleAt(cib, input, byFirstRelease);
  const disturbed = disturbancesOf(working).map(({ resource }) => idOf(resource));
  const snapshot = stateAtDecision(cib, working);
  // A copy, since each name that was cut from the document would keep all of it in memory.
  return structuredClone({
    decided: actionsOf(graph),
    summary: summaryOf(working),
    items: transitionItems(working),
    disturbed,
    recheckMs: working.recheckBy * 1000 || Infinity,
    twice: doubleRuns(working).map(({ resource, nodes }) => ({ resource: idOf(resource), nodes })),
    lostTickets: new Map(
      working.actions.flatMap(({ node, reason }) =>
        node !== null && reason?.kind === "ticket-lost"
          ? [[node.name, reason.ticket] as const]
          : [],
      ),
    ),
    snapshot,
  });
}

/** What is done to somebody: no pseudo-events, no bookkeeping of the DC, nothing that is blocked. */
function actionsOf(graph: Element): string[] {
  const actions = walkGraph(graph, () => true).map(({ action }) => action.element);
  return actions.flatMap((action) => {
    const operation = action.get("operation") ?? "";
    // The log names the node that is asked: for a remote node, its driver.
    const node = action.get("router_node") ?? action.get("on_node") ?? "";
    if (operation === "stonith") {
      const how = action.first("attributes")?.get("CRM_meta_stonith_action") ?? "reboot";
      return [`${how} fencing of ${node}`];
    }
    const logged = action.name === "rsc_op" && operation !== "clear_failcount";
    return logged ? [actionText(operation, action.get("operation_key") ?? "", node)] : [];
  });
}

function summaryOf(working: WorkingSet): string[] {
  const sink = new TextSink();
  writeTransition(sink, working);
  return sink
    .take()
    .split("\n")
    .filter((line) => line.trim() !== "");
}
