/** Lets one command run another. The program passes in its table of commands when it starts. */

import type { Step } from "../../administration/work/mod.ts";
import { assert } from "../../foundations/base/mod.ts";
import type { Declaration } from "./declaration.ts";

/** One command: a program with a name of its own, or a subcommand of `muster`. */
export interface Command {
  /** One line for `muster help all`. */
  summary: string;
  /** Imports the command's module when it is called, and only then: start-up time is a feature. */
  load: () => Promise<{ main: CommandMain }>;
  /** True for subcommands of `muster` that are no program of their own (no symlink is made). */
  subcommand?: boolean;
  /** True for subcommands that the cluster, the packages or the shell run, and people do not. */
  internal?: boolean;
  /**
   * The steps for which one of muster's own commands asks the gate. `order` is asked by the shared runner,
   * `runOrder`. Empty if the command starts, stops and moves nothing in a running cluster.
   */
  steps?: readonly Step["kind"][];
}

/**
 * Runs a command. `argv` holds the words after the program's name, `name` the name it was called by.
 * Resolves to the exit code; a daemon resolves when it has stopped.
 */
export type CommandMain = ((argv: string[], name: string) => Promise<number> | number) & {
  declared?: Declaration;
};

let table: Record<string, Command> | undefined;

export function useCommands(commands: Record<string, Command>): void {
  table = commands;
}

export function commandNamed(name: string): Command | undefined {
  assert(table !== undefined, "the table of commands has not been passed in");
  return Object.hasOwn(table, name) ? table[name] : undefined;
}

/** Runs one of our commands in this process, and resolves to its exit code. */
export async function runCommand(name: string, argv: string[]): Promise<number> {
  return (await commandNamed(name)!.load()).main(argv, name);
}
