import { typesetOption } from "../../../foundations/base/mod.ts";
import type { Prediction } from "../dry-run/predict.ts";
import { nouns } from "../nouns/table.ts";
import { parseAnyRelease, type TodaysLine } from "../older/rewrite.ts";
import { PcsContext } from "./context.ts";
import type { PcsEnvironment } from "./environment.ts";
import { GetoptError } from "./getopt.ts";
import { Options } from "./options.ts";
import { CommandLineError, Exit, LibraryError } from "./report.ts";
import { route, WrongVerb } from "./router.ts";

/** What the command line asks for before any verb runs; `cmd/pcs` opens files by it. */
export interface Invocation {
  line: TodaysLine;
  options: Options;
  /** Value of `-f`, if any. */
  cibFile: string | null;
  /** Value of `--corosync_conf`, if any. */
  corosyncConf: string | null;
  /** Value of MUSTER_PCS_OUTPUT: the release of pcs whose format the listings get. */
  outputRelease?: string | undefined;
}

export interface Output {
  out(text: string): void;
  err(text: string): void;
}

/**
 * Reads the command line. A malformed one, `--version`, `--help` and the like are answered here:
 * then the exit code is returned instead.
 */
export async function readCommandLine(
  argv: readonly string[],
  output: Output,
): Promise<Invocation | number> {
  let line: TodaysLine;
  try {
    line = parseAnyRelease(argv);
  } catch (failure) {
    if (!(failure instanceof GetoptError)) throw failure;
    const { mainUsage } = await import("../help/main.ts");
    output.err(`Error: ${failure.message}\n${mainUsage(failure.hint)}`);
    return 1;
  }
  const literal = argv.includes("--") ? argv.slice(argv.indexOf("--")) : [];
  for (const word of line.words) {
    const complaint = literal.includes(word) ? null : typesetOption(word);
    if (complaint === null) continue;
    output.err(`Error: ${complaint}\n`);
    return 1;
  }
  if (line.deprecation !== null) output.err(`Deprecation Warning: ${line.deprecation}\n`);
  if (line.bareNegatives.length > 0) {
    output.err(
      `Deprecation Warning: Using '${line.bareNegatives.join("', '")}' without '--' is deprecated, ` +
        "those parameters will be considered position independent options in future pcs versions\n",
    );
  }
  return applyOptions(line, output);
}

async function applyOptions(line: TodaysLine, output: Output): Promise<Invocation | number> {
  const given = new Map<string, string | null>();
  const full = line.options.some(([name]) => name === "--full");
  let words = line.words;
  for (const [name, value] of line.options) {
    if (given.has(name)) {
      output.err(`Error: ${name} can only be used once\n`);
      return 1;
    }
    given.set(name, value);
    if (name === "-h" || name === "--help") {
      if (words.length === 0) {
        output.out((await import("../help/main.ts")).mainUsage());
        return 0;
      }
      words = [words[0]!, "help", ...words.slice(1)];
    } else if (name === "--version") {
      output.out((await import("../help/version.ts")).versionText(full));
      return 0;
    } else if (name === "--fullhelp") {
      output.out(await (await import("../help/main.ts")).fullUsage());
      return 0;
    } else if (name === "--wait") given.set(name, line.waitValue);
    else if (name === "--request-timeout" && !(/^\s*\+?\d+\s*$/.test(value) && Number(value) > 0)) {
      output.err(
        `Error: '${value}' is not a valid --request-timeout value, use a positive integer\n`,
      );
      return 1;
    }
  }
  return {
    line: { ...line, words },
    options: new Options(given, line.deprecation !== null),
    cibFile: given.get("-f") ?? null,
    corosyncConf: given.get("--corosync_conf") ?? null,
  };
}

/** Runs the verb of a command line in an environment, or tries it out; the exit code. */
export async function runPcs(
  invocation: Invocation,
  env: PcsEnvironment,
  output: Output,
): Promise<number> {
  if (!invocation.options.has("--dry-run")) return runVerb(invocation, env, output);
  const asData = (): boolean =>
    invocation.options.formatsDryRun || env.variable("MUSTER_DRY_RUN_FORMAT") === "json";
  const prediction = await predictPcs(invocation, env, {
    ...output,
    out: (text) => (asData() ? output.err(text) : output.out(text)),
  });
  const { predictionText } = await import("../dry-run/predict.ts");
  output.out(asData() ? `${JSON.stringify(prediction)}\n` : predictionText(prediction));
  return prediction.code;
}

/** What a command line with `--dry-run` would do; `output` gets what the verb itself prints. */
export async function predictPcs(
  invocation: Invocation,
  env: PcsEnvironment,
  output: Output,
): Promise<Prediction> {
  const { predict } = await import("../dry-run/predict.ts");
  return predict((dryEnv, dryOutput) => runVerb(invocation, dryEnv, dryOutput), env, output);
}

