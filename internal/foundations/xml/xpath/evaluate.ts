import { Element } from "../tree.ts";
import { compare, toBoolean, toNumber, toScalar, toText } from "./convert.ts";
import { callFunction } from "./functions.ts";
import { Attribute, type Document, select, type XNode } from "./nodes.ts";
import type { Expr, Step } from "./parser.ts";

/** What an expression evaluates to. */
export type XValue = XNode[] | string | number | boolean;

/** Where an expression is evaluated. */
export interface Context {
  document: Document;
  node: XNode;
  /** From 1. */
  position: number;
  size: number;
}

export function evaluate(expr: Expr, context: Context): XValue {
  const { budget } = context.document;
  budget.spend(1);
  switch (expr.kind) {
    case "literal":
      budget.spendOnText(expr.value);
      return expr.value;
    case "number":
      return expr.value;
    case "negate":
      return -toNumber(toScalar(evaluate(expr.operand, context), budget));
    case "call":
      return callFunction(expr.name, expr.args, context, evaluate);
    case "binary":
      return binary(expr.operator, expr.left, expr.right, context);
    case "filter": {
      const nodes = nodeSet(evaluate(expr.primary, context));
      return applyPredicates(inDocumentOrder(nodes, context.document), expr.predicates, context);
    }
    case "path":
      if (expr.start === "root") return absolutePath(expr, context);
      return path(expr.start, expr.steps, context);
  }
}

function binary(operator: string, left: Expr, right: Expr, context: Context): XValue {
  if (operator === "or" || operator === "and") {
    const first = toBoolean(evaluate(left, context));
    if (first === (operator === "or")) return first;
    return toBoolean(evaluate(right, context));
  }
  const a = evaluate(left, context);
  const b = evaluate(right, context);
  const { budget } = context.document;
  const number = (value: XValue): number => toNumber(toScalar(value, budget));
  switch (operator) {
    case "|":
      return inDocumentOrder([...new Set([...nodeSet(a), ...nodeSet(b)])], context.document);
    case "+":
      return number(a) + number(b);
    case "-":
      return number(a) - number(b);
    case "*":
      return number(a) * number(b);
    case "div":
      return number(a) / number(b);
    case "mod":
      return number(a) % number(b);
    default:
      return compare(operator, a, b, budget);
  }
}

/** A value used where only nodes will do. */
export class XPathTypeError extends Error {
  override name = "XPathTypeError";
}

function nodeSet(value: XValue): XNode[] {
  if (!Array.isArray(value)) throw new XPathTypeError(`'${toText(value)}' is not a node-set`);
  return value;
}

/** Walked once however often a predicate asks; each gets a copy, as node-sets are sorted in place. */
function absolutePath(expr: Expr & { kind: "path" }, context: Context): XNode[] {
  const { selected, budget } = context.document;
  const nodes = selected.get(expr) ?? path("root", expr.steps, context);
  selected.set(expr, nodes);
  budget.spend(nodes.length);
  return nodes.slice();
}

function path(start: Expr | "root" | "context", steps: Step[], context: Context): XNode[] {
  let nodes: XNode[];
  if (start === "root") nodes = [context.document];
  else if (start === "context") nodes = [context.node];
  else nodes = nodeSet(evaluate(start, context));
  for (const step of joinDescendants(steps)) nodes = walkStep(nodes, step, context);
  return nodes;
}

const joined = new WeakMap<Step[], Step[]>();

/** `//x` as one step below instead of all nodes and then their children, where that is the same. */
function joinDescendants(steps: Step[]): Step[] {
  if (steps.length < 2) return steps;
  const known = joined.get(steps);
  if (known !== undefined) return known;
  const out: Step[] = [];
  joined.set(steps, out);
  for (const step of steps) {
    const before = out.at(-1);
    const shorthand =
      before?.axis === "descendant-or-self" &&
      before.predicates.length === 0 &&
      before.test.kind === "type" &&
      before.test.type === "node";
    if (shorthand && step.axis === "child" && !step.predicates.some(positional)) {
      out[out.length - 1] = { ...step, axis: "descendant" };
    } else out.push(step);
  }
  return out;
}

/** Whether a predicate may depend on the place of a node among its siblings. */
function positional(predicate: Expr): boolean {
  switch (predicate.kind) {
    case "path":
    case "literal":
      return false;
    case "binary":
      if (predicate.operator === "and" || predicate.operator === "or") {
        return callsPosition(predicate.left) || callsPosition(predicate.right);
      }
      return "+-*divmod".includes(predicate.operator) || callsPosition(predicate);
    case "call":
      return (
        !["not", "contains", "starts-with", "boolean"].includes(predicate.name) ||
        callsPosition(predicate)
      );
    default:
      return true;
  }
}

function callsPosition(expr: Expr): boolean {
  switch (expr.kind) {
    case "call":
      return expr.name === "position" || expr.name === "last" || expr.args.some(callsPosition);
    case "binary":
      return callsPosition(expr.left) || callsPosition(expr.right);
    case "negate":
      return callsPosition(expr.operand);
    case "filter":
      return callsPosition(expr.primary);
    case "path":
      return typeof expr.start !== "string" && callsPosition(expr.start);
    default:
      return false;
  }
}

const REVERSE = new Set(["ancestor", "ancestor-or-self", "preceding", "preceding-sibling"]);

function walkStep(nodes: XNode[], step: Step, context: Context): XNode[] {
  context.document.budget.spend(1 + nodes.length);
  if (nodes.length === 1) {
    const found = selectAll(nodes[0]!, step, context);
    return REVERSE.has(step.axis) ? found.reverse() : found;
  }
  const all = new Set<XNode>();
  for (const node of nodes) for (const found of selectAll(node, step, context)) all.add(found);
  const simple = step.axis === "attribute" || step.axis === "self";
  return simple ? [...all] : inDocumentOrder([...all], context.document);
}

function selectAll(node: XNode, step: Step, context: Context): XNode[] {
  const found = select(step.axis, step.test, node, context.document);
  return step.predicates.length === 0 ? found : applyPredicates(found, step.predicates, context);
}

function applyPredicates(nodes: XNode[], predicates: Expr[], context: Context): XNode[] {
  let left = nodes;
  for (const predicate of predicates) {
    const size = left.length;
    if (size === 0) break;
    left = left.filter((node, index) => {
      const inner = { document: context.document, node, position: index + 1, size };
      const value = evaluate(predicate, inner);
      return typeof value === "number" ? value === index + 1 : toBoolean(value);
    });
  }
  return left;
}

/** Sorting a node into its place takes about this many steps. */
const SORT_STEPS = 8;

function inDocumentOrder(nodes: XNode[], document: Document): XNode[] {
  if (nodes.length < 2) return nodes;
  document.budget.spend(nodes.length * SORT_STEPS);
  document.order ??= numbered(document);
  const { order } = document;
  const rank = (node: XNode): number => {
    if (!(node instanceof Attribute)) return order.get(node) ?? 0;
    return (order.get(node.parent) ?? 0) + 1 + node.parent.attributes.indexOf(node.name) / 2;
  };
  return nodes.sort((a, b) => rank(a) - rank(b));
}

function numbered(document: Document): Map<XNode, number> {
  const order = new Map<XNode, number>();
  let next = 0;
  const number = (element: Element): void => {
    order.set(element, next++);
    // Attributes come after their element and before its children.
    next += element.attributes.length;
    for (const child of element.children) {
      if (child instanceof Element) number(child);
      else order.set(child, next++);
    }
  };
  order.set(document, next++);
  number(document.root);
  return order;
}
