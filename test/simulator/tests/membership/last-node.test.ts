/** "The last node" in internal/safety.md, and which configuration wins when the others return. */
import { describe, expect, setDefaultTimeout, test } from "bun:test";
import {
  commonEpoch as commonEpochOf,
  losesChanges,
} from "../../../../internal/engine/node/group/discarded.ts";
import {
  DISCARDED_ATTRIBUTE,
  discardedIn,
  setJobBans,
} from "../../../../internal/foundations/cib/mod.ts";
import { printXml } from "../../../../internal/foundations/xml/mod.ts";
import { primitive } from "../../world/configuration.ts";
import { goOnAlone } from "../../world/last-node.ts";
import type { TotemRing } from "../../world/totem-ring.ts";
import { WatchdogSite } from "../fencing/watchdog-site.ts";

setDefaultTimeout(120_000);

function siteOf(nodes: number) {
  const site = new WatchdogSite({ seed: 1, nodes, watchdogs: "unproven" });
  const { cluster } = site;
  const last = cluster.machine("node1");
  const isRecorded = () => (cluster.ring as TotemRing).isAlone(1);
  const others = site.names.slice(1).join(" ");
  const serves = (limitMs: number) =>
    cluster.runUntil(() => `${cluster.world.where("app")}` === "node1", limitMs);
  function goOn(): void {
    site.strike(`power-off ${others}`);
    if (nodes === 2) site.strike("arbitrator off");
    cluster.run(40_000);
    expect(cluster.world.where("app")).toEqual([]);
    goOnAlone(cluster, last, () => true);
    // Sooner than a wait for the watchdogs could end.
    expect(serves(8_000)).toBe(true);
  }
  function reboot(): void {
    last.powerOff();
    cluster.run(5_000);
    last.powerOn();
  }
  return { site, cluster, last, isRecorded, serves, goOn, reboot };
}

describe.each([2, 3, 5])("the last of %d nodes", (nodes) => {
  test("serves at once, also after a reboot, until all are back", () => {
    const { site, cluster, isRecorded, serves, goOn, reboot } = siteOf(nodes);
    goOn();
    reboot();
    expect(serves(90_000)).toBe(true);
    cluster.run(60_000);
    expect(site.resets).toEqual([]);
    site.repair();
    expect([isRecorded(), cluster.world.violations, cluster.knownLimits]).toEqual([false, [], []]);
  });

  test("runs nothing if it boots cut off, once the others have been back", () => {
    const { site, cluster, goOn, reboot } = siteOf(nodes);
    goOn();
    site.repair();
    site.strike("isolate node1");
    reboot();
    cluster.run(120_000);
    expect([cluster.world.activeOn("node1"), cluster.world.violations]).toEqual([[], []]);
  });
});

test("the command, given again after a boot, ends the listening", () => {
  const { cluster, last, serves, goOn, reboot } = siteOf(3);
  goOn();
  reboot();
  cluster.run(10_000);
  goOnAlone(cluster, last, () => true);
  expect(serves(30_000)).toBe(true);
});

test("step 1: one of two survivors writes no record", () => {
  const { site, cluster, last, isRecorded } = siteOf(5);
  site.strike("power-off node3 node4 node5");
  cluster.run(30_000);
  (cluster.ring as TotemRing).goOnAlone(last.nodeId);
  let wasRecorded = false;
  cluster.runUntil(() => (wasRecorded ||= isRecorded()), 5_000);
  expect(wasRecorded).toBe(false);
});

test("step 2: no node is in a ring with it while its disk has the record", () => {
  const { cluster, isRecorded, goOn } = siteOf(3);
  goOn();
  cluster.machine("node2").powerOn();
  expect(cluster.runUntil(() => cluster.ring.view(2).members === 2, 10_000, 1)).toBe(true);
  expect(isRecorded()).toBe(false);
});

test("step 3: the arbitrator's return ends the record", () => {
  const { cluster, isRecorded, goOn } = siteOf(2);
  goOn();
  cluster.quorumDevices!.startArbitrator();
  cluster.run(60_000);
  expect([isRecorded(), cluster.world.where("app")]).toEqual([false, ["node1"]]);
});

test("step 4: a node that has been back is fenced like any other", () => {
  const { site, cluster, goOn } = siteOf(3);
  goOn();
  site.repair();
  site.strike("ban app node1");
  site.strike("ban app node3");
  cluster.run(5_000);
  site.strike("agent node2/app/stop takes=55000");
  site.strike("isolate node2");
  cluster.run(60_000);
  expect([site.resets, cluster.world.violations]).toEqual([["node2"], []]);
});