async function runVerb(
  invocation: Invocation,
  env: PcsEnvironment,
  output: Output,
): Promise<number> {
  const { options } = invocation;
  let said = "";
  const complain = (text: string): void => {
    said += text;
    output.err(text);
  };
  const context = new PcsContext(env, options, output.out, complain, invocation.line.words);
  const [word, ...rest] = invocation.line.words;
  const load = word !== undefined && Object.hasOwn(nouns, word) ? nouns[word] : undefined;
  if (word === undefined || load === undefined) {
    const { mainUsage } = await import("../help/main.ts");
    if (word !== "help") {
      const { wrongNounHint } = await import("../help/wrong-verb.ts");
      output.err(mainUsage(wrongNounHint(invocation.line.words)));
      return 1;
    }
    output.out(mainUsage());
    return 0;
  }
  const noun = await load();
  try {
    if (rest[0] === "help") {
      const { nounHelp } = await import("../help/main.ts");
      output.out(nounHelp(word, noun, rest.slice(1)));
      return 0;
    }
    if (await printsOlderListing(context, invocation)) return 0;
    const verb = async (): Promise<void> => route(noun, [word], context, rest, options);
    if (context.cibIsInEffect && !context.dryRun && MOVING.test(invocation.line.words.join(" ")))
      await (await import("./side-effects.ts")).warnOfHarm(context, (dry, quiet) =>
        runVerb({ ...invocation, options: options.with("--dry-run") }, dry, quiet),
      );
    if (mayCostServices(context, invocation.line.words))
      await (await import("./side-effects.ts")).withSideEffects(
        context,
        invocation.line.words,
        verb,
      );
    else await verb();
    return 0;
  } catch (failure) {
    const code = reportFailure(failure, context, output);
    if (code !== 1 || failure instanceof WrongVerb) return code;
    const { hintsAfter } = await import("../help/hints.ts");
    for (const line of await hintsAfter(said, env, noun, invocation.line.words))
      output.err(`${line}\n`);
    return code;
  } finally {
    context.completed.close();
  }
}

const MOVING = /^(node (un)?standby|resource (ban|clear|move|move-with-constraint))( |$)/;

/** Only these commands, and those that wait anyway, spend time on a forecast. */
const TAKING_DOWN =
  /^(node standby|(resource|stonith) (ban|move-with-constraint|disable|delete|remove|restart)|cluster (stop|node (delete|remove)\S*)|config checkpoint restore)( |$)/;

function mayCostServices(
  { cibIsInEffect, dryRun, options, env }: PcsContext,
  words: readonly string[],
): boolean {
  // pcsd stops one daemon at a time, for a pcs that has made the forecast.
  if (!cibIsInEffect || dryRun || env.isOwnCommand || options.hasAny("--pacemaker", "--corosync"))
    return false;
  return options.has("--wait") || TAKING_DOWN.test(words.join(" "));
}

/** Runs a command of muster's own that is built from the steps of pcs; the exit code. */
export async function runAsVerb(
  env: PcsEnvironment,
  output: Output,
  verb: (context: PcsContext) => Promise<void>,
): Promise<number> {
  const context = new PcsContext(env, new Options(new Map()), output.out, output.err);
  try {
    await verb(context);
    return 0;
  } catch (failure) {
    return reportFailure(failure, context, output);
  } finally {
    context.completed.close();
  }
}

function reportFailure(failure: unknown, context: PcsContext, output: Output): number {
  const code = exitCodeOf(failure, context, output);
  const remaining = code === 0 || context.dryRun ? null : context.completed.summary();
  if (remaining !== null) output.err(`${remaining}\n`);
  return code;
}

async function printsOlderListing(
  context: PcsContext,
  { line, outputRelease: release }: Invocation,
): Promise<boolean> {
  if (!release || release === "0.12") return false;
  if (release !== "0.10" && release !== "0.11") {
    context.report.warning(
      `MUSTER_PCS_OUTPUT=${release} is ignored. Set it to 0.10, 0.11 or 0.12; see 'muster help older-syntax'`,
    );
    return false;
  }
  const { olderListing } = await import("../older/output/listings.ts");
  const lines = await olderListing(context, release, line.words);
  if (lines !== null) context.print(...lines);
  return lines !== null;
}

function exitCodeOf(failure: unknown, context: PcsContext, output: Output): number {
  if (failure instanceof Exit) return failure.code;
  if (failure instanceof CommandLineError) {
    if (failure.text !== null) output.err(`Error: ${failure.text}\n`);
    return 1;
  }
  if (!(failure instanceof LibraryError)) throw failure;
  if (failure.output !== null) output.err(failure.output);
  else if (failure.reports.length === 0) {
    output.err("Error: Errors have occurred, therefore pcs is unable to continue\n");
  } else {
    context.report.all(failure.reports);
    if (!failure.reports.some((report) => report.severity === "error")) return 0;
  }
  return 1;
}
