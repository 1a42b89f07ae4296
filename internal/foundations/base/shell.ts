/** Commands that muster prints for a person or a script to run. */

/** Quotes a word for a POSIX shell when it needs it. */
export function shellQuote(word: string): string {
  if (word !== "" && !/[^\w@%+=:,./-]/.test(word)) return word;
  return `'${word.replaceAll("'", `'"'"'`)}'`;
}

/** Several words, each quoted, with spaces between them. */
export function shellWords(words: readonly string[]): string {
  return words.map(shellQuote).join(" ");
}

/**
 * Builds a command from a template: ``shell`pcs resource clear ${id} ${node}` ``. The shell reads each
 * inserted value as it is, whatever characters it has. A list becomes one word for each item, and an
 * empty list also takes away the space before it.
 */
export function shell(
  texts: TemplateStringsArray,
  ...values: readonly (string | number | readonly string[])[]
): string {
  let command = texts[0]!;
  for (const [index, value] of values.entries()) {
    const words = typeof value === "object" ? value : [String(value)];
    if (words.length === 0) command = command.replace(/ $/, "");
    // Behind `=`, the `#` of a name such as #health-disk begins no comment.
    const isPlain = command.endsWith("=") && /^#[\w-]+$/.test(words.join(" "));
    command += (isPlain ? words[0] : shellWords(words)) + texts[index + 1]!;
  }
  return command;
}
