import type { Element } from "../../internal/foundations/xml/mod.ts";
import { SeededRandom } from "../simulator/world/random.ts";

/** One case. True: the input was taken; false: it was refused. To throw is the fault. */
export type Target = (change: Mutator) => boolean | Promise<boolean>;

const EDGES = [0, 1, 2, 0x7f, 0x80, 0xff, 385, 0x7fff, 0xffff, 2 ** 31 - 1, 2 ** 31, 2 ** 32 - 1];
const NUMBERS = [...EDGES.map(String), "-1", "1e9", "0.5", "9007199254740993", "9".repeat(400)];
const WORDS = [
  "",
  " ",
  "\n",
  "\0",
  "\x1b",
  "é",
  "\u{1f600}",
  "\ud800",
  "%",
  "&#0;",
  "&#x110000;",
  "__proto__",
  "constructor",
  "toString",
  "INFINITY",
  "NaN",
  ..."\"'\\<>&()[]{}*|:/-",
];
const VALUES: unknown[] = [null, true, -1, 0.5, 2 ** 63, "", "constructor", [], [null], {}, [[]]];
/** Long enough for quadratic work and deep recursion to show. */
const LONGEST_REPEAT = 100_000;

/** Makes small changes to valid input, all from one seed. */
export class Mutator extends SeededRandom {
  /** Told what was made, before a parser sees it. */
  watch: (input: unknown) => void = () => {};

  bytes(valid: Uint8Array): Buffer {
    return this.#few<Buffer>(Buffer.from(valid), (bytes) => this.#bytes(bytes));
  }

  text(valid: string): string {
    return this.#few(valid, (text) => this.#text(text));
  }

  json(valid: unknown): unknown {
    return this.#few(valid, (value) => this.#json(value));
  }

  /** Stays a tree, so that it gets past the XML parser to whatever reads the values. */
  tree(valid: Element): Element {
    const root = valid.clone();
    const all = [...root.walk()];
    for (let left = this.between(1, 3); left > 0; left--) {
      const element = this.pick(all);
      const name = this.pick(element.attributeNames());
      if (name !== undefined && this.chance(0.85)) element.set(name, this.text(element.get(name)!));
      else if (this.chance(0.5)) element.append(this.pick(all).clone());
      else element.remove();
    }
    return root;
  }

  /** As a stream may deliver them. */
  *pieces(bytes: Buffer): Generator<Buffer> {
    for (let at = 0; at < bytes.length; ) {
      const length = this.between(1, bytes.length);
      yield bytes.subarray(at, at + length);
      at += length;
    }
  }

  #few<T>(valid: T, step: (input: T) => T): T {
    let input = step(valid);
    while (this.chance(0.4)) input = step(input);
    this.watch(input);
    return input;
  }

  #bytes(bytes: Buffer): Buffer {
    const place = (): number => this.between(0, Math.max(0, bytes.length - 1));
    const at = place();
    if (this.chance(0.1)) return bytes.subarray(0, at);
    if (this.chance(0.1)) return Buffer.concat([bytes.subarray(0, at), bytes.subarray(place())]);
    const field = Buffer.alloc(4);
    const flipped = (bytes[at] ?? 0) ^ (1 << this.between(0, 7));
    field.writeUInt32LE(this.pick([flipped, this.pick(EDGES), this.uint32()]));
    field.copy(bytes, at, 0, this.pick([1, 1, 2, 4]));
    return bytes;
  }

  #text(text: string): string {
    const tokens: string[] = text.match(/\d+|[A-Za-z_]+|./gs) ?? [""];
    const at = this.between(0, tokens.length - 1);
    const run = tokens.slice(at, at + this.between(1, 8)).join("");
    const changes = [
      () => "",
      () => this.pick(tokens),
      () => this.pick(/^\d/.test(run) ? NUMBERS : WORDS),
      () => this.pick(this.pick([NUMBERS, WORDS])) + tokens[at],
      () => run.repeat(this.chance(0.1) ? LONGEST_REPEAT / (run.length || 1) : 1) + tokens[at],
    ];
    tokens[at] = this.pick(changes)();
    return tokens.join("");
  }

  #json(value: unknown): unknown {
    if (typeof value === "string" && this.chance(0.7)) return this.#text(value);
    const entries = typeof value === "object" && value !== null ? Object.entries(value) : [];
    if (entries.length === 0 || this.chance(0.1)) return this.pick(VALUES);
    const entry = this.pick(entries);
    if (this.chance(0.2)) entry[0] = this.pick(WORDS);
    else entry[1] = this.#json(entry[1]);
    return Array.isArray(value) ? entries.map(([, each]) => each) : Object.fromEntries(entries);
  }
}

/** For parsers whose refusal is an exception that their callers catch. */
export function refusing(refusal: new () => Error, parse: () => boolean): boolean {
  try {
    return parse();
  } catch (error) {
    if (error instanceof refusal) return false;
    throw error;
  }
}
