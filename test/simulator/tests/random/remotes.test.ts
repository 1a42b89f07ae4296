import { expect, spyOn, test } from "bun:test";
import { Alerts } from "../../../../internal/engine/node/alerts/alerts.ts";
import { simulateRemotes } from "../../world/remote/run.ts";

const LIMIT_MS = 300_000;

test(
  "remote nodes, a guest and a bundle outlast a member that wakes up without quorum",
  () => {
    const site = simulateRemotes(109, 0);
    const member = site.machine("node3");
    member.pause();
    site.run(259);
    member.shutDown();
    site.run(1_211);
    member.resume();
    site.run(100_000);
    expect(site.log.join()).toContain("Quorum lost");
    expect([site.world.violations, site.world.where("db").length]).toEqual([[], 2]);
  },
  LIMIT_MS,
);

test(
  "a remote node that was away for long comes back by itself, and each member alerts",
  () => {
    const site = simulateRemotes(2, 0);
    const far = site.remotes[0]!;
    using alerts = spyOn(Alerts.prototype, "node");
    far.step({ type: "stop" });
    site.run(100_000);
    const { output } = site.cib("node1", { operation: "query" });
    expect(output?.match(/name="fail-count-far1#start_0"/g)?.length).toBe(3);
    far.powerOn();
    site.run(15_000);
    expect([site.world.where("far1-a"), site.world.violations]).toEqual([["far1"], []]);
    const told = alerts.mock.calls.flatMap(([{ name }, state]) => (name === "far1" ? state : []));
    expect(told).toEqual(["lost", "lost", "lost", "member", "member", "member"]);
  },
  LIMIT_MS,
);

test(
  "a driver that boots before it could be fenced leaves the connections to its successors",
  () => {
    const site = simulateRemotes(2, 0);
    site.fencing = "fails";
    site.machine("node1").powerOff();
    site.run(10_000);
    site.machine("node1").powerOn();
    site.run(25_000);
    const { world } = site;
    expect([world.violations, world.where("far1-a")]).toEqual([[], ["far1"]]);
    expect(world.where("db")).toHaveLength(2);
  },
  LIMIT_MS,
);

test(
  "a driver that is back from a split before its fencing ends has no remote node fenced",
  () => {
    const site = simulateRemotes(2, 0);
    site.fencingMs = 8_000;
    site.ring.partition([[1], [2, 3]]);
    site.run(3_000);
    site.ring.heal();
    site.run(35_000);
    expect([site.world.violations, site.world.where("far1-a")]).toEqual([[], ["far1"]]);
  },
  LIMIT_MS,
);

test(
  "services come back when a remote node is lost before its connection has a monitor",
  () => {
    const site = simulateRemotes(2, 0);
    const far = site.remotes[0]!;
    site.world.script("far1/far1-a/stop", { takesMs: 8_000 });
    far.step({ type: "stop" });
    site.run(2_000);
    site.machine("node1").killEngine();
    site.machine("node1").respawn();
    far.hurt = true;
    far.powerOff();
    site.run(60_000);
    expect([site.world.violations, site.world.where("far1-a").length]).toEqual([[], 1]);
  },
  LIMIT_MS,
);

test(
  "a connection that is lost in the second of its first monitor is recovered",
  () => {
    const site = simulateRemotes(30, 0);
    const box = site.outposts.find(({ name }) => name === "box-0")!;
    box.hurt = true;
    // The second time, the history has an entry for failures already.
    for (const ms of [800, 5_000]) {
      box.killDaemon();
      site.run(ms);
    }
    const stops = site.log.filter((line) => line.includes("stop operation box-podman-0"));
    expect([site.world.violations, stops.length]).toEqual([[], 2]);
  },
  LIMIT_MS,
);

test(
  "a remote node comes back although its driver died while it was leaving",
  () => {
    const site = simulateRemotes(2, 0);
    const far = site.remotes[0]!;
    site.call("node3", "attributeUpdate", { name: "standby", value: "on", node: "far1" });
    site.run(2_000);
    site.call("node3", "attributeUpdate", { name: "shutdown", value: "5", node: "far1" });
    site.machine("node1").powerOff();
    site.run(10_000);
    expect([site.world.violations, site.world.where("far1-a")]).toEqual([[], [far.name]]);
  },
  LIMIT_MS,
);

test.each(["far1", "guest"])(
  "the attributes of %s go when it is fenced together with its driver",
  (name) => {
    const site = simulateRemotes(2, 0);
    const outpost = site.outposts.find((each) => each.name === name)!;
    for (const node of [name, "node3"])
      site.call("node3", "attributeUpdate", { name: "ready", value: "1", node });
    site.run(1_000);
    outpost.hurt = true;
    outpost.cut = true;
    site.machine(name === "guest" ? site.world.where("vm")[0]! : "node1").powerOff();
    site.run(name === "guest" ? 10_000 : 70_000);
    const { values } = site.call("node3", "attributeQuery", { name: "ready", allNodes: true });
    expect(values).toEqual([{ node: "node3", value: "1" }]);
  },
  LIMIT_MS,
);

test(
  "a guest that is removed while its services stop keeps its history until they have",
  () => {
    const site = simulateRemotes(2, 0);
    const input = '<rsc_order id="o" first="guest-a" then="guest-b"/>';
    site.cib("node3", { operation: "create", scope: "constraints", input });
    site.world.script("guest/guest-b/stop", { takesMs: 4_000 });
    site.cib("node3", { operation: "delete", xpath: "//nvpair[@name='remote-node']" });
    site.run(500);
    site.call("node3", "removeNode", { node: "guest" });
    site.run(10_000);
    expect([site.world.violations, site.world.activeOn("guest")]).toEqual([[], []]);
  },
  LIMIT_MS,
);
