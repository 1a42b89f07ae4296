import { expect, test } from "bun:test";
import { applyCibRequest, diffCib, readableCib } from "../../../internal/cib/mod.ts";
import { cibRules } from "../../../internal/node/group/cib-rules.ts";
import { type Element, parseXml } from "../../../internal/xml/mod.ts";
import { GUARDED_CIB } from "../../harness/guarded-cib.ts";

/** Edits as pcs does, by a patch of what the user sees: the primitives then, or the refusal. */
function edited(hidden: string, edit: (group: Element) => void): string {
  const text = GUARDED_CIB.replace('kind="read"', 'kind="write"');
  const cib = parseXml(text.replace("//nvpair[@name='passwd']", `//*[@id='${hidden}']`));
  if (!cib.ok) throw new Error(cib.error.message);
  const seen = readableCib(cib.value, "reader")!;
  const wanted = seen.clone();
  edit(wanted.descendants("group")[0]!);
  const input = diffCib(seen, wanted)!;
  input.first("version")?.remove();
  const request = { operation: "apply_patch", input, user: "reader" } as const;
  const result = applyCibRequest(cib.value, request, cibRules);
  if (!result.ok) return result.error.message;
  const primitives = result.value.cib.descendants("primitive");
  return primitives.map(({ id }) => id).join(" ");
}

test("a hidden member does not go with its group", () => {
  const ungroup = (group: Element) => group.replaceWith(group.first("primitive")!.clone());
  expect(edited("db", ungroup)).toStartWith("Permission denied");
  expect(edited("db", (group) => group.remove())).toStartWith("Permission denied");
});

test("a hidden password goes with its resource, but not with a set that looks empty", () => {
  expect(edited("pw", (group) => group.first("primitive")!.remove())).toBe("web");
  const tidy = (group: Element) => group.descendants("instance_attributes")[0]!.remove();
  expect(edited("pw", tidy)).toStartWith("Permission denied");
});

test("a patch's positions count only what its user sees", () => {
  const add = (group: Element) => group.append(group.first("primitive")!.clone().set("id", "new"));
  expect(edited("db", add)).toBe("db web new");
});
