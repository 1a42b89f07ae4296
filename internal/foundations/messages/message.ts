/** A message is a code with values. It becomes a sentence only where somebody reads it. */
import { ENGLISH } from "./english.ts";

export type Code = keyof typeof ENGLISH;
export type Value = string | number | Message | readonly string[] | readonly Message[];

export interface Message {
  code: Code;
  values: Record<string, Value>;
}

type Places<Text> = Text extends `${string}{${infer Name}}${infer Rest}`
  ? Name | Places<Rest>
  : never;
type Values<C extends Code> = Record<Places<(typeof ENGLISH)[C]>, Value>;

/** The compiler demands each value that the English sentence has a place for. */
export function say<C extends Code>(
  code: C,
  ...[values]: keyof Values<C> extends never ? [] : [Values<C>]
): Message {
  return { code, values: values ?? {} };
}

export function english({ code, values }: Message): string {
  return ENGLISH[code].replace(/\{(\w+)\}/g, (_, name: string) =>
    valueText(values[name] ?? "", english, "; "),
  );
}

/** Names are joined with commas, and messages with `separator`. */
export function valueText(
  value: Value,
  render: (message: Message) => string,
  separator: string,
): string {
  if (typeof value !== "object") return String(value);
  if ("code" in value) return render(value);
  const items = value.map((item) => valueText(item, render, separator));
  return items.join(typeof value[0] === "string" ? ", " : separator);
}

/** `what: reason`, where the reason is quoted from elsewhere. Without a reason, just `what`. */
export function withReason(what: Message, reason: string): Message {
  return reason === "" ? what : say("because", { what, why: say("verbatim", { text: reason }) });
}

/** `a and b and c`. */
export function allOf(names: readonly string[]): Value {
  return names
    .slice(1)
    .reduce<Value>((first, second) => say("and", { first, second }), names[0] ?? "");
}

const MOST_NAMED = 5;

/** `a, b and c`; of a long list only the beginning. */
export function nameList(names: readonly string[]): Value {
  const count = names.length - MOST_NAMED;
  if (count > 1) return say("more-names", { names: names.slice(0, MOST_NAMED), count });
  return names.length < 2
    ? names
    : say("and", { first: names.slice(0, -1), second: names.at(-1)! });
}

/** `a; b`, with each clause once. Null without any. */
export function clauses(messages: readonly Message[]): Message | null {
  const items = [...new Map(messages.map((message) => [english(message), message])).values()];
  return items.length > 1 ? say("list", { items }) : (items[0] ?? null);
}

/** `a, b`, `a, and b`, or one sentence after the other. Null without any. */
export function joined(
  by: "comma" | "comma-and" | "sentences",
  messages: readonly Message[],
): Message | null {
  if (messages.length < 2) return messages[0] ?? null;
  // In halves, so that a long list does not nest deeply.
  const half = messages.length >> 1;
  const [first, second] = [messages.slice(0, half), messages.slice(half)];
  return say(by, { first: joined(by, first)!, second: joined(by, second)! });
}

/** Whether a message with one of these codes is part of it, at any depth. */
export function hasCode(value: Value, codes: readonly Code[]): boolean {
  if (typeof value !== "object") return false;
  if ("code" in value && codes.includes(value.code)) return true;
  return ("code" in value ? Object.values(value.values) : value).some((each) =>
    hasCode(each, codes),
  );
}

/** The message for the page: each part that has the value `plainly` gives way to that. */
export function inPlainWords(message: Message): Message {
  return JSON.parse(JSON.stringify(message), (_, value) => value?.values?.plainly ?? value);
}

/** Whether this release can put it into words. A stored message may stem from a later one. */
export function isKnown(value: unknown): value is Message {
  const isValue = (each: unknown): boolean =>
    Array.isArray(each) ? each.every(isValue) : typeof each !== "object" || isKnown(each);
  const { code = "", values } = (value ?? {}) as Partial<Message>;
  return (
    Object.hasOwn(ENGLISH, code) && values instanceof Object && Object.values(values).every(isValue)
  );
}

/** A sentence that has no code yet becomes a message with the code `english`. */
export function asMessage(said: string | Message): Message {
  return typeof said === "string"
    ? say(said === "" ? "verbatim" : "english", { text: said })
    : said;
}

/** The first items, and how many more there are. */
export function someOf(items: readonly Message[], most: number): Message[] {
  const count = items.length - most;
  return count > 0 ? [...items.slice(0, most), say("more", { count })] : [...items];
}

/** Equal for messages that say the same. */
export function messageKey(message: Message): string {
  return JSON.stringify(message);
}

export function distinct(messages: readonly Message[]): Message[] {
  return [...new Map(messages.map((message) => [messageKey(message), message])).values()];
}

/** Whether one of these nodes or resources is among the values, at any depth. */
export function mentions(value: Value, names: readonly string[]): boolean {
  if (typeof value !== "object") return names.includes(String(value));
  return ("code" in value ? Object.values(value.values) : value).some((each) =>
    mentions(each, names),
  );
}

/** The fields of events and messages that quote an agent or a user, and so may hold a secret. */
const FREE_TEXT = new Set(["reason", "text", "edits", "from", "to"]);

/** A copy of events or messages in which all free text has gone through `change`. */
export function withFreeText<T>(data: T, change: (text: string) => string): T {
  return JSON.parse(JSON.stringify(data), (name, value: unknown) =>
    typeof value === "string" && FREE_TEXT.has(name) ? change(value) : value,
  );
}
