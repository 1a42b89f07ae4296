/** A remote node's daemon is stopped in maintenance, as for an upgrade. Its service runs on. */
import { expect, test } from "bun:test";
import { findNodeState } from "../../../../internal/engine/controller/mod.ts";
import { routerOf } from "../../../../internal/engine/node/remote/takeover.ts";
import { historiesOf } from "../../../../internal/foundations/cib/mod.ts";
import { place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import { cibOf, connectionTo, pairs, service, settle } from "../clusters.ts";

const LIMIT_MS = 60_000;
const MONITOR = ['name="monitor" interval="10s"'];
/** Each member has tried to connect by then. */
const TRIES_MS = 100_000;

function maintain(cluster: Site, maintenance: string): void {
  const set = pairs("instance_attributes", "a", { maintenance });
  const input = `<node id="far1" uname="far1" type="remote">${set}</node>`;
  cluster.cib("node1", { operation: "modify", scope: "nodes", input, allowCreate: true });
  cluster.run(3_000);
}

function inMaintenance(interval = "0"): Site {
  const parameters = pairs("instance_attributes", "p", { reconnect_interval: interval });
  const connection = connectionTo("far1", MONITOR, parameters);
  const resources = service("app", MONITOR) + connection;
  const device = { pcmk_host_list: "node1 node2 node3 far1" };
  const cluster = new Site(1, cibOf({ resources, constraints: place("app", "far1"), device }));
  settle(cluster);
  maintain(cluster, "true");
  return cluster;
}

function withoutDaemon(interval = "0"): Site {
  const cluster = inMaintenance(interval);
  cluster.remotes[0]!.step({ type: "stop" });
  cluster.run(15_000);
  return cluster;
}

function expectRecovery(cluster: Site): void {
  expect([cluster.world.where("app"), cluster.world.violations]).toEqual([["far1"], []]);
  cluster.remotes[0]!.hurt = true;
  maintain(cluster, "false");
  expect(cluster.runUntil(() => !cluster.remotes[0]!.powered, TRIES_MS)).toBe(true);
  cluster.run(15_000);
  expect([cluster.world.where("app").length, cluster.world.violations]).toEqual([1, []]);
}

test.each(["0", "30s"])(
  "it is not fenced, and is taken back when the daemon returns (reconnect_interval=%s)",
  (interval) => {
    const cluster = withoutDaemon(interval);
    cluster.run(TRIES_MS);
    cluster.remotes[0]!.powerOn();
    cluster.run(TRIES_MS);
    maintain(cluster, "false");
    cluster.run(15_000);
    const stops = cluster.world.trace.filter(({ action }) => action === "stop");
    expect([stops, cluster.world.violations]).toEqual([[], []]);
    cluster.world.kill("far1", "app");
    cluster.run(15_000);
    expect(cluster.world.where("app")).toEqual(["far1"]);
  },
  LIMIT_MS,
);

test.each(["0", "30s"])(
  "it is fenced when the maintenance ends without the daemon (reconnect_interval=%s)",
  (interval) => {
    const cluster = withoutDaemon(interval);
    cluster.run(TRIES_MS);
    expectRecovery(cluster);
  },
  LIMIT_MS,
);

test(
  "a refresh does not forget its service",
  () => {
    const cluster = withoutDaemon();
    cluster.call("node1", "reprobe", {});
    cluster.run(TRIES_MS);
    expectRecovery(cluster);
  },
  LIMIT_MS,
);

const erasures: Record<string, (cluster: Site) => void> = {
  "a new connection": (cluster) => {
    const driver = routerOf(cluster.machine("node1").node!.cib, "far1")!;
    cluster.machine(driver).powerOff();
  },
  "a refresh that is on its way": (cluster) => {
    cluster.machine("node1").request("reprobe", {}, () => {});
  },
  "a refresh": (cluster) => {
    cluster.machine("node1").request("reprobe", {}, () => {});
    const state = () => findNodeState(cluster.machine("node1").node!.cib, "far1")!;
    cluster.runUntil(() => historiesOf(state(), "app").length === 0, 1_000, 1);
  },
};

test.each(Object.keys(erasures))(
  "its service is not forgotten when %s erases its history just then",
  (cause) => {
    const cluster = inMaintenance();
    erasures[cause]!(cluster);
    cluster.remotes[0]!.step({ type: "stop" });
    cluster.run(TRIES_MS);
    expect(cluster.remotes[0]!.listens).toBe(false);
    expectRecovery(cluster);
  },
  LIMIT_MS,
);
