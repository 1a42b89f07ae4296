/** "The early address" in internal/safety.md, and what that must not disturb. */
import { expect, setDefaultTimeout, test } from "bun:test";
import { schedule } from "../../../../internal/engine/scheduler/mod.ts";
import { explainResource } from "../../../../internal/reports/explain/mod.ts";
import { answersFor } from "../../world/address-watch.ts";
import { earlyAddress } from "../../world/configuration.ts";
import { WatchdogSite } from "./watchdog-site.ts";

setDefaultTimeout(120_000);

/** The addresses are on `home`, and their next choice is node1, or node2 if that is their home. */
function siteOf({ nodes = 3, home = "node2", count = 1 } = {}) {
  const ids = Array.from({ length: count }, (_, at) => `front${at + 1}`);
  const site = new WatchdogSite({ seed: 1, nodes, watchdogs: "unproven", earlyAddresses: ids });
  const { cluster } = site;
  const prefer = (node: string, score: number): string =>
    `<rsc_location id="on-${node}" rsc-pattern="^front" node="${node}" score="${score}"/>`;
  const next = home === "node1" ? "node2" : "node1";
  site.admin.modify(
    "configuration",
    `<configuration><resources>${ids.map((id, at) => earlyAddress(id, `192.0.2.${at + 1}`)).join("")}</resources>` +
      `<constraints>${prefer(home, 50)}${prefer(next, 20)}</constraints></configuration>`,
  );
  cluster.run(5_000);
  expect(cluster.world.where("front1")).toEqual([home]);
  const operations: string[] = [];
  cluster.world.listeners.push(({ node, resource, action, rc }) => {
    if (rc === null && resource === "front1" && /start|stop/.test(action))
      operations.push(`${action} ${node}`);
  });
  /** Plays the commands, and gives the seconds in which some address had no answer. */
  function awayS(...lines: string[]): number {
    for (const line of lines) {
      const [command = "", forMs] = line.split(" for ");
      site.strike(command, forMs === undefined ? undefined : Number(forMs));
    }
    let awayMs = 0;
    for (let atMs = 0; atMs < 60_000; atMs += 50) {
      cluster.run(50);
      const isAnswered = (id: string): boolean =>
        cluster.machines.some((machine) => answersFor(cluster, machine, id));
      if (!ids.every(isAnswered)) awayMs += 50;
    }
    expect(cluster.world.violations).toEqual([]);
    return awayMs / 1000;
  }
  return { site, cluster, operations, awayS };
}

test.each([
  [3, "node1"],
  [3, "node2"],
  [2, "node1"],
  [2, "node2"],
])("of %d nodes, %s is lost in silence: its address is back within 8.5 s", (nodes, home) => {
  for (const lines of [
    [`power-off ${home}`],
    [`pause ${home}`],
    [`unplug ${home}`, `isolate ${home}`],
  ])
    expect(siteOf({ nodes, home }).awayS(...lines)).toBeWithin(6.5, 8.5);
});

test("step 1: a service with data still waits for the fencing", () => {
  const { site, cluster } = siteOf({ home: "node1" });
  expect(site.holder).toBe("node1");
  site.strike("power-off node1");
  cluster.run(12_000);
  expect(["front1", "app"].map((id) => cluster.world.where(id))).toEqual([["node2"], []]);
});

test("step 3: a node whose own network check fails does not take silence for an answer", () => {
  const { site, cluster, operations } = siteOf({ nodes: 2 });
  site.strike("cut-clients node1");
  cluster.run(10_000);
  site.strike("pause-ring node2");
  cluster.runUntil(() => operations.includes("start node1"), 60_000);
  expect([site.resets, operations]).toEqual([["node2"], ["start node1"]]);
});

test.each(["isolate node2", "pause-ring node2"])(
  "step 3: after '%s', the address stays for as long as its node answers",
  (line) => {
    const { operations, awayS } = siteOf();
    expect(awayS(line)).toBeLessThan(1.5);
    expect(operations.filter((each) => each.startsWith("start"))).toHaveLength(1);
  },
);

test("step 3: a node whose engine hangs keeps the address until its watchdog resets it", () => {
  const { site, operations, awayS } = siteOf();
  expect(awayS("pause-engine node2")).toBeLessThan(8.5);
  expect([site.resets, operations]).toEqual([["node2"], ["start node1"]]);
});

test.each(["proxy-arp", "unplug node1 node3"])(
  "step 3: with '%s', it waits for the fencing",
  (line) => {
    const { site, cluster } = siteOf();
    site.strike(line);
    site.strike("power-off node2");
    cluster.run(25_000);
    expect(cluster.world.where("front1")).toEqual([]);
    cluster.run(10_000);
    expect(cluster.world.where("front1")).toEqual(["node1"]);
  },
);

