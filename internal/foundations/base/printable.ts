/** What ends a line, commands a terminal or turns the direction of the text behind it. */
const UNPRINTABLE = /[\x00-\x08\x0a-\x1f\x7f-\x9f\u2028\u2029\u202a-\u202e\u2066-\u2069]/g;
const NAMED: Record<string, string> = { "\n": "\\n", "\r": "\\r" };

/**
 * Somebody else's text within one of our lines: control characters are written out (`\n`, `\x1b`),
 * so that it cannot pass for a line of ours. Cut after `longest` characters.
 */
export function printable(text: string, longest: number = text.length): string {
  const cut = text.length > longest ? `${text.slice(0, longest)}…` : text;
  return cut.replace(UNPRINTABLE, (character) => {
    const hex = character.charCodeAt(0).toString(16);
    return NAMED[character] ?? (hex.length > 2 ? `\\u${hex}` : `\\x${hex.padStart(2, "0")}`);
  });
}
