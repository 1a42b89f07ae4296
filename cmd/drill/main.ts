import { constants } from "node:os";
import { err, ok, printable, type Result } from "../../internal/base/mod.ts";
import { drillExpiryMs } from "../../internal/cib/mod.ts";
import { newFindings } from "../../internal/command-support/check/mod.ts";
import { now, readOverview, showingProgress } from "../../internal/command-support/cluster/mod.ts";
import { hasPartialView } from "../../internal/command-support/crm/mod.ts";
import { runTool } from "../../internal/command-support/pcs/mod.ts";
import {
  ask,
  asksForHelp,
  errOut,
  out,
  parseWords,
  UsageError,
} from "../../internal/command-support/program/mod.ts";
import {
  fencingPlanLines,
  movePlanLines,
  objectionTo,
  obstacleIn,
  planFencing,
  planMoves,
  replicationDoubts,
  type Scope,
  scopeOfFencing,
  scopeOfMoves,
} from "../../internal/drill/mod.ts";
import { paragraph, placementOf } from "../../internal/forecast/mod.ts";
import { quorumText, whatIf } from "../../internal/pcs/mod.ts";
import type { WorkingSet } from "../../internal/scheduler/mod.ts";
import { factsOf, judge, type Overview } from "../../internal/status/mod.ts";
import { deleteConstraint } from "./constraint.ts";
import { runFencing, runMoves } from "./run.ts";
import { becomesIdle, DrillFailure, LONGEST_STEP_MS, print, readWorking, Watch } from "./watch.ts";

const USAGE = `Usage: muster drill [SERVICE...] [--yes | --dry-run]
       muster drill --fence NODE [--yes | --dry-run]

Proves that failover works. It moves each service, or those named, to each node that may get it and
back, and measures each outage. It shows its plan and asks first, stops at the first failure, and
leaves no constraint behind. The services are really interrupted. It refuses while a replica is not in
sync or a critical finding concerns its steps, and passes only if the cluster is as healthy as before.

  --fence NODE   really fence this node instead, and watch the others take over
  --wait SECONDS how long the cluster may take to recover from a step (120; with --fence, 900);
                 without it, the drill does not wait for a node that its fencing leaves off
  --yes          do not ask
  --dry-run      only show the plan

Exit code: 0 passed, 1 failed, 2 not started.
`;

const OPTIONS = {
  fence: { type: "string" },
  wait: { type: "string" },
  yes: { type: "boolean" },
  "dry-run": { type: "boolean" },
} as const;

const [PASSED, FAILED, NOT_STARTED] = [0, 1, 2];
const SIGNALS = ["SIGINT", "SIGTERM", "SIGHUP"] as const;
/** How long a cluster may still be busy when a drill is to begin. */
const BUSY_MS = 30_000;

interface Plan {
  lines: string[];
  /** Null if there is nothing to try. */
  run: ((watch: Watch, recoveryMs?: number) => Promise<void>) | null;
  scope: Scope;
  unknowns: string[];
  /** The last line of a drill without a failure, which says what it has shown. */
  proof: string;
}

export async function main(argv: string[]): Promise<number> {
  if (asksForHelp(argv)) {
    out(USAGE);
    return 0;
  }
  const { fence, wait, yes, "dry-run": dryRun, _: names } = parseWords(argv, OPTIONS);
  if (fence !== undefined && names.length > 0)
    throw new UsageError("--fence takes one node and no service; see --help");
  const recoveryMs = wait === undefined ? undefined : 1000 * Number(wait);
  if (recoveryMs !== undefined && !(recoveryMs >= 1000 && recoveryMs <= LONGEST_STEP_MS))
    throw new UsageError(`--wait takes a number of seconds from 1 to ${LONGEST_STEP_MS / 1000}`);
  try {
    await requireReady(await readOverview(), dryRun === true);
    const found = await newFindings();
    if (!found.ok) throw new DrillFailure(found.error);
    const checked = found.value;
    const overview = judge(await readOverview(), checked ?? []);
    const before = await readWorking();
    const plan =
      fence === undefined
        ? movesIn(before, names)
        : await fencingIn(before, overview, fence, wait !== undefined);
    if (!plan.ok) throw new DrillFailure(plan.error);
    const { lines, run, proof, scope, unknowns } = plan.value;
    const objection = objectionTo(scope, overview.findings);
    if (objection !== null) throw new DrillFailure(`${objection}.`);
    const unchecked =
      checked === null ? ["What 'muster check' would find: only root can run it."] : [];
    print(
      ...lines,
      ...paragraph("The drill cannot know:", [
        ...replicationDoubts(overview, scope),
        ...unknowns,
        ...unchecked,
      ]),
    );
    if (run === null) throw new DrillFailure("there is no service that the drill could move");
    if (dryRun) return PASSED;
    if (!yes) await confirm(before);
    const facts = factsOf(before, overview.seenFrom);
    return await carryOut(
      (interrupted) => run(new Watch(facts, interrupted, fence), recoveryMs),
      proof,
    );
  } catch (error) {
    if (!(error instanceof DrillFailure)) throw error;
    errOut(`muster drill: not started: ${printable(error.message)}\n`);
    return NOT_STARTED;
  }
}

