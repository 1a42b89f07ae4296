/** A remote node or guest is empty before it leaves the configuration. */
import { expect, test } from "bun:test";
import { printXml } from "../../../../internal/foundations/xml/mod.ts";
import { pcsOnSite } from "../../../harness/pcs-on-site.ts";
import { cibOf, connectionTo, pairs, service, settle } from "../../../simulator/tests/clusters.ts";
import { place } from "../../../simulator/world/remote/configuration.ts";
import { Site } from "../../../simulator/world/remote/site.ts";

const LIMIT_MS = 120_000;
const MONITOR = 'name="monitor" interval="10s"';
const UNFENCED = { "stonith-enabled": "false" };

/** `app` runs on the node that `line` removes, and a clone everywhere. far2 has come last. */
function siteFor(line: string, { onFail = "", properties = {}, parameters = {} } = {}): Site {
  const resources =
    connectionTo("far1", [MONITOR], pairs("instance_attributes", "i", parameters)) +
    service("vm", [], pairs("meta_attributes", "g", { "remote-node": "guest" })) +
    service("app", [MONITOR, `name="stop" interval="0" ${onFail}`]) +
    `<clone id="disks">${service("disk")}</clone>`;
  const constraints = place("app", nodeIn(line)) + place("vm", "node1");
  const device = { pcmk_host_list: "node1 node2 node3 far1 far2" };
  const cluster = new Site(1, cibOf({ resources, constraints, properties, device }));
  cluster.world.clones.add("disk");
  settle(cluster);
  const input = connectionTo("far2", [MONITOR]);
  cluster.cib("node1", { operation: "create", scope: "resources", input });
  settle(cluster);
  return cluster;
}

const nodeIn = (line: string): string => line.split(" ")[1]!;
const cibText = (cluster: Site): string => printXml(cluster.machine("node1").node!.cib);

test.each([
  ["remove-guest guest", {}],
  ["remove-guest guest --force", {}],
  ["remove-guest guest", { properties: { "stop-orphan-resources": "false" } }],
  ["remove-remote far1", {}],
  ["remove-remote far1 --force", {}],
  ["remove-remote far1 --force", { parameters: { reconnect_interval: "300s" } }],
  ["remove-remote far1 --force", { properties: UNFENCED }],
  ["remove-remote far1 --force", { properties: { "stop-orphan-resources": "false" } }],
])(
  "%s stops nothing on other nodes (%j)",
  async (line, setting) => {
    const [cluster, node] = [siteFor(line, setting), nodeIn(line)];
    const [before, logged] = [cluster.world.trace.length, cluster.log.length];
    expect((await pcsOnSite(cluster, `cluster node ${line}`)).code).toBe(0);
    cluster.run(200_000);
    const stops = cluster.world.trace.slice(before).filter(({ action }) => action === "stop");
    expect(stops.map((stop) => stop.node)).toEqual([node, node]);
    expect([cluster.world.where("app").length, cluster.world.violations]).toEqual([1, []]);
    expect(cibText(cluster)).not.toContain(`uname="${node}"`);
    expect(cluster.log.slice(logged).join()).not.toContain(`${node}_start_0`);
  },
  LIMIT_MS,
);

test.each([
  ["remove-guest guest", { onFail: 'on-fail="block"' }],
  ["remove-guest guest", { properties: UNFENCED }],
  ["remove-remote far1 --force", { onFail: 'on-fail="block"' }],
  ["remove-remote far1 --force", { properties: UNFENCED }],
])(
  "%s keeps a node where a stop fails (%j)",
  async (line, setting) => {
    const [cluster, node] = [siteFor(line, setting), nodeIn(line)];
    cluster.world.script(`${node}/app/stop`, { rc: 1 });
    const { code } = await pcsOnSite(cluster, `cluster node ${line}`);
    cluster.run(200_000);
    expect([code, cluster.world.where("app"), cluster.world.violations]).toEqual([1, [node], []]);
    expect(cibText(cluster)).not.toContain("standby");
  },
  LIMIT_MS,
);

