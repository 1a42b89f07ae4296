/** Faults of pcs 0.12.0 that pcs 0.12.1 to 0.12.3 have fixed. */
import { expect, test } from "bun:test";
import { err } from "../../../../internal/foundations/base/mod.ts";
import { parseXml, printXml } from "../../../../internal/foundations/xml/mod.ts";
import { pcsInWorld } from "../../../harness/pcs-world.ts";
import { cibOf, pcs, pcsIn, primitive } from "./memory.ts";

const THREE = cibOf(primitive("volume") + primitive("mysql") + primitive("apache"));
const device = (id: string) => `<primitive id="${id}" class="stonith" type="fence_x"/>`;

/** Runs command lines one after the other; the outcome of the last. */
async function session(cib: string, first: string, ...more: string[]) {
  let outcome = await pcs(cib, ...first.split(" "));
  for (const line of more) outcome = await pcs(printXml(outcome.cib), ...line.split(" "));
  return outcome;
}

test("a set is printed in its order", async () => {
  const { stdout } = await session(THREE, "constraint order set volume mysql apache", "constraint");
  expect(stdout).toContain("Resources: 'volume', 'mysql', 'apache'");
});

test.each(["text", "cmd"])("the format %s has a colocation's node-attribute", async (format) => {
  const add = "constraint colocation add apache with mysql node-attribute=site";
  const run = await session(THREE, add, `constraint config --output-format=${format}`);
  expect(run.stdout).toContain("score=INFINITY node-attribute=site");
  expect(run.stderr).toBe("");
});

test.each(["add apache with mysql", "set apache mysql setoptions"])(
  "colocation %s influence=false raises the schema",
  async (words) => {
    const old = THREE.replace("pacemaker-4.0", "pacemaker-3.5");
    const { code, cib } = await session(old, `constraint colocation ${words} influence=false`);
    expect(code).toBe(0);
    expect(cib.get("validate-with")).not.toBe("pacemaker-3.5");
  },
);

test("a clone's option on its primitive gets a warning", async () => {
  const create = "resource create db ocf:test:Dummy needed=1";
  const wrong = await session(cibOf(), `${create} meta notify=true clone`);
  expect(wrong.code).toBe(0);
  expect(wrong.stderr).toContain(
    "Warning: db: notify=true is an option of a clone and has no effect here; run 'pcs resource meta db-clone notify=true'",
  );
  const right = await session(cibOf(), `${create} clone meta notify=true --future`);
  expect(right.stderr).toBe("");
});

test.each([
  ["stonith delete f", "No enabled fence device is left"],
  ["stonith disable f", "No enabled fence device is left"],
  ["stonith meta f target-role=stopped", "No enabled fence device is left"],
  ["property set stonith-enabled=off", "Fencing is now disabled"],
])("%s warns once, and succeeds", async (line, text) => {
  const run = await pcsInWorld(line, true);
  expect([run.code, run.stderr.split(`Warning: ${text}`).length]).toEqual([0, 2]);
});

test("no warning while another device or a watchdog fences, or fencing is off", async () => {
  expect((await session(cibOf(device("f") + device("g")), "stonith delete f")).stderr).toBe("");
  for (const pair of ['"stonith-enabled" value="no"', '"stonith-watchdog-timeout" value="10s"']) {
    const set = `<cluster_property_set id="p"><nvpair id="q" name=${pair}/></cluster_property_set>`;
    const cib = cibOf(device("f")).replace("<crm_config/>", `<crm_config>${set}</crm_config>`);
    expect((await session(cib, "stonith delete f")).stderr).toBe("");
  }
});

test("target-role=stopped in lower case counts as disabled", async () => {
  const stdout =
    '<pacemaker-result><resources><resource id="web" resource_agent="ocf:test:Dummy" role="Stopped" ' +
    'target_role="stopped" active="false" managed="true"/></resources></pacemaker-result>';
  const world = {
    cib: cibOf(primitive("web")),
    tool: async () => ({ code: 0, stdout, stderr: "" }),
  };
  const run = await pcsIn(world, ..."status query resource web is-state disabled".split(" "));
  expect([run.code, run.stdout]).toEqual([0, "True\n"]);
});

test.each([
  ["fence_ipmilan", true],
  ["fence_heuristics_ping", false],
  ["fence_sbd", false],
])("status warns of method=cycle for %s: %p", async (type, warns) => {
  const cycle =
    '<instance_attributes id="i"><nvpair id="m" name="method" value="cycle"/></instance_attributes>';
  const world = {
    cib: cibOf(`<primitive id="f" class="stonith" type="${type}">${cycle}</primitive>`),
    corosyncConf: "totem {\n cluster_name: c\n}\n",
    tool: async () => ({ code: 0, stdout: "", stderr: "" }),
  };
  const run = await pcsIn(world, "status");
  expect([run.code, run.stdout.includes("'cycle'")]).toEqual([0, warns]);
});

test("a wrong word in a permission is named", async () => {
  const { code, stderr } = await session(cibOf(), "acl role create r reed xpath /cib");
  expect(code).toBe(1);
  expect(stderr).toContain("'reed' is not a valid permission value, use 'deny', 'read', 'write'");
});

test.each([
  ["constraint order set a b sequential=no", "'no' is not a valid sequential value, use 'false'"],
  [
    "resource update a op monitor interval=10s enabled=on",
    "'on' is not a valid enabled value, use 'true'",
  ],
])("%s names the boolean that the schema refuses", async (line, text) => {
  const run = await pcsInWorld(line, true, (env) => ({
    ...env,
    cib: { ...env.cib, write: async () => err("Update does not conform") },
  }));
  expect(run.stderr).toContain(`Error: ${text}`);
});

test("no force allows a cluster name that Corosync cannot hold", async () => {
  const line = `cluster setup ${"x".repeat(257)} a addr=192.0.2.1 --corosync_conf c --force`;
  const run = await session(cibOf(), line);
  expect([run.code, run.corosyncConf]).toEqual([1, null]);
  expect(run.stderr).toContain("256 characters");
});

test("a template unit is listed without a warning", async () => {
  const run = await pcsInWorld("resource list", false, (env) => ({
    ...env,
    agents: {
      ...env.agents,
      standards: async () => ["systemd"],
      types: async () => ["getty@"],
      metadata: async () => err("no such unit"),
    },
  }));
  expect([run.stdout, run.stderr]).toEqual(["systemd:getty@ - systemd unit file for getty@\n", ""]);
});

test.each([true, false])("status misses fence devices unless SBD runs (%p)", async (running) => {
  const { stdout } = await pcsInWorld("status", false, (env) => ({
    ...env,
    cib: { ...env.cib, read: async () => parseXml(cibOf("")) as never },
    service: async () => ({ running, enabled: true, known: true }),
  }));
  expect(stdout).toContain("Daemon Status");
  expect(stdout.includes("No stonith devices")).toBe(!running);
});
