import { expect, test } from "bun:test";
import { nearest } from "../../../../internal/foundations/base/mod.ts";
import { likelyMistakes } from "../../../../internal/foundations/cib/mod.ts";
import { Element, printXml } from "../../../../internal/foundations/xml/mod.ts";
import { cibOf, type Outcome, pcs, pcsIn, primitive } from "./memory.ts";

const CIB = cibOf(
  primitive("web") + primitive("database"),
  '<tags><tag id="t"><obj_ref id="web"/></tag></tags>',
);
const run = (line: string, cib = CIB): Promise<Outcome> => pcs(cib, ...line.split(" "));

test.each([
  ["resource crate x", "Did you mean 'pcs resource create'?\n\n    create <resource id>"],
  ["resource web disable", "Did you mean 'pcs resource disable'?"],
  ["resource group ad g web", "Commands: add, delete, list, remove."],
  ["resource migrate web", "Did you mean 'pcs resource move'?"],
  ["resouce config", "did you mean 'resource'?"],
  ["create resource x", "did you mean 'pcs resource create'?"],
  ["resource create x Dummy --disabeld", "did you mean '--disabled'?"],
  ["resource meta wbe a=1", "'wbe': did you mean 'web'?\n    pcs resource meta <resource id"],
  ["resource delete Databse", "did you mean 'database'?"],
  ["resource create x ocf:test:Dumy", "did you mean 'ocf:test:Dummy'?"],
  ["resource create x Dumy", "did you mean 'Dummy'?"],
  ["resource create x Dummy neded=1", "did you mean 'needed'?"],
  ["resource create x Dummy needed=1 op monitor on-fail=restrat", "did you mean 'restart'?"],
  ["resource op add web monitor timout=5", "did you mean 'timeout'?"],
  [
    "constraint location add l web a score=5 resource-discovry=never",
    "did you mean 'resource-discovery'?",
  ],
  ["constraint location web prefer a", "did you mean 'prefers'?"],
  ["tag update t remove web", "'pcs tag remove t'"],
])("pcs %s says how to go on", async (line, hint) => {
  const { code, stderr } = await run(line);
  expect(stderr).toContain(hint);
  expect(stderr.split("\n").length).toBeLessThan(60);
  expect(code).toBe(1);
});

test("a word that is right, far off or only numbered otherwise gets no guess", () => {
  for (const word of ["node1", "node3", "nothing", ""])
    expect(nearest(word, ["node1", "node2"])).toBeNull();
});

test.each(["tag", "alert recipient", "constraint order", "constraint ticket"])(
  "%s shows the name that was typed",
  async (noun) => {
    const { stderr } = await run(`${noun} remove`);
    expect(stderr).toContain(" remove <");
    expect(stderr).not.toContain("delete");
  },
);

test("usage names roles and defaults", async () => {
  const { stdout } = await run("constraint colocation add --help");
  expect(stdout).toContain("Started (the default), Stopped, Promoted, Unpromoted");
});

test("a master that becomes a clone gets its new set last", async () => {
  const { cib } = await run(
    "resource meta m a=1",
    cibOf(`<master id="m">${primitive("p")}</master>`),
  );
  expect(
    cib
      .byId("m")!
      .elements()
      .map(({ name }) => name),
  ).toEqual(["primitive", "meta_attributes"]);
});

test("several remote nodes of one address are removed in one go", async () => {
  const remote = (id: string): string =>
    `<primitive id="${id}" class="ocf" provider="pacemaker" type="remote"><instance_attributes id="${id}-i">` +
    `<nvpair id="${id}-s" name="server" value="host"/></instance_attributes></primitive>`;
  const world = { cib: cibOf(remote("s") + remote("r")), corosyncConf: "" };
  const { stderr, cib } = await pcsIn(world, "cluster", "node", "delete-remote", "host", "--force");
  expect(stderr).toContain("found: 'r', 's'\nRemoving resources: 'r', 's'\n");
  expect(stderr).toContain("stop' on 'r', 's' was skipped");
  expect(cib.descendants("primitive")).toEqual([]);
});

