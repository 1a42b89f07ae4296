/** Transitions that are aborted while a guest or a connection is on its way. */
import { expect, test } from "bun:test";
import { place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import {
  cibOf,
  connectionTo,
  crash,
  deeds,
  expectUnharmed,
  pairs,
  prefer,
  service,
  setProperty,
  settle,
  standby,
} from "../clusters.ts";

const LIMIT_MS = 120_000;
const DEVICE = { pcmk_host_list: "node1 node2 node3 far1" };

function site(meta: Record<string, string>): Site {
  const vm = service("vm", [], pairs("meta_attributes", "m", { "remote-node": "guest", ...meta }));
  const far = service("far1", [], pairs("instance_attributes", "p", { port: "3121" }));
  const resources = vm + far.replace("Dummy", "remote") + service("inner") + service("app");
  const constraints =
    place("vm", "node3") + place("far1", "node3") + place("inner", "guest") + place("app", "far1");
  const cluster = new Site(1, cibOf({ resources, constraints, device: DEVICE }));
  settle(cluster);
  return cluster;
}

function modify(cluster: Site, input: string): void {
  cluster.cib("node1", { operation: "modify", scope: "resources", input });
}

/** What is stopped, the source of a migration aside. */
function stops(cluster: Site): string[] {
  const deeds = cluster.world.trace.filter(({ action }) => action === "stop");
  const names = deeds.map(({ resource, node }) => `${resource} ${node}`);
  return names.filter((name) => name !== "vm node3");
}

const STEPS = ["vm_migrate_to", "vm_migrate_from", "guest_migrate_to", "guest_migrate_from"];

test.each([...STEPS, ""])(
  "a guest outlives its live migration, with aborts at '%s' and each stop",
  (step) => {
    const cluster = site({ "allow-migrate": "true" });
    cluster.interrupts = (key) => key.startsWith(step) || key.includes("_stop_");
    prefer(cluster, "vm", "node2");
    settle(cluster);
    expect([cluster.world.where("vm"), stops(cluster)]).toEqual([["node2"], []]);
    expect(cluster.log.join()).toContain("guest_migrate_from_0");
    expectUnharmed(cluster);
  },
  LIMIT_MS,
);

test.each([
  ["guest", pairs("meta_attributes", "m", { "remote-port": "3122" })],
  ["far1", pairs("instance_attributes", "p", { port: "3122" })],
])(
  "services outlive a restart of the connection to %s that is aborted",
  (name, change) => {
    const cluster = site({});
    cluster.interrupts = () => true;
    modify(cluster, change);
    settle(cluster);
    expect(cluster.log.join()).toContain(`${name}_stop_0`);
    expect(cluster.world.trace.filter(({ action }) => action === "stop")).toEqual([]);
    expectUnharmed(cluster);
  },
  LIMIT_MS,
);

test.each(
  ["node1", "node3"].flatMap((next) =>
    STEPS.flatMap((step) => [
      [next, step, "100"],
      [next, step, "INFINITY"],
    ]),
  ),
)(
  "a guest that is wanted on %s from %s on (score %s) arrives first, and migrates again",
  (next, step, score) => {
    const cluster = site({ "allow-migrate": "true" });
    cluster.interrupts = () => true;
    prefer(cluster, "vm", "node2");
    cluster.runUntil(() => cluster.log.join().includes(`${step}_0`), 5_000, 1);
    const input = place("vm", next).replace("100", score);
    cluster.cib("node1", { operation: "modify", scope: "constraints", input });
    settle(cluster);
    const deeds = cluster.world.trace.filter(({ action }) => /^(migrate|stop)/.test(action));
    expect(deeds.map(({ action, node }) => `${action} ${node}`)).toEqual([
      "migrate_to node3",
      "migrate_from node2",
      "stop node3",
      "migrate_to node2",
      `migrate_from ${next}`,
      "stop node2",
    ]);
    expect(cluster.world.where("inner")).toEqual(["guest"]);
    expectUnharmed(cluster);
  },
  LIMIT_MS,
);

test.each(STEPS)(
  "a guest that is banned from its target from %s on is not stopped where it ends up",
  (step) => {
    const cluster = site({ "allow-migrate": "true" });
    cluster.interrupts = () => true;
    prefer(cluster, "vm", "node2");
    cluster.runUntil(() => cluster.log.join().includes(`${step}_0`), 5_000, 1);
    const input = `<constraints>${place("vm", "node3")}<rsc_location id="ban" rsc="vm" node="node2" score="-INFINITY"/></constraints>`;
    cluster.cib("node1", {
      operation: "replace",
      scope: "constraints",
      input: input.replace("</c", `${place("inner", "guest")}</c`),
    });
    settle(cluster);
    const last = cluster.world.trace.findLast(
      ({ node, resource, action }) => node === "node3" && resource === "vm" && action !== "monitor",
    );
    expect(["start", "migrate_from"]).toContain(last!.action);
    expect([cluster.world.where("vm"), cluster.world.where("inner")]).toEqual([
      ["node3"],
      ["guest"],
    ]);
    expectUnharmed(cluster);
  },
  LIMIT_MS,
);

test(
  "a guest comes back that asked to shut down while its connection started, when that engine dies",
  () => {
    const cluster = site({});
    const guest = cluster.guests[0]!.machine;
    prefer(cluster, "vm", "node2");
    const connected = (): boolean =>
      /node2 +notice +Connected to remote node guest/.test(cluster.log.join());
    cluster.runUntil(connected, 5_000, 1);
    guest.step({ type: "stop" });
    cluster.run(10);
    crash(cluster, "node2", () => guest.powerOn());
    expect([cluster.world.where("inner"), cluster.world.violations]).toEqual([["guest"], []]);
  },
  LIMIT_MS,
);

test(
  "a remote node is not fenced before the probe of its connection, which is refreshed and disabled at once",
  () => {
    const cluster = site({});
    const input = `<primitive id="far1">${pairs("meta_attributes", "off", { "target-role": "Stopped" })}</primitive>`;
    cluster.machine("node1").schedulerLagMs = 200;
    cluster
      .machine("node1")
      .request("historyDelete", { node: "node3", resource: "far1" }, () => {});
    modify(cluster, input);
    settle(cluster);
    expect(cluster.world.activeOn("far1")).toEqual([]);
    expectUnharmed(cluster);
  },
  LIMIT_MS,
);

test(
  "a guest outlives the engine that has just let go of its connection",
  () => {
    const cluster = site({ "allow-migrate": "true" });
    cluster.interrupts = (key) => key.startsWith("guest_migrate_to");
    prefer(cluster, "vm", "node2");
    cluster.runUntil(() => /guest_migrate_to_0.* ended/.test(cluster.log.join("\n")), 5_000, 1);
    crash(cluster, "node3");
    expect([cluster.world.where("vm"), stops(cluster)]).toEqual([["node2"], []]);
    expectUnharmed(cluster);
  },
  LIMIT_MS,
);

test.each(["", "node3"])(
  "a service in a guest is stopped while the connection is half-way (engine killed: '%s')",
  (crashes) => {
    const cluster = site({ "allow-migrate": "true" });
    const logged = (text: RegExp): boolean => cluster.log.some((line) => text.test(line));
    prefer(cluster, "vm", "node2");
    cluster.runUntil(() => logged(/Initiating migrate_to operation guest/), 5_000, 1);
    const input = place("inner", "node1");
    const change = { operation: "modify", scope: "constraints", input };
    cluster.machine("node1").request("cib", change, () => {});
    cluster.runUntil(() => logged(/guest_migrate_to_0.* ended/), 5_000, 1);
    if (crashes === "") cluster.run(60_000);
    else crash(cluster, crashes);
    const { world } = cluster;
    expect([world.violations, world.where("inner"), world.where("vm")]).toEqual([
      [],
      ["node1"],
      ["node2"],
    ]);
  },
  LIMIT_MS,
);

test(
  "a guest's service starts nowhere else while its machine may run on a target that is not fenced",
  () => {
    const cluster = site({ "allow-migrate": "true" });
    cluster.fencing = "fails";
    cluster.world.script("*/vm/migrate_to", { takesMs: 3_000 });
    prefer(cluster, "vm", "node2");
    cluster.run(1_000);
    prefer(cluster, "inner", "node1");
    prefer(cluster, "vm", "node3");
    cluster.ring.partition([[1, 3], [2]]);
    cluster.run(7_000);
    cluster.ring.heal();
    cluster.run(40_000);
    const { world } = cluster;
    expect([world.violations, world.where("inner")]).toEqual([[], ["node1"]]);
  },
  LIMIT_MS,
);

test.each([true, false])(
  "a service that was migrating out of a lost guest runs once before the guest is back (arrived: %p)",
  (arrived) => {
    const meta = pairs("meta_attributes", "n", { "allow-migrate": "true" });
    const guest = pairs("meta_attributes", "m", { "remote-node": "guest" });
    const resources =
      service("vm", ['name="monitor" interval="10s"'], guest) + service("app", [], meta);
    const constraints = place("vm", "node2") + place("app", "guest");
    const cluster = new Site(1, cibOf({ resources, constraints }));
    settle(cluster);
    expect(cluster.world.where("app")).toEqual(["guest"]);
    cluster.world.script("*/app/migrate_to", { takesMs: 3_000 });
    for (const node of ["node3", "node1"]) {
      prefer(cluster, "app", node);
      cluster.run(1_000);
    }
    cluster.guests[0]!.machine.powerOff();
    cluster.world.kill("node2", "vm");
    cluster.world.script("*/vm/start", { takesMs: 15_000 });
    if (arrived) cluster.world.arrive("node3", "app", cluster.queue.nowMs);
    const since = cluster.log.length;
    cluster.runUntil(
      () => cluster.log.slice(since).some((line) => line.includes("vm_start_0")),
      60_000,
    );
    cluster.run(5_000);
    const home = arrived ? "node3" : "node1";
    expect([cluster.world.violations, cluster.world.where("app")]).toEqual([[], [home]]);
  },
  LIMIT_MS,
);

test(
  "so it does when a guest that is cut off hands the service over while its machine stops",
  () => {
    const meta = pairs("meta_attributes", "n", { "allow-migrate": "true" });
    const guest = pairs("meta_attributes", "m", { "remote-node": "guest" });
    const resources = service("vm", [], guest) + service("ahead") + service("app", [], meta);
    const constraints = place("vm", "node2") + place("ahead", "guest") + place("app", "guest");
    const cluster = new Site(1, cibOf({ resources, constraints }));
    settle(cluster);
    cluster.world.script("*/app/migrate_to", { takesMs: 3_000 });
    cluster.world.script("*/vm/stop", { takesMs: 6_000 });
    for (const node of ["node3", "node1"]) {
      prefer(cluster, "app", node);
      cluster.run(1_000);
    }
    cluster.guests[0]!.machine.powerOff();
    const since = cluster.log.length;
    const stopping = () => cluster.log.slice(since).some((line) => line.includes("vm_stop_0"));
    expect(cluster.runUntil(stopping, 60_000)).toBe(true);
    cluster.run(3_000);
    cluster.world.arrive("node3", "app", cluster.queue.nowMs);
    cluster.run(60_000);
    expect([cluster.world.violations, cluster.world.where("app")]).toEqual([[], ["node1"]]);
  },
  LIMIT_MS,
);

test.each([false, true])(
  "it does not wait for a guest that hangs and never answers again (aborted: %p)",
  (aborted) => {
    const meta = pairs("meta_attributes", "n", { "allow-migrate": "true" });
    const guest = pairs("meta_attributes", "m", { "remote-node": "guest" });
    const resources = service("vm", [], guest) + service("app", [], meta);
    const constraints = place("vm", "node2") + place("app", "guest");
    const properties = { "start-failure-is-fatal": "false" };
    const cluster = new Site(1, cibOf({ resources, constraints, properties }));
    settle(cluster);
    cluster.world.script("*/app/migrate_to", { takesMs: 3_000 });
    prefer(cluster, "app", "node3");
    cluster.run(1_000);
    const { machine } = cluster.guests[0]!;
    machine.cut = true;
    machine.powerOff();
    cluster.interrupts = (key) => aborted && key === "vm_stop_0";
    const since = cluster.log.length;
    const booting = () => cluster.log.slice(since).some((line) => line.includes("vm_start_0"));
    expect(cluster.runUntil(booting, 60_000)).toBe(true);
    cluster.run(2_000);
    expect([cluster.world.violations, cluster.world.where("app")]).toEqual([[], ["node3"]]);
  },
  LIMIT_MS,
);

test(
  "a guest that is restarted again and again does not keep other services from starting",
  () => {
    const guest = pairs("meta_attributes", "m", { "remote-node": "guest" });
    const properties = { "start-failure-is-fatal": "false" };
    const resources = service("vm", [], guest);
    const cluster = new Site(1, cibOf({ resources, properties }));
    settle(cluster);
    const { machine } = cluster.guests[0]!;
    machine.cut = true;
    cluster.run(60_000);
    // Its name gives it a place on node2.
    cluster.cib("node1", { operation: "create", scope: "resources", input: service("shop") });
    cluster.run(120_000);
    expect([cluster.world.violations, cluster.world.where("shop")]).toEqual([[], ["node2"]]);
  },
  LIMIT_MS,
);

test(
  "a migration whose target goes into standby returns to its remote node, though that target drives it",
  () => {
    const meta = pairs("meta_attributes", "n", { "allow-migrate": "true" });
    const resources = service("app", [], meta) + connectionTo("far1");
    const stay = '<rsc_location id="stay" rsc="app" node="far1" score="50"/>';
    const constraints = stay + place("app", "far1") + place("far1", "node1");
    const cluster = new Site(1, cibOf({ resources, constraints }));
    settle(cluster);
    cluster.world.script("*/app/migrate_to", { takesMs: 3_000 });
    prefer(cluster, "app", "node1");
    cluster.run(1_000);
    standby(cluster, 1);
    cluster.run(20_000);
    expect([cluster.world.violations, cluster.world.where("app")]).toEqual([[], ["far1"]]);
    expect(cluster.log.join()).not.toContain("never ran");
  },
  LIMIT_MS,
);

test.each(["guest", "node3"])(
  "a service that was handed to %s is recovered when the probe there finds nothing",
  (target) => {
    const meta = pairs("meta_attributes", "n", { "allow-migrate": "true" });
    const guest = pairs("meta_attributes", "m", { "remote-node": "guest" });
    const resources =
      service("vm", [], guest) + service("app", ['name="monitor" interval="10s"'], meta);
    const constraints = place("vm", "node1") + place("app", "node2");
    const cluster = new Site(1, cibOf({ resources, constraints }));
    settle(cluster);
    cluster.world.script("*/app/migrate_to", { takesMs: 3_000 });
    for (const node of [target, "node2"]) {
      prefer(cluster, "app", node);
      cluster.run(1_000);
    }
    cluster.machine("node1").request("historyDelete", { node: target, resource: "app" }, () => {});
    cluster.run(20_000);
    expect([cluster.world.violations, cluster.world.where("app")]).toEqual([[], ["node2"]]);
  },
  LIMIT_MS,
);

test(
  "a new DC does not decide again and again while it waits for a migration",
  () => {
    const meta = pairs("meta_attributes", "n", { "allow-migrate": "true" });
    const resources = service("app", [], meta);
    const cluster = new Site(1, cibOf({ resources, constraints: place("app", "node2") }));
    settle(cluster);
    cluster.world.script("*/app/migrate_from", { takesMs: 5_000 });
    prefer(cluster, "app", "node3");
    cluster.run(1_000);
    crash(cluster, "node1");
    expect(cluster.log.filter((line) => /Transition \d+ \(/.test(line)).length).toBeLessThan(20);
    expect([cluster.world.violations, cluster.world.where("app")]).toEqual([[], ["node3"]]);
  },
  LIMIT_MS,
);

test.each([
  ["own", "app"],
  ["own", "all"],
  ["stock", "app"],
  ["stock", "all"],
])(
  "a refresh accepts a changed parameter also after the connection has moved (%s, %s)",
  (dialect, what) => {
    const parameter = (x: string) => pairs("instance_attributes", "p", { x });
    const app = service("app", ['name="monitor" interval="10s"'], parameter("1"));
    const resources = app + connectionTo("far1");
    const constraints = place("app", "far1") + place("far1", "node2");
    const cluster = new Site(1, cibOf({ resources, constraints }));
    Object.assign(cluster.remotes[0]!, { dialect });
    settle(cluster);
    prefer(cluster, "far1", "node3");
    cluster.run(20_000);
    const done = deeds(cluster);
    setProperty(cluster, "maintenance-mode", "true");
    cluster.cib("node1", { operation: "modify", scope: "resources", input: parameter("2") });
    if (what === "all") cluster.call("node1", "reprobe", { node: "far1" });
    else cluster.call("node1", "historyDelete", { node: "far1", resource: what });
    settle(cluster);
    setProperty(cluster, "maintenance-mode", "false");
    expect(done).not.toContain("stop far1");
  },
  LIMIT_MS,
);

test(
  "a migration between two remote nodes is finished although their driver goes into standby",
  () => {
    const meta = pairs("meta_attributes", "n", { "allow-migrate": "true" });
    const far = (name: string) => connectionTo(name);
    const resources = service("app", [], meta) + far("far1") + far("far2");
    const constraints = place("app", "far1") + place("far1", "node2") + place("far2", "node2");
    const cluster = new Site(1, cibOf({ resources, constraints }));
    settle(cluster);
    cluster.world.script("*/app/migrate_from", { takesMs: 3_000 });
    prefer(cluster, "app", "far2");
    cluster.run(1_000);
    standby(cluster, 2);
    cluster.run(20_000);
    expect([cluster.world.violations, cluster.world.where("app")]).toEqual([[], ["far2"]]);
    expect(cluster.log.join()).not.toContain("never ran");
  },
  LIMIT_MS,
);
