/** `muster export` and `muster apply` on a CIB in memory. */
import { describe, expect, test } from "bun:test";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import Ajv from "ajv";
import { parse } from "yaml";
import {
  applyPlan,
  exportCluster,
  jsonSchema,
} from "../../../../internal/administration/config-file/mod.ts";
import { setPair } from "../../../../internal/reports/forecast/mod.ts";
import { EMPTY_CIB, MemoryCluster, NO_CLOCK, NO_WAIT } from "../../../harness/config-file.ts";

const DUMMY = "agent: ocf:pacemaker:Dummy";
const dummy = `{${DUMMY}}`;

function cibWith(parts: Record<string, string>): string {
  return Object.entries(parts).reduce(
    (cib, [tag, inner]) =>
      cib.includes(`<${tag}/>`)
        ? cib.replace(`<${tag}/>`, `<${tag}>${inner}</${tag}>`)
        : cib.replace("</configuration>", `<${tag}>${inner}</${tag}></configuration>`),
    EMPTY_CIB,
  );
}

const pairs = (tag: string, id: string, values: Record<string, string>) =>
  `<${tag} id="${id}">${Object.entries(values)
    .map(([name, value]) => `<nvpair id="${id}-${name}" name="${name}" value="${value}"/>`)
    .join("")}</${tag}>`;
const primitive = (id: string, inner = "") =>
  `<primitive id="${id}" class="ocf" provider="pacemaker" type="Dummy">${inner}</primitive>`;

async function clusterOf(text: string): Promise<MemoryCluster> {
  const cluster = new MemoryCluster();
  await cluster.apply(text);
  return cluster;
}

async function changes(cluster: MemoryCluster, text: string, prune = false): Promise<string[]> {
  const { plan } = await cluster.apply(text, { prune });
  expect((await cluster.plan(text, { prune })).plan.changes).toEqual([]);
  return plan.changes.map(({ action, key }) => `${action} ${key}`);
}

const errorOf = (text: string, cluster = new MemoryCluster(), prune = false) =>
  cluster.plan(text, { prune }).then(
    () => "accepted",
    (error: Error) => error.message,
  );

describe("files as people save them", () => {
  test("no, on, 010 and 1.10 stay as typed, also after an export", async () => {
    const values = { a: "no", b: "on", c: "010", d: "1.10", e: "0x1F", f: "1e3", g: "12:30" };
    const lines = Object.entries(values).map(([name, value]) => `      ${name}: ${value}\r\n`);
    const cluster = await clusterOf(
      `\ufeffnodes:\r\n  node1:\r\n    attributes:\r\n${lines.join("")}`,
    );
    for (const [name, value] of Object.entries(values))
      expect(cluster.xml).toContain(`name="${name}" value="${value}"`);
    const { text } = await cluster.export();
    for (const version of ["1.1", "1.2"] as const)
      expect(parse(text, { version }).nodes.node1.attributes).toEqual(values);
  });

  test.each([
    [`resources:\n\ta: ${dummy}`, "f:2: error: this line is indented with a tab"],
    [`resources:\n  a: ${dummy}\n  a: ${dummy}`, "f:3: error: 'a' is already set in line 2"],
    [`resources:\n  a: ${dummy}\n---\ntags: {}`, "f:3: error: a second document"],
    [`resources:\n\u00a0\u00a0a: ${dummy}`, "f:2: error: this line has a no-break space"],
    ["properties:\n  a:\u00a0b\n  c: d", "f:2: error: this line has a no-break space"],
    ["properties:\n  a:b\n  c: d", "f:2: error: expected 'key: value'"],
    ["```yaml\nproperties:\n  a: b\n```", "f:1: error: this line is a Markdown code fence"],
    ["properties:\n  a: b\n```", "f:3: error: this line is a Markdown code fence"],
    ["", "holds no configuration"],
    ["# only a comment", "holds no configuration"],
    ["properties:\n  stonith-timeout:", "f:2: error: properties.stonith-timeout: has no value"],
    ["properties:\n  a: *b", "f:2: error: no anchor '&b'"],
    ["properties: &a\n  a: *a", "f:2: error: no anchor '&a'"],
    ["properties:\n  a: !vault x", "f:2: error: tags are not supported"],
    ["properties:\n  a: {{ value }}", "f:2: error: a key must be a word"],
    ['properties:\n  a: "\\x01"', "control character"],
    [
      "constraints:\n  location:\n  - rule: #uname eq a",
      "f:3: error: constraints.location[0].rule: has no value; put the value in quotes if it begins with '#'",
    ],
    ["resources:\n  - a", "f:1: error: resources: must be a mapping"],
  ])("%j is refused with its cause", async (text, message) => {
    expect(await errorOf(text)).toContain(message);
  });

  test("aliases that expand without end are refused", async () => {
    const levels = Array.from(
      { length: 12 },
      (_, i) => `k${i + 1}: &k${i + 1} [${`*k${i},`.repeat(9)}]`,
    );
    expect(await errorOf(`k0: &k0 [x]\n${levels.join("\n")}`)).toContain(
      "the aliases up to here expand",
    );
  });
});

