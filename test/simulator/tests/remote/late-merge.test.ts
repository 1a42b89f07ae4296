/** A driver comes back with a new engine, and has to learn from the others which connections it held. */
import { expect, test } from "bun:test";
import { place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import { cibOf, connectionTo, deeds, expectUnharmed, pairs, service, settle } from "../clusters.ts";

const MONITOR = ['name="monitor" interval="10s"'];
const DB = service("db", ['name="monitor" interval="7s" role="Promoted"', ...MONITOR]);
const SETTING = {
  resources: `${connectionTo("far1", MONITOR)}${service("app", MONITOR)}${service("inner", MONITOR)}
    ${service("vm", MONITOR, pairs("meta_attributes", "m", { "remote-node": "guest" }))}
    <bundle id="box"><podman image="box" replicas="1" promoted-max="1"/><network ip-range-start="10.0.0.1"/>${DB}</bundle>`,
  constraints:
    ["far1", "vm", "box"].map((id) => place(id, "node2")).join("") +
    place("app", "far1") +
    place("inner", "guest"),
  device: { pcmk_host_list: "node1 node2 node3 far1" },
};

function maintain(cluster: Site, whose: string, on: boolean): void {
  const [scope, input] =
    whose === "its own"
      ? [
          "nodes",
          `<node id="2">${pairs("instance_attributes", "a", { maintenance: `${on}` })}</node>`,
        ]
      : ["crm_config", pairs("cluster_property_set", "options", { "maintenance-mode": `${on}` })];
  cluster.cib("node1", { operation: "modify", scope, input });
  settle(cluster);
}

test.each(
  ["its own", "the cluster's"].flatMap((whose) =>
    [0, 30, 700, 20_000].map((ms) => [whose, ms] as const),
  ),
)(
  "in %s maintenance, alone for %i ms: its nodes are taken over, and all runs on",
  (whose, aloneMs) => {
    const cluster = new Site(1, cibOf(SETTING));
    settle(cluster);
    const done: string[] = [];
    cluster.world.listeners.push(({ resource, action }) => {
      if (/^(start|stop|promote|demote)$/.test(action)) done.push(`${action} ${resource}`);
    });
    maintain(cluster, whose, true);
    const driver = cluster.machine("node2");
    driver.shutDown();
    cluster.run(3_000);
    driver.stopRing();
    cluster.run(12_000);
    cluster.ring.partition([[1, 3], [2]]);
    driver.startEngine();
    cluster.run(aloneMs);
    cluster.ring.heal();
    cluster.run(30_000);
    maintain(cluster, whose, false);
    cluster.run(30_000);
    expect(done.filter((deed) => !deed.endsWith(" fence"))).toEqual([]);
    expectUnharmed(cluster);
    cluster.world.kill("guest", "inner");
    cluster.run(15_000);
    expect(cluster.world.where("inner")).toEqual(["guest"]);
  },
  600_000,
);

test.each([0, 1, 3])("a refresh %i ms after an engine's start stops nothing", (ms) => {
  const cluster = new Site(1, cibOf(SETTING));
  settle(cluster);
  const done = deeds(cluster);
  cluster.machine("node2").killEngine();
  cluster.run(200);
  cluster.machine("node2").startEngine();
  cluster.run(ms);
  cluster.machine("node1").request("reprobe", {}, () => {});
  cluster.run(60_000);
  expect(done.filter((deed) => /^(stop|demote)/.test(deed))).toEqual([]);
  expectUnharmed(cluster);
});

test.each([0, 700])(
  "rebooted in its maintenance, alone for %i ms: its guest and replica run elsewhere",
  (aloneMs) => {
    const constraints = `${SETTING.constraints}<rsc_location id="nowhere-else" rsc="inner">
      <rule id="r" score="-INFINITY"><expression id="e" attribute="#uname" operation="ne" value="guest"/></rule></rsc_location>`;
    const cluster = new Site(1, cibOf({ ...SETTING, constraints }));
    settle(cluster);
    maintain(cluster, "its own", true);
    for (const { machine } of cluster.guests) machine.hurt = true;
    const driver = cluster.machine("node2");
    driver.shutDown();
    cluster.run(3_000);
    driver.powerOff();
    cluster.run(15_000);
    cluster.ring.partition([[1, 3], [2]]);
    driver.powerOn();
    cluster.run(aloneMs);
    cluster.ring.heal();
    cluster.run(15_000);
    const { world } = cluster;
    expect([world.where("inner"), world.where("db")]).toEqual([["guest"], ["box-0"]]);
    expect(world.where("app")).toEqual(["far1"]);
    expectUnharmed(cluster);
  },
  600_000,
);
