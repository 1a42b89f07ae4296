import { shellWords } from "../../foundations/base/mod.ts";
import type { Element } from "../../foundations/xml/mod.ts";

/** What takes back one move or ban, and leaves those of other nodes; null for any other constraint. */
export function clearWords(constraint: Element): string[] | null {
  const resource = constraint.get("rsc") ?? "";
  const resources = constraint.ancestor("configuration")?.first("resources");
  if (resources?.byId(resource)?.get("class") === "stonith") return null;
  const ban = `cli-ban-${resource}-on-`;
  if (constraint.id.startsWith(ban))
    return ["pcs", "resource", "clear", resource, constraint.id.slice(ban.length)];
  if (constraint.id !== `cli-prefer-${resource}`) return null;
  const node = constraint.get("node") ?? constraint.descendants("expression")[0]?.get("value");
  return ["pcs", "resource", "clear", resource].concat(node ?? []);
}

export function clearCommand(constraint: Element): string | null {
  const words = clearWords(constraint);
  return words && shellWords(words);
}
