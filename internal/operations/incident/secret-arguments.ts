/**
 * Nothing tells a password from another bare argument of a command. So only what is evidently none is
 * kept: the program, the names of options, paths, small numbers and addresses.
 */
import { HIDDEN, VALUE } from "../../foundations/secrets/mod.ts";

const ARGUMENTS_NAME = /(args?|argv|arguments|opts?|options|params|parameters|flags)$/i;
const COMMAND_NAME = /command|cmd|exec|script|hook|program|binfile|binary/i;
const HARMLESS = /^(|-\w|--[a-z-]*|(\/[\w.-]+)+\/?|\d{1,5}|\d+(\.\d+){3}([:/]\d+)?|[|&;<>]+)$/;
const WORDS = new RegExp(VALUE, "g");

/** The value of a parameter without such arguments, if it is a command line. `found` is told each. */
export function withoutArguments(
  name: string,
  value: string,
  found: (word: string) => void,
): string {
  const hasProgram = !ARGUMENTS_NAME.test(name);
  if (hasProgram && !COMMAND_NAME.test(name) && !value.startsWith("/")) return value;
  return value.replace(WORDS, (word, at: number) => {
    const option = /^(-{0,2}[a-z][\w-]*=(?=[^=]))?/i.exec(word)![0];
    const argument = word.slice(option.length);
    const isProgram = hasProgram && at === 0 && option === "";
    if (isProgram || argument === HIDDEN || HARMLESS.test(argument)) return word;
    for (const piece of argument.split(/["'\s]+/)) if (!HARMLESS.test(piece)) found(piece);
    return option + HIDDEN;
  });
}
