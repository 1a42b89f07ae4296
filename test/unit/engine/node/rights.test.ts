import { describe, expect, test } from "bun:test";
import { SECRET } from "../../../harness/guarded-cib.ts";
import { GuardedCluster } from "../../../harness/guarded-cluster.ts";

const DENIED = "4 Permission denied";
const QUERY = { operation: "query" };
const set = (name: string, more = {}) => ({ kind: "update", name, value: "1", ...more });
const WEB = { node: "node1", resource: "web" };
const FAIL = { ...WEB, class: "ocf", provider: "pacemaker", type: "Dummy" };
const modify = (input: string) => ({ operation: "modify", input });
const STOP = modify(
  '<primitive id="web"><meta_attributes id="m"><nvpair id="role" name="target-role" value="Stopped"/></meta_attributes></primitive>',
);
const MEMBER = { user: "member", groups: ["ops"], pid: 1 };

describe("one who may only read", () => {
  test.each<[string, object]>([
    ["shutdown", {}],
    ["resourceFail", FAIL],
    ["historyDelete", WEB],
    ["reprobe", {}],
    ["attributeUpdate", set("terminate")],
    ["attributeUpdate", set("master-web", { private: true })],
    ["attributeUpdate", set(".*", { regex: true })],
    ["attributeUpdate", set("fail-count-web#monitor_1", { kind: "both", dampenMs: 1e9 })],
    ["attributeClearFailures", {}],
    ["removeNode", { node: "node9" }],
    ["fence", { node: "node2", action: "off" }],
    ["fenceConfirm", { node: "node2" }],
    ["fenceHistoryCleanup", {}],
  ])("is refused %s %j, also by way of root", (command, body) => {
    const cluster = new GuardedCluster();
    cluster.ask("root", "attributeUpdate", set("fail-count-web#monitor_1"));
    const before = cluster.copies();
    expect(cluster.ask("reader", command, body)).toBe(DENIED);
    expect(cluster.ask("root", command, { ...body, caller: { user: "reader" } })).toBe(DENIED);
    expect(cluster.copies()).toEqual(before);
  });

  test.each([
    ["adds blank text", "replace", '<a><!--x--><!--y--><b n="1"/><![CDATA[  ]]></a>'],
    ["joins comments", "replace", '<a><!--x<!--y--><b n="1"/></a>'],
    ["moves a comment", "replace", '<a><!--x--><b n="1"/><!--y--></a>'],
    ["undoes itself", "modify", '<a><b n="2"/><b n="1"/></a>'],
  ])("leaves no trace by a change that %s", (_, operation, input) => {
    const cluster = new GuardedCluster();
    const held = '<a><!--x--><!--y--><b n="1"/></a>';
    cluster.ask("root", "cib", { operation: "create", scope: "status", input: held });
    const before = cluster.copies();
    expect(before[1]).toContain(held);
    cluster.ask("reader", "cib", { operation, scope: "status", input });
    expect(cluster.copies()).toEqual(before);
  });

  test("cannot claim another's name or groups", () => {
    const claims = { caller: { user: "root" }, user: "root", groups: ["ops"] };
    expect(new GuardedCluster().ask("reader", "cib", { ...STOP, ...claims })).toBe(DENIED);
  });

  test("watches what a query would show", () => {
    const cluster = new GuardedCluster();
    const ids = ["reader", "stranger", "root"].map((user) =>
      cluster.send(user, "watch", { cib: true }),
    );
    cluster.ask("root", "cib", modify(`<nvpair id="pw" value="${SECRET}2"/>`));
    cluster.ask("root", "cib", STOP);
    const [reader, stranger, root] = ids.map((id) =>
      JSON.stringify(
        cluster.effects.filter((each) => each.type === "watch-line" && each.id === id),
      ),
    );
    expect(root).toContain(`${SECRET}2`);
    expect(reader).toContain("Stopped");
    expect(reader).not.toContain(SECRET);
    expect(stranger).not.toContain("web");
  });

  test("finds no hidden value by XPath or among the attributes", () => {
    const cluster = new GuardedCluster();
    for (const operation of ["query", "delete"]) {
      const guess = (text: string) =>
        cluster.ask("reader", "cib", {
          operation,
          xpath: `//nvpair[starts-with(@value,'${text}')]`,
        });
      expect(guess("S3")).toBe(guess("S4"));
    }
    cluster.ask("root", "attributeUpdate", set("passwd"));
    expect(cluster.ask("reader", "attributeQuery", { name: "passwd" })).toStartWith("105 ");
    expect(cluster.ask("reader", "attributeQuery", { name: "#feature-set" })).toStartWith("0 ");
  });
});

