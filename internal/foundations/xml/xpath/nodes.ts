import { Comment, Element, type Node, Text } from "../tree.ts";
import { Budget } from "./budget.ts";
import type { Axis, Expr, NodeTest } from "./parser.ts";

/** An attribute seen as a node: XPath selects those too. */
export class Attribute {
  readonly parent: Element;
  readonly name: string;
  readonly value: string;
  constructor(parent: Element, name: string, value: string) {
    this.parent = parent;
    this.name = name;
    this.value = value;
  }
}

/** The node above the root element; it also holds what lasts for one evaluation. */
export class Document {
  readonly root: Element;
  readonly budget: Budget;
  /** What absolute paths select, which is the same wherever they stand. */
  readonly selected = new Map<Expr, XNode[]>();
  /** Places in document order, once they are needed. */
  order: Map<XNode, number> | null = null;
  constructor(root: Element) {
    this.root = root;
    this.budget = new Budget(root);
  }
}

export type XNode = Document | Element | Text | Comment | Attribute;

export function parentOf(node: XNode, document: Document): XNode | null {
  if (node instanceof Document) return null;
  return node === document.root ? document : node.parent;
}

function childrenOf(node: XNode): readonly Node[] {
  if (node instanceof Document) return [node.root];
  return node instanceof Element ? node.children : [];
}

export function stringValue(node: XNode, budget: Budget): string {
  below(node, () => budget.spend(1));
  const holder = node instanceof Document ? node.root : node;
  const text = holder instanceof Attribute ? holder.value : holder.text;
  budget.spendOnText(text);
  return text;
}

export function nodeName(node: XNode): string {
  return node instanceof Element || node instanceof Attribute ? node.name : "";
}

/** Nodes of an axis that pass the test, nearest first (so reverse axes count backward). */
export function select(axis: Axis, test: NodeTest, from: XNode, document: Document): XNode[] {
  const out: XNode[] = [];
  const keep = (node: XNode): void => {
    document.budget.spend(1);
    if (passes(test, node, axis)) out.push(node);
  };
  switch (axis) {
    case "self":
      keep(from);
      break;
    case "child":
      for (const child of childrenOf(from)) keep(child);
      break;
    case "parent": {
      const parent = parentOf(from, document);
      if (parent !== null) keep(parent);
      break;
    }
    case "attribute":
      if (from instanceof Element) attributesOf(from, test, keep);
      break;
    case "descendant-or-self":
      keep(from);
      below(from, keep);
      break;
    case "descendant":
      if (test.kind === "name") document.budget.spend(namedBelow(childrenOf(from), test.name, out));
      else below(from, keep);
      break;
    case "ancestor-or-self":
      keep(from);
      above(from, document, keep);
      break;
    case "ancestor":
      above(from, document, keep);
      break;
    case "following-sibling":
      for (const node of siblings(from, document, 1)) keep(node);
      break;
    case "preceding-sibling":
      for (const node of siblings(from, document, -1)) keep(node);
      break;
    case "following":
    case "preceding":
      beside(axis, from, document, keep);
      break;
    case "namespace":
      break;
  }
  return out;
}

function passes(test: NodeTest, node: XNode, axis: Axis): boolean {
  const principal = axis === "attribute" ? node instanceof Attribute : node instanceof Element;
  switch (test.kind) {
    case "any":
      return principal;
    case "name":
      return principal && nodeName(node) === test.name;
    case "prefix":
      return principal && nodeName(node).startsWith(test.prefix);
    case "type":
      if (test.type === "node") return true;
      if (test.type === "text") return node instanceof Text;
      return test.type === "comment" && node instanceof Comment;
  }
}

function attributesOf(element: Element, test: NodeTest, keep: (node: XNode) => void): void {
  if (test.kind === "name") {
    const value = element.get(test.name);
    if (value !== null) keep(new Attribute(element, test.name, value));
    return;
  }
  for (const [name, value] of element.entries()) keep(new Attribute(element, name, value));
}

function below(node: XNode, keep: (node: XNode) => void): void {
  for (const child of childrenOf(node)) {
    keep(child);
    if (child instanceof Element) below(child, keep);
  }
}

/** `//name`, with which most searches begin. Returns how many nodes it has looked at. */
function namedBelow(nodes: readonly Node[], name: string, out: XNode[]): number {
  let seen = nodes.length;
  for (let at = 0; at < nodes.length; at++) {
    const node = nodes[at];
    if (!(node instanceof Element)) continue;
    if (node.name === name) out.push(node);
    if (node.children.length > 0) seen += namedBelow(node.children, name, out);
  }
  return seen;
}

function above(node: XNode, document: Document, keep: (node: XNode) => void): void {
  for (let up = parentOf(node, document); up !== null; up = parentOf(up, document)) keep(up);
}

function siblings(node: XNode, document: Document, direction: 1 | -1): XNode[] {
  const parent = parentOf(node, document);
  if (parent === null || node instanceof Attribute) return [];
  const all = childrenOf(parent);
  const at = all.indexOf(node as Node);
  document.budget.spend(1 + (at >> 4));
  return direction === 1 ? all.slice(at + 1) : all.slice(0, at).reverse();
}

function beside(
  axis: "following" | "preceding",
  from: XNode,
  document: Document,
  keep: (node: XNode) => void,
): void {
  const start = from instanceof Attribute ? from.parent : from;
  for (let node: XNode | null = start; node !== null; node = parentOf(node, document)) {
    for (const sibling of siblings(node, document, axis === "following" ? 1 : -1)) {
      const subtree: XNode[] = [sibling];
      below(sibling, (each) => subtree.push(each));
      if (axis === "preceding") subtree.reverse();
      for (const each of subtree) keep(each);
    }
  }
}
