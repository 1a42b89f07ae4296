/** The runtime's JSON parser does not say where a text is wrong. This finds the place, for messages. */

const SPACE = /[ \t\r\n]*/y;
const STRING = String.raw`"(?:[ !#-[\]-\uffff]|\\["\\/bfnrt]|\\u[0-9a-fA-F]{4})*"`;
const NUMBER = String.raw`-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?`;
const KEY = new RegExp(STRING, "y");
const SCALAR = new RegExp(`${STRING}|${NUMBER}|true|false|null`, "y");

/** `expected a value at line 3, column 7`; null for valid JSON. */
export function jsonFault(text: string): string | null {
  const reader = new Reader(text);
  const expected = reader.firstMissing();
  if (expected === null) return null;
  const before = text.slice(0, reader.at);
  const column = reader.at - before.lastIndexOf("\n");
  return `expected ${expected} at line ${before.split("\n").length}, column ${column}`;
}

class Reader {
  at = 0;
  readonly #text: string;

  constructor(text: string) {
    this.#text = text;
  }

  /** What should stand where the reading ends. Not recursive: the text may be nested to any depth. */
  firstMissing(): string | null {
    const closers: string[] = [];
    for (;;) {
      if (closers.at(-1) === "}") {
        if (!this.#take(KEY)) return "a name in double quotes";
        if (!this.#take(":")) return "':'";
      }
      const closer = this.#take("{") ? "}" : this.#take("[") ? "]" : null;
      if (closer === null && !this.#take(SCALAR)) return "a value";
      if (closer !== null && !this.#take(closer)) {
        closers.push(closer);
        continue;
      }
      while (closers.length > 0 && this.#take(closers.at(-1)!)) closers.pop();
      if (closers.length === 0) return this.#take(/$/y) ? null : "the end of the text";
      if (!this.#take(",")) return `',' or '${closers.at(-1)}'`;
    }
  }

  /** Passes over white space, and then over `token` if it stands there. */
  #take(token: string | RegExp): boolean {
    this.#match(SPACE);
    if (typeof token !== "string") return this.#match(token);
    const found = this.#text.startsWith(token, this.at);
    if (found) this.at += token.length;
    return found;
  }

  #match(pattern: RegExp): boolean {
    pattern.lastIndex = this.at;
    const found = pattern.test(this.#text);
    if (found) this.at = pattern.lastIndex;
    return found;
  }
}