test.each([
  ["resource meta web resource-stickyness=1", "did you mean 'resource-stickiness'?"],
  ["resource defaults update migration_threshold=1", "did you mean 'migration-threshold'?"],
  ["resource meta web target-role=Stoped", "did you mean 'Stopped'?"],
  ["resource meta web target-role=“Stopped”", "did you mean 'Stopped'?"],
  ["resource meta web is-managed=flase", "did you mean 'false'?"],
  ["resource meta web failure-timeout=abc", "is not understood"],
  ["resource meta web failure-timeout=1d", "is not understood"],
  ["resource op add web start timeout=30sec", "is read as 30s;"],
  ["resource op defaults update timeout=1m30s", "is read as 1m;"],
  ["resource meta web failure-timeout=P1D", "failure-timeout=P1D is read as 0s;"],
  ["resource op add web monitor interval=P1W", "interval=P1W is read as 6d;"],
])("pcs %s is done, with one warning", async (line, warning) => {
  const { code, stderr, cib } = await run(line);
  expect(stderr).toContain(warning);
  expect(code).toBe(0);
  expect(
    (await run("resource meta database owner=me target-role=stopped", printXml(cib))).stderr,
  ).toBe("");
});

test.each([
  ["pcmk_host_check", "static", ["did you mean 'static-list'?"]],
  ["pcmk_host_lsit", "a", ["did you mean 'pcmk_host_list'?"]],
  ["pcmk_reboot_timeout", "1m30s", ["is read as 1m;"]],
  ["pcmk_delay_max", "PT5S", []],
  ["pcmk_delay_base", "a:5s;b:0", []],
  ["power_timeout", "1.5", []],
])("%s=%s of a fence device is warned of with %p", (name, value, warnings) => {
  const set = new Element("instance_attributes", {}, [new Element("nvpair", { name, value })]);
  const mistakes = likelyMistakes(new Element("primitive", { class: "stonith" }, [set]));
  expect(mistakes).toEqual(warnings.map((warning) => expect.stringContaining(warning)));
});

const GROUPED = cibOf(
  `<group id="g">${primitive("x")}${primitive("y")}</group>${primitive("z")}`,
  '<tags><tag id="t"><obj_ref id="g"/></tag></tags>',
);

test.each([
  ["y x", true],
  ["y z x", true],
  ["y set x", true],
  ["x y action=stop", true],
  ["x y", false],
  ["y x action=stop", false],
  ["y x sequential=false", false],
])("order set %s contradicts the group: %p", async (sets, told) => {
  const { stderr } = await run(`constraint order set ${sets}`, GROUPED);
  expect(stderr.includes("group 'g' has the opposite order")).toBe(told);
});

test("a new member that contradicts an order is told", async () => {
  const { cib } = await run("constraint order z then x", GROUPED);
  expect((await run("resource group add g z", printXml(cib))).stderr).toContain(
    "'z' must start before 'x'",
  );
});

test("a group that something refers to is not emptied", async () => {
  expect((await run("resource group add h x y", GROUPED)).stderr).toContain(
    "'pcs resource ungroup g'",
  );
});

test.each([
  ["g then x", true],
  ["y then g", true],
  ["set y g", true],
  ["stop g then stop x", true],
  ["g then z", false],
  ["stop g then start x", false],
])("order %s sets a group against its own member: %p", async (order, told) => {
  const { stderr } = await run(`constraint order ${order}`, GROUPED);
  expect(stderr.includes("one is a member of the other")).toBe(told);
});

test("a replica's own entry in nodes, as crm_simulate writes it, is no clash", async () => {
  const bundle = '<bundle id="box"><podman image="box"/><network control-port="3122"/></bundle>';
  const cib = cibOf(bundle).replace(
    /<nodes\/>|<nodes>.*<\/nodes>/s,
    '<nodes><node id="box-0" uname="box-0"/></nodes>',
  );
  expect(cib).toContain('uname="box-0"');
  const { stderr, code } = await run("resource create x ocf:test:Dummy needed=1 bundle box", cib);
  expect([code, stderr.includes("name of a replica")]).toEqual([0, false]);
});

test.each([
  [primitive("box-1"), true],
  [primitive("box-2"), false],
  [primitive("box-01"), false],
  [
    `<primitive id="vm" class="ocf" provider="test" type="Dummy"><meta_attributes id="m">
      <nvpair id="guest" name="remote-node" value="box-0"/></meta_attributes></primitive>`,
    true,
  ],
])("a bundle's replicas clash with %s: %p", async (other, told) => {
  const bundle =
    '<bundle id="box"><podman image="box" replicas="2"/><network control-port="3122"/></bundle>';
  const { stderr, code } = await run(
    "resource create x ocf:test:Dummy needed=1 bundle box",
    cibOf(bundle + other),
  );
  expect([code, stderr.includes("name of a replica of bundle 'box'")]).toEqual([0, told]);
});
