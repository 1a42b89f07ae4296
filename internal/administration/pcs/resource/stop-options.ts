import type { PcsContext } from "../frame/context.ts";
import type { Options } from "../frame/options.ts";
import { forceable } from "../frame/report.ts";
import { formatList, plural } from "../frame/text.ts";

/** Refuses every option but `others` and those that say whether to stop resources before deleting. */
export function allowStopOptions(options: Options, others: readonly string[]): void {
  options.allowOnly([...others, "--no-stop", "--future"]);
  options.notTogether("-f", "--no-stop");
}

/**
 * Whether these resources are deleted without being stopped: by `--no-stop`, which needs `--force` if
 * one runs, or by `--force` without `--future`. `stonith delete` has neither option (`hasNoStop`).
 */
export async function skipsStop(
  context: PcsContext,
  ids: readonly string[],
  hasNoStop: boolean,
): Promise<boolean> {
  const { options, report } = context;
  if (options.has("--no-stop")) {
    const { runningState } = await import("./state.ts");
    const state = await runningState(context);
    const running = ids.filter((id) => !state.isStopped(id));
    if (running.length === 0) return true;
    const text =
      `${plural(running, "Resource")} ${formatList(running)} ${plural(running, "is")} not stopped, ` +
      "removing unstopped resources can lead to orphaned resources being present in the cluster";
    report.add(forceable(options.force, text));
    report.stopOnErrors();
    return true;
  }
  if (!options.force || options.has("--future")) return false;
  if (hasNoStop) {
    report.deprecation(
      "Using '--force' to skip resource stopping is deprecated and will be removed in a future " +
        "release. Specify '--future' to switch to the future behavior and use '--no-stop' to skip " +
        "resource stopping.",
    );
  }
  report.warning(
    "Resources are not going to be stopped before deletion, this may result in orphaned " +
      "resources being present in the cluster",
  );
  return true;
}
