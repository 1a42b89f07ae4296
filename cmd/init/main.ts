/** `muster init`: examines the machines, runs the pcs commands, and ends with `muster check`. */
import { mkdirSync, readFileSync } from "node:fs";
import { dirname } from "node:path";
import { printable } from "../../internal/base/mod.ts";
import { makeEnvironment } from "../../internal/command-support/pcs/mod.ts";
import {
  asksForHelp,
  errOut,
  out,
  runCommand,
  UsageError,
} from "../../internal/command-support/program/mod.ts";
import { writeAtomic } from "../../internal/host/files/mod.ts";
import { rootPrefix, underRoot } from "../../internal/host/os/mod.ts";
import {
  type Attempt,
  attemptOf,
  fencingNotes,
  type Problem,
  type Step,
  stepLine,
  stepsOf,
  wishProblems,
} from "../../internal/init/mod.ts";
import { type PcsEnvironment, readCommandLine, runPcs } from "../../internal/pcs/mod.ts";
import { type Survey, survey } from "./survey.ts";
import { readWishes, USAGE } from "./wishes.ts";

const ATTEMPT_FILE = "/var/lib/pcsd/muster-init.json";
const AGAIN = "Run 'muster init' again on this machine to finish the cluster.";

export async function main(argv: string[]): Promise<number> {
  if (asksForHelp(argv)) {
    out(USAGE);
    return 0;
  }
  const env = makeEnvironment();
  const asks = env.user.atTerminal && !argv.includes("--yes");
  const { wishes: asked, options } = readWishes(argv, (prompt) => (asks ? env.ask(prompt) : null));
  const isDry = options["dry-run"] === true;
  const misfits = [...wishProblems(asked)];
  if (misfits.length > 0) return refuse(misfits);
  if (!isDry && rootPrefix() !== "")
    throw new UsageError("this needs real machines; for a sandbox, use 'muster sandbox up'");
  if (!isDry && !env.user.isRoot) throw new UsageError("run it as root");
  const password = await passwordOf(env, options["password-file"]);
  if (password === "") {
    if (!isDry)
      throw new UsageError(
        "give the password of hacluster on standard input, or with --password-file",
      );
    show(stepsOf(asked, new Map(), "blank"), [
      "Dry run: without a password, no machine was examined and no address looked up.",
    ]);
    return 0;
  }
  out("Examining the machines...\n");
  const found = await survey(env.nodes, asked, password, readAttempt());
  const { wishes, machines, stage, problems } = found;
  if (problems.length > 0) return refuse(problems);
  const steps = stepsOf(wishes, machines, stage);
  if (stage !== "blank")
    out(
      stage === "finished"
        ? "This cluster is already set up.\n"
        : "An earlier run was not finished.\n",
    );
  const notes = fencingNotes(wishes, machines);
  show(isDry || asks ? steps : [], isDry ? [...notes, "Dry run: nothing was done."] : notes);
  if (isDry) return 0;
  if (
    asks &&
    steps.length > 0 &&
    !/^y(es)?$/i.test(env.ask("Run these commands? [y/N] ")?.trim() ?? "")
  )
    return 1;
  if (steps.length > 0) saveAttempt(attemptOf(asked));
  const finished = env.sayOnInterrupt?.(AGAIN);
  for (const step of steps) {
    out(`+ ${stepLine(step)}\n`);
    const failure = await carryOut(env, step, found, password);
    if (failure === null) continue;
    errOut(
      `${failure.trimEnd()}\nmuster init: that command has failed. Correct the cause. ${AGAIN}\n`,
    );
    return 1;
  }
  saveAttempt({ ...attemptOf(asked), finished: true });
  finished?.();
  await env.tool(["crm_resource", "--wait", "--timeout", "60s"]);
  out("+ muster check\n\n");
  const isSound = (await runCommand("check", [])) <= 1 || wishes.fencing.kind === "none";
  out(
    `\nThe cluster ${wishes.name} runs. ${isSound ? "'muster example' gives you a first service." : "Repair the critical findings before you add a service."}\n`,
  );
  return isSound ? 0 : 1;
}

function show(steps: Step[], notes: string[]): void {
  out(
    `${steps.map((step) => `  ${stepLine(step)}\n`).join("")}${notes.map((note) => `${note}\n`).join("")}`,
  );
}

function refuse(problems: Problem[]): number {
  for (const [what, fix] of problems)
    errOut(`Problem: ${printable(what)}\n    Fix: ${printable(fix)}\n`);
  errOut("muster init: nothing was changed.\n");
  return 1;
}

async function passwordOf(env: PcsEnvironment, file: string | undefined): Promise<string> {
  const read =
    file !== undefined && file !== "-"
      ? await env.readFile(file)
      : (env.askLogin("Password of hacluster: ", true) ?? env.stdin());
  if (!read.ok) throw new UsageError(`cannot read the password: ${read.error}`);
  return read.value.replace(/^\uFEFF/, "").split(/\r?\n/)[0]!;
}

/** Null, or what the command has printed before it failed. */
async function carryOut(
  env: PcsEnvironment,
  { words, on, creates }: Step,
  { hosts }: Survey,
  password: string,
): Promise<string | null> {
  if (on !== undefined) {
    const answer = await env.nodes.call(hosts.get(on)!, "remote/init_arbitrator");
    return answer.ok ? null : `${on}: ${answer.message}`;
  }
  if (creates !== undefined && (await pcs(["stonith", "config", creates])) === null)
    return pcs(["stonith", "update", creates, ...words.filter((word) => word.includes("="))]);
  return pcs(words[1] === "auth" ? [...words, `-p${password}`] : words);
}

/** In this process, so that no password shows in the list of processes. */
async function pcs(words: string[]): Promise<string | null> {
  const printed: string[] = [];
  const keep = (text: string): void => void printed.push(text);
  const output = { out: keep, err: keep };
  const invocation = await readCommandLine(words, output);
  const code =
    typeof invocation === "number"
      ? invocation
      : await runPcs(invocation, makeEnvironment(invocation), output);
  return code === 0 ? null : printed.join("");
}

function readAttempt(): Attempt | null {
  try {
    return JSON.parse(readFileSync(underRoot(ATTEMPT_FILE), "utf8"));
  } catch {
    return null;
  }
}

function saveAttempt(attempt: Attempt): void {
  mkdirSync(dirname(underRoot(ATTEMPT_FILE)), { recursive: true, mode: 0o700 });
  writeAtomic(underRoot(ATTEMPT_FILE), JSON.stringify(attempt));
}