test.each(["remove-guest guest", "remove-remote far1 --force"])(
  "a dry run of %s expects nothing to stop on other nodes either",
  async (line) => {
    const { code, stdout, changes } = await pcsOnSite(
      siteFor(line),
      `cluster node ${line} --dry-run`,
    );
    expect([code, changes]).toEqual([0, []]);
    expect(stdout).toContain("stop app");
    expect(stdout).not.toMatch(/disk.*far2/);
  },
  LIMIT_MS,
);

test.each(["remove-guest guest", "remove-remote far1"])(
  "%s leaves an unmanaged service behind only by force, and then harms no machine",
  async (line) => {
    const cluster = siteFor(line);
    await pcsOnSite(cluster, "resource unmanage app");
    const refused = await pcsOnSite(cluster, `cluster node ${line}`);
    expect([refused.code, refused.changes]).toEqual([1, []]);
    expect((await pcsOnSite(cluster, `cluster node ${line} --force`)).code).toBe(0);
    cluster.run(200_000);
    expect([cluster.world.where("app"), cluster.world.violations]).toEqual([[nodeIn(line)], []]);
  },
  LIMIT_MS,
);

test(
  "an attribute that was set during a failed removal stays",
  async () => {
    const cluster = siteFor("remove-guest guest", { properties: UNFENCED });
    cluster.world.script("guest/app/stop", { rc: 1 });
    await pcsOnSite(cluster, "cluster node remove-guest guest", async () => {
      await pcsOnSite(cluster, "node maintenance guest");
      return 0;
    });
    expect(cibText(cluster).match(/name="(standby|maintenance)"/g)).toEqual(['name="maintenance"']);
  },
  LIMIT_MS,
);

test(
  "a guest's daemon ends although --wait times out",
  async () => {
    const cluster = siteFor("remove-guest guest");
    const { code } = await pcsOnSite(
      cluster,
      "cluster node remove-guest guest --wait=5",
      async () => 124,
    );
    expect([code, cluster.guests[0]!.machine.listens]).toEqual([1, false]);
  },
  LIMIT_MS,
);

test(
  "a guest is emptied where resources are unmanaged by default, as its connection then is",
  async () => {
    const cluster = siteFor("remove-guest guest");
    for (const id of ["vm", "app", "disks"])
      await pcsOnSite(cluster, `resource meta ${id} is-managed=true`);
    await pcsOnSite(cluster, "resource defaults update is-managed=false");
    expect((await pcsOnSite(cluster, "cluster node remove-guest guest")).code).toBe(0);
    cluster.run(200_000);
    const { world } = cluster;
    expect([world.where("app").length, world.where("vm"), world.violations]).toEqual([
      1,
      ["node1"],
      [],
    ]);
    expect(world.where("app")).not.toContain("guest");
  },
  LIMIT_MS,
);

test.each([3_000, 25_000])(
  "a guest's machine runs on if its daemon was told to end %d ms before",
  async (agoMs) => {
    const cluster = siteFor("remove-guest guest");
    cluster.world.script("guest/app/stop", { takesMs: 15_000 });
    cluster.guests[0]!.machine.step({ type: "stop" });
    cluster.run(agoMs);
    expect((await pcsOnSite(cluster, "cluster node remove-guest guest")).code).toBe(0);
    cluster.run(200_000);
    expect(cluster.log.filter((line) => line.includes("vm_stop_0"))).toEqual([]);
  },
  LIMIT_MS,
);

test(
  "a guest does not count as empty while a refresh has its machine probed",
  async () => {
    const cluster = siteFor("remove-guest guest");
    await pcsOnSite(cluster, "resource unmanage app");
    cluster.world.script("*/vm/monitor", { takesMs: 8_000 });
    cluster.call("node1", "reprobe", {});
    expect((await pcsOnSite(cluster, "cluster node remove-guest guest")).code).toBe(1);
  },
  LIMIT_MS,
);