test("the rights of a group hold on all nodes", () => {
  const cluster = new GuardedCluster();
  expect(cluster.ask("member", "cib", QUERY)).toBe(DENIED);
  expect(cluster.ask("root", "cib", { ...QUERY, caller: MEMBER })).toContain("shop");
  expect(cluster.ask(MEMBER, "cib", STOP)).toStartWith("0 ");
  expect(cluster.ask(MEMBER, "attributeUpdate", set("site"))).toBe("0 {}");
  for (const copy of cluster.copies()) expect(copy).toMatch(/"Stopped".*name="site"/s);
  cluster.ask(MEMBER, "cib", { operation: "delete", xpath: "(//resources//nvpair)[1]" });
  for (const copy of cluster.copies())
    expect([copy.includes(SECRET), copy.includes('id="role"')]).toEqual([true, false]);
});

test("without ACLs a member may do all but stop the node and fail resources", () => {
  const cluster = new GuardedCluster();
  cluster.ask("root", "cib", modify('<nvpair id="acl" value="false"/>'));
  expect(cluster.ask("member", "historyDelete", WEB)).toBe("0 {}");
  expect(cluster.ask("member", "attributeUpdate", set("any"))).toBe("0 {}");
  expect(cluster.ask("member", "resourceFail", FAIL)).toBe(DENIED);
  expect(cluster.ask("member", "shutdown", {})).toBe(DENIED);
});

test("costly XPath is left to the host, of a change too, and the engine answers meanwhile", () => {
  const cluster = new GuardedCluster();
  const searches = () => cluster.effects.filter(({ type }) => type === "search").length;
  const slow = cluster.send("reader", "cib", { ...QUERY, xpath: "//*[//*[//*]]" });
  const quick = cluster.send("root", "cib", { ...QUERY, xpath: "//primitive[@id='web']" });
  expect([cluster.answerTo(slow), cluster.answerTo(quick)?.ok, searches()]).toEqual([
    undefined,
    true,
    1,
  ]);
  cluster.ask("root", "cib", { operation: "delete_all", xpath: "//acl_target[count(role)>0]" });
  expect([cluster.answerTo(slow)?.ok, searches()]).toEqual([true, 2]);
  for (const copy of cluster.copies()) expect(copy).not.toContain("acl_target");
});

test("of two changes on one condition in a costly XPath only the first is made", () => {
  const cluster = new GuardedCluster();
  const xpath = "//primitive[@id='web'][not(starts-with(@description, 'taken'))]";
  const ids = ["a", "b"].map((who) =>
    cluster.send("root", "cib", {
      ...modify(`<primitive id="web" description="taken by ${who}"/>`),
      xpath,
    }),
  );
  cluster.run(2_000);
  expect(ids.map((id) => cluster.answerTo(id)?.ok)).toEqual([true, false]);
  for (const copy of cluster.copies()) expect(copy).toContain("taken by a");
});

test.each([
  ["only the first is made", "[starts-with(@value, 'Stop')]", [true, false], "Started"],
  ["both are made if it still holds", "[starts-with(@value, 'St')]", [true, true], "Promoted"],
])("of a restricted user's two changes on one condition %s", (_, condition, made, value) => {
  const cluster = new GuardedCluster();
  cluster.ask("root", "cib", STOP);
  const xpath = `//nvpair[@id='role']${condition}`;
  const ids = ["Started", "Promoted"].map((role) =>
    cluster.send("operator", "cib", { ...modify(`<nvpair id="role" value="${role}"/>`), xpath }),
  );
  cluster.run(2_000);
  expect(ids.map((id) => cluster.answerTo(id)?.ok)).toEqual(made);
  for (const copy of cluster.copies()) expect(copy).toContain(`"target-role" value="${value}"`);
});

test("a caller learns whether the ACLs hide something that the scheduler reads", () => {
  const cluster = new GuardedCluster();
  const isPartial = (user: string) => cluster.ask(user, "info", {}).includes('"partialView":true');
  expect(["reader", "root"].map(isPartial)).toEqual([true, false]);
  cluster.ask("root", "cib", modify('<acl_permission id="ro-pw" xpath="//acls"/>'));
  expect(isPartial("reader")).toBe(false);
});

test("a node that the ACLs protect is not fenced under another name", () => {
  const cluster = new GuardedCluster();
  const role = `<acl_role id="op">
    <acl_permission id="all" kind="write" xpath="/cib/status"/>
    <acl_permission id="but" kind="read" xpath="//node_state[@uname='node2']"/></acl_role>`;
  cluster.ask("root", "cib", modify(role));
  const fence = (node: string) => cluster.ask("operator", "fence", { node, action: "off" });
  expect(["node2", "NODE2", "plug2"].map(fence)).toEqual([DENIED, DENIED, DENIED]);
  expect(cluster.ask("operator", "fenceConfirm", { node: "NODE2" })).toBe(DENIED);
  expect(fence("NODE1")).not.toBe(DENIED);
});

test("a confirmation means its node in any case of letters", () => {
  const cluster = new GuardedCluster();
  expect(cluster.ask("root", "fenceConfirm", { node: "NODE2" })).toStartWith("0 ");
  cluster.run(2_000);
  expect(cluster.ask("root", "cib", QUERY).match(/<node_state[^>]*NODE2[^>]*/)).toBeNull();
  expect(cluster.machine("node2").node === null).toBe(true);
});