describe("errors name the line, the key and the nearest valid one", () => {
  const web = (rest: string) => `resources:\n  web:\n    ${DUMMY}\n    ${rest}`;
  const constraint = (rest: string) => `resources: {website: ${dummy}}\nconstraints:\n  ${rest}`;
  test.each([
    ["resouces: {}", "f:1: error: resouces: unknown key; did you mean 'resources'?"],
    [
      web("paramters: {}"),
      "f:4: error: resources.web.paramters: unknown key; did you mean 'parameters'?",
    ],
    [web("params: {}"), "did you mean 'parameters'?"],
    ["resources:\n  g:\n    group: [a, b]", "f:3: error: resources.g.group: must be a mapping"],
    ["resources:\n  c:\n    clone: web", "f:3: error: resources.c.clone: must be a mapping"],
    [
      web(`parameters:\n      passwd: \${PW}`),
      "f:5: error: resources.web.parameters.passwd: variables are not expanded; write {env: PW}",
    ],
    [web("parameters: {fake: node1,node2}"), "a value that contains a comma"],
    [
      "resources:\n  g:\n    gruop: {}",
      "f:3: error: resources.g.gruop: unknown key; did you mean 'group'?",
    ],
    [
      "resources:\n  g:\n    group:\n      a:\n        agnet: x",
      "f:5: error: resources.g.group.a.agnet: unknown key; did you mean 'agent'?",
    ],
    [
      web("parameters:\n      stat: x"),
      "f:5: error: resources.web.parameters.stat: ocf:pacemaker:Dummy has no such parameter; did you mean 'state'?",
    ],
    [web("parameters: {colour: x}"), "invalid resource option 'colour', allowed options are"],
    [
      web("operations:\n    - {name: monitor, on-fail: restrat}"),
      "f:5: error: resources.web.operations[0].on-fail: 'restrat' is not valid; did you mean 'restart'?",
    ],
    [web("operations:\n    - {name: monitr}"), "did you mean 'monitor'?"],
    [web("operations:\n    - {name: monitor, interval: often}"), "must be a time"],
    [
      "resources:\n  a: {agent: ocf:pacemaker:Dumy}",
      "f:2: error: resources.a.agent: the agent 'ocf:pacemaker:Dumy' is not installed on this node; did you mean 'ocf:pacemaker:Dummy'?",
    ],
    ["resources:\n  a: {agent: fence_xvm}", "write stonith:fence_xvm"],
    [
      "resources:\n  a: {agent: ocf:heartbeat:IPaddr2}",
      "f:2: error: resources.a: required resource option 'ip' is missing",
    ],
    [
      "resources:\n  a: &a {agent: ocf:heartbeat:IPaddr2, parameters: {ip: 192.0.2.1}}\n  b: *a",
      "is not unique",
    ],
    [`resources:\n  1a: ${dummy}`, "f:2: error: resources.1a: invalid name '1a'"],
    [
      `resources:\n  a: ${dummy}\n  g: {group: {a: ${dummy}}}`,
      "f:3: error: resources.g.group.a: another resource has the same name",
    ],
    [`resources:\n  c: {meta: {promotable: yes}, clone: {a: ${dummy}}}`, "cannot promote"],
    [
      "properties:\n  stonith-enbled: no",
      "f:2: error: properties.stonith-enbled: unknown property; did you mean 'stonith-enabled'?",
    ],
    ["properties:\n  no-quorum-policy: maybe", "'maybe' is not a valid no-quorum-policy value"],
    ["properties:\n  dc-version: 1", "invalid cluster property option 'dc-version'"],
    ["nodes:\n  ndoe1: {}", "did you mean 'node1'?"],
    [
      constraint("location:\n  - {resource: websiet, node: node1, score: 1}"),
      "f:4: error: constraints.location[0].resource: there is no resource 'websiet'; did you mean 'website'?",
    ],
    [
      constraint("location:\n  - {resource: website, node: node7, score: 1}"),
      "the cluster has no node 'node7'",
    ],
    [
      constraint("location:\n  - {resource: website, score: 1}"),
      "needs exactly one of 'node' or 'rule'",
    ],
    [
      constraint("location:\n  - {resource: website, rule: a eq, score: 1}"),
      "is not a valid rule expression",
    ],
    [constraint("order:\n  - {first: website}"), "needs the key 'then'"],
    [
      constraint("order:\n  - {id: website, first: website, then: website}"),
      "the CIB refuses this",
    ],
    ["fencing-levels:\n- {level: 1, node: node1, devices: [x]}", "there is no fence device 'x'"],
    ["acls: {users: {ann: {roles: [x]}}}", "there is no role 'x'"],
  ])("%j", async (text, message) => {
    expect(await errorOf(text)).toContain(message);
  });

  test("turning fencing off gets pcs's warning", async () => {
    const { plan } = await new MemoryCluster().plan("properties: {stonith-enabled: no}");
    expect(plan.warnings).toMatchObject([
      { message: expect.stringContaining("Fencing is now disabled") },
    ]);
  });

  test("a misspelt meta-attribute is a warning, since any name is allowed there", async () => {
    const { plan } = await new MemoryCluster().plan(web("meta: {resource-stickyness: 1}"));
    expect(plan.warnings).toMatchObject([
      { line: 4, message: expect.stringContaining("resource-stickiness") },
    ]);
  });
});

