import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { LAB, LAB_DIR } from "../lab/harness/machines.ts";
import type { Step } from "./step.ts";

/** Our programs say SKIPPED, and the test runner counts what it has skipped. */
const SKIP = /\bSKIPPED\b|^ *[1-9]\d* skip$/m;
/** Ends a step that hangs. The soak takes two hours on busy cores. */
const STEP_LIMIT = "3h";

/** The steps under way, each with the id of its lab. */
const running = new Map<Bun.Subprocess, string>();

/** Ends the steps that still run, with all that they have started. */
export function endSteps(): void {
  for (const step of running.keys()) {
    // `timeout` would send the signal twice, and the second one can kill the command that cleans up.
    step.kill("SIGKILL");
    try {
      process.kill(-step.pid, "SIGTERM");
    } catch {
      // The step has just ended by itself.
    }
  }
  for (const id of running.values()) takeDown(id);
}

/** Machines are in no process group of their step, and a step that was killed has not taken them down. */
function takeDown(id: string): void {
  if (existsSync(join(LAB_DIR, "run", id)))
    Bun.spawnSync([LAB, "down"], { env: { ...process.env, LAB_ID: id } });
}

/** `timeout` gives the command a process group. Each step has a lab of its own. */
async function succeeds(
  { name, command, env }: Step,
  folder: string,
  log: string,
): Promise<boolean> {
  const id = name.replaceAll(".", "");
  const step = Bun.spawn(
    ["timeout", STEP_LIMIT, "bash", "-ec", `exec >"$0" 2>&1; ${command}`, log],
    { env: { ...process.env, ...env, STEP_FOLDER: folder, LAB_ID: id } },
  );
  running.set(step, id);
  const code = await step.exited;
  takeDown(id);
  running.delete(step);
  return code === 0;
}

/**
 * Gives `passed in N s`, or why the step has failed. Its command finds `folder` in STEP_FOLDER. A step that has
 * passed is remembered there and not run again, unless `beforeRecord` ends the program. Each attempt keeps its own log.
 */
export async function runStep(
  step: Step,
  folder: string,
  beforeRecord: (hasPassed: boolean) => Promise<void> = async () => {},
): Promise<{ passed: boolean; result: string }> {
  const { name, needs = [] } = step;
  const record = join(folder, `${name}.passed`);
  if (existsSync(record)) return { passed: true, result: readFileSync(record, "utf8") };
  const absent = step.outsideData?.();
  if (absent) return { passed: true, result: `NOT RUN (optional): ${absent}` };
  const missing = needs.flatMap((need) => need() ?? []);
  if (missing.length > 0) return { passed: false, result: `NOT RUN: ${missing.join("; ")}` };
  mkdirSync(folder, { recursive: true });
  const logOf = (attempt: number): string => join(folder, `${name}.${attempt}.log`);
  let attempt = 1;
  while (existsSync(logOf(attempt))) attempt++;
  const log = logOf(attempt);
  const begunMs = performance.now();
  const success = await succeeds(step, folder, log);
  const time = `${Math.round((performance.now() - begunMs) / 1000)} s`;
  const isWhole = !success || !SKIP.test(readFileSync(log, "utf8"));
  await beforeRecord(success && isWhole);
  if (!success) return { passed: false, result: `FAILED after ${time}: see ${log}` };
  if (!isWhole) return { passed: false, result: `FAILED, because a part was left out: see ${log}` };
  const result = `passed in ${time}${attempt > 1 ? `, at attempt ${attempt}` : ""}`;
  writeFileSync(record, result);
  return { passed: true, result };
}
