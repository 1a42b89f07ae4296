import { withHyphens } from "../../../foundations/base/mod.ts";
import { expectsValue, type ParsedLine, parseLine } from "../frame/getopt.ts";
import { LONG_OPTIONS, SHORT_OPTIONS } from "../frame/option-names.ts";

/** Options of `cluster setup` in pcs 0.9 that became words after `totem`. */
export const TOTEM_OPTIONS = [
  "token",
  "token_coefficient",
  "join",
  "consensus",
  "miss_count_const",
  "fail_recv_const",
];

/** Options of `cluster setup` in pcs 0.9 that became words after `quorum`. */
export const QUORUM_OPTIONS = [
  "wait_for_all",
  "auto_tie_breaker",
  "last_man_standing",
  "last_man_standing_window",
];

/**
 * Options that today's pcs does not have. They count only when written in full, so that every
 * abbreviation of today's options stays unique.
 */
const FLAGS = ["-V", "--async", "--broadcast0", "--clone", "--ipv6", "--master", "--remote"];
const WITH_VALUE = [
  "addr0",
  "addr1",
  "mcast0",
  "mcastport0",
  "ttl0",
  "cloneopt",
  "device",
  "watchdog",
  "encryption",
  "netmtu",
  "rrpmode",
  "transport",
  ...TOTEM_OPTIONS.filter((name) => name !== "token"),
  ...QUORUM_OPTIONS,
].map((name) => `--${name}`);

export function isOlderOption(name: string): boolean {
  return FLAGS.includes(name) || WITH_VALUE.includes(name);
}

function isKnownOption(name: string): boolean {
  if (isOlderOption(name)) return true;
  if (/^-[a-z]$/.test(name)) return SHORT_OPTIONS.includes(name[1]!);
  return LONG_OPTIONS.some((known) => `--${known.replace("=", "")}` === name);
}

/** A command line whose options may be those of any release. */
export interface MixedLine extends ParsedLine {
  /** How many words stood before an older option: what followed `--clone` belonged to the clone. */
  wordsBefore: ReadonlyMap<string, number>;
  /** Options that were typed with a dash in place of their hyphens. */
  typeset: string[];
}

/** Takes a command line apart like `parseLine`, and also accepts older and typeset options. */
export function parseMixedLine(argv: readonly string[]): MixedLine {
  const current: string[] = [];
  const older: [string, string][] = [];
  const wordsBefore = new Map<string, number>();
  const typeset: string[] = [];
  const rest = [...argv];
  while (rest.length > 0 && rest[0] !== "--") {
    let word = rest.shift()!;
    const repaired = withHyphens(word);
    if (repaired !== null && isKnownOption(repaired.split("=")[0]!)) {
      typeset.push(word.split("=")[0]!);
      word = repaired;
    }
    const [name = "", ...value] = word.split("=");
    const hasValue = WITH_VALUE.includes(name) && (value.length > 0 || rest.length > 0);
    if (hasValue || FLAGS.includes(word)) {
      wordsBefore.set(name, parseLine(current).words.length);
      older.push([name, hasValue && value.length === 0 ? rest.shift()! : value.join("=")]);
    } else current.push(word, ...rest.splice(0, expectsValue(word) ? 1 : 0));
  }
  const line = parseLine([...current, ...rest]);
  return { ...line, options: [...line.options, ...older], wordsBefore, typeset };
}

/** The options of a command while it is rewritten. */
export class OptionList {
  entries: [name: string, value: string][];
  readonly wordsBefore: ReadonlyMap<string, number>;

  constructor(line: MixedLine) {
    this.entries = [...line.options];
    this.wordsBefore = line.wordsBefore;
  }

  has(name: string): boolean {
    return this.entries.some(([given]) => given === name);
  }

  /** Removes an option, and returns its values in the order given. */
  takeAll(name: string): string[] {
    const values = this.entries.filter(([given]) => given === name).map(([, value]) => value);
    this.entries = this.entries.filter(([given]) => given !== name);
    return values;
  }

  /** Removes an option, and returns its last value; null when it was not given. */
  take(name: string): string | null {
    return this.takeAll(name).at(-1) ?? null;
  }

  /** Removes a flag, and says whether it was given. */
  takeFlag(name: string): boolean {
    return this.take(name) !== null;
  }

  /** Removes the options `--NAME VALUE`, and returns them as words `NAME=VALUE`. */
  takeAsPairs(...names: string[]): string[] {
    return names.flatMap((name) => this.takeAll(`--${name}`).map((value) => `${name}=${value}`));
  }

  add(name: string, value = ""): void {
    if (!this.has(name)) this.entries.push([name, value]);
  }

  rename(older: string, today: string): void {
    if (this.takeFlag(older)) this.add(today);
  }
}
