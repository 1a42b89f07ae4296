/** Rules stand in the file in pcs's rule language. */

import { Element } from "../../../foundations/xml/mod.ts";
import { appendRule, type IdSource, parseRule, ruleToText } from "../../pcs/mod.ts";

const ANY_ID: IdSource = { allocate: (id) => id };

/** The element for a rule's text, as a new child of `holder`; null if the text is no rule. */
export function addRule(holder: Element, text: string, ids: IdSource): Element | null {
  const parsed = parseRule(text);
  return parsed.ok ? appendRule(holder, parsed.value, ids) : null;
}

function scratchRule(text: string): Element | null {
  return addRule(new Element("scratch"), text, ANY_ID);
}

/** One spelling for all texts of the same rule. */
export function canonicalRule(text: string): string {
  const rule = scratchRule(text);
  return rule === null ? text : ruleToText(rule);
}

/** The text of a rule; null if the rule language cannot say it, as with a space in a value. */
export function ruleText(rule: Element): string | null {
  const text = ruleToText(rule);
  const again = scratchRule(text);
  return again !== null && expressionsOf(again) === expressionsOf(rule) ? ruleToText(again) : null;
}

function expressionsOf(rule: Element): string {
  const parts = [...rule.walk()].filter((part) => part.name !== "rule" || part.has("id-ref"));
  return JSON.stringify(parts.map((part) => [part.name, ...meaningOf(part).sort()]));
}

function meaningOf(expression: Element): string[] {
  const isTest = expression.get("operation")?.endsWith("defined") === true;
  return [...expression.entries()]
    .filter(([name]) => name !== "id" && !(isTest && name === "type"))
    .map(([name, value]) => {
      const isDate = name === "start" || name === "end";
      return `${name}=${isDate ? value.replace(/[\sT]/g, "") : value}`;
    })
    .filter((pair) => pair !== "value-source=literal");
}
