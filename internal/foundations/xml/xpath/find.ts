import { Element } from "../tree.ts";
import { type Context, evaluate, XPathTypeError, type XValue } from "./evaluate.ts";
import { XPathSyntaxError } from "./lexer.ts";
import { Attribute, Document } from "./nodes.ts";
import { parseXPath } from "./parser.ts";

interface XPathOptions {
  /** Without the budget of steps: only to come to the same end as a node that has none. */
  unbounded?: boolean;
}

/**
 * Elements that an XPath 1.0 expression selects in the document of `root`, in document order; an
 * attribute stands for its element. Null when the expression cannot be read or selects no nodes
 * by its nature (a number, a string, a truth value). Throws `XPathLimitError` when it is too much work:
 * that must never pass for "no match", or a denying ACL would deny nothing.
 */
export function findXPath(
  root: Element,
  expression: string,
  options: XPathOptions = {},
): Element[] | null {
  const value = evaluateXPath(root, expression, options);
  if (!Array.isArray(value)) return null;
  const found = new Set<Element>();
  for (const node of value) {
    if (node instanceof Element) found.add(node);
    else if (node instanceof Attribute) found.add(node.parent);
    else if (node instanceof Document) found.add(node.root);
  }
  return [...found];
}

/** The attributes among what an expression selects, in document order. */
export function findAttributes(
  root: Element,
  expression: string,
): { parent: Element; name: string }[] {
  if (!mayEndInAttribute(expression)) return [];
  const value = evaluateXPath(root, expression);
  return Array.isArray(value) ? value.filter((node) => node instanceof Attribute) : [];
}

/** False if attributes occur only as the first step of a test, as in `//node[@id='1']`. */
export function mayEndInAttribute(expression: string): boolean {
  return /(^|[/|(])\s*(@|attribute\s*::)/.test(expression);
}

/** Value of an XPath 1.0 expression with the document as its context; null when it cannot be read. */
export function evaluateXPath(
  root: Element,
  expression: string,
  options: XPathOptions = {},
): XValue | null {
  try {
    const document = new Document(root);
    if (options.unbounded === true) document.budget.lift();
    const context: Context = { document, node: document, position: 1, size: 1 };
    return evaluate(parseXPath(expression), context);
  } catch (error) {
    if (error instanceof XPathSyntaxError || error instanceof XPathTypeError) return null;
    throw error;
  }
}
