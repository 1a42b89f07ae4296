import type { Outcome } from "../../../reports/status/mod.ts";
import { digestOf } from "../requests/command.ts";

/**
 * What the administrator agrees to. Steps are not enough: what ends with a fenced node takes none.
 * Durations and added lines are left out, because they can differ from run to run.
 */
export function planOf({ prediction }: Pick<Outcome, "prediction">): string {
  const { steps = [], outages = [], warnings = [] } = prediction?.forecast ?? {};
  const caused = steps.filter(({ anyway }) => !anyway);
  const removed = prediction?.configuration.filter((line) => line.startsWith("-")) ?? [];
  return digestOf(
    [
      ...caused.map(({ action, resource, node }) => `${action} ${resource} ${node}`),
      ...outages.map(({ resource, part, from, to }) => `${resource} ${part} ${from} ${to}`),
      ...warnings,
      ...removed,
    ].sort(),
  );
}
