/** Planned work on one node's machine, behind the gate and the lock. */
import { printable } from "../../base/mod.ts";
import { rootPrefix } from "../../host/os/mod.ts";
import {
  firstOf,
  NO_CLUSTER,
  objections,
  type Snapshot,
  type Step,
  withLock,
} from "../../work/mod.ts";
import { LIVE_SITE } from "../check/mod.ts";
import { look } from "../cluster/mod.ts";
import { liveCib, makeEnvironment } from "../pcs/mod.ts";
import { complainAs, confirm, out, thisRunner, UsageError } from "../program/mod.ts";

/** How long a cluster may still be busy when the work is to begin. */
const BUSY_MS = 30_000;

export interface NodeJob {
  /** The words after `muster`. */
  command: string;
  step: Step;
  plan: string[];
  /** Null, or why it has failed. */
  work(): Promise<string | null>;
}

export async function runningCluster(): Promise<Snapshot> {
  if (rootPrefix() !== "") throw new UsageError("this needs real machines, not a sandbox");
  if (!makeEnvironment().user.isRoot) throw new UsageError("run it as root");
  const now = await look(BUSY_MS);
  if (now === null) throw new UsageError(NO_CLUSTER);
  return now;
}

/** Shows the plan, asks, and does the work. The gate is asked again after the answer. */
export async function runJob(
  { command, step, plan, work }: NodeJob,
  options: { yes?: boolean | undefined; "dry-run"?: boolean | undefined },
): Promise<"done" | "failed" | "refused"> {
  const tell = (text: string): void => complainAs(command, text);
  const refused = (why: string): "refused" => {
    tell(`not started: ${why}`);
    return "refused";
  };
  const checked = step.kind === "change" ? null : await LIVE_SITE.check();
  if (checked?.ok === false) return refused(checked.error);
  const whyNot = async (job?: Step["job"]): Promise<string | null> => {
    const now = await runningCluster();
    if (step.node === now.facts.seenFrom)
      return `${step.node} is this node; run the command on another one`;
    return firstOf(objections({ ...now, checked: checked?.value }, { ...step, job }));
  };
  const objection = await whyNot();
  if (objection !== null) return refused(objection);
  out(plan.map((line) => `${printable(line)}\n`).join(""));
  if (options["dry-run"]) return "done";
  const refusal = options.yes ? null : confirm("Go ahead? [y/N] ");
  if (refusal !== null) return refused(refusal);
  const ran = await withLock(
    { store: liveCib(), runner: thisRunner(() => false), kind: command },
    async (lock) => {
      const late = await whyNot(lock);
      if (late !== null) return refused(late);
      const failure = await work();
      if (failure !== null) tell(failure);
      return failure === null ? "done" : "failed";
    },
  );
  return ran.ok ? ran.value : refused(ran.error);
}