describe("what changes", () => {
  const SHOP = `
resources:
  shop:
    group:
      a: {${DUMMY}, parameters: {fake: one, op_sleep: 1}, operations: [{name: monitor, interval: 10s}]}
      b: ${dummy}
  c: ${dummy}
constraints:
  location: [{resource: shop, node: node1, score: 50}]
  order: [{first: shop, then: c}]
`;

  test("a new resource gets its agent's operations, unless it lists its own", async () => {
    const { text } = await (await clusterOf(SHOP)).export();
    const { a, b } = parse(text).resources.shop.group;
    expect(a.operations).toEqual([{ name: "monitor", interval: "10s" }]);
    expect(b.operations).toContainEqual({ name: "start", timeout: "20s" });
  });

  test("an edit changes that value, and no id", async () => {
    const cluster = await clusterOf(SHOP);
    const before = cluster.xml;
    const edited = SHOP.replace("fake: one", "fake: two")
      .replace("interval: 10s", "interval: 5s")
      .replace("score: 50", "score: 60");
    const { text } = await cluster.apply(edited);
    expect(text).toContain(
      "  ~ resources.shop.group.a.parameters.fake: one -> two\n" +
        "  ~ resources.shop.group.a.operations[monitor 5s].interval: 10s -> 5s\n" +
        "  ~ constraints.location[shop on node1].score: 50 -> 60\n",
    );
    expect(cluster.xml).toBe(
      before
        .replace('"one"', '"two"')
        .replace('interval="10s"', 'interval="5s"')
        .replace('"50"', '"60"'),
    );
  });

  test("another spelling of the same is no change", async () => {
    const file = (flag: string, rule: string, time: string) => `
resources: {a: {${DUMMY}, operations: [{name: monitor, interval: ${time}}]}, b: ${dummy}}
constraints:
  order: [{first: a, then: b, symmetrical: ${flag}}]
  location: [{resource: a, rule: "${rule}", score: infinity}]`;
    const cluster = await clusterOf(file("false", "#uname eq node1 and (x eq 1)", "60s"));
    expect(await changes(cluster, file("no", "#uname  EQ node1 AND x eq 1", "1min"), true)).toEqual(
      [],
    );
  });

  test("what the file lacks stays and is listed, and goes with prune", async () => {
    const cluster = await clusterOf(SHOP);
    const less = `resources: {shop: {group: {a: {${DUMMY}, parameters: {fake: one}, operations: [{name: monitor, interval: 10s}]}}}}`;
    const lacking = [
      "resources.shop.group.a.parameters.op_sleep",
      "constraints.location[shop on node1]",
      "constraints.order[start shop then start c]",
      "resources.shop.group.b",
      "resources.c",
    ];
    const { plan } = await cluster.plan(less);
    expect([plan.changes, plan.kept.map(({ key }) => key)]).toEqual([[], lacking]);
    expect(await changes(cluster, less, true)).toEqual(lacking.map((key) => `remove ${key}`));
    expect(cluster.xml).not.toMatch(/op_sleep|rsc_|id="[bc]"/);
  });

  test("prune does not delete a resource that the file still names", async () => {
    const text = SHOP.replace(`  c: ${dummy}\n`, "");
    expect(await errorOf(text, await clusterOf(SHOP), true)).toContain(
      "it is not in the file, so --prune deletes it",
    );
  });

  test("resources are reordered, moved and wrapped without being made anew", async () => {
    const cluster = await clusterOf(SHOP);
    const moved = `resources: {shop: {group: {b: ${dummy}, c: ${dummy}, a: ${dummy}}}}`;
    expect(await changes(cluster, moved)).toEqual([
      "move resources.shop.group.c",
      "change resources.shop.group",
    ]);
    const cloned = `resources: {all: {clone: {shop: {group: {b: ${dummy}}}}}}`;
    expect(await changes(cluster, cloned)).toEqual([
      "add resources.all",
      "move resources.all.clone.shop",
    ]);
    expect(
      cluster.cib
        .byId("shop")!
        .elements("primitive")
        .map(({ id }) => id),
    ).toEqual(["b", "c", "a"]);
    expect(cluster.xml).toContain('name="fake" value="one"');
  });

  test("a file that lacks a group does not take a member out of it", async () => {
    const cluster = await clusterOf(SHOP);
    expect(await changes(cluster, `resources: {b: ${dummy}}`)).toEqual([]);
    const emptying = `resources: {other: {group: {a: ${dummy}, b: ${dummy}}}}`;
    expect(await errorOf(emptying, cluster)).toContain(
      "'shop' would be left empty; --prune deletes it",
    );
    expect(await changes(cluster, emptying, true)).toContain("remove resources.shop");
  });

  test("a name passes from a resource to a group only with prune", async () => {
    const cluster = await clusterOf(`resources: {a: ${dummy}}`);
    const group = `resources: {a: {group: {b: ${dummy}}}}`;
    expect(await errorOf(group, cluster)).toContain("the cluster has a primitive of this name");
    expect(await changes(cluster, group, true)).toContain("remove resources.a");
  });

  test("a resource that gets another agent loses the old agent's parameters, and stays disabled", async () => {
    const cluster = await clusterOf(
      `resources: {a: {${DUMMY}, parameters: {fake: x}, meta: {target-role: Stopped, priority: 7}}}`,
    );
    await changes(cluster, "resources: {a: {agent: ocf:pacemaker:Stateful}}");
    expect(cluster.xml).not.toContain("fake");
    expect(cluster.xml).toMatch(/value="Stopped".*value="7"/);
  });

  test("a recipient is known by its address, also behind a reference", async () => {
    const file = (recipients: string) => `alerts: {mail: {path: /x, recipients: [${recipients}]}}`;
    const cluster = await clusterOf(file("{value: ann}, {value: bob}"));
    await cluster.apply(file("{value: {env: TO}}, {value: cy}"), { variables: { TO: "bob" } });
    expect(cluster.cib.descendants("recipient").map((each) => each.get("value"))).toEqual([
      "ann",
      "bob",
      "cy",
    ]);
  });

  test("of several sets with rules, the first in the file wins", async () => {
    const sets = [
      '{rule: "date-spec hours=9-16", values: {resource-stickiness: 100}}',
      "{values: {resource-stickiness: 0}}",
    ];
    const cluster = new MemoryCluster();
    for (const order of [sets, sets.toReversed()]) {
      await changes(cluster, `resource-defaults: [${order}]`);
      expect((await cluster.export()).data["resource-defaults"]).toEqual(
        parse(`[${order}]`, { schema: "failsafe" }),
      );
    }
  });

  test("a change is refused if the configuration has changed since the plan, not if the status has", async () => {
    const cluster = await clusterOf(SHOP);
    const [first, second] = [
      await cluster.plan(`resources: {x: ${dummy}}`),
      await cluster.plan(`resources: {y: ${dummy}}`),
    ];
    cluster.cib.set("num_updates", "7");
    expect(await applyPlan(cluster.env, first, NO_WAIT, NO_CLOCK)).toEqual({
      applied: true,
      failure: null,
    });
    expect((await applyPlan(cluster.env, second, NO_WAIT, NO_CLOCK)).failure?.kind).toBe(
      "outdated",
    );
    expect([cluster.cib.byId("x") !== null, cluster.cib.byId("y")]).toEqual([true, null]);
  });

  test("what an agent has written since the plan stays, and does not hold the change up", async () => {
    const cluster = await clusterOf(SHOP);
    const planned = await cluster.plan(`resources: {x: ${dummy}}`);
    const config = cluster.cib.first("configuration")!.first("crm_config")!;
    config.ensure("cluster_property_set").set("id", "options");
    setPair(config, "cluster_property_set", "last-lrm-refresh", "17");
    cluster.cib.set("epoch", "99");
    expect((await applyPlan(cluster.env, planned, NO_WAIT, NO_CLOCK)).failure).toBeNull();
    expect(cluster.cib.byId("x")).not.toBeNull();
    expect(cluster.cib.descendants("nvpair").map((each) => each.get("value"))).toContain("17");
  });

  test("an old schema is kept where the change fits it, and never upgraded unasked", async () => {
    const cluster = new MemoryCluster(EMPTY_CIB.replace("pacemaker-4.0", "pacemaker-3.1"));
    await changes(cluster, `resources: {a: ${dummy}}`);
    const newer = `resources: {b: {${DUMMY}, operations: [{name: monitor, on-fail: demote}]}}`;
    await expect(cluster.apply(newer)).rejects.toThrow("pcs cluster cib-upgrade");
    expect(cluster.cib.get("validate-with")).toBe("pacemaker-3.1");
  });

  test("a value that the CIB refer to by id-ref is not changed behind its other user's back", async () => {
    const resources =
      primitive("a", pairs("meta_attributes", "m", { priority: "1" })) +
      primitive("b", '<meta_attributes id-ref="m"/>');
    const text = `resources: {a: {${DUMMY}, meta: {priority: 2}}}`;
    expect(await errorOf(text, new MemoryCluster(cibWith({ resources })))).toContain(
      "refer to by id-ref",
    );
  });
});

