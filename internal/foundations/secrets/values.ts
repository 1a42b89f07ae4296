import { isSecretSetting } from "./names.ts";
import { HIDDEN, lineWithoutSecrets } from "./text.ts";

/** Shorter values are not looked for elsewhere: they would be found in ordinary words. */
const SHORTEST_SOUGHT = 6;
/** Logs write control characters and colours out, and those then end in a letter or digit. */
const WORD_START = String.raw`(?<=^|\W|\\(?:[nr]|x\w\w|u\w{4}|x1b\[[\d;]{0,16}m))`;

/** Secrets that are known by their value. */
export class Sought {
  readonly #values = new Set<string>();
  #sought: RegExp | null = null;

  add(value: string): void {
    if (value.length < SHORTEST_SOUGHT || this.#values.has(value)) return;
    this.#values.add(value);
    this.#sought = null;
  }

  hide(text: string): string {
    if (this.#values.size === 0) return text;
    if (this.#sought === null) {
      const longestFirst = [...this.#values].sort((a, b) => b.length - a.length);
      this.#sought = new RegExp(
        `${WORD_START}(?:${longestFirst.map((value) => RegExp.escape(value)).join("|")})(?!\\w)`,
        "g",
      );
    }
    return text.replace(this.#sought, HIDDEN);
  }
}

/** What an agent has printed, without passwords. `marked`: the parameters that are secret whatever their name. */
export function outputWithoutSecrets(
  output: string,
  parameters: Iterable<readonly [string, string]>,
  marked: ReadonlySet<string>,
): string {
  if (output === "") return output;
  const sought = new Sought();
  for (const [name, value] of parameters) {
    // Of a command line or an address, only the password in it is secret.
    const rest = lineWithoutSecrets(value, (_, secret) => sought.add(secret));
    if (isSecretSetting(name, rest === value ? value : "-", marked))
      for (const line of value.split(/\r?\n/)) sought.add(line);
  }
  return sought.hide(output).replace(/.+/g, (line) => lineWithoutSecrets(line));
}
