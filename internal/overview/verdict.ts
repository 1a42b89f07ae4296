import type { Overview } from "./model.ts";

/** The exit codes of monitoring plugins. */
export const VERDICT_CODES = { ok: 0, warning: 1, critical: 2, unknown: 3 } as const;

/** The overview's verdict, or `unknown` if the engine does not answer or the ACLs hide its state. */
export function verdictOf({ engine, verdict }: Overview): keyof typeof VERDICT_CODES {
  return engine === "hidden" || engine === "silent" ? "unknown" : verdict;
}