test.each([false, true])(
  "an attribute for NODE2 is node2's (said to be remote: %p)",
  (isRemote) => {
    const cluster = new GuardedCluster();
    cluster.ask("operator", "attributeUpdate", set("site", { node: "NODE2", isRemote }));
    for (const copy of cluster.copies())
      expect([copy.includes("status-2-site"), copy.includes("NODE2")]).toEqual([true, false]);
  },
);

test.each(["o'hara", `"o'hara"`, "x']|//nvpair[@name='enable-acl"])(
  "removing the node %s by its id removes that node and nothing else",
  (name) => {
    const cluster = new GuardedCluster();
    const right = '<acl_permission id="all" kind="write" xpath="//nodes|/cib/status"/>';
    cluster.ask("root", "cib", modify(`<acl_role id="op">${right}</acl_role>`));
    const entry = `<nodes><node id="9" uname="${name.replaceAll('"', "&quot;")}"/></nodes>`;
    expect(cluster.ask("operator", "cib", modify(entry))).toStartWith("0 ");
    expect(cluster.ask("operator", "removeNode", { node: "9", nodeId: 9 })).toBe("0 {}");
    expect(cluster.ask("reader", "cib", QUERY).includes(SECRET)).toBe(false);
    for (const copy of cluster.copies()) expect(copy.includes('<node id="9"')).toBe(false);
  },
);

test("the right to one attribute neither hides nor forges other parts of the status", () => {
  const cluster = new GuardedCluster();
  const create = (below: string, xml: string): string => {
    const path = `/cib/status/node_state[@id='2']${below}`;
    const input = `<diff format="2"><change operation="create" path="${path}" position="0">${xml}</change></diff>`;
    return cluster.ask("operator", "cib", { operation: "apply_patch", input });
  };
  const pair = '<nvpair id="s-site" name="site" value="1"/>';
  const pairs = `<instance_attributes id="s">${pair}</instance_attributes>`;
  expect(create("/transient_attributes", pairs)).toStartWith("0 ");
  expect([
    create("/lrm", '<nvpair id="n" name="site"><lrm_resource id="r" type="x"/></nvpair>'),
    create("", `<lrm id="other">${pair}</lrm>`),
    create("", `<transient_attributes id="other">${pairs}</transient_attributes>`),
  ]).toEqual([DENIED, DENIED, DENIED]);
});

test("the right to one attribute creates no container that would hide the node's others", () => {
  const cluster = new GuardedCluster();
  const state = "/cib/status/node_state[@id='2']";
  const create = (below: string, xml: string): string => {
    const input = `<diff format="2"><change operation="create" path="${state}${below}">${xml}</change></diff>`;
    return cluster.ask("operator", "cib", { operation: "apply_patch", input });
  };
  const pair = '<nvpair id="s-site" name="site" value="1"/>';
  const pairs = `<instance_attributes id="status-2">${pair}</instance_attributes>`;
  const holder = (id: string) => `<transient_attributes id="${id}">${pairs}</transient_attributes>`;
  expect(create("/transient_attributes", pairs)).toBe(DENIED);
  cluster.ask("root", "cib", { operation: "delete", xpath: `${state}/transient_attributes` });
  expect(create("", holder("other"))).toBe(DENIED);
  expect(create("", holder("2"))).toStartWith("0 ");
});

test.each([false, true])(
  "a pattern sets no attribute that its name could not (private: %p)",
  (isPrivate) => {
    const cluster = new GuardedCluster();
    const role = `<acl_role id="op">
      <acl_permission id="all" kind="write" xpath="/cib/status"/>
      <acl_permission id="but" kind="read" xpath="//nvpair[@name='master-db']"/></acl_role>`;
    cluster.ask("root", "cib", modify(role));
    for (const name of ["master-db", "master-web"])
      cluster.ask("root", "attributeUpdate", set(name, { node: "node2", private: isPrivate }));
    const update = (name: string, more = {}) =>
      cluster.ask("operator", "attributeUpdate", set(name, { regex: true, ...more }));
    expect(update("master-db", { regex: false })).toBe(DENIED);
    expect(update("^master-")).toBe(DENIED);
    expect(update("^master-", { node: "node2", value: null })).toBe(DENIED);
    expect(update("^master-w")).toBe("0 {}");
    expect(update("^master-", { value: null })).toBe("0 {}");
    expect(update("^nothing")).toBe("0 {}");
  },
);

test.each([{ private: true }, { dampenMs: 600_000 }])(
  "a denied attribute is hidden also while the CIB lacks it: %j",
  (how) => {
    const cluster = new GuardedCluster();
    const names = ["passwd", "site"];
    for (const name of names) cluster.send("root", "attributeUpdate", set(name, how));
    cluster.run(500);
    const ids = names.map((name) => cluster.send("reader", "attributeQuery", { name }));
    expect(ids.map((id) => cluster.answerTo(id)?.ok)).toEqual([false, true]);
    for (const copy of cluster.copies()) expect(copy.includes("status-1-passwd")).toBe(false);
  },
);
