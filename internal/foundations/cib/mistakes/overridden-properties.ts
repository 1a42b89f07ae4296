import type { Element } from "../../xml/mod.ts";
import { otherOptionName, RENAMED_OPTIONS } from "../options/mod.ts";

/** One sentence for each property that is set under both of its names, to different values. */
export function overriddenProperties(xml: Element): string[] {
  const config = xml.name === "crm_config" ? xml : xml.first("crm_config");
  const pairs = config?.descendants("nvpair") ?? [];
  const written = (name: string | undefined) =>
    pairs.find((pair) => pair.get("name") === name)?.get("value") ?? null;
  return RENAMED_OPTIONS.flatMap(({ name, read }) => {
    const older = otherOptionName(name);
    const [value, olderValue] = [written(name), written(older)];
    if (value === null || olderValue === null || read(value) === read(olderValue)) return [];
    return `${older}=${olderValue} has no effect while ${name}=${value} is set. Remove one of the two`;
  });
}