describe("operational state", () => {
  const busy = () =>
    new MemoryCluster(
      cibWith({
        crm_config:
          pairs("cluster_property_set", "cib-bootstrap-options", {
            "maintenance-mode": "true",
            "dc-version": "3",
          }) + pairs("cluster_property_set", "redis", { redis_REPL_INFO: "node1" }),
        resources: primitive(
          "a",
          `${pairs("meta_attributes", "m", { "target-role": "Stopped", "is-managed": "false" })}<operations><op id="o" name="monitor" interval="10s" enabled="false"/></operations>`,
        ),
        constraints: '<rsc_location id="cli-prefer-a" rsc="a" node="node1" score="INFINITY"/>',
      }).replace(
        'uname="node1"/>',
        `uname="node1">${pairs("instance_attributes", "n", { standby: "on", "master-a": "5", "pgsql-data-status": "LATEST", "of-some-agent": "1" })}</node>`,
      ),
    );
  const FILE = `resources: {a: {${DUMMY}, operations: [{name: monitor, interval: 10s}]}}`;

  test("is left out of an export, by name", async () => {
    const { text, leftOut } = await busy().export();
    expect(text).not.toMatch(
      /standby|maintenance|Stopped|managed|enabled|constraints|REPL|LATEST|master|dc-version/,
    );
    expect(leftOut).toContain("node1: standby=on");
    expect(leftOut).toHaveLength(9);
  });

  test("survives prune, also an attribute of an agent that nobody knows", async () => {
    expect(await changes(busy(), FILE, true)).toEqual([]);
  });

  test("includes the utilization that an agent measures", async () => {
    const utilization = pairs("utilization", "u", { cpu: "2", gpus: "1" });
    const resources = `<primitive id="vm" class="ocf" provider="heartbeat" type="VirtualDomain">${utilization}</primitive>`;
    const cluster = new MemoryCluster(cibWith({ resources }));
    const text = "resources: {vm: {agent: ocf:heartbeat:VirtualDomain, operations: []}}";
    expect(await changes(cluster, text, true)).toEqual(["remove resources.vm.utilization.gpus"]);
  });

  test("is changed where the file sets it", async () => {
    const text = `${FILE}\nnodes: {node1: {attributes: {standby: off}}}`;
    expect(await changes(busy(), text)).toEqual(["change nodes.node1.attributes.standby"]);
  });

  test("a constraint of the file does not take the place of a move", async () => {
    const cluster = busy();
    await changes(
      cluster,
      `${FILE}\nconstraints: {location: [{resource: a, node: node1, score: 5}]}`,
    );
    expect(cluster.cib.descendants("rsc_location").map((each) => each.get("score"))).toEqual([
      "INFINITY",
      "5",
    ]);
  });

  test("a move goes with its resource", async () => {
    const cluster = busy();
    await changes(cluster, "resources: {}", true);
    expect(cluster.xml).not.toContain("cli-prefer");
  });
});

