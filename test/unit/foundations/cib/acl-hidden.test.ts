import { expect, test } from "bun:test";
import { cibRules } from "../../../../internal/engine/node/group/cib-rules.ts";
import {
  applyCibRequest,
  authorizeChange,
  diffCib,
  readableCib,
} from "../../../../internal/foundations/cib/mod.ts";
import { type Element, parseXml } from "../../../../internal/foundations/xml/mod.ts";
import { GUARDED_CIB } from "../../../harness/guarded-cib.ts";

function xml(text: string): Element {
  const parsed = parseXml(text);
  if (!parsed.ok) throw new Error(parsed.error.message);
  return parsed.value;
}

function hiding(hidden: string): Element {
  const text = GUARDED_CIB.replace('kind="read"', 'kind="write"');
  return xml(text.replace("//nvpair[@name='passwd']", `//*[@id='${hidden}']`));
}

/** Edits as pcs does, by a patch of what the user sees: the primitives then, or the refusal. */
function edited(hidden: string, edit: (group: Element) => void): string {
  const cib = hiding(hidden);
  const seen = readableCib(cib, "reader")!;
  const wanted = seen.clone();
  edit(wanted.descendants("group")[0]!);
  const input = diffCib(seen, wanted)!;
  input.first("version")?.remove();
  const request = { operation: "apply_patch", input, user: "reader" } as const;
  const result = applyCibRequest(cib, request, cibRules);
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

test.each([
  [
    "a pair",
    '<instance_attributes id="mine" score="9"><nvpair id-ref="other"/></instance_attributes>',
  ],
  ["a set", '<instance_attributes id-ref="shared"/>'],
])("a hidden password is not overridden by a reference to %s", (_, reference) => {
  const refusal = (name: string) => {
    const shared = `<instance_attributes id="shared"><nvpair id="other" name="${name}" value="x"/></instance_attributes>`;
    const before = hiding("pw");
    const after = before.clone();
    const [db, web] = after.descendants("primitive");
    db!.append(xml(reference));
    web!.append(xml(shared));
    return authorizeChange(before, after, "reader");
  };
  expect(refusal("passwd")?.message).toBe("Permission denied");
  expect(refusal("fake")).toBeNull();
});
