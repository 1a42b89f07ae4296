/** Renames, several files, slow and killed applies, and what `--wait` judges. */
import { expect, test } from "bun:test";
import { ClusterCopy } from "../../../../internal/reports/forecast/mod.ts";
import { setNodePair, setPair } from "../../../../internal/reports/forecast/pairs.ts";
import { ActingCluster } from "../../../harness/acting-cluster.ts";
import { MemoryCluster } from "../../../harness/config-file.ts";
import { paperCluster, TIME } from "../../../harness/paper-cluster.ts";
import { addConstraint } from "../../../harness/replicated.ts";

const D = "agent: ocf:pacemaker:Dummy";
const file = (resources: string, more = "") =>
  `properties: {stonith-enabled: false}\nresources: {${resources}}\n${more}`;
const SHOP = file(`shop: {group: {disk: {${D}, parameters: {passwd: {env: PW}}}, app: {${D}}}}`);
const LESS = file(`shop: {group: {app: {${D}}}}`);

async function running(text = SHOP) {
  const cluster = new ActingCluster(
    paperCluster({ resources: "" })
      .set("admin_epoch", "0")
      .set("epoch", "1")
      .set("num_updates", "0"),
  );
  expect(await cluster.deploy(text, { variables: { PW: "hunter2" } })).toBeNull();
  cluster.steps.length = 0;
  return cluster;
}

test("a renamed resource stops before it starts, and keeps its secret, ban and agent's attributes", async () => {
  const cluster = await running();
  addConstraint(
    cluster.cib,
    '<rsc_location id="cli-ban-disk-on-node3" rsc="disk" node="node3" score="-INFINITY"/>',
  );
  setNodePair(cluster.cib, "node2", "instance_attributes", "disk-data-status", "DISCONNECT");
  const renamed = SHOP.replace("disk: {", "data: {renamed-from: disk, ");
  expect(await cluster.deploy(renamed, { prune: false })).toBeNull();
  expect(cluster.steps).toEqual([
    "stop app node1",
    "stop disk node1",
    "start data node1",
    "start app node1",
  ]);
  expect(cluster.xml).toMatch(
    /name="data-data-status".*hunter2.*id="cli-ban-data-on-node3" rsc="data"/s,
  );
  expect((await cluster.plan(renamed, { prune: true })).plan.changes).toEqual([]);
});

test.each([
  ["maintenance", "true"],
  ["target-role", "Stopped"],
  ["is-managed", "false"],
])("a group's %s follows a rename, and is not dropped without one", async (name, value) => {
  const cluster = await running();
  setPair(cluster.cib.byId("shop")!, "meta_attributes", name, value);
  cluster.settle();
  cluster.steps.length = 0;
  await expect(cluster.deploy(SHOP.replace("shop", "store"))).rejects.toThrow(
    "'renamed-from: shop'",
  );
  expect(await cluster.deploy(SHOP.replace("shop: {", "store: {renamed-from: shop, "))).toBeNull();
  expect([cluster.steps, cluster.xml.includes(`name="${name}" value="${value}"`)]).toEqual([
    [],
    true,
  ]);
});

test.each([
  [
    "ocf:heartbeat:Filesystem, parameters: {device: /dev/sdb, directory: /a}",
    "ocf:heartbeat:Filesystem, parameters: {device: /dev/sdb, directory: /b}",
    "the device /dev/sdb",
  ],
  [
    "ocf:heartbeat:IPaddr, parameters: {ip: 192.0.2.1}",
    "ocf:heartbeat:IPaddr2, parameters: {ip: 192.0.2.1}",
    "the address 192.0.2.1",
  ],
  ["systemd:nginx", "service:nginx.service", "the unit nginx"],
])("%s gets no second name, not even with force", async (first, second, what) => {
  const cluster = new MemoryCluster();
  await cluster.apply(file(`a: {agent: ${first}, meta: {target-role: Stopped}}`), { force: true });
  await expect(cluster.plan(file(`b: {agent: ${second}}`), { force: true })).rejects.toThrow(
    `'a' already runs ${what}`,
  );
  await expect(
    cluster.plan(file(`b: {agent: ${second}}`), { force: true, prune: true }),
  ).rejects.toThrow("would lose the state of 'a'");
});

test("a stop that takes longer than its lease is renewed", async () => {
  const cluster = await running();
  cluster.busyMs = 100_000;
  expect(await cluster.deploy(LESS)).toBeNull();
  expect(cluster.steps).toEqual(["stop app node1", "stop disk node1", "start app node1"]);
});

test("after a killed prune, the former file shows a difference and repairs it at once", async () => {
  const cluster = await running();
  cluster.beforeStep = () => {
    if (cluster.xml.includes("muster-apply-stop")) throw new Error("killed");
  };
  await expect(cluster.deploy(LESS)).rejects.toThrow("killed");
  cluster.beforeStep = () => {};
  expect(cluster.settle().get("app")!.nodes).toEqual([]);
  expect((await cluster.plan(SHOP)).text).toContain(
    "- resources.shop.group.disk.meta[stopped by an unfinished apply]",
  );
  expect(await cluster.deploy(SHOP, { prune: false })).toBeNull();
});