describe("secrets", () => {
  const file = (value: string) => `resources: {a: {${DUMMY}, parameters: {passwd: ${value}}}}`;

  test("come from a variable or a file, and no plan or export shows them", async () => {
    const cluster = new MemoryCluster();
    const added = await cluster.apply(file("{env: PW}"), { variables: { PW: "first-one" } });
    const changed = await cluster.apply(file("{file: pw}"), { files: { pw: "second-one\n" } });
    expect(cluster.xml).toContain('value="second-one"');
    expect(changed.text).toContain("passwd: (secret) -> (secret)");
    const exported = await cluster.export();
    expect(exported.text).toContain("passwd: {env: MUSTER_SECRET_A_PASSWD}");
    expect(JSON.stringify([added.plan, changed.plan, exported.text])).not.toContain("-one");
  });

  test("an export applies to its own cluster without them, and to no other", async () => {
    const cluster = await clusterOf(file("hunter2"));
    const { text } = await cluster.export();
    expect(await changes(cluster, text, true)).toEqual([]);
    expect(await errorOf(text)).toContain("the variable MUSTER_SECRET_A_PASSWD is not set");
    expect((await cluster.plan(file("{env: PW}"))).plan).toMatchObject({
      changes: [],
      warnings: [{ message: expect.stringContaining("keeps the secret") }],
    });
    await expect(cluster.plan(file("{env: PW}"), { variables: { PW: "" } })).rejects.toThrow(
      "is empty",
    );
  });

  test("are also found inside addresses and command lines", async () => {
    const { text } = await (
      await clusterOf(`
resources: {a: {${DUMMY}, parameters: {fake: "mysql://app:hunter2@db/shop"}}}
alerts: {chat: {path: /x, recipients: [{value: "https://chat.example/hooks/0123456789abcdefgh"}]}}`)
    ).export();
    expect(text).not.toMatch(/hunter2|0123456789/);
  });
});

