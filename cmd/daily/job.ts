/** What the commands for daily work share: try or make the change, wait, and say what is true. */
import { printable, shellWords } from "../../internal/base/mod.ts";
import { look, showingProgress } from "../../internal/command-support/cluster/mod.ts";
import { remoteRefusal } from "../../internal/command-support/crm/mod.ts";
import { makeEnvironment } from "../../internal/command-support/pcs/mod.ts";
import {
  addToResult,
  DRY_RUN_OPTION,
  errOut,
  type Given,
  noteError,
  out,
  type Schema,
  STEP_OPTIONS,
  UsageError,
  waitOption,
} from "../../internal/command-support/program/mod.ts";
import { lastLines } from "../../internal/command-support/service-output/mod.ts";
import {
  type Output,
  type PcsEnvironment,
  type Prediction,
  predictionText,
  predictPcs,
  readCommandLine,
  runPcs,
} from "../../internal/pcs/mod.ts";
import { type Facts, failuresSince, failureText, servicesDown } from "../../internal/status/mod.ts";
import { NO_CLUSTER, POLL_MS, type Snapshot } from "../../internal/work/mod.ts";
import { partsOf, type ServiceState, sentenceOf, serviceNames, stateOf } from "./services.ts";

const WAIT_S = "600";
/** How long after the cluster's last action an agent may take to set a promotion score. */
const AGENT_MS = 90_000;

export const OPTIONS = {
  ...waitOption(WAIT_S, `how long to wait for the outcome (${WAIT_S})`),
  ...DRY_RUN_OPTION,
  ...STEP_OPTIONS,
} as const;

export const EXIT = {
  exitCodes: {
    0: "done",
    1: "failed, the time ran out, or a service is down that was not",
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
    managed: z.boolean(),
  });
  return z.object({
    command: names,
    services: z.array(service),
    prediction: Outcome.shape.prediction,
  });
};

export const OUTPUT: Output = { out, err: errOut };

/** What the cluster should look like afterwards. */
export interface Goal {
  /** The services to report in any case. Others are reported if they have changed. */
  services: string[];
  /** Whether one of those is as it should be. */
  isMet?(service: ServiceState): boolean;
  /** The user wants it down, and what depends on it too. */
  takesDown?: boolean;
  /** A last sentence about something that is no service, and whether that is as it should be. */
  about?(facts: Facts): [sentence: string, isMet: boolean][];
}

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
  const endMs = performance.now() + 1000 * waitSeconds(given);
  const line = given["dry-run"] ? [...words, "--dry-run"] : words;
  addToResult({ command: ["pcs", ...line] });
  print(`+ ${shellWords(["pcs", ...line])}`);
  const invocation = await readCommandLine(line, OUTPUT);
  if (typeof invocation === "number") return EXIT.usageCode;
  const env: PcsEnvironment = makeEnvironment(invocation);
  if (given["dry-run"]) return showPrediction(await predictPcs(invocation, env, OUTPUT));
  const code = await runPcs(invocation, env, OUTPUT);
  return Math.max(Math.min(code, 1), await tellOutcome(before, goal, code === 0 ? endMs : 0));
}

/** Waits for the cluster until `endMs`, and prints what is true then. Returns the exit code. */
export async function tellOutcome(before: Snapshot, goal: Goal, endMs: number): Promise<number> {
  const { now, isSettled } = await showingProgress(settled(before.facts, goal, endMs));
  if (now === null) return failure(`The outcome is not known: ${NO_CLUSTER}.`);
  const { facts } = now;
  const failures = failuresSince(before.facts.failures, facts.failures);
  for (const each of failures) errOut(`Warning: ${printable(failureText(each))}\n`);
  if (failures.length > 0) errOut(await lastLines(failures));
  const services = concerned(before.facts, facts, goal).map((name) => stateOf(facts, name));
  addToResult({ services });
  const judged: [string, boolean][] = services.map((service) => {
    const isLost = service.state === "down" && stateOf(before.facts, service.name).state !== "down";
    const isMet = goal.services.includes(service.name) ? goal.isMet?.(service) : undefined;
    return [sentenceOf(facts, service), isMet ?? (!isLost || goal.takesDown === true)];
  });
  judged.push(...(goal.about?.(facts) ?? []));
  if (!isSettled && endMs > 0)
    judged.push(["The time is up, and the cluster is still at work. See 'muster status'.", false]);
  for (const [sentence] of judged) print(sentence);
  const unmet = judged.filter(([, isMet]) => !isMet).map(([sentence]) => sentence);
  if (unmet.length > 0 && endMs > 0) noteError(unmet.join(" "));
  return unmet.length > 0 ? 1 : 0;
}

function failure(why: string): number {
  errOut(`${why}\n`);
  return 1;
}

function concerned(before: Facts, now: Facts, { services }: Goal): string[] {
  const isNamed = (name: string): boolean =>
    partsOf(now, name).some(({ id, parents }) =>
      services.some((each) => [id, ...parents].includes(each)),
    );
  const changed = serviceNames(now).filter(
    (name) => !isNamed(name) && !Bun.deepEquals(stateOf(before, name), stateOf(now, name)),
  );
  return [...changed, ...services.filter((name) => partsOf(now, name).length > 0)];
}

/** An idle cluster may still wait for a service's first health check, or for an agent's promotion score. */
async function settled(
  before: Facts,
  goal: Goal,
  endMs: number,
): Promise<{ now: Snapshot | null; isSettled: boolean }> {
  for (let busyMs = performance.now(); ; await Bun.sleep(POLL_MS)) {
    const now = await look();
    if (now === null) return { now, isSettled: false };
    if (!now.idle) busyMs = performance.now();
    else {
      const parts = concerned(before, now.facts, goal).flatMap((name) => partsOf(now.facts, name));
      const isStarting = parts.some(({ checks = [] }) =>
        checks.some(({ state }) => state === "starting"),
      );
      const awaitsAgent =
        performance.now() - busyMs < AGENT_MS &&
        parts.some(({ serving, disabled }) => !serving && !disabled) &&
        servicesDown(now.cib, now.time).awaitsAgent;
      if (!isStarting && !awaitsAgent) return { now, isSettled: true };
    }
    if (performance.now() >= endMs) return { now, isSettled: false };
  }
}
