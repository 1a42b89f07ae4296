import { type Element, parseXml } from "../../internal/foundations/xml/mod.ts";
import { escapeRoff, page, SEE_ALSO } from "./roff.ts";

export interface DescribedThing {
  /** The page's name, such as `ocf_pacemaker_ping`. */
  name: string;
  section: number;
  /** How it is used: a command line. */
  synopsis: string;
  /** Its meta-data, in the format of an agent's. */
  xml: string;
}

/** Page of an agent, or of the options that a daemon describes. */
export function metadataPage(thing: DescribedThing, version: string): string {
  const parsed = parseXml(thing.xml);
  if (!parsed.ok) throw new Error(`The meta-data of ${thing.name}: ${parsed.error.message}`);
  const agent = parsed.value;
  const body = [".SH SYNOPSIS", escapeRoff(thing.synopsis)];
  body.push(".SH DESCRIPTION", escapeRoff(description(agent)), ".SH PARAMETERS");
  body.push(...agent.descendants("parameter").flatMap(parameter));
  const actions = agent.descendants("action").map(action);
  if (actions.length > 0) body.push(".SH ACTIONS", ".nf", ...actions, ".fi");
  const summary = agent.get("shortdesc") ?? textOf(agent, "shortdesc");
  return page(thing.name, summary, version, [...body, ...SEE_ALSO], thing.section);
}

function parameter(element: Element): string[] {
  const content = element.first("content");
  const values = content?.elements("option").map((option) => option.get("value")) ?? [];
  const facts = [
    values.length > 0 ? values.join(" | ") : content?.get("type"),
    element.get("required") === "1" && "required",
    content?.get("default") && `default ${content.get("default")}`,
  ].filter(Boolean);
  const head = `\\fB${escapeRoff(element.get("name") ?? "")}\\fR (${escapeRoff(facts.join(", "))})`;
  const [short, long] = [textOf(element, "shortdesc"), description(element)];
  return [".TP", head, escapeRoff(short === long ? long : `${short.replace(/\.$/, "")}. ${long}`)];
}

function action(element: Element): string {
  const settings = ["role", "interval", "timeout"]
    .filter((name) => element.has(name))
    .map((name) => `${name}=${element.get(name)}`);
  return escapeRoff([element.get("name"), ...settings].join(" "));
}

function description(element: Element): string {
  return textOf(element, "longdesc") || textOf(element, "shortdesc");
}

function textOf(element: Element, child: string): string {
  return (element.first(child)?.text ?? "").trim().replace(/\s+/g, " ");
}
