/** A service is changed or deleted, and whoever knew how it runs forgets that before its stop. */
import { describe, expect, test } from "bun:test";
import type { SimulatedCluster } from "../../world/mod.ts";
import { place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import {
  crash,
  fenced,
  machines,
  pairs,
  running,
  service,
  setProperty,
  settle,
} from "../clusters.ts";

const address = (ip: string): string => pairs("instance_attributes", "address", { ip });

/** The addresses that are up. As with a real agent, an operation only sees the one that it is given. */
function addresses(cluster: SimulatedCluster, id: string): Set<string> {
  const up = new Set<string>();
  cluster.world.listeners.push(({ node, resource, action, rc, parameter }) => {
    if (resource !== id) return;
    const which = `${parameter("ip")} on ${node}`;
    if (action === "start") up.add(which);
    if (action === "stop" && rc === 0) up.delete(which);
    if (action === "monitor")
      cluster.world.script(`${node}/${id}/monitor`, { rc: up.has(which) ? 0 : 7 });
  });
  return up;
}

function update(cluster: SimulatedCluster, id: string, ip: string): void {
  const input = `<primitive id="${id}">${address(ip)}</primitive>`;
  cluster.cib("node3", { operation: "modify", scope: "resources", input });
}

function remove(cluster: SimulatedCluster): void {
  cluster.cib("node3", { operation: "delete", xpath: '//primitive[@id="s"]' });
}

describe.each([
  ["changed", (cluster: SimulatedCluster) => update(cluster, "s", "new"), ["new on node2"]],
  ["deleted", remove, []],
])("an address is %s", (_, change, left) => {
  test.each(["during its start", "before its stop", "while it is down"])(
    "and the engine is killed: %s",
    (when) => {
      const cluster = machines({ resources: service("s", [], address("old")) });
      const up = addresses(cluster, "s");
      for (const action of ["start", "stop"])
        cluster.world.script(`*/s/${action}`, { takesMs: 5_000 });
      cluster.powerOn();
      cluster.run(when === "during its start" ? 2_000 : 10_000);
      expect([...up]).toEqual(["old on node2"]);
      if (when === "while it is down") crash(cluster, "node2", () => change(cluster));
      else {
        change(cluster);
        cluster.run(500);
        crash(cluster, "node2");
      }
      expect([[...up], fenced(cluster)]).toEqual([left, []]);
    },
  );
});

test("a change that no probe can see is carried out after a crash too", () => {
  const cluster = running({ resources: service("s", [], address("old")) });
  crash(cluster, "node2", () => update(cluster, "s", "new"));
  expect(cluster.world.trace.filter(({ action }) => action === "start")).toHaveLength(2);
});

test.each<[string, (site: Site) => void]>([
  [
    "moved",
    (site) =>
      site.cib("node3", {
        operation: "modify",
        scope: "constraints",
        input: place("far1", "node2"),
      }),
  ],
  ["lost its engine", (site) => crash(site, "node1")],
  ["lost its node", (site) => site.machine("node1").powerOff()],
])("an address on a remote node is changed after the connection has %s", (_, disturb) => {
  const site = new Site(1);
  Object.assign(site.remotes[0]!, { dialect: "own" });
  const up = addresses(site, "far1-a");
  site.run(10_000);
  update(site, "far1-a", "old");
  site.run(5_000);
  disturb(site);
  site.run(2_000);
  update(site, "far1-a", "new");
  site.run(15_000);
  expect([...up]).toEqual(["new on far1"]);
});

describe.each<[string, (cluster: SimulatedCluster) => void]>([
  [
    "its refresh",
    (cluster) => cluster.call("node1", "historyDelete", { resource: "s", node: "node2" }),
  ],
  ["a refresh of all", (cluster) => cluster.call("node1", "reprobe", {})],
])("a deleted service and %s", (_, refresh) => {
  test.each(["before", "after"])("just %s the deletion: it is stopped", (when) => {
    const cluster = running({ resources: service("s"), properties: { "transition-delay": "2s" } });
    cluster.run(10_000);
    for (const step of when === "before" ? [refresh, remove] : [remove, refresh]) step(cluster);
    expect(cluster.world.where("s")).toEqual(["node2"]);
    cluster.run(20_000);
    expect([cluster.world.where("s"), fenced(cluster)]).toEqual([[], []]);
  });

  test("in maintenance: it is let go, and runs on", () => {
    const cluster = running({ resources: service("s") });
    setProperty(cluster, "maintenance-mode", "true");
    remove(cluster);
    refresh(cluster);
    setProperty(cluster, "maintenance-mode", "false");
    crash(cluster, "node2");
    expect(cluster.world.where("s")).toEqual(["node2"]);
  });

  test("after a stop that blocked, and a crash: the stop is tried again", () => {
    const cluster = running({
      resources: service("s", ['name="stop" interval="0" on-fail="block"']),
    });
    cluster.world.script("node2/s/stop", { rc: 1 });
    remove(cluster);
    settle(cluster);
    crash(cluster, "node2");
    cluster.world.clearScripts();
    refresh(cluster);
    settle(cluster);
    expect([cluster.world.where("s"), fenced(cluster)]).toEqual([[], []]);
  });
});

test("a service that is let go in maintenance while it still starts runs on", () => {
  const cluster = machines({ resources: service("s") });
  cluster.world.script("*/s/start", { takesMs: 15_000 });
  cluster.powerOn();
  cluster.run(3_000);
  const maintenance = pairs("cluster_property_set", "options", { "maintenance-mode": "true" });
  cluster.cib("node1", { operation: "modify", scope: "crm_config", input: maintenance });
  remove(cluster);
  cluster.call("node1", "historyDelete", { resource: "s", node: "node2" });
  cluster.run(30_000);
  setProperty(cluster, "maintenance-mode", "false");
  expect(cluster.world.where("s")).toEqual(["node2"]);
});

test("a member's maintenance until its reboot lets a service go too", () => {
  const cluster = running({ resources: service("s") });
  const set = (maintenance: string): void => {
    const attributes = pairs("instance_attributes", "status-2", { maintenance });
    const input = `<node_state id="2"><transient_attributes id="2">${attributes}</transient_attributes></node_state>`;
    cluster.cib("node1", { operation: "modify", scope: "status", input, allowCreate: true });
    settle(cluster);
  };
  set("true");
  remove(cluster);
  cluster.call("node1", "historyDelete", { resource: "s", node: "node2" });
  set("false");
  expect(cluster.world.where("s")).toEqual(["node2"]);
});

test.each([
  [
    "dropped",
    { operation: "modify", scope: "resources", input: '<nvpair id="m-clone-max" value="1"/>' },
  ],
  ["deleted", { operation: "delete", xpath: "//clone" }],
] as const)("a %s instance of a unique clone is stopped as that instance", (_, change) => {
  const meta = pairs("meta_attributes", "m", { "globally-unique": "true", "clone-max": "2" });
  const cluster = running({ resources: `<clone id="c">${meta}${service("s")}</clone>` });
  const told: string[] = [];
  cluster.world.listeners.push(({ resource, action, rc, meta }) => {
    if (resource === "s:1" && action === "stop" && rc !== null)
      told.push(`${meta("globally_unique")} ${meta("clone")}`);
  });
  cluster.cib("node1", change);
  settle(cluster);
  expect(told).toEqual(["true 1"]);
});
