import type { Element } from "../xml/mod.ts";

/** A node's name as the CIB spells it, from one in any case of letters. Null: it has no such node. */
export function recordedNodeName(cib: Element, given: string): string | null {
  const names = [cib.first("configuration")?.first("nodes"), cib.first("status")]
    .flatMap((section) => section?.elements() ?? [])
    .flatMap((node) => node.get("uname") ?? []);
  if (names.includes(given)) return given;
  return names.find((name) => name.toLowerCase() === given.toLowerCase()) ?? null;
}
