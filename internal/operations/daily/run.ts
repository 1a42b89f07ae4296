/** The one path of a daily command: preview its order, ask the gate, carry it out, and say what is true then. */

import {
  carryOut,
  type DailySite,
  NotStarted,
  type Order,
  type Outcome,
  type Preview,
  previewOrder,
} from "../../administration/daily/mod.ts";
import { type PcsEnvironment, predictionText } from "../../administration/pcs/mod.ts";
import { firstOf, NO_CLUSTER, type Snapshot } from "../../administration/work/mod.ts";
import {
  look,
  PATIENT,
  savedFindings,
  showingProgress,
} from "../../command-support/cluster/mod.ts";
import { remoteRefusal } from "../../command-support/crm/mod.ts";
import { makeEnvironment } from "../../command-support/pcs/mod.ts";
import {
  addToResult,
  confirm,
  errOut,
  type Given,
  JOB_OPTIONS,
  noteError,
  out,
  type Schema,
  waitOption,
  withClock,
} from "../../command-support/program/mod.ts";
import { isComplaint, printable, shellWords } from "../../foundations/base/mod.ts";
import type { Message } from "../../foundations/messages/mod.ts";
import { callEngine, shutOut } from "../../host/clients/mod.ts";
import { type Finding, failureText } from "../../reports/status/mod.ts";
import { nodeFindings } from "../check/mod.ts";
import { lastLines } from "../service-output/mod.ts";
import { reloadOn } from "./reload.ts";

const WAIT_S = "600";

export const OPTIONS = {
  ...waitOption(WAIT_S, `how long to wait for the outcome (${WAIT_S})`),
  force: { type: "boolean", description: "go ahead although that can do harm" },
  ...JOB_OPTIONS,
} as const;

/** The part of a declaration that all daily commands share. */
export const DECLARED = {
  exitCodes: {
    0: "done",
    1: "failed, the time ran out, or something else has suffered: a service is DOWN, an operation has failed, or a node was fenced",
    2: "not started, or a wrong command line",
  },
  usageCode: 2,
  refusal: (error: Error): string | null => (error instanceof NotStarted ? error.message : null),
};

export const result: Schema = async (z) => {
  const { Gate, Outcome, ServiceState } = await import("../../reports/status/mod.ts");
  const texts = z.array(z.string());
  return z.object({
    command: texts.describe("The nearest pcs command"),
    objections: texts,
    gate: Gate,
    change: z.number().describe("The number for 'muster undo', if it has made a lasting change"),
    services: z.array(ServiceState),
    settled: z.boolean(),
    prediction: Outcome.shape.prediction,
  });
};

export function print(line: string): void {
  out(`${printable(line)}\n`);
}

export function waitSeconds({ wait = WAIT_S }: Given<typeof OPTIONS>): number {
  if (!/^[1-9]\d{0,4}$/.test(wait))
    throw new NotStarted("--wait takes a time from 1 to 99999 seconds, such as 90 or 2min");
  return Number(wait);
}

export async function clusterNow(): Promise<Snapshot> {
  const refusal =
    remoteRefusal() ??
    (process.env["CIB_file"] || process.env["CIB_shadow"]
      ? "this command is for the running cluster; unset CIB_file and CIB_shadow, or use pcs"
      : null);
  if (refusal !== null) throw new NotStarted(refusal);
  const now = await look();
  if (now !== null) return now;
  const info = await callEngine("info", {}, PATIENT);
  if (info.ok) throw new NotStarted("the ACLs hide the cluster's state from you; run it as root");
  const isShutOut = shutOut(info.error);
  throw new NotStarted(
    isShutOut ? "permission denied; run it as root or a member of haclient" : NO_CLUSTER,
  );
}

