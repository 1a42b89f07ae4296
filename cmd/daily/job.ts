/** What the commands for daily work share: try or make the change, wait, and say what is true. */
import { isComplaint, printable, shellWords } from "../../internal/base/mod.ts";
import { nodeFindings } from "../../internal/command-support/check/mod.ts";
import {
  giveUpWaitsWhen,
  look,
  savedFindings,
} from "../../internal/command-support/cluster/mod.ts";
import { remoteRefusal } from "../../internal/command-support/crm/mod.ts";
import { makeEnvironment } from "../../internal/command-support/pcs/mod.ts";
import {
  addToResult,
  errOut,
  type Given,
  JOB_OPTIONS,
  noteError,
  out,
  type Schema,
  UsageError,
  waitOption,
  withClock,
} from "../../internal/command-support/program/mod.ts";
import {
  type Output,
  type PcsEnvironment,
  type Prediction,
  predictionText,
  predictPcs,
  readCommandLine,
  runPcs,
} from "../../internal/pcs/mod.ts";
import { firstOf, NO_CLUSTER, objections, type Snapshot } from "../../internal/work/mod.ts";
import { failureReport, type Goal, judge, settled } from "./outcome.ts";

const WAIT_S = "600";
/** A move's constraint outlasts the wait by this long, in case the nodes' clocks differ. */
const MARGIN_S = 60;

export const OPTIONS = {
  ...waitOption(WAIT_S, `how long to wait for the outcome (${WAIT_S})`),
  force: { type: "boolean", description: "go ahead although that can do harm" },
  ...JOB_OPTIONS,
} as const;

export const EXIT = {
  exitCodes: {
    0: "done",
    1: "failed, the time ran out, or a service is DOWN that was not; one that needs a stopped service counts as stopped",
    2: "not started, or a wrong command line",
  },
  usageCode: 2,
};

export const result: Schema = async (z) => {
  const { Outcome } = await import("../../internal/status/mod.ts");
  const names = z.array(z.string());
  const service = z.strictObject({
    name: z.string(),
    state: z.enum(["running", "stopped", "down"]),
    nodes: names,
    promoted: names,
    needs: names,
    managed: z.boolean(),
  });
  return z.object({
    command: names,
    services: z.array(service),
    settled: z.boolean(),
    prediction: Outcome.shape.prediction,
  });
};

/** pcs's progress is left out, since the command ends with the outcome. */
export const OUTPUT: Output = { out, err: (text) => isComplaint(text) && errOut(text) };

const MUTE: Output = { out: () => {}, err: () => {} };

/** What changes the cluster, with the steps of pcs. Resolves to pcs's exit code. */
export type Job = (env: PcsEnvironment, output: Output) => Promise<number>;

export function print(line: string): void {
  out(`${printable(line)}\n`);
}

export function waitSeconds({ wait = WAIT_S }: Given<typeof OPTIONS>): number {
  if (!/^[1-9]\d{0,4}$/.test(wait))
    throw new UsageError("--wait takes a number of seconds from 1 to 99999");
  return Number(wait);
}

export async function clusterNow(): Promise<Snapshot> {
  const refusal =
    remoteRefusal() ??
    (process.env["CIB_file"] || process.env["CIB_shadow"]
      ? "this command is for the running cluster; unset CIB_file and CIB_shadow, or use pcs"
      : null);
  if (refusal !== null) throw new UsageError(refusal);
  const now = await look();
  if (now === null) throw new UsageError(NO_CLUSTER);
  return now;
}

export function showPrediction(prediction: Prediction): number {
  addToResult({ prediction });
  out(predictionText(prediction));
  return Math.min(prediction.code, 1);
}

/** Names a pcs command, and has pcs's own code carry it out. */
export async function throughPcs(
  words: string[],
  given: Given<typeof OPTIONS>,
  before: Snapshot,
  goal: Goal,
): Promise<number> {
  const line = given["dry-run"] ? [...words, "--dry-run"] : words;
  addToResult({ command: ["pcs", ...line] });
  print(`+ ${shellWords(["pcs", ...line])}`);
  const invocation = await readCommandLine(line, OUTPUT);
  if (typeof invocation === "number") return EXIT.usageCode;
  const tried = await readCommandLine([...words, "--dry-run"], OUTPUT);
  if (typeof tried === "number") return EXIT.usageCode;
  const prediction = await predictPcs(tried, environment(given), given["dry-run"] ? OUTPUT : MUTE);
  await passGate(before, prediction, given);
  if (given["dry-run"]) return showPrediction(prediction);
  return carryOut((env, output) => runPcs(invocation, env, output), given, before, goal);
}

