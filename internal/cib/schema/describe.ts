import { didYouMean } from "../../base/mod.ts";
import type { Element } from "../../xml/mod.ts";
import { validateCib } from "./validate.ts";

/** For people: where a CIB breaks its schema, how, and what would fit. Null when it is valid. */
export function whyInvalid(cib: Element): string | null {
  const fault = validateCib(cib);
  if (fault === null) return null;
  const text = `${pathTo(fault.element)}: ${fault.message}`;
  const { word = "", allowed = [] } = fault.choice ?? {};
  if (allowed.length === 0 || allowed.includes(word)) return text;
  return `${text}; ${didYouMean(word, allowed) ?? `allowed are ${allowed.join(", ")}`}`;
}

function pathTo({ name, id, parent }: Element): string {
  return `${parent === null ? "" : pathTo(parent)}/${name}${id === "" ? "" : `[@id='${id}']`}`;
}
