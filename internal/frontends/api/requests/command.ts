import { hash } from "node:crypto";
import { GetoptError, parseAnyRelease } from "../../../administration/pcs/mod.ts";
import { type PcsCall, Problem } from "../../../reports/status/mod.ts";
import { FILE_OPTIONS } from "../run-pcs.ts";
import { reachesAcls, rightOfCommand } from "./command-rights.ts";
import { query } from "./query.ts";
import { notGranted, type WebRequest } from "./request.ts";

/** `--debug` and `--show-secrets` print what only root may read; the others would not run the command. */
const UNWANTED_OPTIONS = ["--debug", "--show-secrets", "--dry-run", "--version", "--fullhelp"];
/** pcs hands words on to other tools, where these could pass for options. Scores are harmless. */
const LIKE_AN_OPTION = /^-(?!(\d[\d.]*|INFINITY|infinity)$)/;

/** Runs pcs in the caller's name, and gives an Outcome as JSON. */
export function runCommand(request: WebRequest, call: PcsCall): Promise<string> {
  const words = checkedWords(call.argv);
  const right = rightOfCommand(words);
  if (right === "nobody")
    throw onlyInShell(
      "This command reads or writes files on the node, so it cannot be run through the web page or the API",
    );
  if (!request.may(right)) throw notGranted();
  if (right === "write" && reachesAcls(words) && !request.may("grant")) throw notGranted();
  if (right !== "read" && !call.dryRun) {
    // Not the values: they may be passwords.
    const shown = words.slice(0, 3).map((word) => word.split("=")[0]);
    request.log.write("info", `${request.who.user} runs pcs ${shown.join(" ")}`);
  }
  return query(request, "pcs", call);
}

/** A change that has succeeded under this key, or is under way, is not made again. */
export async function once(
  request: WebRequest,
  key: string | undefined,
  call: PcsCall,
  run: () => Promise<string>,
): Promise<string> {
  if (key === undefined || call.dryRun || rightOfCommand(checkedWords(call.argv)) === "read")
    return run();
  const digest = digestOf(call);
  const kept = await request.changes.take(digestOf([request.who, key]), async () => ({
    digest,
    outcome: await run(),
  }));
  if (kept.digest === digest) return kept.outcome;
  throw new Problem(
    409,
    "request",
    "This Idempotency-Key was used for another command",
    "Use a new key for each change.",
  );
}

export function digestOf(value: unknown): string {
  return hash("sha256", JSON.stringify(value));
}

function onlyInShell(cause: string): Problem {
  return new Problem(400, "request", cause, "Run it in a shell on the node.");
}

/** By pcs's own parser, so that what is checked is what runs. */
function checkedWords(argv: string[]): string[] {
  const { words, options } = parsed(argv);
  for (const [name, value] of options) {
    const odd = name !== "-p" && (value.includes("/") || LIKE_AN_OPTION.test(value));
    if (odd || FILE_OPTIONS.test(name) || UNWANTED_OPTIONS.includes(name))
      throw onlyInShell(`'${`${name} ${value}`.trim()}' cannot be used here`);
  }
  if (words.some((word) => word.startsWith("diff-against=")))
    throw onlyInShell("diff-against names a file of the node");
  const stray = words.find((word) => LIKE_AN_OPTION.test(word));
  if (stray !== undefined)
    throw new Problem(
      400,
      "request",
      `'${stray}' is an option, not an argument`,
      "Put options into 'options'.",
    );
  return words;
}

function parsed(argv: string[]): ReturnType<typeof parseAnyRelease> {
  try {
    return parseAnyRelease(argv);
  } catch (error) {
    if (!(error instanceof GetoptError)) throw error;
    throw new Problem(
      400,
      "request",
      error.message,
      "Correct the error that pcs reports, and send the command again.",
    );
  }
}
