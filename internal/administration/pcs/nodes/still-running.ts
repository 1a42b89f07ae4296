import { shell } from "../../../foundations/base/mod.ts";
import type { PcsContext } from "../frame/context.ts";
import { forceable } from "../frame/report.ts";
import type { FailureLayer } from "./access.ts";
import { parse } from "./files.ts";

/** A node that is off must not delay its own recovery for long. */
const PATIENCE_MS = 3_000;
const SIGNS_OF_LIFE: FailureLayer[] = [
  "timeout",
  "authentication",
  "permission",
  "unsupported",
  "refused",
];

/** For nodes that are about to count as off: ends the verb if one answers, and cannot show that it runs no resources. */
export async function refuseStillRunning(
  context: PcsContext,
  names: readonly string[],
  forced: boolean,
): Promise<void> {
  if (!context.cibIsInEffect) return;
  const known = await context.env.nodes.known().catch(() => new Map<string, never>());
  const asked = [...known].filter(([name]) =>
    names.some((each) => each.toLowerCase() === name.toLowerCase()),
  );
  await Promise.all(
    asked.map(async ([name, host]) => {
      const answer = await context.env.nodes.call(host, "remote/check_stopped", {}, PATIENCE_MS);
      const mayRun = answer.ok
        ? parse<{ stopped?: boolean }>(answer.body)?.stopped !== true
        : SIGNS_OF_LIFE.includes(answer.layer);
      const text = `${name} is not off: its pcsd answers, and cannot show that its resources are stopped. They could run twice. Power it off first, or run '${shell`pcs stonith fence ${name}`}'`;
      if (mayRun) context.report.add(forceable(forced, text));
    }),
  );
  context.report.stopOnErrors();
}
