import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Step } from "./steps.ts";

/** Our programs say SKIPPED, and the test runner counts what it has skipped. */
const SKIP = /\bSKIPPED\b|^ *[1-9]\d* skip$/m;

const STEP_LIMIT_MS = 90 * 60_000;

/**
 * Gives `passed in N s`, or why the step has failed. One that has passed is remembered in `folder`, and not run again.
 * Its command finds that folder in STEP_FOLDER.
 */
export async function runStep(
  { name, command, needs = [] }: Step,
  folder: string,
): Promise<{ passed: boolean; result: string }> {
  const [log, record] = [join(folder, `${name}.log`), join(folder, `${name}.passed`)];
  if (existsSync(record)) return { passed: true, result: readFileSync(record, "utf8") };
  const missing = needs.flatMap((need) => need() ?? []);
  if (missing.length > 0) return { passed: false, result: `NOT RUN: ${missing.join("; ")}` };
  mkdirSync(folder, { recursive: true });
  const begunMs = performance.now();
  const code = await Bun.spawn(["bash", "-ec", `exec >"$0" 2>&1; ${command}`, log], {
    env: { ...process.env, STEP_FOLDER: folder },
    timeout: STEP_LIMIT_MS,
  }).exited;
  const time = `${Math.round((performance.now() - begunMs) / 1000)} s`;
  if (code !== 0) return { passed: false, result: `FAILED after ${time}: see ${log}` };
  if (SKIP.test(readFileSync(log, "utf8")))
    return { passed: false, result: `FAILED, because a part was left out: see ${log}` };
  const result = `passed in ${time}`;
  writeFileSync(record, result);
  return { passed: true, result };
}