test("what the file cannot express is refused by name", async () => {
  const constraints =
    '<rsc_location id="l" rsc="a"><rule id="odd" score="1"><expression id="e" attribute="site" operation="eq" value="new york"/></rule></rsc_location>';
  const cluster = new MemoryCluster(cibWith({ resources: primitive("a"), constraints }));
  expect(await exportCluster(cluster.env, false)).toMatchObject({
    error: [expect.stringContaining("rule 'odd'")],
  });
  expect(await changes(cluster, `resources: {b: ${dummy}}`)).toEqual(["add resources.b"]);
});

test("every section comes back from an export as it was written", async () => {
  const text = `
properties: {no-quorum-policy: freeze}
operation-defaults: [{rule: op monitor, values: {timeout: 5s}}]
nodes: {far: {type: remote, attributes: {rack: 1}, utilization: {cpu: 2}}}
templates: {usual: {${DUMMY}, operations: []}}
resources:
  a: {template: usual, description: two words, operations: []}
  box: {podman: {image: x, replicas: 2}, network: {control-port: 3122, ports: [{port: 80}]}, storage: [{source-dir: /a, target-dir: /b}], bundle: {}}
constraints:
  colocation: [{id: mine, sets: [{resources: [a, box], sequential: false}], score: -5}]
  ticket: [{ticket: site, resource: a, loss-policy: fence}]
fencing-levels: [{level: 1, node-pattern: "node.*", devices: [watchdog]}]
alerts: {mail: {path: /x, events: [attributes, nodes], attribute-names: [rack], recipients: [{value: root, meta: {timeout: 5s}}]}}
tags: {both: [a, box]}
acls:
  roles: {reader: {permissions: [{kind: read, xpath: /cib}, {kind: deny, reference: a}]}}
  users: {ann: {roles: [reader]}}
  groups: {staff: {roles: [reader]}}`;
  const cluster = await clusterOf(text);
  expect((await cluster.export()).data).toEqual(parse(text, { schema: "failsafe" }));
  expect(await changes(cluster, text, true)).toEqual([]);
});

