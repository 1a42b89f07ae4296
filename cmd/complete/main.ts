/** `muster complete`: the completion scripts of bash and zsh ask it what may stand at the cursor. */

import { capturing, out } from "../../internal/command-support/program/mod.ts";
import type { NameKind } from "../../internal/pcs/mod.ts";
import { commands } from "../commands.ts";
import { namesOf } from "./names.ts";

const USAGE = `Usage: muster complete PROGRAM [WORD...] BEGUN

Prints the words that may follow and that start with BEGUN. The shell's completion runs this.
`;

/** For muster's own commands: the verbs, or the kind of name, that come first. Their options are read from their help. */
const FIRST_WORDS: Record<string, string[] | NameKind> = {
  access: ["list", "revoke", "add-reader", "remove-reader"],
  agent: "agent",
  alert: ["test"],
  apply: [],
  check: [],
  demo: [],
  diff: [],
  drill: "resource",
  export: [],
  incident: ["timeline", "changes", "save", "replay"],
  links: [],
  logs: "resource",
  node: ["restore", "can-stop", "recovered"],
  rolling: ["restart", "reboot", "status", "resume", "cancel"],
  sandbox: [
    "up",
    "exec",
    "page",
    "kill",
    "stop",
    "boot",
    "cut",
    "heal",
    "pause",
    "resume",
    "incident",
    "down",
  ],
  status: [],
  top: [],
};

const OPTION_VALUES: Record<string, NameKind> = {
  "--resource": "resource",
  "--node": "node",
  "--fence": "node",
};

/** The shell inserts a word as it is, so none may have a character that it would act on. */
const PLAIN_WORD = /^[\p{L}\p{N}_.:@+/-]+$/u;

export async function main(argv: string[]): Promise<number> {
  const [program = "", ...words] = argv;
  const begun = words.pop();
  if (begun === undefined) {
    out(USAGE);
    return program === "--help" ? 0 : 1;
  }
  const offered = new Set(await wordsAfter(program, words, begun));
  const fitting = [...offered].filter((word) => word.startsWith(begun) && PLAIN_WORD.test(word));
  out(
    fitting
      .sort()
      .map((word) => `${word}\n`)
      .join(""),
  );
  return 0;
}

async function wordsAfter(program: string, words: string[], begun: string): Promise<string[]> {
  const option = words.at(-1) ?? "";
  if (Object.hasOwn(OPTION_VALUES, option)) return namesOf(OPTION_VALUES[option]!, begun);
  if (program === "pcs") {
    if (words[0] === "resource" && words.includes("meta") && words.length > 2)
      return (await import("../../internal/cib/mod.ts")).RESOURCE_META_NAMES;
    const { completionAt } = await import("../../internal/pcs/mod.ts");
    const { verbs, kinds } = await completionAt(words);
    return [...verbs, ...(await Promise.all(kinds.map((kind) => namesOf(kind, begun)))).flat()];
  }
  return program === "muster" ? ownWords(words, begun) : [];
}

async function ownWords([command, ...rest]: string[], begun: string): Promise<string[]> {
  if (command === undefined) return ["help", "--help", "--version", ...Object.keys(FIRST_WORDS)];
  if (command === "help")
    return rest.length > 0
      ? []
      : Object.keys((await import("../../internal/command-support/help/mod.ts")).PAGES);
  if (!Object.hasOwn(FIRST_WORDS, command)) return wordsAfter(command, rest, begun);
  if (begun.startsWith("-")) return optionsOf(command);
  const first = FIRST_WORDS[command]!;
  if (command !== "drill" && rest.some((word) => !word.startsWith("-"))) return [];
  return typeof first === "string" ? namesOf(first, begun) : first;
}

async function optionsOf(command: string): Promise<string[]> {
  const printed = { stdout: "", stderr: "" };
  const { main: run } = await commands[command]!.load();
  await capturing(printed, async () => run(["--help"], command));
  return ["--help", ...(printed.stdout.match(/(?<=^ +|\[|, )--[a-z][a-z-]*/gm) ?? [])];
}
