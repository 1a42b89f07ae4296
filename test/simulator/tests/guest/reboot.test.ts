/** A guest is lost while the cluster may not touch its machine. A clone has an instance in it. */
import { expect, test } from "bun:test";
import { place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import {
  cibOf,
  connectionTo,
  deeds,
  fenced,
  only,
  pairs,
  service,
  setMeta,
  settle,
} from "../clusters.ts";

const MONITOR = ['name="monitor" interval="10s"'];
const DB = service("db", ['name="monitor" interval="7s" role="Promoted"', ...MONITOR]);
const BLOCKS = 'name="stop" interval="0" on-fail="block"';
const VM = service(
  "vm",
  [...MONITOR, BLOCKS],
  pairs("meta_attributes", "m", { "remote-node": "guest" }),
);
const resources = `<group id="machines">${VM}</group>
  ${service("inner", MONITOR)}
  <clone id="dbs">${pairs("meta_attributes", "c", { promotable: "true" })}${DB.replace("Dummy", "Stateful")}</clone>`;

/** The cluster may restart it from now on. */
function hurtGuest(cluster: Site) {
  const { machine } = cluster.guests.find(({ name }) => name === "guest")!;
  machine.hurt = true;
  return machine;
}

/** The machine may run on node2 alone. */
function pinnedSite(): Site {
  const constraints = only("machines", "node2") + place("inner", "guest");
  const cluster = new Site(1, cibOf({ resources, constraints }));
  cluster.world.clones.add("db");
  settle(cluster);
  return cluster;
}

function maintain(cluster: Site, maintenance: string): void {
  const input = `<node id="2">${pairs("instance_attributes", "a", { maintenance })}</node>`;
  cluster.cib("node1", { operation: "modify", scope: "nodes", input });
  cluster.run(3_000);
}

test.each(["true", "false"])(
  "in its host's maintenance its services are left alone, and the rest goes on (stonith-enabled=%s)",
  (fencing) => {
    const constraints = place("machines", "node2") + place("inner", "guest");
    const properties = { "stonith-enabled": fencing };
    const cluster = new Site(1, cibOf({ resources, constraints, properties }));
    const { world } = cluster;
    world.clones.add("db");
    settle(cluster);
    maintain(cluster, "true");
    const guest = hurtGuest(cluster);
    guest.killDaemon();
    cluster.run(30_000);
    world.kill("node3", "db");
    cluster.run(30_000);
    expect([world.where("db").includes("node3"), world.where("inner")]).toEqual([true, ["guest"]]);
    cluster.machine("node3").shutDown();
    cluster.run(30_000);
    expect(cluster.machine("node3").engine).toBeNull();
    maintain(cluster, "false");
    cluster.run(200_000);
    expect([world.where("db"), world.violations]).toEqual([["guest", "node1", "node2"], []]);
  },
  600_000,
);

const holds: Record<string, (cluster: Site) => void> = {
  "is on a host in maintenance": (cluster) => maintain(cluster, "true"),
  "is in maintenance": (cluster) => setMeta(cluster, "vm", { maintenance: "true" }),
  "is in an unmanaged group"(cluster) {
    const input = `<group id="machines">${pairs("meta_attributes", "g", { "is-managed": "false" })}</group>`;
    cluster.cib("node1", { operation: "modify", scope: "resources", input });
    cluster.run(3_000);
  },
  "cannot be stopped": (cluster) => cluster.world.script("node2/vm/stop", { rc: 1 }),
};

test.each(Object.keys(holds).flatMap((hold) => ["daemon", "host"].map((lost) => [hold, lost])))(
  "its machine %s, and its %s dies: an instance on a member is recovered",
  (hold, lost) => {
    const cluster = new Site(1, cibOf({ resources, constraints: place("machines", "node2") }));
    const { world } = cluster;
    world.clones.add("db");
    settle(cluster);
    holds[hold]!(cluster);
    const guest = hurtGuest(cluster);
    if (lost === "daemon") guest.killDaemon();
    else cluster.machine("node2").powerOff();
    cluster.run(60_000);
    world.kill("node3", "db");
    cluster.run(30_000);
    expect([world.where("db").includes("node3"), world.violations]).toEqual([true, []]);
  },
  600_000,
);

test.each(Object.keys(holds))("its machine %s: no other is promoted beside its own", (hold) => {
  const role = '<rsc_location id="p" rsc="dbs" role="Promoted" node="guest" score="1000"/>';
  const constraints = place("machines", "node2") + role;
  const cluster = new Site(1, cibOf({ resources, constraints }));
  const { world } = cluster;
  world.clones.add("db");
  settle(cluster);
  cluster.call("node1", "attributeUpdate", { name: "master-db", value: "50" });
  settle(cluster);
  holds[hold]!(cluster);
  const guest = hurtGuest(cluster);
  guest.killDaemon();
  cluster.run(60_000);
  expect(world.where("db").filter((node) => world.isPromoted(node, "db"))).toEqual(["guest"]);
});

test.each(["maintenance", "is-managed"])(
  "a machine that crashes under its group's %s is started again on its only host afterwards",
  (name) => {
    const cluster = pinnedSite();
    const hold = (on: boolean): void => {
      const set = pairs("meta_attributes", "g", {
        [name]: String(on === (name === "maintenance")),
      });
      const input = `<group id="machines">${set}</group>`;
      cluster.cib("node1", { operation: "modify", scope: "resources", input });
      cluster.run(3_000);
    };
    hold(true);
    const guest = hurtGuest(cluster);
    guest.powerOff();
    cluster.world.kill("node2", "vm");
    cluster.run(120_000);
    const decisions = cluster.schedulerRuns;
    cluster.run(120_000);
    expect(cluster.schedulerRuns).toBe(decisions);
    hold(false);
    cluster.run(120_000);
    expect([cluster.world.where("vm"), cluster.world.violations]).toEqual([["node2"], []]);
  },
  600_000,
);

test("without fencing, a machine whose stop has failed stops nothing on the members", () => {
  const never =
    '<rsc_location id="n" rsc="apart" node="guest" score="-INFINITY" resource-discovery="never"/>';
  const setting = {
    resources: resources + service("other", MONITOR) + service("apart", MONITOR),
    constraints:
      place("machines", "node2") +
      place("inner", "guest") +
      place("other", "node3") +
      place("apart", "node3") +
      never,
    properties: { "stonith-enabled": "false" },
  };
  const cluster = new Site(1, cibOf(setting));
  const { world } = cluster;
  world.clones.add("db");
  settle(cluster);
  const done = deeds(cluster);
  world.script("node2/vm/stop", { rc: 1 });
  const guest = hurtGuest(cluster);
  guest.killDaemon();
  cluster.run(60_000);
  expect(done).not.toContain("stop node3");
  for (const id of ["other", "apart"]) world.kill("node3", id);
  cluster.run(30_000);
  expect(["other", "apart", "inner"].map((id) => world.where(id).join())).toEqual([
    "node3",
    "node3",
    "guest",
  ]);
});

test("the host of a failed guest leaves in order during the machine's maintenance", () => {
  const cluster = new Site(1, cibOf({ resources, constraints: place("machines", "node2") }));
  cluster.world.clones.add("db");
  settle(cluster);
  holds["is in maintenance"]!(cluster);
  const guest = hurtGuest(cluster);
  guest.killDaemon();
  cluster.run(60_000);
  cluster.machine("node2").shutDown();
  cluster.run(60_000);
  expect([cluster.machine("node2").engine, fenced(cluster)]).toEqual([null, []]);
});

test("a machine that a refresh finds gone in its host's maintenance starts on a member", () => {
  const setting = {
    resources: VM + connectionTo("far1") + service("one") + service("three"),
    constraints: place("vm", "node2") + place("one", "node1") + place("three", "node3"),
  };
  const cluster = new Site(1, cibOf(setting));
  settle(cluster);
  maintain(cluster, "true");
  const guest = hurtGuest(cluster);
  guest.powerOff();
  cluster.world.kill("node2", "vm");
  const done = deeds(cluster);
  cluster.machine("node1").request("reprobe", {}, () => {});
  cluster.run(200_000);
  expect(done).not.toContain("start far1");
  expect(cluster.world.where("vm").join()).toMatch(/^node[13]$/);
});

test.each([true, false])(
  "a connection that fails to start in its machine's maintenance does not ban the machine (daemon back: %p)",
  (isBack) => {
    const cluster = pinnedSite();
    setMeta(cluster, "vm", { maintenance: "true", "migration-threshold": "2" });
    const guest = hurtGuest(cluster);
    guest.step({ type: "stop" });
    cluster.run(120_000);
    const decisions = cluster.schedulerRuns;
    if (isBack) guest.powerOn();
    cluster.run(200_000);
    expect(cluster.schedulerRuns).toBe(decisions);
    setMeta(cluster, "vm", { maintenance: "false" });
    cluster.run(120_000);
    const { world } = cluster;
    expect([world.where("vm"), world.where("inner")]).toEqual([["node2"], ["guest"]]);
    expect(world.violations).toEqual([]);
  },
  600_000,
);
