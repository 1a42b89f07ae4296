import { expect, test } from "bun:test";
import { Limits } from "../../../../internal/foundations/base/mod.ts";
import { applyCibRequest } from "../../../../internal/foundations/cib/mod.ts";
import { Element, evaluateXPath, findXPath } from "../../../../internal/foundations/xml/mod.ts";

function cibOf(count: number): Element {
  const [resources, constraints] = [new Element("resources"), new Element("constraints")];
  for (let i = 0; i < count; i++) {
    const pair = new Element("nvpair", { id: `p${i}-t`, name: "target-role", value: "Stopped" });
    const meta = new Element("meta_attributes", { id: `p${i}-m` }, [pair]);
    const operations = new Element("operations", {}, [new Element("op", { id: `p${i}-o` })]);
    resources.append(new Element("primitive", { id: `p${i}` }, [meta, operations]));
    constraints.append(new Element("rsc_location", { id: `l${i}`, rsc: `p${i}` }));
  }
  return new Element("cib", {}, [new Element("configuration", {}, [resources, constraints])]);
}
const cib = cibOf(400);

test.each([
  ["nested searches", "//*[//*[//*]]"],
  ["counting within a predicate", "//*[count(//*[@id])>1]"],
  ["relative searches", "//*[ancestor::cib//*[ancestor::cib//*]]"],
  ["sideways axes", "//*/following::*/preceding::*"],
  ["texts of subtrees", "//*[string(/)='x']"],
  ["comparisons of sets", "//*[//@id < //@id]"],
  ["id()", "//*[id('x')]"],
  ["long texts", `//*[translate('${"a".repeat(50_000)}', 'a', 'b')]`],
])("too much work is refused by name: %s", (_, xpath) => {
  for (const operation of ["query", "delete_all"] as const) {
    const done = applyCibRequest(cib, { operation, xpath });
    expect(done.ok || done.error.message).toMatch(/^XPath expression needs more than \d+ steps/);
  }
});

test("what administrators ask is answered, in large clusters too", () => {
  expect(findXPath(cib, "//primitive[@id=//rsc_location/@rsc]")).toHaveLength(400);
  const large = cibOf(10_000);
  expect(findXPath(large, "//*//*//nvpair")).toHaveLength(10_000);
  expect(findXPath(large, "//primitive[.//op | .//nvpair[@value='x']]")).toHaveLength(10_000);
});

test("length and operators: at the limit and far above it", () => {
  const sum = (operators: number) => evaluateXPath(cib, `0${"+1".repeat(operators)}`);
  expect(sum(Limits.xpathOperators)).toBe(Limits.xpathOperators);
  expect(() => sum(Limits.xpathOperators * 10)).toThrow("operators");
  expect(findXPath(cib, "/cib".padEnd(Limits.xpathCharacters))).toEqual([cib]);
  expect(() => findXPath(cib, "/cib".padEnd(Limits.xpathCharacters * 100))).toThrow("longer than");
});

test("a named descendant-or-self step keeps its name test", () => {
  expect(findXPath(cib, "/descendant-or-self::constraints/op")).toEqual([]);
});
