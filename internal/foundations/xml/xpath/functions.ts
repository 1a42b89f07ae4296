import { Element } from "../tree.ts";
import { toBoolean, toNumber, toScalar, toText } from "./convert.ts";
import type { Context, XValue } from "./evaluate.ts";
import { XPathSyntaxError } from "./lexer.ts";
import { nodeName, type XNode } from "./nodes.ts";
import type { Expr } from "./parser.ts";

type Args = XValue[];
type Implementation = (args: Args, context: Context) => XValue;

/** Fewest and most arguments, and what to do with them. */
const FUNCTIONS: Record<string, [number, number, Implementation]> = {
  last: [0, 0, (_, c) => c.size],
  position: [0, 0, (_, c) => c.position],
  count: [1, 1, ([a]) => nodes(a).length],
  id: [1, 1, ([a], c) => byIds(a!, c)],
  name: [0, 1, ([a], c) => nameOf(a, c)],
  "local-name": [0, 1, ([a], c) => nameOf(a, c).replace(/^.*:/, "")],
  "namespace-uri": [0, 1, () => ""],
  string: [0, 1, ([a], c) => textOf(a, c)],
  concat: [2, Number.POSITIVE_INFINITY, (args, c) => args.map((a) => textOf(a, c)).join("")],
  "starts-with": [2, 2, ([a, b], c) => textOf(a, c).startsWith(textOf(b, c))],
  contains: [2, 2, ([a, b], c) => textOf(a, c).includes(textOf(b, c))],
  "substring-before": [2, 2, ([a, b], c) => before(textOf(a, c), textOf(b, c))],
  "substring-after": [2, 2, ([a, b], c) => after(textOf(a, c), textOf(b, c))],
  substring: [2, 3, substring],
  "string-length": [0, 1, ([a], c) => [...textOf(a, c)].length],
  "normalize-space": [0, 1, ([a], c) => textOf(a, c).trim().replace(/\s+/g, " ")],
  translate: [3, 3, ([a, from, to], c) => translate(textOf(a, c), textOf(from, c), textOf(to, c))],
  boolean: [1, 1, ([a]) => toBoolean(a!)],
  not: [1, 1, ([a]) => !toBoolean(a!)],
  true: [0, 0, () => true],
  false: [0, 0, () => false],
  lang: [1, 1, () => false],
  number: [0, 1, ([a], c) => numberOf(a, c)],
  sum: [1, 1, ([a], c) => nodes(a).reduce((sum, node) => sum + numberOf([node], c), 0)],
  floor: [1, 1, ([a], c) => Math.floor(numberOf(a, c))],
  ceiling: [1, 1, ([a], c) => Math.ceil(numberOf(a, c))],
  round: [1, 1, ([a], c) => Math.round(numberOf(a, c))],
};

/** Calls one of the functions of XPath 1.0 (section 4). */
export function callFunction(
  name: string,
  args: Expr[],
  context: Context,
  evaluate: (expr: Expr, context: Context) => XValue,
): XValue {
  if (!Object.hasOwn(FUNCTIONS, name)) throw new XPathSyntaxError(`no function '${name}'`);
  const [least, most, implementation] = FUNCTIONS[name]!;
  if (args.length < least || args.length > most) {
    throw new XPathSyntaxError(`wrong number of arguments for '${name}'`);
  }
  const values = args.map((arg) => evaluate(arg, context));
  return implementation(values, context);
}

/** An argument as a text; without one, the context node's. */
function textOf(value: XValue | undefined, { node, document }: Context): string {
  const text = toText(toScalar(value ?? [node], document.budget));
  document.budget.spendOnText(text);
  return text;
}

function numberOf(value: XValue | undefined, { node, document }: Context): number {
  return toNumber(toScalar(value ?? [node], document.budget));
}

function nodes(value: XValue | undefined): XNode[] {
  if (!Array.isArray(value)) throw new XPathSyntaxError("a node-set is needed");
  return value;
}

function nameOf(value: XValue | undefined, context: Context): string {
  const node = value === undefined ? context.node : nodes(value)[0];
  return node === undefined ? "" : nodeName(node);
}

/** Elements whose `id` is one of the words. */
function byIds(value: XValue, context: Context): XNode[] {
  const texts = Array.isArray(value)
    ? value.map((node) => textOf([node], context))
    : [toText(value)];
  const wanted = new Set(texts.flatMap((text) => text.split(/\s+/)));
  const found: Element[] = [];
  for (const element of context.document.root.walk()) {
    context.document.budget.spend(4);
    if (wanted.has(element.get("id") ?? "")) found.push(element);
  }
  return found.filter((element) => element instanceof Element && element.id !== "");
}

function before(text: string, mark: string): string {
  const at = text.indexOf(mark);
  return at < 0 ? "" : text.slice(0, at);
}

function after(text: string, mark: string): string {
  const at = text.indexOf(mark);
  return at < 0 ? "" : text.slice(at + mark.length);
}

/** Characters are counted from 1, and the bounds are rounded numbers that may lie outside. */
function substring([text, start, length]: Args, context: Context): string {
  const from = Math.round(numberOf(start, context));
  const to =
    length === undefined ? Number.POSITIVE_INFINITY : from + Math.round(numberOf(length, context));
  return [...textOf(text, context)].filter((_, i) => i + 1 >= from && i + 1 < to).join("");
}

function translate(text: string, from: string, to: string): string {
  const target = [...to];
  // Reversed, because the first mention of a character counts.
  const table = new Map([...from].map((each, at) => [each, target[at] ?? ""] as const).reverse());
  return [...text].map((character) => table.get(character) ?? character).join("");
}
