/** The types of options: how each is described, and how its values are read. */
import { clampScore, parseBoolean, parseScore } from "../../base/mod.ts";
import { parseIntervalMs, parseTimeMs } from "../interval.ts";

/** One option of the cluster, of resources or of fence devices, as `--list-options` tells it. */
export interface KnownOption {
  name: string;
  type: string;
  default?: string;
  /** Values of a `select`. */
  values?: readonly string[];
  advanced?: boolean;
  /** Set by the cluster itself. */
  generated?: boolean;
  deprecated?: boolean;
  short: string;
  /** More than the short text says, where there is more to say. */
  long?: string;
}

export interface OptionType<Value> extends Pick<KnownOption, "type" | "default" | "values"> {
  /** Null for a text that is no value of this type. */
  read(text: string): Value | null;
}

function typeOf<Value>(type: string, read: OptionType<Value>["read"]) {
  return (fallback: string): OptionType<Value> => ({ type, default: fallback, read });
}

/** What follows the digits does not count, but no number may be over 64 bits. */
function readInteger(text: string): number | null {
  const digits = /^\s*([+-]?\d+)/.exec(text)?.[1];
  if (digits === undefined) return parseScore(text);
  return BigInt.asIntN(64, BigInt(digits)) === BigInt(digits) ? Number(digits) : null;
}

function readScore(text: string): number | null {
  const value = readInteger(text);
  return value === null ? null : clampScore(value);
}

const boolean = typeOf("boolean", parseBoolean);

/** The same type without zero and what is below. */
export function positive(type: OptionType<number>): OptionType<number> {
  return { ...type, read: (text) => ((type.read(text) ?? 0) > 0 ? type.read(text) : null) };
}

export const OptionTypes = {
  yes: boolean("true"),
  no: boolean("false"),
  text: { type: "string", read: (text: string): string => text },
  integer: typeOf("integer", readInteger),
  score: typeOf("score", readScore),
  percentage: typeOf("percentage", (text) =>
    /^\s*\+?[\d.]+%/.test(text) ? readInteger(text) : null,
  ),
  /** In milliseconds. */
  duration: typeOf("duration", parseIntervalMs),
  /** In milliseconds; -1 for any negative time. */
  timeout: typeOf("timeout", (text) => (/^\s*-\s*\d/.test(text) ? -1 : parseTimeMs(text))),
  /** The first is the default. */
  select: <const Word extends string>(...values: [Word, ...Word[]]): OptionType<Word> => ({
    type: "select",
    default: values[0],
    values,
    read: (text) => values.find((word) => word === text.toLowerCase()) ?? null,
  }),
};
