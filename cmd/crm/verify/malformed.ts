import { parseScore } from "../../../internal/foundations/base/mod.ts";
import type { Element } from "../../../internal/foundations/xml/mod.ts";
import { error, type Finding, warning } from "./finding.ts";

/** What any schema would refuse, in a CIB that names none and where the scheduler says nothing. */
export function* malformed(cib: Element): Generator<Finding> {
  if (cib.get("validate-with") !== "none") return;
  for (const xml of cib.first("configuration")?.walk() ?? []) {
    if (xml.has("id-ref")) continue;
    if (xml.id === "") yield* withoutId(xml);
    else yield* [...wrongPlace(xml), ...wrongScore(xml), ...wrongWords(xml), ...incomplete(xml)];
  }
}

function* withoutId({ name, parent }: Element): Generator<Finding> {
  if (name === "fencing-level") yield error("Ignoring fencing level without ID");
  if (name === "tag") yield error("Ignoring <tag> without id");
  if (name === "obj_ref") yield error(`Ignoring <obj_ref> for tag '${parent?.id}' without id`);
  if (name === "resource_set") yield error(`resource_set without id in constraint '${parent?.id}'`);
}

function* wrongPlace({ name, id, parent }: Element): Generator<Finding> {
  if (parent?.name === "constraints" && !/^rsc_(location|colocation|order|ticket)$/.test(name))
    yield error(`Unsupported constraint type: ${name}`);
  if (
    parent?.name === "resources" &&
    !/^(primitive|template|group|clone|master|bundle)$/.test(name)
  )
    yield error(`Ignoring resource '${id}' of unknown type '${name}'`);
}

function* wrongScore(xml: Element): Generator<Finding> {
  const { name, id } = xml;
  const score = xml.get("score");
  if (score === null || parseScore(score) !== null) return;
  const because = `because '${score}' is not a valid score`;
  const what = name === "node" ? `score for node ${xml.get("uname")}` : `${id} score`;
  if (name === "rsc_colocation") yield error(`Ignoring colocation ${id} ${because}`);
  else if (xml.ancestor("constraints") !== null) yield error(`Using 0 as ${what} ${because}`);
  else yield warning(`Using 0 as ${what} ${because}: Bad input value provided`);
}

function* wrongWords(xml: Element): Generator<Finding> {
  const { name, id } = xml;
  const otherThan = (words: RegExp, ...attributes: string[]): string[] =>
    attributes.flatMap((each) => xml.get(each) ?? []).filter((value) => !words.test(value));
  if (name === "expression") {
    for (const type of otherThan(/^(string|integer|number|version)$/i, "type"))
      yield error(`Treating expression ${id} as not passing because '${type}' is not a valid type`);
  }
  if (xml.ancestor("constraints") === null) return;
  for (const kind of otherThan(/^(Mandatory|Optional|Serialize)$/, "kind"))
    yield error(
      `Resetting 'kind' for constraint ${id} to 'Mandatory' because '${kind}' is not valid`,
    );
  for (const action of otherThan(/^(start|stop|promote|demote)$/, "first-action", "then-action"))
    yield warning(`Unknown action '${action}' specified in order constraint`);
  for (const value of otherThan(/^(always|never|exclusive)$/, "resource-discovery"))
    yield error(`Invalid resource-discovery value ${value} in location constraint`);
  for (const role of otherThan(/^(Started|Stopped|(Un)?promoted|Master|Slave)$/i, "rsc-role"))
    if (name === "rsc_ticket") yield error(`Constraint ${id}: Invalid role '${role}'`);
  if (name === "rsc_colocation" && xml.has("symmetrical"))
    yield warning("The colocation constraint 'symmetrical' attribute has been removed");
}

function* incomplete(xml: Element): Generator<Finding> {
  const { name, id } = xml;
  const lacks = (...attributes: string[]): boolean => !attributes.some((each) => xml.has(each));
  const empty = xml.elements().length === 0;
  if (name === "rule" && empty)
    yield warning(`Ignoring rule ${id} because it contains no conditions`);
  if (name === "op_expression" && lacks("name"))
    yield error(`Treating op_expression ${id} as not passing because it has no name`);
  if (name === "rsc_ticket" && lacks("ticket"))
    yield error(`Ignoring constraint '${id}' without ticket`);
  if (name === "rsc_ticket" && lacks("rsc") && empty)
    yield error(`Ignoring constraint '${id}' without resource`);
  if (name === "port-mapping" && lacks("port", "range"))
    yield error(`Invalid port directive ${id}`);
  if (name === "storage-mapping" && (lacks("source-dir", "source-dir-root") || lacks("target-dir")))
    yield error(`Invalid mount directive ${id}`);
  if (name === "fencing-level") yield* wrongIndex(xml);
}

function* wrongIndex(level: Element): Generator<Finding> {
  const index = Number.parseInt(level.get("index") ?? "", 10);
  if (index >= 1 && index <= 9) return;
  const what = Number.isNaN(index) ? "invalid index" : `out-of-range index ${index}`;
  yield error(`Ignoring fencing level ${level.id} with ${what}`);
}
