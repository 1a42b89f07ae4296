/** The clone `web` runs on all nodes, and its address prefers the remote node far1. */
import { expect, test } from "bun:test";
import { meta, monitor, nvpair, primitive } from "../../world/configuration.ts";
import { place } from "../../world/remote/configuration.ts";
import type { Dialect } from "../../world/remote/connection.ts";
import { Site } from "../../world/remote/site.ts";
import { cibOf, connectionTo, status } from "../clusters.ts";

function site(dialect: Dialect, first = "far1") {
  const web = primitive(
    "web",
    monitor("web", "10s"),
    meta("web", { "health-check": "http://localhost/" }),
  );
  const address = `<primitive id="address" class="ocf" provider="heartbeat" type="IPaddr2">
    <instance_attributes id="ip">${nvpair("ip", "ip", "192.0.2.80")}</instance_attributes>
    ${meta("address", { "follow-network": "true", requires: "quorum" })}</primitive>`;
  const resources = `<clone id="web-clone">${web}</clone>${address}${connectionTo("far1", ['name="monitor" interval="30s"'])}`;
  const constraints = `${place("address", first)}${place("far1", "node2")}
    <rsc_location id="second" rsc="address" node="far1" score="50"/>
    <rsc_colocation id="with" rsc="address" with-rsc="web-clone" score="INFINITY"/>`;
  const cluster = new Site(1, cibOf({ resources, constraints }));
  Object.assign(cluster.remotes[0]!, { dialect, hurt: true });
  cluster.world.clones.add("web");
  cluster.run(40_000);
  return {
    cluster,
    view: cluster.world.clients,
    holder: () => cluster.world.where("address").join(),
  };
}

test.each([false, true])(
  "a hung service loses its address, and is restarted (connection moved: %p)",
  (moves) => {
    const { cluster, view, holder } = site("own");
    const input = '<rsc_location id="away" rsc="far1" node="node2" score="-INFINITY"/>';
    if (moves) cluster.cib("node1", { operation: "create", scope: "constraints", input });
    cluster.run(10_000);
    expect(holder()).toBe("far1");
    const from = cluster.world.trace.length;
    view.hung.add("far1");
    cluster.run(5_000);
    expect(holder()).toMatch(/^node\d$/);
    cluster.run(90_000);
    const starts = cluster.world.trace
      .slice(from)
      .filter(({ resource, action }) => resource === "web" && action === "start");
    expect(starts.map(({ node }) => node)).toEqual(["far1"]);
    expect(cluster.world.violations).toEqual([]);
  },
);

test("the address leaves a remote node that has lost its network", () => {
  const { cluster, view, holder } = site("own");
  expect(holder()).toBe("far1");
  view.unplugged.add("far1");
  cluster.run(5_000);
  expect(holder()).toMatch(/^node\d$/);
});

test("Pacemaker's daemon is asked for no check, and the address avoids its node", () => {
  const { cluster, holder } = site("stock");
  expect(status(cluster).match(/name="#check-service-web"/g)).toHaveLength(3);
  expect(cluster.log.filter((line) => line.includes("Dropped"))).toEqual([]);
  expect([holder(), cluster.world.where("web").length]).toEqual([
    expect.stringMatching(/^node/),
    4,
  ]);
});

test.each([false, true])(
  "an early address goes to a remote node only if nobody answers for it (somebody does: %p)",
  (answers) => {
    const { cluster, holder } = site("own", "node3");
    expect(holder()).toBe("node3");
    cluster.fencing = "fails";
    // Its kernel goes on answering.
    if (answers) {
      cluster.machine("node3").pauseEngine();
      cluster.ring.partition([[1, 2]]);
    } else cluster.machine("node3").powerOff();
    cluster.run(15_000);
    expect(cluster.world.runs("far1", "address")).toBe(!answers);
  },
);

test("an early address does not wait for a remote node whose connection host was lost with it", () => {
  const { cluster, holder } = site("own", "node2");
  expect(holder()).toBe("node2");
  cluster.fencingMs = 60_000;
  cluster.machine("node2").powerOff();
  cluster.run(15_000);
  expect(holder()).toMatch(/^node[13]$/);
});
