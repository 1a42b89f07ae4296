/** A driver's engine is started again while its node does not answer. */
import { expect, spyOn, test } from "bun:test";
import { Engine } from "../../world/engine.ts";
import { place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import {
  cibOf,
  connectionTo,
  deeds,
  expectUnharmed,
  pairs,
  prefer,
  service,
  setProperty,
  settle,
} from "../clusters.ts";

const PATIENT = ['name="monitor" interval="60s" timeout="120s"'];

/** node2 drives far1 and the guest; `app` runs on `home`. */
function site(home: string, monitors: string[]): Site {
  const vm = service("vm", [], pairs("meta_attributes", "m", { "remote-node": "guest" }));
  const resources = connectionTo("far1", monitors) + vm + service("app");
  const constraints = place("far1", "node2") + place("vm", "node2") + place("app", home);
  const device = { pcmk_host_list: "node1 node2 node3 far1" };
  const cluster = new Site(1, cibOf({ resources, constraints, device }));
  settle(cluster);
  return cluster;
}

function restartDuringCut(cluster: Site, home: string, cutMs: number): void {
  const outpost = cluster.outposts.find(({ name }) => name === home)!;
  outpost.cut = true;
  cluster.queue.after(cutMs, () => {
    outpost.cut = false;
  });
  cluster.machine("node2").killEngine();
  cluster.machine("node2").respawn();
}

function stops(done: string[]): string[] {
  return done.filter((deed) => deed.startsWith("stop"));
}

test.each([
  ["its monitor's timeout", PATIENT, 100_000],
  ["as long as nothing waits for it", [], 200_000],
])("a node may be silent for %s", (_, monitors, cutMs) => {
  const cluster = site("far1", monitors);
  const done = deeds(cluster);
  restartDuringCut(cluster, "far1", cutMs);
  cluster.run(cutMs + 30_000);
  expect(stops(done)).toEqual([]);
  prefer(cluster, "app", "node1");
  settle(cluster);
  expect(cluster.world.where("app")).toEqual(["node1"]);
  expectUnharmed(cluster);
});

test("a guest that is paused in maintenance runs on afterwards", () => {
  const cluster = site("guest", PATIENT);
  setProperty(cluster, "maintenance-mode", "true");
  settle(cluster);
  const done = deeds(cluster);
  restartDuringCut(cluster, "guest", 100_000);
  cluster.run(120_000);
  setProperty(cluster, "maintenance-mode", "false");
  cluster.run(60_000);
  expect([stops(done), cluster.world.where("app")]).toEqual([[], ["guest"]]);
});

test.each([
  ["its monitor times out", PATIENT, 130_000],
  ["an action is due there", [], 45_000],
])("a node that stays silent is fenced when %s", (_, monitors, withinMs) => {
  const cluster = site("far1", monitors);
  cluster.remotes[0]!.hurt = true;
  restartDuringCut(cluster, "far1", 1_000_000);
  cluster.run(monitors.length === 0 ? 60_000 : 0);
  prefer(cluster, "app", "node1");
  cluster.run(withinMs);
  expect(cluster.log.join()).toContain("Remote node far1 will be fenced");
  expect([cluster.world.where("app"), cluster.world.violations]).toEqual([["node1"], []]);
});

test("a node that is fenced meanwhile is not waited for", () => {
  const cluster = site("far1", PATIENT);
  cluster.remotes[0]!.hurt = true;
  restartDuringCut(cluster, "far1", 1_000_000);
  cluster.run(3_000);
  cluster.machine("node1").request("fence", { node: "far1", action: "off" }, () => {});
  cluster.run(15_000);
  expect(cluster.world.where("app")).toHaveLength(1);
});

test("a start that is under way on Pacemaker's daemon is not taken for done", () => {
  const app = service("app", ['name="monitor" interval="10s"']);
  const order = '<rsc_order id="o" first="app" then="client"/>';
  const resources = connectionTo("far1") + app + service("client");
  const constraints = place("far1", "node2") + place("app", "far1") + place("client", "node1");
  const cluster = new Site(1, cibOf({ resources, constraints: constraints + order }));
  settle(cluster);
  expect(cluster.remotes[0]!.dialect).toBe("stock");
  cluster.world.script("far1/app/start", { takesMs: 15_000 });
  const input = `<primitive id="app">${pairs("instance_attributes", "p", { x: "1" })}</primitive>`;
  cluster.cib("node1", { operation: "modify", scope: "resources", input });
  cluster.run(1_000);
  restartDuringCut(cluster, "far1", 0);
  cluster.run(10_000);
  expect(cluster.world.where("client")).toEqual([]);
  cluster.run(10_000);
  expect(cluster.world.where("client")).toEqual(["node1"]);
});

test("a start that is still in its delay does not run behind the next engine's probe", () => {
  const delayed = 'name="start" interval="0" timeout="20s" start-delay="60s"';
  const resources = connectionTo("far1") + service("app", [delayed]);
  const constraints = place("far1", "node2") + place("app", "far1");
  const cluster = new Site(1, cibOf({ resources, constraints }));
  Object.assign(cluster.remotes[0]!, { dialect: "own" });
  cluster.run(10_000);
  prefer(cluster, "app", "node3");
  restartDuringCut(cluster, "far1", 0);
  const done = deeds(cluster);
  cluster.run(200_000);
  expect(done.filter((deed) => deed.startsWith("start"))).toEqual(["start node3"]);
  expectUnharmed(cluster);
});

// After 5 ms it has greeted, and is the driver.
test.each([0, 1, 2, 3, 4])(
  "a member that pauses %d ms into its handshake does not greet a node that another drives by then",
  (afterMs) => {
    const cluster = site("far1", PATIENT);
    const [done, node3] = [deeds(cluster), cluster.machine("node3")];
    cluster.fencingMs = 15_000;
    prefer(cluster, "far1", "node3");
    cluster.runUntil(() => cluster.remotes[0]!.connections.size === 2, 1_000, 1);
    cluster.run(afterMs);
    node3.pause();
    cluster.run(5_000);
    const since = cluster.log.length;
    node3.resume();
    cluster.run(100);
    expect(cluster.log.slice(since).join()).not.toContain("Lost connection to remote node far1");
    cluster.run(60_000);
    expect(stops(done)).not.toContain("stop far1");
  },
);

test("a connection moves although the members are slow to agree meanwhile", () => {
  const cluster = site("far1", PATIENT);
  const [far, node3] = [cluster.remotes[0]!, cluster.machine("node3")];
  prefer(cluster, "far1", "node1");
  cluster.runUntil(() => far.connections.size === 2, 1_000, 1);
  far.cut = true;
  node3.killEngine();
  // It enters the group, and stands still before its offer.
  const { join } = Engine.prototype;
  const stalling = spyOn(Engine.prototype, "join").mockImplementation(function (this: Engine) {
    this.pause();
    join.call(this);
  });
  node3.startEngine();
  stalling.mockRestore();
  cluster.run(300);
  far.cut = false;
  const since = cluster.log.length;
  cluster.run(3_000);
  expect(cluster.log.slice(since).join()).toMatch(/node1 +notice +Connected to remote node far1/);
});
