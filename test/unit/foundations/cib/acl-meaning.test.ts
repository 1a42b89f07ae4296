import { describe, expect, test } from "bun:test";
import { cibRules, firstEdition } from "../../../../internal/engine/node/group/cib-rules.ts";
import {
  aclEnabled,
  applyCibRequest,
  readableCib,
} from "../../../../internal/foundations/cib/mod.ts";
import { type Element, parseXml, printXml } from "../../../../internal/foundations/xml/mod.ts";
import { GUARDED_CIB, SECRET } from "../../../harness/guarded-cib.ts";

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

function may(
  cib: string,
  operation: "modify" | "replace" | "apply_patch",
  input: string,
  rules = cibRules,
) {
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

const patchOf = (...changes: string[]) => `<diff format="2">${changes.join("")}</diff>`;
const creation = (path: string, what: string, position = 0) =>
  `<change operation="create" path="${path}" position="${position}">${what}</change>`;

describe("a request that calls itself one for the status", () => {
  const ROLE = '<nvpair id="n" name="target-role" value="Stopped"/>';
  const passes = (change: string, user: string, rules = cibRules) => {
    const request = { scope: "status", input: xml(patchOf(change)), user };
    return applyCibRequest(xml(GUARDED_CIB), { operation: "apply_patch", ...request }, rules).ok;
  };

  test.each([
    ["/cib/configuration", "crm_config", 0],
    ["/cib/configuration", "resources", 0],
    ["/cib", "configuration", 0],
    ["/cib", "status", 1],
  ])("cannot put into %s another %s", (path, name, position) => {
    const change = creation(path, `<${name} id="x">${ROLE}</${name}>`, position);
    expect([passes(change, "operator"), passes(change, "root")]).toEqual([false, false]);
    expect(passes(change, "root", firstEdition)).toBe(true);
  });

  test("changes the status", () => {
    const pairs = `<instance_attributes id="status-1">${ROLE}</instance_attributes>`;
    const state = `<node_state id="1"><transient_attributes id="1">${pairs}</transient_attributes></node_state>`;
    expect(passes(creation("/cib/status", state), "operator")).toBe(true);
  });
});

test("the right to an id does not reach the ACLs by giving that id to something new", () => {
  const changes = [
    '<acl_role id="ro"><acl_permission id="mine" kind="write" xpath="/cib"/></acl_role>',
    patchOf(
      creation(
        "/cib/configuration/crm_config/cluster_property_set",
        '<nvpair id="mine" name="enable-acl" value="false"/>',
      ),
    ),
    '<constraints><rsc_location id="mine" rsc="web" node="n" score="1"/></constraints>',
  ];
  const judged = (cib: string) =>
    changes.map((each) => may(cib, each.startsWith("<diff") ? "apply_patch" : "modify", each));
  expect(judged(granting(READ, 'kind="write" reference="mine"'))).toEqual([false, false, true]);
  expect(judged(granting(WRITE))).toEqual([true, true, true]);
});

test("a hidden set does not come to light under a new id", () => {
  const db = "/cib/configuration/resources/group/primitive";
  const becomes = (path: string, what: string) =>
    `<change operation="modify" path="${path}"><change-result>${what}</change-result></change>`;
  const renaming = patchOf(
    becomes(`${db}/instance_attributes`, '<instance_attributes id="open"/>'),
    becomes(db, '<primitive id="db2" class="ocf" provider="pacemaker" type="Dummy"/>'),
  );
  expect(
    may(granting(WRITE, `kind="deny" xpath="//*[@id='db-set']"`), "apply_patch", renaming),
  ).toBe(false);
  expect(may(granting(WRITE), "apply_patch", renaming)).toBe(true);
});

test("a guess without an id is refused, right or wrong", () => {
  for (const value of [SECRET, "wrong"]) {
    for (const id of ['id="db-set"', ""]) {
      const set = `<instance_attributes ${id}><nvpair value="${value}"/></instance_attributes>`;
      expect(may(GUARDED_CIB, "modify", `<primitive id="db">${set}</primitive>`)).toBe(false);
    }
  }
  const open =
    '<cluster_property_set id="cib-bootstrap-options"><nvpair value="true"/></cluster_property_set>';
  expect(may(GUARDED_CIB, "modify", open)).toBe(true);
});

describe("what runs a program is not created by the right to an id", () => {
  const agent = 'class="ocf" provider="heartbeat" type="anything" description="d"';
  const pair = (set: string, name: string) =>
    `<primitive id="web"><${set} id="s"><nvpair id="mine" name="${name}" value="v"/></${set}></primitive>`;
  const NEW = {
    primitive: `<resources><primitive id="mine" ${agent}/></resources>`,
    group: `<resources><group id="mine"><primitive id="p" ${agent}/></group></resources>`,
    alert: '<configuration><alerts><alert id="mine" path="/bin/true"/></alerts></configuration>',
    parameter: pair("instance_attributes", "binfile"),
    role: pair("meta_attributes", "target-role"),
  };

  test.each([
    ['reference="mine"', ""],
    [`xpath="//*[starts-with(@id, 'mi')]"`, ""],
    [`xpath="//*[@id='s']/nvpair"`, ""],
    ['xpath="//*[@description]"', ""],
    [`xpath="//nvpair[@id='mine']"`, ""],
    [`xpath="//primitive[@id='mine']"`, "primitive"],
    [`xpath="//*[@name='binfile']"`, "parameter"],
    ['reference="web"', "parameter role"],
    ['xpath="//resources/*"', "primitive group parameter role"],
    ['xpath="/cib"', "primitive group alert parameter role"],
  ])("%s creates: %s", (target, expected) => {
    const cib = granting(READ, `kind="write" ${target}`);
    const made = Object.entries(NEW).filter(([, input]) => may(cib, "modify", input));
    expect(made.map(([name]) => name).join(" ")).toBe(expected);
  });
});

test("the right to a pair's id reaches only the setting that the id is named after", () => {
  const cib = granting(READ, `kind="write" xpath="//nvpair[@id='my-batch-limit']"`);
  const sets = (name: string) =>
    may(
      cib,
      "modify",
      `<cluster_property_set id="cib-bootstrap-options"><nvpair id="my-batch-limit" name="${name}" value="1"/></cluster_property_set>`,
    );
  expect([sets("batch-limit"), sets("stop-all-resources")]).toEqual([true, false]);
});

describe.each(["deny", "read"])("a setting that is kept from writing by its id (%s)", (kind) => {
  const cib = granting(WRITE, `kind="${kind}" reference="pw"`);
  const adding = (resource: string, set: string, name: string) =>
    `<primitive id="${resource}"><instance_attributes id="${set}"><nvpair id="new" name="${name}" value="x"/></instance_attributes></primitive>`;

  test("gets no second value beside it", () => {
    expect(may(cib, "modify", adding("db", "db-set", "passwd"))).toBe(false);
    expect(may(cib, "modify", adding("db", "second", "passwd"))).toBe(false);
  });

  test("leaves other names and resources free", () => {
    expect(may(cib, "modify", adding("db", "db-set", "user"))).toBe(true);
    expect(may(cib, "modify", adding("web", "second", "passwd"))).toBe(true);
  });
});
