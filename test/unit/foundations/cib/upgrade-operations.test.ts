import { describe, expect, test } from "bun:test";
import { upgradeCib } from "../../../../internal/foundations/cib/mod.ts";
import { parseXml, printXml } from "../../../../internal/foundations/xml/mod.ts";

/** A resource with its `own` sets, whose start has `sets`. */
function upgraded(sets: string, own = ""): string {
  const parsed =
    parseXml(`<cib validate-with="pacemaker-2.0"><configuration><resources><primitive id="A">${own}
    <operations><op id="o" name="start">${sets}</op></operations></primitive></resources></configuration></cib>`);
  const result = parsed.ok ? upgradeCib(parsed.value) : parsed;
  if (!result.ok) throw new Error(result.error.message);
  return printXml(result.value);
}

describe("options that leave an operation's set", () => {
  const rule = '<rule id="r" score="0"><date_expression id="e" operation="lt" end="2001"/></rule>';
  const set = (kind: string, name: string, value: string, condition = "") =>
    `<${kind}_attributes id="s${value}">${condition}<nvpair id="p${value}" name="${name}" value="${value}"/></${kind}_attributes>`;

  test.each([
    ["instance", "timeout", "1"],
    ["instance", "requires", "nothing"],
    ["meta", "requires", "nothing"],
  ])("take its rule along: %s %s", (kind, name, value) => {
    expect(upgraded(set(kind, name, value, rule))).toContain(
      `end="2001"/></rule><nvpair id="p${value}" name="${name}" value="${value}"/></meta_attributes>`,
    );
  });

  test("of two, the last stays", () => {
    const text = upgraded(set("instance", "timeout", "1") + set("instance", "timeout", "300"));
    expect(text.match(/value="\d+"/g)).toEqual(['value="300"']);
  });

  test("do not give way to a value that holds only at times", () => {
    expect(
      upgraded(set("meta", "requires", "fencing"), set("meta", "requires", "quorum", rule)),
    ).toContain('value="fencing"');
  });
});