test("waiting fails in every run while a resource is down, but not for one that is disabled or lacks its ticket", async () => {
  const cluster = await running(
    file(
      `a: {${D}, meta: {target-role: Stopped}}, b: {${D}}, c: {${D}}`,
      "constraints: {ticket: [{ticket: site, resource: b}], colocation: [{resource: c, with: b}]}",
    ),
  );
  const unscored = file(
    "all: {meta: {promotable: true}, clone: {db: {agent: ocf:pacemaker:Stateful}}}",
  );
  for (const _ of [1, 2])
    expect((await cluster.deploy(unscored))?.cause).toBe("Not running: db (promoted).");
  let steps = 0;
  cluster.beforeStep = () =>
    ++steps === 5 && setNodePair(cluster.cib, "node1", "instance_attributes", "master-db", "5");
  expect(await cluster.deploy(unscored)).toBeNull();
});

test("several files are one configuration, and each message names its own file", async () => {
  const part = (id: string, node = "node1") =>
    file(
      `${id}: {${D}, parameters: {passwd: {file: pw}}}`,
      `constraints:\n  location:\n  - {resource: ${id}, node: ${node}, score: 1}`,
    );
  const choices = { prune: true, files: { "x/pw": "first", "y/pw": "second" } };
  const cluster = new MemoryCluster();
  await cluster.apply({ "x/a": part("a"), "y/b": part("b") }, choices);
  expect(cluster.xml).toMatch(/"first".*"second".*rsc="a".*rsc="b"/s);
  await expect(
    cluster.plan({ "x/a": part("a"), "y/b": part("b", "node7") }, choices),
  ).rejects.toThrow("y/b:5: error: constraints.location[0].node");
  await expect(
    cluster.plan({ "x/a": part("a"), "y/b": file(`a: {${D}}`) }, choices),
  ).rejects.toThrow("y/b:2: error: resources.a: is set differently in x/a");
});

test.each([
  "meta: {resource-stickiness: '1,000'}",
  "meta: {priority: high}",
  "meta: {migration-threshold: 1.5}",
  "utilization: {memory: 4G}",
])("%s gets a warning", async (setting) => {
  const { plan } = await new MemoryCluster().plan(`resources: {a: {${D}, ${setting}}}`);
  expect(plan.warnings).toMatchObject([{ message: expect.stringContaining("digits only") }]);
});

test("few aliases of a large anchor count by their size", async () => {
  await expect(
    new MemoryCluster().plan(`a: &a [${"x,".repeat(1000)}]\nb: [${"*a,".repeat(101)}]`),
  ).rejects.toThrow("f:2: error: the aliases");
});

const OFF = `a: {${D}, meta: {target-role: Stopped}}`;
const AFTER_A = "order: [{first: a, then: b}]";
const nowhere = (id: string) =>
  `location: [{resource: ${id}, rule: 'defined #uname', score: -INFINITY}]`;

test.each([
  [`${OFF}, b: {${D}}`, AFTER_A, undefined],
  [`${OFF}, b: {${D}}`, "colocation: [{resource: b, with: a}]", undefined],
  [`g: {group: {${OFF}, c: {${D}}}}, b: {${D}}`, "order: [{first: g, then: b}]", undefined],
  [`${OFF}, b: {${D}}`, `${AFTER_A}, ticket: [{ticket: site, resource: b}]`, undefined],
  [
    `a: {meta: {promotable: true, target-role: Stopped}, clone: {db: {agent: ocf:pacemaker:Stateful}}}, b: {${D}}`,
    "order: [{first: a, first-action: promote, then: b, then-action: start}]",
    undefined,
  ],
  [`${OFF}, b: {${D}}`, nowhere("b"), "Not running: b."],
])(
  "waiting excuses only what a disabled resource holds back: %s, %s",
  async (all, rules, cause) => {
    const cluster = await running();
    expect((await cluster.deploy(file(all, `constraints: {${rules}}`)))?.cause).toBe(cause);
    expect(cluster.heldBack.includes("b")).toBe(cause === undefined);
  },
);

test("waiting excuses what depends on a resource that was disabled after it failed everywhere", async () => {
  const text = file(`a: {${D}}, b: {${D}}`, `constraints: {${AFTER_A}}`);
  const cluster = await running(text);
  const copy = new ClusterCopy(cluster.cib, TIME);
  for (const n of [1, 2, 3]) copy.setAttribute(`node${n}`, "fail-count-a#start_0", "INFINITY");
  cluster.cib = copy.cib;
  expect((await cluster.deploy(text))?.cause).toBe("Not running: a, b.");
  setPair(cluster.cib.byId("a")!, "meta_attributes", "target-role", "Stopped");
  expect([await cluster.deploy(text), cluster.heldBack]).toEqual([null, ["b"]]);
});

test("the plan says that a renamed resource starts again, unless it stays stopped", async () => {
  const cluster = await running(file(`ip: {${D}}`));
  const planned = async (more: string) =>
    (await cluster.plan(file(`vip: {renamed-from: ip, ${D}${more}}`))).text;
  expect(await planned("")).toContain("ip, until it is started as vip");
  expect(await planned(", meta: {target-role: Stopped}")).toContain("ip, and not started again");
});
