import { describe, expect, test } from "bun:test";
import {
  applyCibRequest,
  authorizeChange,
  type CibRequest,
  readableCib,
} from "../../../../internal/foundations/cib/mod.ts";
import { type Element, parseXml, printXml } from "../../../../internal/foundations/xml/mod.ts";
import { GUARDED_CIB, SECRET } from "../../../harness/guarded-cib.ts";

function xml(text: string): Element {
  const parsed = parseXml(text);
  if (!parsed.ok) throw new Error(parsed.error.message);
  return parsed.value;
}

const cib = (enabled = "true"): Element =>
  xml(
    '<cib epoch="1"><configuration><crm_config><cluster_property_set id="c">' +
      `<nvpair id="c-acl" name="enable-acl" value="${enabled}"/></cluster_property_set></crm_config>` +
      '<nodes/><resources><primitive id="a" type="x"/><primitive id="b" type="y"/></resources><acls>' +
      '<acl_role id="r"><acl_permission id="p1" kind="read" xpath="/cib"/>' +
      '<acl_permission id="p2" kind="write" reference="a"/>' +
      '<acl_permission id="p3" kind="deny" xpath="//primitive[@id=\'b\']"/></acl_role>' +
      '<acl_target id="joe"><role id="r"/></acl_target></acls></configuration></cib>',
  );

const modify = (input: string, user: string, enabled = "true") =>
  applyCibRequest(
    cib(enabled),
    { operation: "modify", input: xml(input), user },
    { authorize: authorizeChange, readable: readableCib },
  );

describe("access control", () => {
  test("hides what is denied and shows the rest", () => {
    const seen = printXml(readableCib(cib(), "joe")!);
    expect(seen).toContain('<primitive id="a"');
    expect(seen).not.toContain('id="b"');
    expect(readableCib(cib(), "nobody")).toBeNull();
  });

  test("allows changes within what may be written", () => {
    expect(modify('<primitive id="a" type="z"/>', "joe").ok).toBe(true);
    expect(modify('<primitive id="b" type="z"/>', "joe").ok).toBe(false);
    expect(modify('<nodes><node id="1"/></nodes>', "joe").ok).toBe(false);
    const result = modify('<primitive id="a" type="z"/>', "nobody");
    expect(result.ok ? 0 : result.error.legacy).toBe(-13);
  });

  test("asks for a right to versions that are set by hand, not for the counting itself", () => {
    const rights = { authorize: authorizeChange, readable: readableCib };
    const bumped = applyCibRequest(cib(), { operation: "bump", user: "joe" }, rights);
    expect(bumped.ok ? 0 : bumped.error.legacy).toBe(-13);
    const changed = modify('<primitive id="a" type="z"/>', "joe");
    expect(changed.ok && changed.value.cib.get("epoch")).toBe("2");
  });

  test("does not concern root, hacluster, or anyone while it is switched off", () => {
    for (const user of ["root", "hacluster"]) {
      expect(modify('<primitive id="b" type="z"/>', user).ok).toBe(true);
    }
    expect(modify('<primitive id="b" type="z"/>', "joe", "false").ok).toBe(true);
  });
});

describe("a restricted user", () => {
  type Asked = Omit<CibRequest, "input"> & { input?: string };
  function outcome(user: string, { input, ...rest }: Asked): string {
    const request = { ...rest, user, ...(input === undefined ? {} : { input: xml(input) }) };
    const rules = { authorize: authorizeChange, readable: readableCib };
    const result = applyCibRequest(xml(GUARDED_CIB), request, rules);
    return result.ok ? `changed: ${result.value.changed}` : result.error.message;
  }
  const DENIED = "Permission denied";
  const pair = (value: string, name = "nvpair") =>
    `<${name} id="pw" name="passwd" value="${value}"/>`;
  const meta = (name: string): Asked => ({
    operation: "modify",
    input: `<primitive id="web"><meta_attributes id="m"><nvpair id="n" name="${name}" value="Stopped"/></meta_attributes></primitive>`,
  });
  const PATH = "/cib/configuration/resources/group/primitive/instance_attributes/nvpair";
  const guesses: Record<string, (value: string) => Asked> = {
    "delete by XPath": (v) => ({
      operation: "delete",
      xpath: `//nvpair[starts-with(@value,'${v}')]`,
    }),
    "a predicate": (v) => ({ operation: "delete_all", xpath: `//group[.//@value='${v}']` }),
    "modify by XPath": (v) => ({
      operation: "modify",
      xpath: `//*[@value='${v}']`,
      input: '<nvpair id="pw"/>',
    }),
    "replace by XPath": (v) => ({
      operation: "replace",
      xpath: `//*[@value='${v}']`,
      input: "<a/>",
    }),
    "delete by example": (v) => ({ operation: "delete", input: pair(v) }),
    "delete without an id": (v) => ({ operation: "delete", input: `<nvpair value="${v}"/>` }),
    modify: (v) => ({ operation: "modify", input: pair(v) }),
    replace: (v) => ({ operation: "replace", input: pair(v) }),
    "a patch": (v) => ({
      operation: "apply_patch",
      input: `<diff format="2"><change operation="modify" path="${PATH}"><change-result>${pair(v, "other")}</change-result></change></diff>`,
    }),
  };
  test.each(Object.entries(guesses))("learns nothing of a hidden value from %s", (_, guess) => {
    expect(outcome("reader", guess(SECRET))).toBe(outcome("reader", guess("wrong")));
  });

  test("has the rights of the groups", () => {
    expect(outcome("member", { operation: "query" })).toBe(DENIED);
    expect(outcome("member", { operation: "query", groups: ["ops"] })).toBe("changed: false");
    expect(outcome("member", { ...meta("target-role"), groups: ["ops"] })).toBe("changed: true");
  });

  test("creates what a permission names, with the set around it, and nothing else", () => {
    expect(outcome("operator", meta("target-role"))).toBe("changed: true");
    expect(outcome("operator", meta("is-managed"))).toBe(DENIED);
    const role = '<acl_target id="operator"><role id="ro2"/></acl_target>';
    expect(outcome("operator", { operation: "modify", input: role })).toBe(DENIED);
  });

  test("who only reads changes no order, comment or epoch", () => {
    const move = `<diff format="2"><change operation="move" path="/cib/configuration/resources/group/primitive[@id='web']" position="0"/></diff>`;
    expect(outcome("reader", { operation: "apply_patch", input: move })).toBe(DENIED);
    expect(outcome("reader", { operation: "modify", input: "<nodes><!-- x --></nodes>" })).toBe(
      DENIED,
    );
    expect(outcome("reader", { operation: "replace", input: "<nodes/>" })).toBe("changed: false");
  });
});
