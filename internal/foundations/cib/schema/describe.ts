import { nearest } from "../../base/mod.ts";
import type { Element } from "../../xml/mod.ts";
import type { Form } from "./language.ts";
import { isOfType } from "./types.ts";
import { type SchemaFault, validateCib } from "./validate.ts";

/** For people: where a CIB breaks its schema, how, and what would fit. Null when it is valid. */
export function whyInvalid(cib: Element): string | null {
  const fault = validateCib(cib);
  return fault === null ? null : `${pathTo(fault.element)}: ${describe(fault)}`;
}

function describe({ element, message, forms = [], misplaced }: SchemaFault): string {
  if (misplaced === true) {
    const names = forms.flatMap(({ children }) =>
      children.flatMap(({ types }) => [...types.keys()]),
    );
    return message + advice(element.name, [...new Set(names)]);
  }
  // Of several forms, the one that was meant is the one with the least to change.
  const [closest] = forms
    .map((form) => ({
      foreign: [...element.entries()].filter(([name]) => !form.attributes.has(name)).length,
      wrong: wrongAttributes(element, form),
      missing: form.required.filter((name) => !element.has(name)),
      named: form.attributes.get("name")?.words?.includes(element.get("name") ?? "") === true,
    }))
    .sort(
      (a, b) =>
        a.wrong.length - b.wrong.length ||
        a.foreign - b.foreign ||
        Number(b.named) - Number(a.named) ||
        a.missing.length - b.missing.length,
    );
  const lacking = closest?.missing[0];
  return closest?.wrong[0] ?? (lacking === undefined ? message : `attribute ${lacking} is missing`);
}

function wrongAttributes(element: Element, form: Form): string[] {
  return [...element.entries()].flatMap(([name, value]) => {
    const rule = form.attributes.get(name);
    if (rule === undefined)
      return `attribute ${name} is not allowed${advice(name, [...form.attributes.keys()])}`;
    if (form.except[name]?.includes(value) === true)
      return `${name}="${value}" is no longer supported`;
    if (rule.words === null)
      return isOfType(rule.type, value) ? [] : `${name}="${value}" is not a valid ${rule.type}`;
    return rule.words.includes(value)
      ? []
      : `${name}="${value}" is not allowed${advice(value, rule.words)}`;
  });
}

function advice(word: string, allowed: readonly string[]): string {
  if (allowed.length === 0 || allowed.includes(word)) return "";
  const meant = nearest(word, allowed);
  return meant === null ? `, use ${allowed.join(", ")}` : `, did you mean '${meant}'?`;
}

function pathTo({ name, id, parent }: Element): string {
  return `${parent === null ? "" : pathTo(parent)}/${name}${id === "" ? "" : `[@id='${id}']`}`;
}