test("a confirmation ends a wait for the watchdog that has begun", () => {
  const { site, cluster } = siteOf(3);
  const lost = site.holder;
  site.strike(`power-off ${lost}`);
  cluster.run(10_000);
  site.strike(`confirm ${lost}`);
  expect(cluster.runUntil(() => cluster.world.where("app").length === 1, 3_000)).toBe(true);
  cluster.run(60_000);
  expect(cluster.world.violations).toEqual([]);
});

describe("a survivor with an old configuration", () => {
  const URGENT = {
    operation: "create",
    scope: "resources",
    input: primitive("urgent", ""),
  } as const;
  function staleSurvivor(changes = 1) {
    const all = siteOf(3);
    const { site, cluster, last, goOn } = all;
    site.strike("halt node1");
    cluster.run(10_000);
    for (let count = 0; count < changes; count++) {
      const input = primitive(`newer${count || ""}`, "");
      cluster.cib("node2", { operation: "create", scope: "resources", input });
      cluster.run(5_000);
    }
    site.strike("power-off node2 node3");
    last.powerOn();
    goOn();
    return { ...all, hasNewer: () => last.node!.cib.byId("newer") !== null };
  }

  test("loses, however often a job has written its bans there", () => {
    const { site, cluster, last, hasNewer } = staleSurvivor();
    for (const except of [[], ["node1"], [], ["node1"], null]) {
      const cib = last.node!.cib.clone();
      const bans = except ? [{ resource: "web", except }] : [];
      setJobBans(cib, { id: "muster-job-node1-1", kind: "restart" }, bans, last.clockMs + 30_000);
      const input = printXml(cib.first("configuration")!.first("constraints")!);
      cluster.cib("node1", { operation: "replace", scope: "constraints", input });
      cluster.run(2_000);
    }
    site.repair();
    expect([hasNewer(), discardedIn(last.node!.cib)]).toEqual([true, []]);
  });

  test("wins once it was changed, and the others say what they have lost", () => {
    const { site, cluster, last, hasNewer } = staleSurvivor();
    const commonEpoch = Number(last.node!.cib.get("epoch"));
    cluster.cib("node1", URGENT);
    cluster.run(2_000);
    site.repair();
    const [lost] = discardedIn(last.node!.cib);
    expect([hasNewer(), lost?.edits]).toEqual([false, expect.stringContaining("newer")]);
    expect(lost!.commonEpoch).toBeLessThanOrEqual(commonEpoch);
    expect(lost!.edits).not.toContain("urgent");
  });

  test("the others say so after their restart too, until somebody deletes that", () => {
    const { site, cluster, last } = staleSurvivor();
    const keepers = () => discardedIn(last.node!.cib).map(({ node }) => node);
    const restart = (): void => {
      for (const node of ["node2", "node3"]) {
        site.strike(`halt ${node}`);
        cluster.run(20_000);
        site.repair();
      }
    };
    cluster.cib("node1", URGENT);
    cluster.run(2_000);
    site.repair();
    restart();
    expect(keepers().sort()).toEqual(["node2", "node3"]);
    cluster.call("node1", "attributeUpdate", {
      name: DISCARDED_ATTRIBUTE,
      node: "node2",
      value: null,
    });
    cluster.run(5_000);
    restart();
    expect(keepers()).toEqual(["node3"]);
  });

  test.each(["alone", "together with the others"])("keeps its change when it boots %s", (how) => {
    const { site, cluster, last, reboot } = staleSurvivor(4);
    cluster.cib("node1", URGENT);
    cluster.run(2_000);
    reboot();
    if (how === "alone") cluster.run(90_000);
    site.repair();
    expect(last.node!.cib.byId("urgent")).not.toBeNull();
    expect(discardedIn(last.node!.cib)).toHaveLength(2);
  });
});

test.each([90_000, -3_600_000])("every node knows a DC's clock that jumps by %d ms", (stepMs) => {
  const { site, cluster } = siteOf(3);
  const dc = cluster.machine("node1").node!.dcName!;
  site.strike(`clock ${dc} step=${stepMs}`);
  cluster.run(5_000);
  const ahead = site.names.map(
    (name) => Math.round((cluster.call(name, "info", {}).dcAheadMs ?? 0) / 1000) || 0,
  );
  expect(ahead).toEqual(site.names.map((name) => (name === dc ? 0 : stepMs / 1000)));
});

test("a copy that was restored from a backup lacks what the others have changed since", () => {
  const offer = (epoch: number, from: number, members: number[]) =>
    ({
      digest: `${epoch}`,
      version: [0, epoch, 0],
      ground: [0, epoch],
      lineage: { periods: [{ from: [0, from], members }] },
    }) as never;
  const [others, restored] = [offer(22, 3, [1, 2, 3]), offer(23, 20, [1])];
  expect([losesChanges(others, restored), commonEpochOf(others, restored)]).toEqual([true, 20]);
  expect(losesChanges(offer(20, 3, [1, 2, 3]), restored)).toBe(false);
});
