/** Our schemas as RELAX NG, the language in which Pacemaker's programs read theirs. */
import { Element, Text } from "../../xml/mod.ts";
import { type AttributeRule, type ChildRule, compileForm, type Form } from "./language.ts";
import { schemaSource } from "./table.ts";
import { SCHEMAS, type SchemaNumber } from "./versions.ts";

const GRAMMAR = {
  xmlns: "http://relaxng.org/ns/structure/1.0",
  datatypeLibrary: "http://www.w3.org/2001/XMLSchema-datatypes",
};
const ANYTHING = "anything";

/** The simple types of types.ts: a type of XML Schema, and a pattern that narrows it. */
const DATA_TYPES: Record<string, [type: string, pattern?: string]> = {
  ID: ["ID"],
  IDREF: ["IDREF"],
  boolean: ["boolean"],
  integer: ["integer"],
  natural: ["nonNegativeInteger"],
  positive: ["positiveInteger"],
  index: ["token", String.raw`\+?0*[1-9]`],
  score: ["token", String.raw`[+\-]?([0-9]+|INFINITY)`],
  range: ["string", String.raw`[0-9\-]+`],
  devices: ["string", String.raw`[a-zA-Z0-9_.\-]+(,[a-zA-Z0-9_.\-]+)*`],
};

/** The grammars of the schemas after one and up to another, by name. Each stands alone. */
export function grammarsBetween(after: SchemaNumber, last: SchemaNumber): [string, Element][] {
  return Object.entries(SCHEMAS)
    .filter(([, version]) => version > after && version <= last)
    .map(([name, version]) => [`pacemaker-${name}`, grammar(version)]);
}

function grammar(version: SchemaNumber): Element {
  const types = Object.entries(schemaSource(version)).map(([name, forms]) =>
    named("define", name, combined("choice", forms.map(compileForm).map(content))),
  );
  const start = pattern("start", element(["cib", "cib"]));
  return new Element("grammar", GRAMMAR, [start, anything(), ...types]);
}

function anything(): Element {
  const anyAttribute = pattern("attribute", pattern("anyName"));
  const anyElement = pattern("element", pattern("anyName"), named("ref", ANYTHING));
  const any = pattern("choice", anyAttribute, anyElement, pattern("text"));
  return named("define", ANYTHING, pattern("zeroOrMore", any));
}

function content(form: Form): Element {
  if (form.open) return named("ref", ANYTHING);
  const attributes = form.attributes
    .values()
    .map((rule) => attribute(rule, form.except[rule.name]));
  return combined("group", [...attributes, ...children(form)]);
}

function attribute(rule: AttributeRule, refused: readonly string[] = []): Element {
  const value = rule.words === null ? data(rule.type, refused) : oneOf(rule.words);
  const required = named("attribute", rule.name, value);
  return rule.optional ? pattern("optional", required) : required;
}

function data(ownType: string, refused: readonly string[]): Element {
  const [type, shape] = DATA_TYPES[ownType] ?? ["string"];
  const value = new Element("data", { type });
  if (shape !== undefined) value.append(named("param", "pattern", new Text(shape)));
  if (refused.length > 0) value.append(pattern("except", oneOf(refused)));
  return value;
}

function oneOf(words: readonly string[]): Element {
  return combined(
    "choice",
    words.map((word) => pattern("value", new Text(word))),
  );
}

function children(form: Form): Element[] {
  if (form.some) return [pattern("oneOrMore", combined("choice", form.children.map(child)))];
  const parts = Map.groupBy(form.children, ({ part }) => part);
  return [...parts.values()].map((rules) => combined("interleave", rules.map(counted)));
}

function counted(rule: ChildRule): Element {
  if (rule.most > 1) return pattern(rule.least === 0 ? "zeroOrMore" : "oneOrMore", child(rule));
  return rule.least === 0 ? pattern("optional", child(rule)) : child(rule);
}

function child({ types }: ChildRule): Element {
  return combined("choice", [...types].map(element));
}

function element([name, type]: [string, string]): Element {
  return named("element", name, named("ref", type));
}

function combined(how: "choice" | "group" | "interleave", parts: Element[]): Element {
  if (parts.length > 1) return pattern(how, ...parts);
  return parts[0] ?? pattern(how === "choice" ? "notAllowed" : "empty");
}

function pattern(kind: string, ...inner: (Element | Text)[]): Element {
  return new Element(kind, {}, inner);
}

function named(kind: string, name: string, ...inner: (Element | Text)[]): Element {
  return pattern(kind, ...inner).set("name", name);
}
