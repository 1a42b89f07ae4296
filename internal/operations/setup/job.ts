/** Planned work on one node's machine, behind the gate and the lock. */

import {
  firstOf,
  harmSince,
  NO_CLUSTER,
  objections,
  type Snapshot,
  type Step,
  withLock,
} from "../../administration/work/mod.ts";
import { look, showingProgress } from "../../command-support/cluster/mod.ts";
import { liveCib, makeEnvironment } from "../../command-support/pcs/mod.ts";
import {
  complainAs,
  confirm,
  errOut,
  out,
  thisRunner,
  UsageError,
} from "../../command-support/program/mod.ts";
import { printable } from "../../foundations/base/mod.ts";
import { rootPrefix } from "../../host/os/mod.ts";
import { LIVE_SITE } from "../check/mod.ts";

/** How long a cluster may still be busy when the work is to begin. */
const BUSY_MS = 30_000;

export interface NodeJob {
  /** The words after `muster`. */
  command: string;
  step: Step;
  plan: string[];
  /** Null, or why it has failed. */
  work(): Promise<string | null>;
  /** What to say once it has succeeded. */
  done?: string;
  removed?: string;
  /**
   * The job fails unless the status is as good as before within this time. Without it, only a
   * service that is down fails the job: a new node often lacks a program, and fewer nodes survive less.
   */
  recoveryMs?: number;
}

export async function runningCluster(): Promise<Snapshot> {
  if (rootPrefix() !== "") throw new UsageError("this needs real machines, not a sandbox");
  if (!makeEnvironment().user.isRoot) throw new UsageError("run it as root");
  const now = await look(BUSY_MS);
  if (now === null) throw new UsageError(NO_CLUSTER);
  return now;
}

/** Shows the plan, asks, does the work and judges the outcome. The gate is asked again after the answer. */
export async function runJob(
  { command, step, plan, work, done, removed, recoveryMs }: NodeJob,
  options: { yes?: boolean | undefined; "dry-run"?: boolean | undefined },
): Promise<"done" | "failed" | "refused"> {
  const tell = (text: string): void => complainAs(command, text);
  const refused = (why: string): "refused" => {
    tell(`not started: ${why}`);
    return "refused";
  };
  const checked = step.kind === "change" ? null : await LIVE_SITE.check();
  if (checked?.ok === false) return refused(checked.error);
  const whyNot = (now: Snapshot, job?: Step["job"]): string | null => {
    if (step.node === now.facts.seenFrom)
      return `${step.node} is this node; run the command on another one`;
    return firstOf(objections({ ...now, checked: checked?.value }, { ...step, job }));
  };
  const objection = whyNot(await runningCluster());
  if (objection !== null) return refused(objection);
  out(plan.map((line) => `${printable(line)}\n`).join(""));
  if (options["dry-run"]) return "done";
  const refusal = options.yes ? null : confirm("Go ahead? [y/N] ");
  if (refusal !== null) return refused(refusal);
  const harmDone = async (before: Snapshot): Promise<string | null> => {
    const harm = await showingProgress(harmSince(LIVE_SITE, before, { recoveryMs, removed }));
    if (harm === null) return null;
    const why = `all steps were carried out, but the cluster is not as healthy as before: ${harm.why}`;
    if (harm.hasFailed) return why;
    errOut(`Warning: ${printable(why)}\n`);
    return null;
  };
  const ran = await withLock(
    { store: liveCib(), runner: thisRunner(() => false), kind: command },
    async (lock) => {
      // A change may be the repair, so a check that fails does not hold it up.
      const known = checked ?? (await LIVE_SITE.check());
      const before = { ...(await runningCluster()), checked: known.ok ? known.value : undefined };
      const late = whyNot(before, lock);
      if (late !== null) return refused(late);
      const failure = (await work()) ?? (await harmDone(before));
      if (failure !== null) tell(failure);
      else if (done !== undefined) out(`${done}\n`);
      return failure === null ? "done" : "failed";
    },
  );
  return ran.ok ? ran.value : refused(ran.error);
}