async function requireReady(overview: Overview, dryRun: boolean): Promise<void> {
  const obstacle = obstacleIn(overview);
  if (obstacle !== null) throw new DrillFailure(`${obstacle}. See 'muster status'.`);
  if (await hasPartialView())
    throw new DrillFailure("the ACLs hide a part of the CIB from you; run it as root");
  const expiryMs = drillExpiryMs((await readWorking()).cib);
  // A DC of an older version does not delete an expired constraint.
  if (expiryMs !== null && (expiryMs > Date.now() || dryRun || !(await deleteConstraint())))
    throw new DrillFailure("another drill is running, or was killed a moment ago");
  if (!(await showingProgress(becomesIdle(BUSY_MS))))
    throw new DrillFailure("the cluster is busy; try again after 'crm_resource --wait'");
}

function movesIn(before: WorkingSet, names: string[]): Result<Plan> {
  const plan = planMoves(before.cib, now(), names);
  if (!plan.ok) return plan;
  const { moves, leftOut } = plan.value;
  const untried = leftOut.length > 0 ? " The plan above lists what was not tried." : "";
  return ok({
    lines: movePlanLines(plan.value),
    run:
      moves.length === 0 ? null : (watch, recoveryMs) => runMoves(moves, before, watch, recoveryMs),
    scope: scopeOfMoves(moves),
    unknowns: [],
    proof: `The drill passed: all ${moves.length} moves worked.${untried}`,
  });
}

async function fencingIn(
  before: WorkingSet,
  overview: Overview,
  name: string,
  asksToWait: boolean,
): Promise<Result<Plan>> {
  if (!overview.nodes.some((node) => node.name === name))
    return err(`there is no node '${name}'; 'muster status' lists the nodes`);
  const quorum = await quorumText((argv) => runTool(argv, "", null));
  const forecast = await whatIf(before.cib, { kind: "node-dies", node: name }, now(), quorum);
  if (!forecast.ok) return forecast;
  const plan = planFencing(overview, before, name, forecast.value);
  if (!plan.ok) return plan;
  const { stranded, staysOff } = plan.value;
  // A drill must not succeed while a service is down, so it waits for a node that a service needs.
  const awaitsNode = !staysOff || asksToWait || stranded.length > 0;
  const except = stranded.length > 0 ? `, except for ${stranded.join(", ")}, as planned` : "";
  return ok({
    lines: fencingPlanLines(plan.value),
    run: (watch, recoveryMs) =>
      runFencing(plan.value, before, watch, awaitsNode ? recoveryMs : null),
    scope: scopeOfFencing(plan.value),
    unknowns: forecast.value.unknowns,
    proof: awaitsNode
      ? `The drill passed: ${name} was fenced, and the services ran without it${except}. It has rejoined.`
      : `The failover worked: ${name} was fenced, and the services run without it. Its return was not tested. Power it on now, and watch 'muster status'.`,
  });
}

/** The plan is valid only for the cluster that it was made for, however long the answer takes. */
async function confirm(before: WorkingSet): Promise<void> {
  const answer = ask("Start the drill? [y/N] ");
  if (answer === null)
    throw new DrillFailure(
      "there is no terminal for the confirmation; add --yes to start the drill",
    );
  if (!/^y(es)?$/i.test(answer.trim())) throw new DrillFailure("you did not answer yes");
  const stateOf = (working: WorkingSet): string =>
    JSON.stringify([
      working.cib.get("epoch"),
      working.nodes.map(({ online }) => online),
      [...placementOf(working)],
    ]);
  if (stateOf(await readWorking()) !== stateOf(before))
    throw new DrillFailure("the cluster has changed since the plan was made; run the drill again");
}

async function carryOut(
  run: (interrupted: AbortSignal) => Promise<void>,
  proof: string,
): Promise<number> {
  const interruption = new AbortController();
  for (const signal of SIGNALS) process.once(signal, () => interruption.abort(signal));
  try {
    await run(interruption.signal);
    print(proof);
    return PASSED;
  } catch (error) {
    if (!(error instanceof DrillFailure)) throw error;
    const signal = interruption.signal.reason as (typeof SIGNALS)[number] | undefined;
    print(
      signal === undefined ? `The drill FAILED: ${error.message}` : "The drill was interrupted.",
      "The cluster places the services by its own rules again. 'muster status' shows where they run, and what to do.",
    );
    return signal === undefined ? FAILED : 128 + constants.signals[signal];
  }
}