/** Throws if the gate refuses what the command would make the cluster do. */
async function passGate(
  now: Snapshot,
  { forecast }: Prediction,
  { force }: Given<typeof OPTIONS>,
): Promise<void> {
  if (!forecast?.steps.some(({ action }) => action !== "stop" && action !== "demote")) return;
  const checked = force ? savedFindings(now.facts) : await nodeFindings();
  for (const objection of objections({ ...now, checked }, { kind: "order", forecast })) {
    const why = firstOf([objection]);
    if (!force) throw new UsageError(`not started: ${why}. To go ahead all the same, add --force`);
    errOut(`Warning: ${printable(why!)}\n`);
  }
}

/** A signal does not end pcs at once: its waits are given up, so that it takes back its temporary changes. */
function environment(given: Given<typeof OPTIONS>): PcsEnvironment {
  const ownCommand = { lifetimeS: waitSeconds(given) + MARGIN_S };
  return { ...makeEnvironment(), ownCommand, sayOnInterrupt: () => () => {} };
}

/** Runs a job, waits for the cluster, and prints what is true then. Returns the exit code. */
export function carryOut(
  job: Job,
  given: Given<typeof OPTIONS>,
  before: Snapshot,
  goal: Goal,
): Promise<number> {
  return withClock(async ({ isInterrupted }) => {
    const endMs = performance.now() + 1000 * waitSeconds(given);
    const isOver = (): boolean => isInterrupted() || performance.now() >= endMs;
    giveUpWaitsWhen(isOver);
    const complaints: string[] = [];
    const err = (text: string): unknown => isComplaint(text) && complaints.push(text);
    const complain = (): void => complaints.forEach(errOut);
    const hasFailed = (await job(environment(given), { out, err })) !== 0;
    const isGivenUp = hasFailed && isOver();
    if (!hasFailed) complain();
    else if (!isGivenUp && (await look())?.cib.get("epoch") === before.cib.get("epoch")) {
      complain();
      return EXIT.usageCode;
    }
    if (!hasFailed && goal.done !== undefined) print(goal.done);
    const { now, isSettled } = await settled(before.facts, goal, isOver, !hasFailed);
    if (now === null) return end([[`The outcome is not known: ${NO_CLUSTER}.`, false]]);
    const failures = await failureReport(before.facts, now.facts);
    // pcs has only a guess where an operation has failed, or where its wait was given up.
    if (failures !== "") errOut(failures);
    else if (hasFailed && !isGivenUp) complain();
    const { services, sentences } = judge(before.facts, now.facts, goal);
    addToResult({ services, settled: isSettled });
    const givenUp = goal.givenUp?.(isSettled ? now.facts : null);
    if (isSettled && !isGivenUp) {
      // The failed operation may be another service's, and the state alone then hides that the command has failed.
      const isHidden = hasFailed && failures !== "" && sentences.every(([, isMet]) => isMet);
      if (isHidden) complain();
      if (hasFailed && goal.done !== undefined) sentences.push([givenUp ?? "", false]);
      return Math.max(end(sentences), Number(hasFailed));
    }
    const last = [
      isInterrupted() ? "Interrupted." : "The time is up.",
      (hasFailed && givenUp) || "The change stays in effect.",
      isSettled ? [] : "The cluster is still at work; 'muster status --wait' shows the outcome.",
    ];
    return end([...(isSettled ? sentences : []), [last.flat().join(" "), false]]);
  });
}

function end(sentences: [string, isMet: boolean][]): number {
  for (const [sentence] of sentences) print(sentence);
  const unmet = sentences.filter(([, isMet]) => !isMet).map(([sentence]) => sentence);
  if (unmet.length > 0) noteError(unmet.join(" "));
  return unmet.length > 0 ? 1 : 0;
}
