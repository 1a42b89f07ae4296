import { describe, expect, test } from "bun:test";
import { aclEnabled, applyCibRequest, readableCib } from "../../../internal/cib/mod.ts";
import { cibRules, firstEdition } from "../../../internal/node/group/cib-rules.ts";
import { type Element, parseXml, printXml } from "../../../internal/xml/mod.ts";
import { GUARDED_CIB, SECRET } from "../../harness/guarded-cib.ts";

function xml(text: string): Element {
  const parsed = parseXml(text);
  if (!parsed.ok) throw new Error(parsed.error.message);
  return parsed.value;
}

/** The reader's role with these permissions in place of its own; only `db` has a description. */
function granting(...permissions: string[]): string {
  const role = permissions.map((each, index) => `<acl_permission id="p${index}" ${each}/>`);
  return GUARDED_CIB.replace(/(<acl_permission id="ro-.*\s*)+/, role.join("")).replace(
    'id="db"',
    '$& description="d"',
  );
}

function may(cib: string, operation: "modify" | "replace", input: string, rules = cibRules) {
  const result = applyCibRequest(xml(cib), { operation, input: xml(input), user: "reader" }, rules);
  if (!result.ok) expect(result.error.message).toStartWith("Permission denied");
  return result.ok;
}

const [READ, WRITE] = ['kind="read" xpath="/cib"', 'kind="write" xpath="/cib"'];
const RETYPE = '<primitive id="db" type="Stateful"/>';

describe("a permission's attribute selects whole elements", () => {
  const DESCRIBED = 'object-type="primitive" attribute="description"';
  const denied = granting(WRITE, `kind="deny" ${DESCRIBED}`);
  const granted = granting(READ, `kind="write" ${DESCRIBED}`);

  test("to deny", () => {
    expect(printXml(readableCib(xml(denied), "reader")!)).not.toContain(SECRET);
    expect(may(denied, "modify", RETYPE)).toBe(false);
  });

  test("to grant", () => {
    expect(may(granted, "modify", RETYPE)).toBe(true);
    expect(may(granted, "modify", RETYPE.replace("db", "web"))).toBe(false);
  });

  test("but not while a member judges as version 0.1.0", () => {
    const changes = [RETYPE, '<primitive id="db" description="e"/>'];
    const judged = (cib: string) => changes.map((each) => may(cib, "modify", each, firstEdition));
    expect(judged(denied)).toEqual([true, false]);
    expect(judged(granted)).toEqual([false, true]);
  });
});

describe("enable-acl in several sets", () => {
  const set = (id: string, value: boolean, score = 0, rule = "") =>
    `<cluster_property_set id="${id}" score="${score}">${rule}<nvpair id="${id}-acl" name="enable-acl" value="${value}"/></cluster_property_set>`;
  const withSets = (sets: string) =>
    GUARDED_CIB.replace(/<cluster_property_set.*<\/cluster_property_set>/s, sets);
  const RULE = '<rule id="r"><date_expression id="e" operation="lt" end="2000-01-01"/></rule>';

  test.each([
    ["the standard set wins", set("a", false, 9) + set("cib-bootstrap-options", true), true],
    ["then the higher score", set("a", false, 1) + set("b", true, 5), true],
    ["also to switch off", set("a", true, 1) + set("b", false, 5), false],
    ["a rule never switches off", set("a", false, 5, RULE) + set("b", true, 1), true],
  ])("%s", (_, sets, enabled) => {
    expect(aclEnabled(xml(withSets(sets)))).toBe(enabled);
  });

  test("version 0.1.0 goes by the first", () => {
    const cib = withSets(set("a", false, 1) + set("b", true, 5));
    expect(may(cib, "modify", RETYPE, firstEdition)).toBe(true);
  });
});

test("the right to one property does not reach another by renaming it", () => {
  const cib = granting(READ, `kind="write" xpath="//nvpair[@name='stonith-enabled']"`);
  expect(may(cib, "modify", '<nvpair id="stonith" value="true"/>')).toBe(true);
  expect(may(cib, "modify", '<nvpair id="stonith" name="enable-acl"/>')).toBe(false);
  expect(may(granting(WRITE), "modify", '<nvpair id="stonith" name="other"/>')).toBe(true);
});

test("a resource with a hidden parameter can be deleted, but not moved without it", () => {
  const cib = granting(WRITE, `kind="deny" xpath="//nvpair[@name='passwd']"`);
  const ungrouped = (id: string) =>
    `<resources><primitive id="${id}" class="ocf" provider="pacemaker" type="Dummy"/></resources>`;
  expect(may(cib, "replace", ungrouped("web"))).toBe(true);
  expect(may(cib, "replace", ungrouped("db"))).toBe(false);
});