describe("the examples", () => {
  const folder = join(import.meta.dir, "../../../../packaging/docs/examples");
  const fitsSchema = new Ajv({ strict: false }).compile(jsonSchema());
  const states = [1, 2, 3].map(
    (n) =>
      `<node_state id="${n}" uname="node${n}" in_ccm="true" crmd="online" join="member" expected="member"/>`,
  );
  const threeNodes = EMPTY_CIB.replace("</nodes>", '<node id="3" uname="node3"/></nodes>').replace(
    "<status/>",
    `<status>${states.join("")}</status>`,
  );
  const secrets = {
    variables: { IPMI_PASSWORD: "secret-1" },
    files: { "secrets/pdu-community": "secret-3" },
  };

  test.each(readdirSync(folder).filter((name) => name.endsWith(".yaml")))(
    "%s fits the JSON Schema, applies, and starts its services",
    async (name) => {
      const file = readFileSync(join(folder, name), "utf8");
      const text = file.includes("stonith:")
        ? file
        : file.replace("resources:", '$&\n  fence: {agent: "stonith:fence_sandbox"}');
      expect(fitsSchema(parse(text, { merge: true })) || fitsSchema.errors).toBe(true);
      const cluster = new MemoryCluster(threeNodes);
      const { plan } = await cluster.apply(text, { ...secrets, force: true });
      expect(plan.warnings.filter(({ message }) => !message.includes("is not installed"))).toEqual(
        [],
      );
      // Where a database is promoted is up to its agent.
      const idle = plan.forecast!.placement.filter(({ nodes }) => nodes.length === 0);
      expect(idle.map(({ resource }) => resource)).toEqual(
        {
          "database.yaml": ["primary-address"],
          "postgresql.yaml": ["primary-address", "reader-address"],
          "galera.yaml": ["database-address"],
          "openstack.yaml": ["address-redis"],
          "nfs.yaml": ["file-system", "nfs-server", "nfs-export", "nfs-address"],
        }[name] ?? [],
      );
      expect((await cluster.plan(text, { ...secrets, prune: true })).plan.changes).toEqual([]);
    },
  );

  test("the manual's file with every section is accepted", async () => {
    const guide = readFileSync(join(folder, "../config-file.md"), "utf8");
    const { plan } = await new MemoryCluster().apply(/```yaml\n(scope:.*?)```/s.exec(guide)![1]!);
    expect(plan.warnings).toEqual([]);
  });

  test("the JSON Schema refuses a misspelt key", () => {
    expect(fitsSchema({ resources: { a: { agnet: "ocf:pacemaker:Dummy" } } })).toBe(false);
  });
});

test("the note about what an export leaves out shows no secret", async () => {
  const cluster = new MemoryCluster();
  await cluster.apply("properties: {backup_password: hunter2, site: north}", { force: true });
  expect((await cluster.export()).leftOut).toEqual(["backup_password=(secret)", "site=north"]);
});

test("an export says in the file itself that the ACLs have hidden a part", async () => {
  const cluster = new MemoryCluster();
  cluster.env.cib.hidesConfiguration = async () => true;
  const { text } = await cluster.export();
  expect(text).toStartWith("# This file is incomplete: the ACLs hide");
  expect((await cluster.plan(text)).plan.changes).toEqual([]);
});
