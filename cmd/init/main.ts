/** `muster init`: examines the machines, runs the pcs commands, and ends with `muster check`. */
import { mkdirSync, readFileSync } from "node:fs";
import { dirname } from "node:path";
import {
  type Attempt,
  attemptOf,
  fencingNotes,
  setupOf,
  startOf,
  stepsOf,
  UNPROVEN_NOTE,
  wishProblems,
} from "../../internal/administration/init/mod.ts";
import type { PcsEnvironment } from "../../internal/administration/pcs/mod.ts";
import { makeEnvironment } from "../../internal/command-support/pcs/mod.ts";
import {
  confirm,
  errOut,
  form,
  type Given,
  out,
  ownCommand,
  runCommand,
  UsageError,
} from "../../internal/command-support/program/mod.ts";
import { writeAtomic } from "../../internal/host/files/mod.ts";
import { rootPrefix, underRoot } from "../../internal/host/os/mod.ts";
import {
  passwordOf,
  refuse,
  runSteps,
  type Survey,
  show,
  survey,
} from "../../internal/operations/setup/mod.ts";
import { timeWatchdogs } from "./watchdogs.ts";
import { OPTIONS, readWishes } from "./wishes.ts";

const ATTEMPT_FILE = "/var/lib/pcsd/muster-init.json";
const AGAIN = "Run 'muster init' again on this machine to finish the cluster.";

export const main = ownCommand({
  forms: {
    "": form({
      args: "[NAME[=ADDRESS[,ADDRESS]]...]",
      about: `Makes a cluster, with fencing, of machines that have muster and the same password for hacluster.
Run it as root on one of them. It examines all machines before it changes anything, never
overwrites a cluster, and finishes an interrupted run. For that reason it asks only at a terminal, and
goes ahead in a script. See 'muster help install'.

Without --disk or --fence, the nodes fence by watchdog, which needs three nodes or an arbitrator.
Two machines with none of these can run addresses and services without data: --stateless.`,
      options: OPTIONS,
      run: init,
    }),
  },
  examples: {
    "muster init node1 node2 node3": "three nodes that fence by watchdog",
    "muster init node1 node2 --arbitrator node3 --dry-run": "print the pcs commands for a pair",
    "muster init node1 node2 --stateless": "two machines in place of keepalived",
  },
  exitCodes: {
    0: "the cluster runs",
    1: "failed, refused, a critical finding at the end, or a wrong command line",
  },
  usageCode: 1,
});

async function init(options: Given<typeof OPTIONS>): Promise<number> {
  const env = makeEnvironment();
  const asks = env.user.atTerminal && !options.yes;
  const asked = readWishes(options, (prompt) => (asks ? env.ask(prompt) : null));
  const isDry = options["dry-run"] === true;
  const misfits = [...wishProblems(asked)];
  if (misfits.length > 0) return refuse("init", misfits);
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
  if (problems.length > 0) return refuse("init", problems);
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
  const refusal = asks && steps.length > 0 ? confirm("Run these commands? [y/N] ") : null;
  if (refusal !== null) throw new UsageError(`not started: ${refusal}`);
  if (steps.length > 0) saveAttempt(attemptOf(asked));
  const finished = env.sayOnInterrupt?.(AGAIN);
  const failure = await build(env, found, password, asks);
  if (failure !== null) {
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

/** Null, or why it has failed. */
async function build(
  env: PcsEnvironment,
  found: Survey,
  password: string,
  asks: boolean,
): Promise<string | null> {
  const { wishes, machines, stage } = found;
  const setup = setupOf(wishes, machines, stage);
  const failure = await runSteps(env, setup, found, password);
  if (failure !== null) return failure;
  if (wishes.fencing.kind !== "watchdog")
    return runSteps(env, startOf(wishes, stage), found, password);
  const consents = (names: string[]): boolean =>
    asks &&
    env
      .ask(
        `Only a test shows that a watchdog works, and it makes failovers quicker. It RESETS ${names.join(", ")} without a shutdown. Type RESET for that, or press Enter to go on without: `,
      )
      ?.trim() === "RESET";
  // A cluster that has started may have services.
  const times = await timeWatchdogs(
    env.nodes,
    wishes,
    (names) => setup.length > 0 && (wishes.provesWatchdogs || consents(names)),
  );
  if (!times.ok) return times.error;
  if (times.value.length < wishes.nodes.length) show([], [UNPROVEN_NOTE]);
  return runSteps(env, startOf(wishes, stage, Math.max(0, ...times.value)), found, password);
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
