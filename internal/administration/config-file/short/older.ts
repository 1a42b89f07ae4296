/** The services that an older example has made: today's has the same resources, and settings that they lack. */
import { servicesOf } from "../../../foundations/cib/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import type { OlderExample } from "../../../reports/check/mod.ts";
import { type Data, entriesOf, type Mapping } from "../format/data.ts";
import { expand, presentIn } from "./expand.ts";
import { type Part, partsIn, partsOf, tagsOf } from "./parts.ts";
import { guesses } from "./read-back.ts";

interface Lack {
  id: string;
  setting: string;
}

/** `cib` must have the newest schema. A value that differs, or one more, is the user's own choice. */
export function olderExamples(cib: Element): OlderExample[] {
  const present = presentIn(cib, []);
  return servicesOf(cib).flatMap((service) => {
    const { name } = service;
    const parts = partsOf(present.all, service);
    if (!looksLikeExample(present.all, parts)) return [];
    let best: { words: Mapping; lacks: Lack[] } | undefined;
    for (const words of guesses(present.all, parts)) {
      const made = expand(name, words, present, new Map());
      const wanted = made.ok ? partsIn(made.value.data["resources"]) : [];
      if (shapeOf(wanted) !== shapeOf(parts)) continue;
      const lacks = lacking(wanted, parts);
      if (lacks.length === 0) return [];
      if (best === undefined || lacks.length < best.lacks.length) best = { words, lacks };
    }
    if (best === undefined) return [];
    const { kind = "service", ...words } = best.words;
    const pairs = entriesOf(words).map(([word, value]) => `${word}=${[value as Data].flat()}`);
    return {
      service: name,
      resources: [...new Set(best.lacks.map(({ id }) => id))],
      settings: [...new Set(best.lacks.map(({ setting }) => setting))],
      words: [String(kind), ...pairs, `prefix=${name}`],
    };
  });
}

/** Every example lets failures expire, which pcs does not. A tag that reaches beyond the service shows a larger design, as OpenStack's. */
function looksLikeExample(all: Mapping, parts: readonly Part[]): boolean {
  const naming = (entriesOf(all["tags"]) as [string, string[]][]).filter(([, members]) =>
    parts.some(({ id }) => members.includes(id)),
  );
  return (
    parts.some(({ meta }) => "failure-timeout" in meta) &&
    naming.length === tagsOf(all, parts).length
  );
}

function shapeOf(parts: readonly Part[]): string {
  return parts
    .map(({ id, type, parent }) => `${id} ${type} ${parent}`)
    .sort()
    .join();
}

function lacking(wanted: Part[], parts: Part[]): Lack[] {
  return wanted.flatMap((part) => {
    const own = parts.find(({ id }) => id === part.id)!;
    return (["parameters", "meta"] as const).flatMap((set) =>
      Object.entries(part[set])
        .filter(([name]) => !(name in own[set]))
        .map(([name, value]) => ({ id: part.id, setting: `${name}=${value}` })),
    );
  });
}
