/** How one of muster's own commands is declared. Its parser, help, manual page, completion and reference come from this. */
import type { ZodType, z } from "zod";
import type { Given, Option, Options } from "./parse-words.ts";

/** A function, so that a command does not load zod to run. */
export type Schema = (zod: typeof z) => ZodType | Promise<ZodType>;

/** A command without verbs, or one verb of a command. */
export interface Form<T extends Options = Options> {
  /** The arguments, as in `NODE [PEER...]`. Brackets mark what may be left out, and dots what may be repeated. */
  args?: string;
  /** Paragraphs. One whose lines are indented is printed as it is. */
  about: string;
  options?: T;
  /** What completion offers for an argument, where its name does not tell. */
  choices?: Record<string, readonly string[]>;
  /** The whole JSON of a command that prints it with `printJson`. */
  document?: Schema;
  /** The keys that a command adds to the common JSON with `addToResult`. */
  result?: Schema;
  /** It decides itself what `--quiet` leaves out. */
  ownsQuiet?: boolean;
  /** Surplus arguments are no error: earlier releases ignored them, or `run` complains itself. */
  ignoresSurplus?: boolean;
  /** It reads its words itself, because it passes them on to another program. */
  isRaw?: boolean;
  /** Programs run it, so help and completion leave it out. */
  isHidden?: boolean;
  /** Resolves to the exit code; nothing means 0. */
  run(given: Given<T>): Promise<number> | Promise<void> | number | void;
}

export interface Declaration {
  /** What all verbs have in common. */
  about?: string;
  /** By verb. A command without verbs has one form, under the empty name. */
  forms: Record<string, Form>;
  /** Where to find the verbs that users look for here in vain. */
  otherVerbs?: string;
  /** Whole command lines, each with what it does. */
  examples: Record<string, string>;
  exitCodes: Record<number, string>;
  /** The exit code for a wrong command line. */
  usageCode: number;
  /** For an error that the user can act on, its text; null for a defect of ours. */
  refusal?(error: Error): string | null;
}

/** Gives `run` the types of the options. */
export function form<const T extends Options = Record<never, Option>>(declared: Form<T>): Form {
  return declared as unknown as Form;
}

/** The options that mean the same in every command. */
export const JSON_OPTION = {
  json: { type: "boolean", description: "print the result, or the error, as JSON" },
} as const;

export const REPORT_OPTIONS = {
  ...JSON_OPTION,
  quiet: { type: "boolean", description: "print nothing unless something is wrong" },
} as const;

export const STEP_OPTIONS = {
  ...REPORT_OPTIONS,
  "json-lines": {
    type: "boolean",
    description: "print a line of JSON for each step, and one for the result",
  },
} as const;

export const DRY_RUN_OPTION = {
  "dry-run": { type: "boolean", description: "only show what would happen" },
} as const;

export const YES_OPTION = { yes: { type: "boolean", description: "do not ask" } } as const;

export const JOB_OPTIONS = { ...YES_OPTION, ...DRY_RUN_OPTION, ...STEP_OPTIONS } as const;

/** `--wait`, `--wait SECONDS` and `--wait=SECONDS`. `bare` is the value of the first. */
export function waitOption(
  bare: string,
  description: string,
): { wait: { type: "string"; valueHint: string; bare: string; description: string } } {
  return { wait: { type: "string", valueHint: "SECONDS", bare, description } };
}

export interface Argument {
  name: string;
  isOptional: boolean;
  isRepeated: boolean;
}

export function argumentsOf({ args = "" }: Form): Argument[] {
  return (args.match(/\S+/g) ?? []).map((word) => ({
    name: /[\w|-]+/.exec(word)![0],
    isOptional: word.startsWith("["),
    isRepeated: /\.\.\.\]?$/.test(word),
  }));
}

export function visibleForms({ forms }: Declaration): [verb: string, form: Form][] {
  return Object.entries(forms).filter(([, { isHidden }]) => isHidden !== true);
}

/** The options of all verbs. They may stand before the verb. */
export function allOptions({ forms }: Declaration): Options {
  return Object.assign({}, ...Object.values(forms).map(({ options }) => options));
}
