import type { PcsContext } from "./context.ts";
import type { Options } from "./options.ts";
import { CommandLineError, Exit } from "./report.ts";
import type { Noun, Route } from "./route.ts";

/** Ends a command whose verb is not known; what may have been meant is already said. */
export class WrongVerb extends Exit {}

/**
 * Walks down the words of the command line and runs the verb. A wrong command line is answered by
 * the innermost branch: with a message, or with the usage of what was typed.
 */
export async function route(
  noun: Noun,
  path: string[],
  context: PcsContext,
  argv: string[],
  options: Options,
): Promise<void> {
  let current: Route = noun;
  let rest = argv;
  const typed = [...path];
  try {
    while (current.run === undefined) {
      const word = rest[0] ?? current.default;
      if (word === undefined) throw new CommandLineError();
      const next = ownRoute(current, word);
      if (next === undefined) {
        const { wrongVerbUsage } = await import("../help/wrong-verb.ts");
        context.writeError(wrongVerbUsage(noun, current, typed, rest));
        throw new WrongVerb(1);
      }
      rest = rest.slice(1);
      typed.push(word);
      current = next;
    }
    const verb = await current.run();
    await verb(context, rest, options);
  } catch (failure) {
    if (!(failure instanceof CommandLineError)) throw failure;
    if (failure.text !== null) context.writeError(`Error: ${failure.text}\n`);
    if (failure.hint !== null) context.writeError(`Hint: ${failure.hint}\n`);
    if (failure.text === null || failure.both) {
      const { showUsage } = await import("./usage.ts");
      context.writeError(showUsage(noun, [...typed, ...failure.place], rest));
    }
    throw new Exit(1);
  }
}

function ownRoute(branch: Route, word: string): Route | undefined {
  const words = branch.words ?? {};
  return Object.hasOwn(words, word) ? words[word] : undefined;
}
