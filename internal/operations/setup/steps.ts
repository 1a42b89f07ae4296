/** Reads, shows and carries out what is to be done to the machines. */
import { isIP } from "node:net";
import { type Problem, type Step, stepLine, type Wishes } from "../../administration/init/mod.ts";
import { type PcsEnvironment, readCommandLine, runPcs } from "../../administration/pcs/mod.ts";
import { makeEnvironment } from "../../command-support/pcs/mod.ts";
import { errOut, out, UsageError } from "../../command-support/program/mod.ts";
import { printable } from "../../foundations/base/mod.ts";
import type { Survey } from "./survey.ts";

export function machineOf(word: string): Wishes["nodes"][number] {
  const [name = "", list] = word.split("=");
  const addresses = list?.split(",") ?? [];
  if (isIP(name) || !/^\w[\w.-]*$/.test(name) || addresses.length > 8 || !addresses.every(isIP))
    throw new UsageError(
      `'${word}' is not a machine; write its host name, as in node1 or node1=192.0.2.1`,
    );
  return { name, addresses };
}

export function show(steps: Step[], notes: string[]): void {
  out(
    `${steps.map((step) => `  ${stepLine(step)}\n`).join("")}${notes.map((note) => `${note}\n`).join("")}`,
  );
}

export function refuse(command: string, problems: Problem[]): number {
  for (const [what, fix] of problems)
    errOut(`Problem: ${printable(what)}\n    Fix: ${printable(fix)}\n`);
  errOut(`muster ${command}: nothing was changed.\n`);
  return 1;
}

export const PASSWORD_OPTION = {
  "password-file": {
    type: "string",
    valueHint: "FILE",
    description: "hacluster's password; without it, from the terminal or standard input",
  },
} as const;

export async function passwordOf(env: PcsEnvironment, file: string | undefined): Promise<string> {
  const read =
    file !== undefined && file !== "-"
      ? await env.readFile(file)
      : (env.askLogin("Password of hacluster: ", true) ?? env.stdin());
  if (!read.ok) throw new UsageError(`cannot read the password: ${read.error}`);
  return read.value.replace(/^\uFEFF/, "").split(/\r?\n/)[0]!;
}

/** Null, or what a command has printed before it failed. */
export async function runSteps(
  env: PcsEnvironment,
  steps: Step[],
  found: Pick<Survey, "hosts"> = { hosts: new Map() },
  password = "",
): Promise<string | null> {
  for (const step of steps) {
    out(`+ ${stepLine(step)}\n`);
    const failure = await carryOut(env, step, found, password);
    if (failure !== null) return failure;
  }
  return null;
}

async function carryOut(
  env: PcsEnvironment,
  { words, on, creates }: Step,
  { hosts }: Pick<Survey, "hosts">,
  password: string,
): Promise<string | null> {
  if (on !== undefined) {
    const answer = await env.nodes.call(hosts.get(on)!, "remote/init_arbitrator");
    return answer.ok ? null : `${on}: ${answer.message}`;
  }
  if (creates !== undefined && (await quietPcs(["stonith", "config", creates])) === null)
    return quietPcs(["stonith", "update", creates, ...words.filter((word) => word.includes("="))]);
  return quietPcs(words[1] === "auth" ? [...words, `-p${password}`] : words);
}

/** In this process, so that no password shows in the list of processes. */
async function quietPcs(words: string[]): Promise<string | null> {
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
