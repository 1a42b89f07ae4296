import type { Budget } from "./budget.ts";
import type { XValue } from "./evaluate.ts";
import { stringValue, type XNode } from "./nodes.ts";

export type Scalar = string | number | boolean;

/** Where a text or a number is needed, a node-set stands for the text of its first node. */
export function toScalar(value: XValue, budget: Budget): Scalar {
  if (!Array.isArray(value)) return value;
  return value.length === 0 ? "" : stringValue(value[0]!, budget);
}

export function toText(value: Scalar): string {
  return typeof value === "number" ? numberText(value) : String(value);
}

function numberText(value: number): string {
  if (Number.isNaN(value)) return "NaN";
  if (!Number.isFinite(value)) return value > 0 ? "Infinity" : "-Infinity";
  return String(value === 0 ? 0 : value);
}

export function toNumber(value: Scalar): number {
  if (typeof value === "number") return value;
  if (typeof value === "boolean") return value ? 1 : 0;
  const text = toText(value).trim();
  return /^-?(\d+(\.\d*)?|\.\d+)$/.test(text) ? Number(text) : Number.NaN;
}

export function toBoolean(value: XValue): boolean {
  if (Array.isArray(value) || typeof value === "string") return value.length > 0;
  return typeof value === "number" ? value !== 0 && !Number.isNaN(value) : value;
}

/** `=`, `!=`, `<`, `<=`, `>`, `>=`: true of a node-set when it is true of one of its nodes. */
export function compare(operator: string, a: XValue, b: XValue, budget: Budget): boolean {
  if (typeof a === "boolean" || typeof b === "boolean") {
    return compareAtoms(operator, toBoolean(a), toBoolean(b));
  }
  const left = atoms(a, budget);
  const right = atoms(b, budget);
  if (operator === "=" && left.length > 1 && right.length > 1) {
    const known = new Set(right);
    return left.some((x) => known.has(x));
  }
  return left.some((x) =>
    right.some((y) => {
      budget.spend(1 + ((toText(x).length + toText(y).length) >> 6));
      return compareAtoms(operator, x, y);
    }),
  );
}

function atoms(value: XNode[] | string | number, budget: Budget): (string | number)[] {
  return Array.isArray(value) ? value.map((node) => stringValue(node, budget)) : [value];
}

function compareAtoms(operator: string, a: Scalar, b: Scalar): boolean {
  if (operator === "=" || operator === "!=") {
    const numeric = typeof a === "number" || typeof b === "number";
    const same = numeric ? toNumber(a) === toNumber(b) : a === b;
    return same === (operator === "=");
  }
  const [x, y] = [toNumber(a), toNumber(b)];
  switch (operator) {
    case "<":
      return x < y;
    case "<=":
      return x <= y;
    case ">":
      return x > y;
    default:
      return x >= y;
  }
}
