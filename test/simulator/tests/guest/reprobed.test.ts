/** While its machine is probed again, a connected guest or replica is not taken for down. */
import { describe, expect, test } from "bun:test";
import { place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import { cibOf, connectionTo, crash, pairs, prefer, service, settle } from "../clusters.ts";

const MONITOR = ['name="monitor" interval="10s"'];
const meta = (id: string, values: Record<string, string>): string =>
  pairs("meta_attributes", `${id}-meta`, values);

const RESOURCES = `${service("vm", MONITOR, meta("vm", { "remote-node": "guest" }))}
  ${service("app", MONITOR)}${service("address", MONITOR)}
  <bundle id="box"><podman image="box" replicas="2" promoted-max="1"/><network ip-range-start="10.0.0.1"/>
  ${service("db", MONITOR, meta("db", { notify: "true" })).replace("Dummy", "Stateful")}</bundle>`;
const CONSTRAINTS = `${place("vm", "node2")}${place("box", "node2")}${place("app", "guest")}
  <rsc_location id="not" rsc="box" node="guest" score="-INFINITY"/>
  <rsc_colocation id="with" rsc="address" with-rsc="box" with-rsc-role="Promoted" score="INFINITY"/>
  <rsc_order id="after" first="box" first-action="promote" then="address" then-action="start"/>`;
const MACHINES = ["vm", "box-podman-0"];

const CAUSES: Record<string, (cluster: Site) => void> = {
  "an engine's restart": (cluster) => crash(cluster, "node2"),
  "a refresh of the host": (cluster) => cluster.call("node1", "reprobe", { node: "node2" }),
  "a refresh of the machines": (cluster) => {
    for (const resource of MACHINES)
      cluster.call("node1", "historyDelete", { node: "node2", resource });
  },
};

describe.each([
  ["true", "false"],
  ["true", "true"],
  ["false", "false"],
  ["false", "true"],
])("fencing %s, machine in maintenance %s", (fencing, maintenance) => {
  test.each(Object.keys(CAUSES))(
    "%s stops, starts and announces nothing",
    (cause) => {
      const properties = { "stonith-enabled": fencing };
      const cib = cibOf({ resources: RESOURCES, constraints: CONSTRAINTS, properties });
      const cluster = new Site(1, cib);
      const { world } = cluster;
      settle(cluster);
      const input = `<primitive id="vm">${meta("vm", { maintenance })}</primitive>`;
      cluster.cib("node1", { operation: "modify", scope: "resources", input });
      settle(cluster);
      expect([world.where("app"), world.where("address")]).toEqual([["guest"], ["node2"]]);
      for (const id of MACHINES) world.script(`node2/${id}/monitor`, { takesMs: 2_000 });
      const before = world.trace.length;
      CAUSES[cause]!(cluster);
      cluster.run(30_000);
      const done = world.trace.slice(before).filter(({ action }) => action !== "monitor");
      expect(done.map(({ action, resource }) => `${action} ${resource}`)).toEqual([]);
    },
    120_000,
  );
});

test.each(Object.keys(CAUSES))(
  "%s does not move a machine with what it follows, which is probed late",
  (cause) => {
    const others = Array.from({ length: 12 }, (_, at) => service(`s${at}`)).join("");
    const resources = `${service("vm", MONITOR, meta("vm", { "remote-node": "guest" }))}${others}
      ${service("disk", MONITOR, meta("disk", { "resource-stickiness": "INFINITY" }))}`;
    const constraints = `${place("disk", "node2")}
      <rsc_colocation id="with" rsc="vm" with-rsc="disk" score="INFINITY"/>`;
    const cluster = new Site(1, cibOf({ resources, constraints }));
    settle(cluster);
    prefer(cluster, "disk", "node3");
    settle(cluster);
    const { world } = cluster;
    for (const id of ["vm", "disk", "s*"]) world.script(`node2/${id}/monitor`, { takesMs: 1_000 });
    const before = world.trace.length;
    CAUSES[cause]!(cluster);
    cluster.run(30_000);
    expect(world.trace.slice(before).filter(({ action }) => action === "stop")).toEqual([]);
  },
  600_000,
);

test("a machine's probe that hangs and expires again and again holds up no fencing", () => {
  const machine = meta("vm", { "remote-node": "guest", "failure-timeout": "15s" });
  const resources = service("vm", MONITOR, machine) + connectionTo("far1", MONITOR);
  const device = { pcmk_host_list: "far1" };
  const cluster = new Site(1, cibOf({ resources, constraints: place("vm", "node2"), device }));
  settle(cluster);
  cluster.world.script("node2/vm/monitor", { takesMs: 1_000_000 });
  CAUSES["a refresh of the machines"]!(cluster);
  cluster.remotes[0]!.powerOff();
  cluster.run(100_000);
  expect(cluster.log.join()).toMatch(
    /Fencing \(reboot\) of far1 by [^,]*, requested by \S+ succeeded/,
  );
}, 600_000);

describe("a machine and the service on a remote node that it avoids are refreshed", () => {
  function refreshed(): Site {
    const resources = `${service("vm", MONITOR, meta("vm", { "remote-node": "guest" }))}${connectionTo("far1")}
      ${service("nfs", MONITOR, meta("nfs", { "resource-stickiness": "INFINITY" }))}`;
    const constraints = `${place("vm", "node2")}${place("nfs", "far1")}
      <rsc_colocation id="apart" rsc="vm" with-rsc="nfs" score="-INFINITY"/>`;
    const device = { pcmk_host_list: "far1" };
    const cluster = new Site(1, cibOf({ resources, constraints, device }));
    settle(cluster);
    const input = place("nfs", "node2").replace("100", "5000");
    cluster.cib("node1", { operation: "modify", scope: "constraints", input });
    settle(cluster);
    cluster.world.script("node2/vm/monitor", { takesMs: 500 });
    cluster.world.script("far1/nfs/monitor", { takesMs: 2_000 });
    cluster.call("node1", "reprobe", {});
    return cluster;
  }

  test("nothing is stopped", () => {
    const cluster = refreshed();
    cluster.run(30_000);
    expect(cluster.log.filter((line) => /(vm|nfs)_stop_0/.test(line))).toEqual([]);
  }, 120_000);

  test.each([0, 300])(
    "both run in the end if that node falls silent after %d ms",
    (afterMs) => {
      const cluster = refreshed();
      const { world, remotes } = cluster;
      cluster.run(afterMs);
      remotes[0]!.hurt = true;
      remotes[0]!.powerOff();
      // The connection has no monitor: only the action after the probe's timeout finds the loss.
      cluster.run(160_000);
      expect([world.where("nfs").length, world.where("vm").length, world.violations]).toEqual([
        1,
        1,
        [],
      ]);
    },
    120_000,
  );
});

test.each([{}, { node: "far1" }])(
  "a refresh %j that a remote host answers late restarts nothing that follows its container",
  (what) => {
    const resources = `${connectionTo("far1", MONITOR)}${service("app", MONITOR)}
      <bundle id="box"><podman image="box"/><network ip-range-start="10.0.0.1"/>${service("db", MONITOR)}</bundle>`;
    const constraints = `${place("box", "far1")}${place("app", "node1")}
      <rsc_order id="after" first="box" then="app"/>`;
    const cluster = new Site(1, cibOf({ resources, constraints }));
    settle(cluster);
    const { world } = cluster;
    expect([world.where("box-podman-0"), world.where("app")]).toEqual([["far1"], ["node1"]]);
    const before = world.trace.length;
    cluster.remotes[0]!.cut = true;
    cluster.machine("node1").request("reprobe", what, () => {});
    cluster.run(200);
    cluster.remotes[0]!.cut = false;
    cluster.run(30_000);
    expect(world.trace.slice(before).filter(({ action }) => action === "stop")).toEqual([]);
  },
  600_000,
);
