/** Whose copy of the CIB wins after a fencing, and what is said of the changes that are lost. */
import { expect, test } from "bun:test";
import type { Offer } from "../../../../internal/engine/node/group/messages.ts";
import { winningCopy } from "../../../../internal/engine/node/group/winning-copy.ts";
import { SplitCluster } from "../../world/split-changes.ts";

/** node2 is cut off and changed three times; node1 has begun to fence it. */
function splitPair(twoNode = true, policy = "stop") {
  const site = new SplitCluster({ nodes: 2, seed: 1, twoNode }, policy);
  const { cluster } = site;
  const [node1, node2] = [cluster.machine("node1"), cluster.machine("node2")];
  cluster.fencingMs = 8_000;
  cluster.ring.partition([[1], [2]]);
  const ofNode2 = site.change(node2, 3);
  expect(ofNode2).toHaveLength(3);
  const fenced = () => {
    site.await("the fencing", () => node2.node === null);
    cluster.run(2_000);
  };
  return { site, cluster, node1, node2, ofNode2, fenced };
}

test("the same holds where quorum is ignored", () => {
  const { site, node1, ofNode2, fenced } = splitPair(false, "ignore");
  const ofNode1 = site.change(node1, 1);
  fenced();
  site.meet();
  expect(site.kept([...ofNode1, ...ofNode2])).toEqual(ofNode1);
});

test("a raised admin_epoch wins although its node was fenced", () => {
  const { site, cluster, node1, ofNode2, fenced } = splitPair();
  cluster.cib("node2", { operation: "modify", input: '<cib admin_epoch="1"/>' });
  fenced();
  const ofNode1 = site.change(node1, 1);
  site.meet();
  expect([site.kept([...ofNode1, ...ofNode2]), site.told()]).toEqual([ofNode2, ["node1"]]);
});

test("a split that ends before any fencing tells of the changes that it loses", () => {
  const { site, cluster, node1, ofNode2 } = splitPair();
  cluster.fencing = "fails";
  const ofNode1 = site.change(node1, 4);
  site.meet();
  expect([site.kept([...ofNode1, ...ofNode2]), site.told()]).toEqual([ofNode1, ["node2"]]);
});

test("an old record of a fencing does not count against a node that has joined since", () => {
  const site = new SplitCluster({ nodes: 3, seed: 1 });
  const { cluster } = site;
  const [node1, node2, node3] = ["node1", "node2", "node3"].map((name) => cluster.machine(name));
  node3!.powerOff();
  cluster.run(30_000);
  node1!.powerOff();
  node3!.powerOn();
  cluster.run(60_000);
  const later = site.change(node3!, 2);
  for (const machine of [node2, node3]) machine!.powerOff();
  for (const machine of [node1, node3]) machine!.powerOn();
  cluster.run(60_000);
  expect([later.length, site.kept(later), site.told()]).toEqual([2, later, []]);
});

test.each([
  [0, "keeps the changes that it had missed, if it was not changed itself"],
  [1, "wins once it was changed itself"],
])("a side that fences a node which it never saw, with %d changes: %s", (count) => {
  const site = new SplitCluster({ nodes: 2, seed: 1, twoNode: true }, "ignore");
  const { cluster } = site;
  const [node1, node2] = [cluster.machine("node1"), cluster.machine("node2")];
  node2.shutDown();
  cluster.run(30_000);
  const ofNode1 = site.change(node1, 3);
  for (const machine of [node1, node2]) machine.powerOff();
  node2.powerOn();
  site.await("the fencing", () => cluster.fenced.some(({ target }) => target === "node1"));
  cluster.run(5_000);
  const ofNode2 = site.change(node2, count);
  site.meet();
  expect([site.kept([...ofNode1, ...ofNode2]), site.told()]).toEqual(
    count === 0 ? [ofNode1, []] : [ofNode2, ["node1"]],
  );
});

/** A minority misses some changes and makes three without quorum. Then all boot, and its engines come first. */
function minorityStartsFirst(nodes: number, missedCount: number) {
  const site = new SplitCluster({ nodes, seed: 1 });
  const { cluster } = site;
  const majority = cluster.machines.slice(0, (nodes + 1) / 2);
  const minority = cluster.machines.slice(majority.length);
  for (const machine of minority) machine.shutDown();
  cluster.run(30_000);
  const missed = site.change(majority[0]!, missedCount);
  for (const machine of cluster.machines) machine.powerOff();
  for (const machine of minority) machine.powerOn();
  cluster.run(30_000);
  const withoutQuorum = site.change(minority[0]!, 3);
  expect([missed.length, withoutQuorum.length]).toEqual([missedCount, 3]);
  for (const machine of minority) machine.powerOff();
  for (const machine of majority) machine.engineHeld = true;
  for (const machine of cluster.machines) machine.powerOn();
  cluster.run(5_000);
  const startTheRest = () => {
    for (const machine of majority) {
      machine.engineHeld = false;
      machine.startEngine();
    }
    site.meet();
  };
  return { site, first: minority[0]!, missed, withoutQuorum, startTheRest };
}