test("step 3: only a start that has asked leaves out the kernel's search for a duplicate", () => {
  const { cluster, awayS } = siteOf();
  const starts: string[] = [];
  cluster.world.listeners.push(({ node, resource, action, rc, parameter }) => {
    if (rc === null && resource === "front1" && action === "start")
      starts.push(`${node} ${parameter("nodad")}`);
  });
  awayS("power-off node2");
  awayS("standby node1 on");
  expect(starts).toEqual(["node1 true", "node3 undefined"]);
});

test.each([true, false])("explain says that it waits only if it still does: %p", (waits) => {
  const { site, cluster } = siteOf();
  if (waits) site.strike("proxy-arp");
  site.strike("power-off node2");
  cluster.run(12_000);
  const { node, clockMs: nowMs } = cluster.machine("node1");
  const { working } = schedule(node!.cib, { nowMs, explain: true });
  const { remarks } = explainResource(working, "front1", null)[0]!;
  expect(remarks.join().includes("has to wait")).toBe(waits);
});

test("step 4: a node that loses its quorum while it waits starts nothing, and is not reset", () => {
  const { site, cluster, operations } = siteOf();
  site.strike("proxy-arp", 20_000);
  site.strike("power-off node2");
  cluster.run(8_000);
  site.strike("power-off node3");
  cluster.run(40_000);
  expect([operations, site.resets, cluster.world.violations]).toEqual([[], [], []]);
});

test.each([0, 3_600_000, -3_600_000])(
  "step 5: after a pause of 10 s, with a clock that is %d ms ahead, the address has moved once",
  (aheadMs) => {
    for (const home of ["node1", "node2"]) {
      const { site, cluster, operations, awayS } = siteOf({ home });
      site.strike(`clock ${home} step=${aheadMs}`);
      site.strike(`meta front1 target-role Stopped`, 1_000);
      cluster.run(5_000);
      operations.length = 0;
      expect(awayS(`suspend ${home} takes=10000`)).toBeLessThan(8.5);
      expect(operations).toEqual([`start ${home === "node1" ? "node2" : "node1"}`, `stop ${home}`]);
    }
  },
);

test("after a pause that is longer than the fencing, the address has moved once", () => {
  const { site, cluster, operations } = siteOf();
  cluster.world.undead.add("node2");
  const announced: number[] = [];
  cluster.world.clients.onAnnounced.push(() => announced.push(cluster.elapsedMs));
  site.strike("suspend node2 takes=40000");
  cluster.runUntil(() => site.resets.length > 0, 60_000);
  const resetMs = cluster.elapsedMs;
  cluster.run(10_000);
  expect(operations.filter((each) => each.startsWith("start"))).toEqual(["start node1"]);
  expect(announced.at(-1)).toBeGreaterThan(resetMs);
});

test("step 6: the address is announced for as long as a node is absent, which may have resumed unseen", () => {
  const { site, cluster } = siteOf();
  let count = 0;
  cluster.world.clients.onAnnounced.push(() => count++);
  const announcedIn = (spanMs: number): number => {
    count = 0;
    cluster.run(spanMs);
    return count;
  };
  site.strike("power-off node2", 70_000);
  cluster.run(60_000);
  expect(announcedIn(9_000)).toBeWithin(3, 6);
  site.admin.modify(
    "configuration",
    '<configuration><constraints><rsc_location id="on-node2" score="-1"/></constraints></configuration>',
  );
  cluster.run(20_000);
  expect([cluster.world.where("front1"), announcedIn(20_000)]).toEqual([["node1"], 0]);
});

test.each(["suspend node2 takes=6000", "pause node2 for 6000", "isolate all for 4000"])(
  "'%s' causes no operation",
  (line) => {
    const { operations, awayS } = siteOf();
    awayS(line);
    expect(operations).toEqual([]);
  },
);

test("ten addresses reach a node that has one job slot within 10 s", () => {
  const { site, cluster, awayS } = siteOf({ count: 10 });
  site.strike("option node-action-limit 1");
  cluster.run(2_000);
  expect(awayS("power-off node2")).toBeLessThan(10);
});

test("a planned move asks nothing", () => {
  const { cluster, awayS } = siteOf();
  expect(awayS("standby node2 on")).toBeLessThan(0.2);
  expect(cluster.log.join()).not.toContain("asked for");
});

test("step 6: an address is also announced if its node was confirmed as off by mistake", () => {
  const { site, cluster } = siteOf();
  let lastMs = 0;
  cluster.world.clients.onAnnounced.push(() => (lastMs = cluster.queue.nowMs));
  const beginMs = cluster.queue.nowMs;
  site.strike("confirm node2", 60_000);
  cluster.run(20_000);
  expect(lastMs - beginMs).toBeGreaterThan(15_000);
});
