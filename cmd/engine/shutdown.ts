import { errOut } from "../../internal/command-support/program/mod.ts";
import type { LocalFailure } from "../../internal/engine/node/mod.ts";
import { ExitCode } from "../../internal/foundations/base/mod.ts";
import { callEngine } from "../../internal/host/clients/mod.ts";
import { clock } from "../../internal/host/os/mod.ts";

/** As long as the original waits, and as the unit's TimeoutStopSec. */
const WAIT_MS = 30 * 60_000;
const POLL_MS = 200;

/** `pacemakerd --shutdown`: has this machine's engine stop in order, and waits until it is gone. */
export async function shutDownEngine(): Promise<number> {
  const info = await callEngine("info", {});
  if (!info.ok) return refused(info.error);
  const asked = await callEngine("shutdown", {});
  return asked.ok ? awaitEnd(info.value.pid) : refused(asked.error);
}

function refused({ code, message }: LocalFailure): number {
  errOut(`Could not request shutdown of existing Pacemaker instance: ${message}\n`);
  return code;
}

async function awaitEnd(pid: number): Promise<number> {
  const endMs = clock.monotonicMs() + WAIT_MS;
  while (clock.monotonicMs() < endMs) {
    const info = await callEngine("info", {});
    if (!info.ok && info.error.code === ExitCode.DISCONNECT) return ExitCode.OK;
    if (info.ok && info.value.pid !== pid) {
      errOut("pacemakerd exited before its shutdown was complete, and was started again\n");
      return ExitCode.ERROR;
    }
    await Bun.sleep(POLL_MS);
  }
  errOut(
    "pacemakerd has not stopped within 30 minutes; 'pcs status' shows which resources are still active\n",
  );
  return ExitCode.TIMEOUT;
}
