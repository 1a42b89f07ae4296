import type { Element } from "../../../../foundations/xml/mod.ts";
import { primaryRole } from "../../cib/attributes.ts";
import { byCodePoint } from "../../frame/text.ts";

/** A release of pcs whose listings can be printed in the place of today's. */
export type OlderRelease = "0.10" | "0.11";

const ROLES_OF_0_10 = new Map([
  ["Promoted", "Master"],
  ["Unpromoted", "Slave"],
]);

/** A copy in which the roles have the names that this release prints. */
export function withRolesOf(release: OlderRelease, section: Element): Element {
  const copy = section.clone();
  for (const element of copy.walk()) {
    for (const name of ["role", "rsc-role", "with-rsc-role"].filter((each) => element.has(each))) {
      const role = primaryRole(element.get(name)!);
      element.set(name, release === "0.10" ? (ROLES_OF_0_10.get(role) ?? role) : role);
    }
  }
  return copy;
}

export type Pair = [name: string, value: string];

export function sorted(pairs: Iterable<Pair>): Pair[] {
  return [...pairs].sort(([a], [b]) => byCodePoint(a, b));
}

/** An element's attributes, sorted, without its id and those in `except`. */
export function attributesOf(element: Element, ...except: string[]): Pair[] {
  return sorted(element.entries()).filter(([name]) => name !== "id" && !except.includes(name));
}

/** The sorted pairs of an element's sets of one kind, such as `meta_attributes`. */
export function nvpairsOf(element: Element, kind: string): Pair[] {
  const pairs = element.elements(kind).flatMap((set) => set.elements("nvpair"));
  return sorted(pairs.map((pair) => [pair.get("name") ?? "", pair.get("value") ?? ""]));
}

export function assignments(pairs: readonly Pair[]): string[] {
  return pairs.map(([name, value]) =>
    value.includes(" ") ? `${name}="${value}"` : `${name}=${value}`,
  );
}
