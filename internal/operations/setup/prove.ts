/** Lets the watchdog of a machine expire, and waits until that machine can tell how long it took. */

import { WatchdogReport, WORKING_WATCHDOG } from "../../administration/init/mod.ts";
import type { NodeAccess } from "../../administration/pcs/mod.ts";
import { out } from "../../command-support/program/mod.ts";
import { err, ok, type Result } from "../../foundations/base/mod.ts";
import { callNode } from "./remote.ts";

/** Servers with much memory take minutes to boot. */
const RETURN_MS = 900_000;
const BEGIN_MS = 120_000;
const ASK_MS = 30_000;
const PAUSE_MS = 3_000;

function call(access: NodeAccess, name: string, route: string): Promise<Result<string>> {
  return callNode(access, name, route, { question: "{}" }, ASK_MS);
}

export async function watchdogOf(
  access: NodeAccess,
  name: string,
): Promise<Result<WatchdogReport>> {
  const answer = await call(access, name, "remote/watchdog_report");
  return answer.ok ? ok(WatchdogReport.parse(JSON.parse(answer.value))) : answer;
}

/** The cluster must be stopped there. Gives the milliseconds within which the machine is reset. */
export async function proveWatchdog(access: NodeAccess, name: string): Promise<Result<number>> {
  const before = await watchdogOf(access, name);
  if (!before.ok) return before;
  const begun = await call(access, name, "remote/watchdog_test");
  if (!begun.ok) return begun;
  out(`The watchdog of ${name} is left to expire. Do not reset that machine yourself.\n`);
  for (const begunMs = access.elapsedMs(); access.elapsedMs() - begunMs < RETURN_MS; ) {
    await access.sleep(PAUSE_MS);
    const report = await watchdogOf(access, name);
    if (!report.ok || report.value.isRunning) continue;
    const isNew = report.value.changedMs !== before.value.changedMs;
    if (isNew || access.elapsedMs() - begunMs > BEGIN_MS)
      return outcome(name, isNew ? report.value.proof : null);
  }
  return err(
    `${name} is not back after ${RETURN_MS / 60_000} minutes. Its watchdog may have switched it off; the result is kept on that machine`,
  );
}

function outcome(name: string, proof: WatchdogReport["proof"]): Result<number> {
  if (proof === "failed")
    return err(`The watchdog of ${name} did NOT reset that machine. ${WORKING_WATCHDOG}`);
  if (typeof proof !== "number")
    return err(
      `The test on ${name} ended before the watchdog's timeout, so it proves nothing. See 'journalctl -u muster-watchdog-test' there`,
    );
  out(
    `The watchdog of ${name} is proven: it resets that machine within ${(proof / 1000).toFixed(1)} s.\n`,
  );
  return ok(proof);
}
