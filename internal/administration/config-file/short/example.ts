/** `muster example --short`. */
import { err, ok, type Result } from "../../../foundations/base/mod.ts";
import { printYaml } from "../format/yaml.ts";
import { idsOf } from "../service/examples.ts";
import { checksOf, listOf, type Words } from "../service/wishes.ts";
import { KINDS, type Kind, takesList, type Word } from "../service/words.ts";
import { mistakeIn } from "./expand.ts";

/** `prefix` becomes the service's name. */
export function shortExample(kind: string, given: Words): Result<string> {
  if (!Object.hasOwn(KINDS, kind))
    return err(`the example ${kind} has several services, and no short form`);
  const words = new Map([...given].filter(([word]) => word !== "prefix"));
  const [mistake] = mistakeIn(kind as Kind, words) ?? [];
  if (mistake !== undefined)
    return err(`the service ${mistake.replace(/'([a-z-]+):'/g, "$1=...")}`);
  const units = listOf(words.get("unit"));
  const entries = [...words].map(([word, value]) => {
    const checks = checksOf(value, units.length).map((each) => each ?? "none");
    const all = word === "check" ? checks : takesList(word as Word) ? listOf(value) : [value];
    return [word, all.length > 1 ? all : value];
  });
  const name = given.get("prefix") ?? KINDS[kind as Kind] ?? idsOf(units)[0]!;
  const entry = { ...(kind !== "service" && { kind }), ...Object.fromEntries(entries) };
  return ok(printYaml({ services: { [name]: entry } }));
}