/** `agree` may show the preview, and throws unless the user agrees. By default, only the gate's questions are asked. */
export async function runOrder(
  plan: (now: Snapshot) => Order,
  given: Given<typeof OPTIONS>,
  { isDetailed = false, agree = agreeToQuestions }: Presentation = {},
): Promise<number> {
  const [waitS, force, isDryRun] = [
    waitSeconds(given),
    given.force === true,
    given["dry-run"] === true,
  ];
  const env: PcsEnvironment = {
    ...makeEnvironment(),
    isOwnCommand: true,
    sayOnInterrupt: () => () => {},
  };
  let now = await clusterNow();
  let checked: Finding[] | undefined;
  const findings = async (): Promise<Finding[]> => {
    // In an emergency, nobody waits for a check whose answer would change nothing.
    checked ??= force ? savedFindings(now.facts) : await nodeFindings();
    return checked;
  };
  const previewNow = (): Promise<Preview> => {
    const order = force ? { ...plan(now), otherwise: () => null } : plan(now);
    return previewOrder({ env, findings }, now, order, isDryRun || isDetailed);
  };
  let preview = await previewNow();
  if (checked !== undefined) {
    // The check takes seconds, in which a replica can fall behind or a colleague can give another command.
    const { cibVersion } = now.facts;
    now = await clusterNow();
    if (now.facts.cibVersion !== cibVersion) preview = await previewNow();
  }
  if (isDryRun) addToResult({ prediction: preview.prediction });
  passGate(preview, force);
  if (isDryRun) {
    announce(preview.order, true);
    for (const { title, act } of preview.order.stages) if (title && !act) print(title);
    warn(preview.questions);
    out(predictionText(preview.prediction));
    return 0;
  }
  if (await agree(preview, given)) {
    const epoch = now.cib.get("epoch");
    now = await clusterNow();
    if (now.cib.get("epoch") !== epoch)
      throw new NotStarted("the configuration has changed meanwhile; run the command again");
  }
  announce(preview.order, false);
  return withClock(async (runner) => {
    const site: DailySite = {
      ...runner,
      env,
      look: () => showingProgress(look()),
      reload: (node, resources) => reloadOn(node, resources, now.facts.seenFrom),
      print,
      complain: (text) => isComplaint(text) && errOut(text),
    };
    return report(await carryOut(site, now, preview, { waitS, force }));
  });
}

interface Presentation {
  /** The preview is going to be shown. */
  isDetailed?: boolean;
  /** Returns whether the user was asked. */
  agree?(preview: Preview, given: Given<typeof OPTIONS>): boolean | Promise<boolean>;
}

/** An order in several steps prints their titles instead of a pcs command. */
function announce({ pcs, stages }: Order, isDryRun: boolean): void {
  if (stages.length === 0) print("There is nothing to do.");
  if (pcs.length === 0 || stages.length === 0) return;
  const command = ["pcs", ...pcs, ...(isDryRun ? ["--dry-run"] : [])];
  addToResult({ command });
  if (stages.every(({ title }) => title === undefined)) print(`+ ${shellWords(command)}`);
}

function passGate({ refusals, questions, warnings }: Preview, force: boolean): void {
  addToResult({
    objections: [...refusals, ...questions].map(textOf),
    gate: { refusals, questions, warnings },
  });
  warn(warnings);
  if (force) return warn(refusals);
  if (refusals.length > 0)
    throw new NotStarted(
      `not started: ${refusals.map(textOf).join(". ")}. To go ahead all the same, add --force`,
    );
}

function agreeToQuestions({ questions }: Preview, { yes, force }: Given<typeof OPTIONS>): boolean {
  if (yes || force) warn(questions);
  if (yes || force || questions.length === 0) return false;
  const what = questions.map(textOf).join(". ");
  const refusal = confirm(`Warning: ${printable(what)}. Go ahead? [y/N] `);
  if (refusal !== null) throw new NotStarted(`not started: ${what}; ${refusal}`);
  return true;
}

function textOf(message: Message): string {
  return firstOf([message])!;
}

function warn(messages: readonly Message[]): void {
  for (const each of messages) errOut(`Warning: ${printable(textOf(each))}\n`);
}

async function report({
  failures,
  services,
  isSettled,
  change,
  sentences,
}: Outcome): Promise<number> {
  for (const each of failures) errOut(`Warning: ${printable(failureText(each))}\n`);
  if (failures.length > 0) errOut(await lastLines(failures));
  addToResult({ services, settled: isSettled, change });
  for (const [sentence] of sentences) print(sentence);
  const unmet = sentences.filter(([, isMet]) => !isMet).map(([sentence]) => sentence);
  if (unmet.length > 0) noteError(unmet.join(" "));
  return unmet.length > 0 ? 1 : 0;
}
