/** What a daily command prints with `--json`, as far as the page shows it. */
import { z } from "zod";
import { Coded } from "./model.ts";
import type { Outcome } from "./questions.ts";

export const Gate = z.object({
  refusals: z.array(Coded).describe("Harms, which only --force overrides"),
  questions: z.array(Coded).describe("What needs --yes"),
  warnings: z.array(Coded),
});

export interface OrderResult {
  ok: boolean;
  exitCode: number;
  error: string | null;
  /** What it has printed for people, and on standard error. */
  steps: string[];
  messages: string[];
  gate?: z.infer<typeof Gate>;
  prediction?: Outcome["prediction"];
  /** The number for `muster undo`. */
  change?: number;
  /** Of `muster undo`, oldest first. */
  changes?: { number: number; atMs: number; author: string; edits: string[] }[] | undefined;
}