test.each([
  ["remove-remote far1", "node maintenance far1"],
  ["remove-remote far1", "resource unmanage app"],
  ["remove-guest guest", "node maintenance guest"],
])(
  "a refresh hides nothing from %s: %s",
  async (line, before) => {
    const cluster = siteFor(line);
    await pcsOnSite(cluster, before);
    cluster.world.script("*/app/monitor", { takesMs: 8_000 });
    cluster.call("node1", "reprobe", {});
    cluster.run(300);
    const { code } = await pcsOnSite(cluster, `cluster node ${line}`);
    cluster.run(200_000);
    const { world } = cluster;
    expect([code, world.where("app"), world.violations]).toEqual([1, [nodeIn(line)], []]);
    expect(cibText(cluster)).not.toMatch(/standby|target-role/);
  },
  LIMIT_MS,
);

test(
  "a lost guest is removed only when its machine has stopped",
  async () => {
    const cluster = siteFor("remove-guest guest");
    const remove = () => pcsOnSite(cluster, "cluster node remove-guest guest");
    cluster.world.script("*/vm/stop", { takesMs: 15_000 });
    cluster.guests[0]!.machine.hurt = true;
    cluster.guests[0]!.machine.killDaemon();
    cluster.run(2_000);
    const { code, changes, stderr } = await remove();
    expect([code, changes]).toEqual([1, []]);
    expect(stderr).toContain("Wait until the cluster has recovered");
    cluster.run(100_000);
    expect([(await remove()).code, cluster.world.violations]).toEqual([0, []]);
  },
  LIMIT_MS,
);

test(
  "an unmanaged service in a replica keeps its remote node",
  async () => {
    const unmanaged = pairs("meta_attributes", "u", { "is-managed": "false" });
    const resources = `${connectionTo("far1")}<bundle id="box"><podman image="box"/>
      <network ip-range-start="10.0.0.1"/>${service("app")}</bundle>`;
    const cluster = new Site(1, cibOf({ resources, constraints: place("box", "far1") }));
    settle(cluster, 100_000);
    const input = `<primitive id="app">${unmanaged}</primitive>`;
    cluster.cib("node1", { operation: "modify", scope: "resources", input });
    settle(cluster);
    expect(cluster.world.where("box-podman-0")).toEqual(["far1"]);
    const { code, changes } = await pcsOnSite(cluster, "cluster node remove-remote far1");
    expect([code, changes]).toEqual([1, []]);
  },
  LIMIT_MS,
);

test(
  "a removal that is repeated has one standby, which `pcs node unstandby` can end",
  async () => {
    const cluster = siteFor("remove-guest guest");
    const left = pairs("instance_attributes", "pcs-remove-node", { standby: "on" });
    const input = `<node id="guest" uname="guest" type="remote">${left}</node>`;
    cluster.cib("node1", { operation: "create", scope: "nodes", input });
    settle(cluster);
    let meanwhile = "";
    await pcsOnSite(cluster, "cluster node remove-guest guest", async () => {
      meanwhile ||= cibText(cluster);
      return 0;
    });
    expect(meanwhile.match(/name="standby"/g)).toHaveLength(1);
  },
  LIMIT_MS,
);

test.each([3_000, 9_000, 10_000, 11_000])(
  "a remote node is not fenced if its daemon was told to end %d ms before a forced removal",
  async (agoMs) => {
    const cluster = siteFor("remove-remote far1");
    cluster.world.script("far1/app/stop", { takesMs: 8_000 });
    cluster.remotes[0]!.step({ type: "stop" });
    cluster.run(agoMs);
    const { code } = await pcsOnSite(cluster, "cluster node remove-remote far1 --force");
    cluster.run(40_000);
    expect([code, cluster.world.where("app").length, cluster.world.violations]).toEqual([0, 1, []]);
  },
  LIMIT_MS,
);
