import { basename } from "node:path";
import {
  closeCommand,
  commandNamed,
  errOut,
  out,
  reportDefect,
  reportUncaught,
  runCommand,
  useCommands,
} from "../internal/command-support/program/mod.ts";
import { VERSION } from "../internal/foundations/base/mod.ts";
import { undecodedArgument, undecodedVariable, usageCode } from "./arguments.ts";
import { commands } from "./commands.ts";

/** The name that the executable was called by, or else the first word, chooses the command. */
export function dispatch(argv0: string, words: string[]): Promise<number> {
  useCommands(commands);
  return choose(argv0, words).catch((error: unknown) => reportDefect("muster", error, true));
}

async function choose(argv0: string, words: string[]): Promise<number> {
  const called = basename(argv0);
  const own = commandNamed(called);
  if (own !== undefined && own.subcommand !== true) return run(words, called);
  const first = words[0];
  if (first === undefined || first === "--help" || first === "-h" || first === "help") {
    const { help, usage } = await import("./help/manual.ts");
    const code = first === "help" ? await help(words.slice(1)) : usage();
    return first === undefined ? 1 : code;
  }
  if (first === "--version") {
    out(`muster ${VERSION}\n`);
    return 0;
  }
  if (first === "status") {
    resetChildSignal();
    // Before its code is loaded, which is half of its work.
    const code = await (await import("../internal/host/os/mod.ts")).statusInOwnSession(words);
    if (code !== null) return code;
  }
  if (commandNamed(first) !== undefined) return run(words.slice(1), first);
  errOut((await import("./unknown-command.ts")).unknownCommand(first, words.slice(1)));
  return 1;
}

/**
 * A caller that ignores SIGCHLD passes that on, and the kernel then discards the exit codes of our
 * children. Removing a handler restores the default.
 */
function resetChildSignal(): void {
  process.on("SIGCHLD", doNothing).off("SIGCHLD", doNothing);
}

function doNothing(): void {}

async function run(argv: string[], name: string): Promise<number> {
  const complaint = undecodedArgument(argv) ?? undecodedVariable();
  if (complaint !== null) {
    errOut(`${name}: ${complaint}\n`);
    return usageCode(name);
  }
  if (argv.at(-1)?.endsWith("\r") === true)
    errOut(
      "Warning: The last argument ends in a carriage return. If this command is in a script, save the script with Unix line ends\n",
    );
  reportUncaught(name);
  resetChildSignal();
  try {
    return closeCommand(name, await runCommand(name, argv));
  } catch (error) {
    if (error instanceof Error && error.name === "UsageError") {
      errOut(`muster ${name}: ${error.message}\n`);
      return 1;
    }
    // A daemon under systemd is not run again by hand: its report goes into the journal.
    return reportDefect(name, error, process.env["NOTIFY_SOCKET"] === undefined);
  }
}