test.each([3, 5])(
  "changes without quorum lose although their engines start first, %d nodes",
  (nodes) => {
    const { site, missed, withoutQuorum, startTheRest } = minorityStartsFirst(nodes, 1);
    startTheRest();
    expect(site.kept([...missed, ...withoutQuorum])).toEqual(missed);
  },
);

test("changes without quorum stay if their node has missed nothing", () => {
  const { site, withoutQuorum, startTheRest } = minorityStartsFirst(3, 0);
  startTheRest();
  expect([site.kept(withoutQuorum), site.told()]).toEqual([withoutQuorum, []]);
});

test("a change with quorum counts although the other voters' engines have not started", () => {
  const { site, first, startTheRest } = minorityStartsFirst(3, 1);
  const latest = site.change(first, 1);
  startTheRest();
  expect([site.kept(latest).length, site.told()]).toEqual([1, ["node1", "node2"]]);
});

test("only a change of the configuration without quorum is marked in the answer", () => {
  const { cluster } = new SplitCluster({ nodes: 3, seed: 1 });
  cluster.fencing = "fails";
  cluster.ring.partition([[1, 2], [3]]);
  cluster.run(15_000);
  const marked = (node: string, scope: string, input: string) =>
    cluster.cib(node, { operation: "create", scope, input }).withoutQuorum;
  const set = '<cluster_property_set id="x"/>';
  expect(marked("node3", "crm_config", set)).toBe(true);
  expect(marked("node3", "status", "<tickets/>")).toBeUndefined();
  expect(marked("node1", "crm_config", set)).toBeUndefined();
});

test("beside a member of an older version, all decide as that version does", () => {
  const offer = (name: string, epoch: number, fenced: string | null): Offer => ({
    name,
    version: [0, epoch, 0],
    ground: [0, epoch],
    digest: name,
    featureSet: "",
    ageS: 0,
    live: true,
    quorate: true,
    asStored: false,
    blank: false,
    isDc: false,
    stopping: false,
    lineage: {
      run: name,
      writer: name,
      periods: [],
      fenced: fenced === null ? [] : [{ name: fenced, run: fenced }],
    },
  });
  const offers = new Map([
    ["1:1", offer("node1", 5, "node2")],
    ["2:1", offer("node2", 6, null)],
    ["3:1", offer("node3", 4, null)],
  ]);
  expect(winningCopy(offers)).toBe("1:1");
  delete offers.get("3:1")!.lineage;
  expect(winningCopy(offers)).toBe("2:1");
});

test("a node that boots before its fencing is confirmed joins, also if its uptime does not show the boot", () => {
  const site = new SplitCluster({ nodes: 3, seed: 1 });
  const { cluster } = site;
  const node3 = cluster.machine("node3");
  cluster.devices.answerMs = 5_000;
  node3.powerOff();
  site.await("the fencing", () => cluster.fenced.length > 0);
  node3.hostUptimeMs = 3_600_000;
  node3.powerOn();
  cluster.run(60_000);
  expect(cluster.log.filter((line) => line.includes("allegedly"))).toEqual([]);
  expect(node3.node?.synced).toBe(true);
});

test("a node whose engine only crashed and came back during its fencing stays out", () => {
  const site = new SplitCluster({ nodes: 3, seed: 1 });
  const { cluster } = site;
  const node3 = cluster.machine("node3");
  cluster.fencing = "lies";
  cluster.fencingMs = 5_000;
  node3.killEngine();
  site.await("the request", () =>
    cluster.log.some((line) => line.includes("requests fencing (reboot) of node3")),
  );
  cluster.run(1_000);
  node3.startEngine();
  cluster.run(20_000);
  expect(cluster.log.filter((line) => line.includes("allegedly"))).toHaveLength(1);
});

test("a node that was only cut off, and returns before its fencing is confirmed, stays out", () => {
  const site = new SplitCluster({ nodes: 3, seed: 1 }, "freeze");
  const { cluster } = site;
  cluster.fencing = "lies";
  cluster.fencingMs = 15_000;
  cluster.ring.partition([[1], [2, 3]]);
  site.await("the request", () =>
    cluster.log.some((line) => line.includes("requests fencing (reboot) of node1")),
  );
  cluster.run(1_000);
  cluster.ring.heal();
  cluster.run(30_000);
  const ends = cluster.log.flatMap((line) => /allegedly|joins the cluster again/.exec(line) ?? []);
  expect(ends).toEqual(["allegedly"]);
});
