/** Follows a guide of the manual: runs its commands, and compares their output with what it shows. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { commands } from "../../cmd/commands.ts";
import type { Outcome } from "./cluster.ts";

/** A command of a guide, with the output that the guide shows for it. */
export interface Step {
  heading: string;
  command: string;
  shown: string[];
}

/** Where the commands run. */
export interface Place {
  run: (command: string, node: string) => Outcome;
  /** Returns when the cluster has done what the last commands asked for. */
  settle: () => unknown;
  /** Programs besides muster's that may run here. Any other needs a rule, since it could harm the host. */
  programs: string[];
  /** The names and addresses of the guides, and what stands for them here. */
  standIns?: [from: string | RegExp, to: string][];
}

/** How to treat the commands that begin with some text. */
export interface Rule {
  /** Why they cannot run here. */
  skip?: string;
  /** What the guide's prose asks the reader to do first, or the fault that it describes. */
  before?: () => unknown;
  /** Done in place of the command. */
  instead?: () => unknown;
  /** Words to add, such as the answer to a question. */
  add?: string;
  nodes?: string[];
  codes?: number[];
}

export interface Plan {
  /** Only the sections whose headings match. */
  sections?: RegExp;
  rules?: Record<string, Rule>;
}

/** A line of an indented block is a command, unless it follows one that has a prompt. */
export function stepsOf(page: string): Step[] {
  const steps: Step[] = [];
  let heading = "";
  let prompted = false;
  let before = "";
  let inBlock = false;
  for (const line of page.replace(/ \\\n +/g, " ").split("\n")) {
    inBlock = line === "" ? inBlock : line.startsWith("    ") && (inBlock || before === "");
    before = line;
    if (!inBlock) {
      heading = /^#+ (.*)/.exec(line)?.[1] ?? heading;
      prompted = false;
      continue;
    }
    const text = line.slice(4);
    const hasPrompt = /^[#$] /.test(text);
    if (prompted && !hasPrompt) steps.at(-1)!.shown.push(text);
    else if (text !== "")
      steps.push({ heading, command: text.replace(/^[#$] | {2,}# .*/g, ""), shown: [] });
    prompted ||= hasPrompt;
  }
  return steps;
}

/** Without what differs from run to run: numbers (so also which node), dates and spacing. */
function steady(text: string): string {
  return text
    .replace(/\b[A-Z][a-z]{2} [A-Z][a-z]{2} +\d+ /g, "DATE ")
    .replace(/(under )?\d+(\.\d+)?/g, "0")
    .replace(/[ \t]+/g, " ")
    .trim();
}

/** The first line that a guide shows and the output lacks. Order counts, and `…` stands for any text. */
export function firstMissing(shown: string[], output: string): string | undefined {
  const lines = output.split("\n").map(steady);
  let next = 0;
  return shown
    .filter((line) => !/^\s*…?$/.test(line))
    .find((line) => {
      const pattern = new RegExp(`^${steady(line).split("…").map(RegExp.escape).join(".*")}$`);
      next = lines.findIndex((each, at) => at >= next && pattern.test(each)) + 1;
      return next === 0;
    });
}

const ONLY_READS = /\b(status|explain|history|timeline|check|grep)\b/;
const PATIENCE_MS = 60_000;

/** What is wrong with a step, if anything. A command that only reads is repeated while the cluster works. */
async function faultOf(step: Step, rule: Rule, place: Place, node: string): Promise<string | null> {
  const here = (text: string): string =>
    (place.standIns ?? []).reduce((sum, [from, to]) => sum.replaceAll(from, to), text);
  const command = [here(step.command), rule.add ?? []].flat().join(" ");
  const deadline = performance.now() + (ONLY_READS.test(command) ? PATIENCE_MS : 0);
  for (;;) {
    const { code, output } = place.run(command, node);
    const missing = firstMissing(step.shown.map(here), output);
    const transcript = `${node}# ${command}\n${output}`;
    const passed = (rule.codes ?? [0]).includes(code) && missing === undefined;
    if (passed || performance.now() > deadline) {
      if (process.env["MUSTER_TRANSCRIPT"] !== undefined) console.log(transcript);
      if (passed) return null;
      return `${transcript}exit code ${code}; not in the output: ${missing?.trim() ?? "nothing"}`;
    }
    await Bun.sleep(2000);
  }
}

function mayRun(command: string, place: Place): boolean {
  const program = command.split(/[ =]/)[0]!;
  return program === "muster" || program in commands || place.programs.includes(program);
}

const pageOf = (guide: string): string =>
  readFileSync(join(import.meta.dir, `../../packaging/docs/${guide}.md`), "utf8");

/** The first YAML file that a guide shows. */
export const shownFile = (guide: string): string => /```yaml\n([^`]*)/.exec(pageOf(guide))![1]!;

/** The files that a guide shows with their path in a first comment. */
export function shownFiles(guide: string): { path: string; text: string }[] {
  const blocks = pageOf(guide).matchAll(/```\w+\n(# (\/\S+)\n[^`]*)/g);
  return [...blocks].map(([, text, path]) => ({ path: path!, text: text! }));
}

/** Runs the guide's commands in order, up to its reference, and returns the faults. MUSTER_TRANSCRIPT=1 prints all output. */
export async function follow(guide: string, place: Place, plan: Plan = {}): Promise<string[]> {
  const steps = stepsOf(pageOf(guide).split(/^## Reference: /m)[0]!).filter(
    ({ heading }) => plan.sections?.test(heading) ?? true,
  );
  const rules = Object.entries(plan.rules ?? {});
  const faults = rules
    .filter(([start]) => !steps.some(({ command }) => command.startsWith(start)))
    .map(([start]) => `no command begins with '${start}'`);
  if (steps.length === 0) faults.push("no commands");
  let heading = "";
  for (const step of steps) {
    const rule = rules.find(([start]) => step.command.startsWith(start))?.[1] ?? {};
    if (rule.skip !== undefined) continue;
    if (rule.before !== undefined) await rule.before();
    else if (step.heading !== heading || step.shown.length > 0) await place.settle();
    heading = step.heading;
    if (rule.instead !== undefined) await rule.instead();
    else if (!mayRun(step.command, place)) faults.push(`'${step.command}' needs a rule`);
    else
      for (const node of rule.nodes ?? ["node1"]) {
        const fault = await faultOf(step, rule, place, node);
        if (fault !== null) faults.push(fault);
      }
  }
  return faults.map((fault) => `${guide}.md: ${fault}`);
}
