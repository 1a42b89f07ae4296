/** The slow steps take turns. rotation.json records the commit on which each of them has last passed, and a failure since. */
import { readFileSync, writeFileSync } from "node:fs";
import type { Step } from "./step.ts";

export const RECORD = "test/release/rotation.json";

export interface Pass {
  commit: string;
  /** In ISO 8601, so that the texts sort by age. */
  date: string;
  minutes: number;
}

export type Passes = Record<string, Partial<Pass> & { failed?: Pass }>;

export function readPasses(): Passes {
  return JSON.parse(readFileSync(RECORD, "utf8"));
}

/** The first failure stays beside the last pass, until a pass ends it. */
export function withRun(passes: Passes, name: string, run: Pass, hasPassed: boolean): Passes {
  return { ...passes, [name]: hasPassed ? run : { failed: run, ...passes[name] } };
}

export function recordRun(name: string, run: Pass, hasPassed: boolean): void {
  const sorted = Object.entries(withRun(readPasses(), name, run, hasPassed)).toSorted(([a], [b]) =>
    a.localeCompare(b),
  );
  writeFileSync(RECORD, `${JSON.stringify(Object.fromEntries(sorted), null, 2)}\n`);
}

/** Those that have never passed come first. */
export function oldestFirst(steps: readonly Step[], passes: Passes): Step[] {
  const dateOf = ({ name }: Step): string => passes[name]?.date ?? "";
  return steps.toSorted((a, b) => dateOf(a).localeCompare(dateOf(b)));
}

/**
 * Gives the steps in their turn while there is time. A step that took longer than the time that is left waits
 * for the next run. No step is cut off, so one of unknown length can overrun, and so can one that
 * has to wait until it is alone.
 */
export function* inTurn(
  steps: readonly Step[],
  passes: Passes,
  minutesLeft: () => number,
): Generator<Step> {
  for (const step of oldestFirst(steps, passes))
    if ((passes[step.name]?.minutes ?? 0) < minutesLeft()) yield step;
}

/** Runs two steps at a time, since most of them wait more than they compute. */
export async function twoAtATime(
  steps: Iterable<Step>,
  run: (step: Step) => Promise<void>,
): Promise<void> {
  const running = new Set<Promise<unknown>>();
  for (const step of steps) {
    if (step.alone) await Promise.all(running);
    const ended: Promise<unknown> = run(step).then(() => running.delete(ended));
    running.add(ended);
    if (step.alone || running.size === 2) await Promise.race(running);
  }
  await Promise.all(running);
}

export function rotationTable(steps: readonly Step[], passes: Passes): string {
  const rows = oldestFirst(steps, passes).map(({ name }) => {
    const { commit = "never", date = "", minutes = "", failed } = passes[name] ?? {};
    const cells = [commit, date.slice(0, 10), minutes, failed?.commit ?? ""];
    return `| ${[name, ...cells].join(" | ")} |`;
  });
  return [
    "| step | last passed on | date | minutes | failed since on |",
    "|---|---|---|---|---|",
    ...rows,
  ].join("\n");
}
