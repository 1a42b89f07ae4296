/** Somebody starts a managed service on a node where it should be stopped. */
import { expect, test } from "bun:test";
import type { SimulatedCluster } from "../../world/mod.ts";
import { pairs, running, service, setMeta, setProperty, settle, unit } from "../clusters.ts";

const MONITOR = ['name="monitor" interval="10s"'];
const address = (ip: string) => service("ip", MONITOR, pairs("instance_attributes", "i", { ip }));
const GROUP = `<group id="s">${address("2001:DB8:0::1")}${unit("web", MONITOR)}${service("app", MONITOR)}</group>`;

/** The starts and stops that follow. */
function startByHand(
  cluster: SimulatedCluster,
  node: string,
  resource: string,
  ip = "2001:db8::1",
) {
  cluster.run(1_000);
  const from = cluster.world.trace.length;
  cluster.world.arrive(node, resource, 0);
  const { engine } = cluster.machine(node);
  if (resource === "web") engine!.step({ type: "unit-started", unit: "web.service" });
  if (resource === "ip") engine!.step({ type: "address-added", address: ip });
  cluster.run(15_000);
  expect(cluster.world.violations.filter((text) => !text.startsWith("0:"))).toEqual([]);
  return cluster.world.trace
    .slice(from)
    .filter(({ action }) => action !== "monitor")
    .map((each) => `${each.action} ${each.resource} ${each.node}`);
}

test.each([
  ["web", "node1"],
  ["web", "node3"],
  ["ip", "node1"],
])("a second %s on %s is stopped each time, and the group runs on", (resource, node) => {
  const cluster = running({ resources: GROUP });
  for (const _ of [1, 2])
    expect(startByHand(cluster, node, resource)).toEqual([`stop ${resource} ${node}`]);
});

test("stickiness keeps the healthy copy, although the other node is preferred", () => {
  const cluster = running({ resources: GROUP });
  setMeta(cluster, "web", { "resource-stickiness": "INFINITY" });
  const input = '<rsc_location id="best" rsc="s" node="node1" score="500"/>';
  cluster.cib("node1", { operation: "create", scope: "constraints", input });
  expect(startByHand(cluster, "node1", "web")).toEqual(["stop web node1"]);
});

test("the address that is configured now counts", () => {
  const cluster = running({ resources: GROUP });
  cluster.cib("node1", { operation: "modify", scope: "resources", input: address("192.0.2.1") });
  settle(cluster);
  expect(startByHand(cluster, "node1", "ip")).toEqual([]);
  expect(startByHand(cluster, "node1", "ip", "192.0.2.1")).toEqual(["stop ip node1"]);
});

test.each<Record<string, string>>([
  { "muster-watch": "false" },
  { "is-managed": "false" },
  { maintenance: "true" },
  { "allow-migrate": "true" },
])("nothing is stopped with %j", (meta) => {
  const cluster = running({ resources: GROUP });
  setMeta(cluster, "web", meta);
  expect(startByHand(cluster, "node1", "web")).toEqual([]);
});

test("nothing is stopped in maintenance mode, or where the resource is never probed", () => {
  const constraints =
    '<rsc_location id="never" rsc="s" node="node3" score="0" resource-discovery="never"/>';
  const cluster = running({ resources: GROUP, constraints });
  expect(startByHand(cluster, "node3", "web")).toEqual([]);
  setProperty(cluster, "maintenance-mode", "true");
  expect(startByHand(cluster, "node1", "web")).toEqual([]);
});

test.each(["ip", "web"])(
  "debug-start keeps %s running, until the cluster has taken it over",
  (id) => {
    const cluster = running({ resources: GROUP });
    setMeta(cluster, "ip", { "target-role": "Stopped" });
    cluster.machine("node2").forcedStarts.add(id);
    expect(startByHand(cluster, "node2", id)).toEqual([]);
    for (const role of ["Started", "Stopped"]) setMeta(cluster, "ip", { "target-role": role });
    expect(startByHand(cluster, "node2", id)).toEqual([`stop ${id} node2`]);
  },
);

test("multiple-active=stop_start restarts the first copy too", () => {
  const cluster = running({ resources: GROUP });
  setMeta(cluster, "web", { "multiple-active": "stop_start" });
  expect(startByHand(cluster, "node1", "web")).toContain("stop web node2");
  expect(cluster.world.where("web")).toEqual(["node2"]);
});

test("multiple-active=block stops neither copy", () => {
  const cluster = running({ resources: GROUP });
  setMeta(cluster, "web", { "multiple-active": "block" });
  startByHand(cluster, "node1", "web");
  expect(cluster.world.where("web")).toEqual(["node1", "node2"]);
});

function movedByFailure(): SimulatedCluster {
  const cluster = running({ resources: GROUP });
  setMeta(cluster, "app", { "migration-threshold": "1" });
  cluster.world.kill("node2", "app");
  cluster.run(30_000);
  expect(cluster.world.where("app")).not.toContain("node2");
  return cluster;
}

test("the node that a failure has moved a service from is probed", () => {
  expect(startByHand(movedByFailure(), "node2", "app")).toEqual(["stop app node2"]);
});

test("such a probe that hangs delays no start", () => {
  const cluster = movedByFailure();
  cluster.world.script("node2/app/monitor", { takesMs: 3_600_000 });
  cluster.run(10_000);
  cluster.world.clearScripts();
  setMeta(cluster, "app", { "migration-threshold": "5" }, 2_000);
  expect(cluster.world.where("app")).toEqual(["node2"]);
});

test.each(["node1", "node3"])("a copy of a clone on %s displaces no healthy instance", (node) => {
  const meta = pairs("meta_attributes", "m", { "clone-max": "2" });
  const cluster = running({
    resources: `<clone id="c">${meta}${unit("web", MONITOR)}</clone>${service("s", MONITOR)}`,
    constraints: `<rsc_location id="ban" rsc="c" node="${node}" score="-INFINITY"/>
      <rsc_order id="after" first="c" then="s"/>`,
  });
  cluster.world.violations.length = 0;
  cluster.world.clones.add("web");
  expect(startByHand(cluster, node, "web")).toEqual([`stop web ${node}`]);
});
