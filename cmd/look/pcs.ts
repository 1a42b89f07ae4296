import {
  type Output,
  predictPcs,
  readCommandLine,
  runPcs,
} from "../../internal/administration/pcs/mod.ts";
import { lastFindings, PATIENT } from "../../internal/command-support/cluster/mod.ts";
import { makeEnvironment } from "../../internal/command-support/pcs/mod.ts";
import { takeQuorumWarning, takeUnsaved } from "../../internal/command-support/program/mod.ts";
import { callEngine } from "../../internal/host/clients/mod.ts";
import { absent, type Outcome, type PcsCall, Problem } from "../../internal/reports/status/mod.ts";
import { confined } from "./confined.ts";

const IDLE_MS = 1_000;
const LONGEST_CAUSE = 16_000;

export async function pcs({ argv, dryRun, files, hideSecrets }: PcsCall): Promise<Outcome> {
  const printed = { output: "", messages: "" };
  const output: Output = {
    out(text) {
      printed.output += text;
    },
    err(text) {
      printed.messages += text;
    },
  };
  const invocation = await readCommandLine(dryRun ? ["--dry-run", ...argv] : argv, output);
  if (typeof invocation === "number") throw await refusal(printed.messages);
  const env = confined(
    { ...makeEnvironment(invocation), lastFindings },
    new Map(Object.entries(files)),
  );
  // Only the page hides secrets, and it shows a change as `muster diff` does.
  if (hideSecrets !== undefined)
    env.describeChange = async (before, after) =>
      (await import("../../internal/administration/config-file/mod.ts")).differenceLines(
        before,
        after,
        env.agents,
      );
  const run = async <T>(command: () => Promise<T>): Promise<T> =>
    hideSecrets ? (await import("./secrets.ts")).withoutSecrets(env.agents, command) : command();
  const prediction = dryRun ? await run(() => predictPcs(invocation, env, output)) : null;
  const code = prediction?.code ?? (await run(() => runPcs(invocation, env, output)));
  const warning = takeQuorumWarning();
  if (warning !== null) output.err(`${warning}\n`);
  const unsaved = takeUnsaved();
  if (code !== 0)
    throw await refusal(printed.messages || printed.output || `pcs ended with ${code}`);
  if (unsaved !== null)
    throw new Problem(
      422,
      "pcs",
      unsaved,
      "The change is already in effect, so do not send the command again.",
    );
  return { ...printed, prediction };
}

/** The version of the CIB if the cluster has nothing left to do within a moment; else null. */
export async function idleVersion(): Promise<string | null> {
  const idle = await callEngine("waitIdle", { timeoutMs: IDLE_MS }, PATIENT);
  const info = idle.ok ? await callEngine("info", {}, PATIENT) : idle;
  return info.ok ? info.value.cibVersion : null;
}

/** A `config` command's own JSON. */
export async function configuration(words: string[]): Promise<object> {
  return JSON.parse(
    (await pcs({ argv: [...words, "--output-format=json"], dryRun: false, files: {} })).output,
  );
}

/** pcs has one exit code for all: only its words tell the layers apart. */
async function refusal(messages: string): Promise<Problem> {
  const cause = messages.trim().slice(0, LONGEST_CAUSE);
  if (/unable to get cib/i.test(cause))
    return absent((await callEngine("info", {}, PATIENT)).ok ? "hidden" : "stopped");
  if (/permission denied|insufficient privileges/i.test(cause))
    return new Problem(403, "access", cause, "Ask for an ACL role that allows this.");
  return new Problem(
    422,
    "pcs",
    cause,
    "Correct the error that pcs reports, and send the command again.",
  );
}
