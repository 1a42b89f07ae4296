import { constants } from "node:os";
import {
  DrillFailure,
  type Plan,
  planDrill,
  runDrill,
} from "../../internal/administration/drill/mod.ts";
import { NO_CLUSTER, type Snapshot } from "../../internal/administration/work/mod.ts";
import { look, showingProgress } from "../../internal/command-support/cluster/mod.ts";
import { hasPartialView } from "../../internal/command-support/crm/mod.ts";
import {
  addToResult,
  complainAs,
  confirm,
  form,
  type Given,
  JOB_OPTIONS,
  noteError,
  ownCommand,
  UsageError,
  waitOption,
} from "../../internal/command-support/program/mod.ts";
import { LIVE_SITE } from "../../internal/operations/check/mod.ts";
import { runJob } from "../../internal/operations/setup/mod.ts";
import { placementOf } from "../../internal/reports/forecast/mod.ts";
import { liveSite, print } from "./site.ts";
import { watchdogDrill } from "./watchdog.ts";

const OPTIONS = {
  fence: {
    type: "string",
    valueHint: "NODE",
    description: "really fence this node instead, and watch the others take over",
  },
  "prove-watchdog": {
    type: "boolean",
    description: "with --fence: stop the node in order, let its watchdog RESET it, and time that",
  },
  ...waitOption(
    "900",
    "how long the cluster may take to recover from a step (120; with --fence or without a number, 900); without it, the drill does not wait for a node that its fencing leaves off",
  ),
  ...JOB_OPTIONS,
} as const;

const [PASSED, FAILED, NOT_STARTED] = [0, 1, 2];
const SIGNALS = ["SIGINT", "SIGTERM", "SIGHUP"] as const;
/** How long a cluster may still be busy when a drill is to begin. */
const BUSY_MS = 30_000;
const LONGEST_WAIT_MS = 3_600_000;

export const main = ownCommand({
  forms: {
    "": form({
      args: "[SERVICE...]",
      about: `Proves that failover works. It moves each service, or those named, to each node that may get it and
back, and measures each outage. It shows its plan and asks first, stops at the first failure, and
leaves no constraint behind. The services are really interrupted. It refuses while a replica is not in
sync, other planned work is under way, or the check objects to a step. It passes only if the services
keep running on each node, and the cluster ends as healthy as before.`,
      options: OPTIONS,
      result: async (z) => {
        const { Downtime } = await import("../../internal/reports/status/mod.ts");
        return z.object({ plan: z.array(z.string()), outages: z.array(Downtime) });
      },
      run: drill,
    }),
  },
  examples: {
    "muster drill web": "move one service to each node and back",
    "muster drill --fence node2 --dry-run": "see what the fencing of a node would do",
  },
  exitCodes: { 0: "passed", 1: "failed", 2: "not started, or a wrong command line" },
  usageCode: NOT_STARTED,
});

async function drill(options: Given<typeof OPTIONS>): Promise<number> {
  const { fence, wait, yes, "dry-run": dryRun, _: names } = options;
  if (fence !== undefined && names.length > 0)
    throw new UsageError("--fence takes one node and no service; see --help");
  const recoveryMs = wait === undefined ? undefined : 1000 * Number(wait);
  if (recoveryMs !== undefined && !(recoveryMs >= 1000 && recoveryMs <= LONGEST_WAIT_MS))
    throw new UsageError(`--wait takes a number of seconds from 1 to ${LONGEST_WAIT_MS / 1000}`);
  if (options["prove-watchdog"]) {
    if (fence === undefined) throw new UsageError("--prove-watchdog needs --fence NODE");
    const end = await runJob(await watchdogDrill(fence, recoveryMs), options);
    return { done: PASSED, failed: FAILED, refused: NOT_STARTED }[end];
  }
  try {
    if (await hasPartialView())
      throw new DrillFailure("the ACLs hide a part of the CIB from you; run it as root");
    await idleCluster();
    const checked = await LIVE_SITE.check();
    if (!checked.ok) throw new DrillFailure(checked.error);
    const before = { ...(await idleCluster()), checked: checked.value };
    const plan = planDrill(before, { names, fence, recoveryMs });
    if (!plan.ok) throw new DrillFailure(plan.error);
    print(...plan.value.lines);
    addToResult({ plan: plan.value.lines, outages: [] });
    if (plan.value.steps.length === 0)
      throw new DrillFailure("there is no service that the drill could move");
    if (dryRun) return PASSED;
    if (!yes) await confirmPlan(before);
    return await carryOut(before, plan.value);
  } catch (error) {
    if (!(error instanceof DrillFailure)) throw error;
    return notStarted(error.message);
  }
}

function notStarted(why: string): number {
  complainAs("drill", `not started: ${why}`);
  return NOT_STARTED;
}

/** If it stays busy, the gate says so. */
async function idleCluster(): Promise<Snapshot> {
  const now = await showingProgress(look(BUSY_MS));
  if (now === null) throw new DrillFailure(NO_CLUSTER);
  return now;
}

/** The plan is valid only for the cluster that it was made for, however long the answer takes. */
async function confirmPlan(before: Snapshot): Promise<void> {
  const refusal = confirm("Start the drill? [y/N] ");
  if (refusal !== null) throw new DrillFailure(refusal);
  const stateOf = ({ working }: Snapshot): string =>
    JSON.stringify([
      working.cib.get("epoch"),
      working.nodes.map(({ online }) => online),
      [...placementOf(working)],
    ]);
  if (stateOf(await idleCluster()) !== stateOf(before))
    throw new DrillFailure("the cluster has changed since the plan was made; run the drill again");
}

async function carryOut(before: Snapshot, plan: Plan): Promise<number> {
  let signal: (typeof SIGNALS)[number] | undefined;
  for (const each of SIGNALS)
    process.once(each, () => {
      signal = each;
      if (each === "SIGINT")
        print("", "The drill finishes the step that it has begun, and then ends.");
    });
  try {
    const site = liveSite(before.facts.seenFrom, () => signal !== undefined);
    const ran = await runDrill(site, before, plan);
    if (!ran.ok) return notStarted(ran.error);
    print(plan.proof);
    return PASSED;
  } catch (error) {
    if (!(error instanceof DrillFailure)) throw error;
    noteError(signal === undefined ? error.message : "interrupted");
    print(
      signal === undefined ? `The drill FAILED: ${error.message}` : "The drill was interrupted.",
      "The cluster places the services by its own rules again. 'muster status' shows where they run, and what to do.",
    );
    return signal === undefined ? FAILED : 128 + constants.signals[signal];
  }
}
