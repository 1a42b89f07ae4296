import { DEFAULT_WATCHDOG } from "../../../engine/sbd/mod.ts";
import { isAddress } from "../../../foundations/corosync-conf/mod.ts";
import { isLoopback } from "../../../reports/check/mod.ts";
import type { PcsContext } from "../frame/context.ts";
import { forceable } from "../frame/report.ts";
import type { Target } from "./everywhere.ts";
import { parse } from "./files.ts";

/** Debian resolves a machine's own name to a loopback address, on which its ring would run alone. */
export async function refuseLoopback(
  context: PcsContext,
  { name, host }: Target,
  addresses: readonly string[],
  forced: boolean,
): Promise<void> {
  const names = addresses.filter((address) => !isAddress(address));
  if (names.length === 0 || context.dryRun) return;
  const question = JSON.stringify({ names, watchdog: DEFAULT_WATCHDOG, disks: [], agents: [] });
  const answer = await context.env.nodes.call(host, "remote/init_machine", { question });
  // The original's pcsd cannot tell.
  const report = answer.ok
    ? parse<{ resolved?: Record<string, string[]>; addresses?: string[] }>(answer.body)
    : null;
  for (const [address, [first = ""]] of Object.entries(report?.resolved ?? {})) {
    if (!isLoopback(first)) continue;
    const text =
      `${name}: '${address}' leads to the loopback address ${first} there, so the node would run alone. ` +
      `Use 'muster node add', or give addr= with one of its addresses (${report?.addresses?.join(", ")})`;
    context.report.add(forceable(forced, text));
  }
  context.report.stopOnErrors();
}
