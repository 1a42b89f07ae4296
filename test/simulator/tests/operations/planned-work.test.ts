/** The drill and the lock as they ship, against simulated engines. */

import { expect, test } from "bun:test";
import type { DrillSite } from "../../../../internal/administration/drill/mod.ts";
import {
  firstOf,
  healthOf,
  lostSince,
  objections,
  snapshotOf,
  Watch,
  withLock,
} from "../../../../internal/administration/work/mod.ts";
import { err, ok } from "../../../../internal/foundations/base/mod.ts";
import { diffCib, LEASE_MS, loosenVersion } from "../../../../internal/foundations/cib/mod.ts";
import { parseXml, printXml } from "../../../../internal/foundations/xml/mod.ts";
import { judge } from "../../../../internal/reports/status/mod.ts";
import { drillAt } from "../../../harness/planned-jobs.ts";
import { fakeRunner } from "../../../harness/runner.ts";
import { Site } from "../../world/clients/site.ts";
import { meta, monitor, nvpair, primitive } from "../../world/configuration.ts";
import type { SimulatedCluster } from "../../world/mod.ts";
import { expectUnharmed, running, service, settle, standby, status } from "../clusters.ts";

/** The group prefers node2, so it goes back there as soon as the drill lets go. The first move is to node1. */
function start() {
  const members = ["a", "b"].map((id) =>
    service(id, ['name="start" interval="0" timeout="200s"', 'name="monitor" interval="10s"']),
  );
  const cluster = running({ resources: `<group id="shop">${members.join("")}</group>` });
  const starts: string[] = [];
  cluster.world.listeners.push(({ action, resource, node, rc }) => {
    if (action === "start" && resource === "b" && rc === 0) starts.push(node);
  });
  return { cluster, starts, site: siteOn(cluster, "node3") };
}

function siteOn(cluster: SimulatedCluster, node: string): DrillSite {
  const runner = fakeRunner(
    () => cluster.machine(node).now.wallMs,
    (ms) => cluster.run(ms),
  );
  const read = async () => {
    const parsed = parseXml(cluster.cib(node, { operation: "query" }).output!);
    return parsed.ok ? parsed : err(parsed.error.message);
  };
  return {
    ...runner,
    node,
    store: {
      read,
      async write(before, after) {
        const patch = diffCib(before, after)!;
        loosenVersion(patch);
        cluster.cib(node, { operation: "apply_patch", input: printXml(patch) });
        return ok(null);
      },
    },
    async look() {
      const [idle, cib] = [cluster.settled(), await read()];
      return cib.ok
        ? { ...snapshotOf(cib.value, { nowMs: runner.nowMs(), localOffset: 0 }, node), idle }
        : null;
    },
    check: async () => ok([]),
    fence: async () => "these drills only move",
    print() {},
    async printOutages() {},
    showingProgress: (waiting) => waiting,
  };
}

const locking = <T>(site: DrillSite, work: () => Promise<T>) =>
  withLock({ store: site.store, runner: site, kind: "apply" }, work);
const isHeld = (cluster: SimulatedCluster) =>
  cluster.cib("node2", { operation: "query" }).output!.includes('id="muster-drill"');

/** The drill never returns from the first pause of its first move. */
function killedDrill(cluster: SimulatedCluster, site: DrillSite): Promise<void> {
  return new Promise(
    (killed) =>
      void drillAt({
        ...site,
        pause: (ms) => (isHeld(cluster) ? new Promise(() => killed()) : site.pause(ms)),
      }),
  );
}

test("a drill outlasts its lease, and leaves nothing behind", async () => {
  const { cluster, starts, site } = start();
  cluster.world.script("*/a/start", { takesMs: 50_000 });
  expect(await drillAt(site)).toBeNull();
  expect([starts, isHeld(cluster), status(cluster).includes("muster_job")]).toEqual([
    ["node1", "node3", "node2"],
    false,
    false,
  ]);
  expectUnharmed(cluster);
});

test.each(["interrupted", "killed"])(
  "the move of a drill that is %s is finished, and no other is begun",
  async (how) => {
    const { cluster, starts, site } = start();
    cluster.world.script("node1/a/start", { takesMs: 90_000 });
    if (how === "killed") await killedDrill(cluster, site);
    else
      expect(await drillAt({ ...site, isInterrupted: () => isHeld(cluster) })).toBe(
        "it was interrupted",
      );
    cluster.run(90_000 + LEASE_MS);
    expect([starts, isHeld(cluster)]).toEqual([["node1", "node2"], false]);
    expectUnharmed(cluster);
  },
);

test.each<[string, (cluster: SimulatedCluster) => void]>([
  ["loses power", (cluster) => cluster.machine("node1").powerOff()],
  ["goes into standby", (cluster) => standby(cluster, 1)],
  ["fails the start", (cluster) => cluster.world.script("node1/b/start", { rc: 1 })],
])("a dead drill does not delay the failover when its target %s", async (_, fault) => {
  const { cluster, starts, site } = start();
  cluster.world.script("node1/a/start", { takesMs: 2_000 });
  await killedDrill(cluster, site);
  cluster.run(1_000);
  fault(cluster);
  cluster.run(LEASE_MS / 2);
  expect([starts, cluster.world.violations]).toEqual([["node2"], []]);
});

test.each([false, true])(
  "after a killed drill, the next job starts within the lease; its node is lost: %p",
  async (isLost) => {
    const { cluster, site } = start();
    await killedDrill(cluster, site);
    const next = () => locking(siteOn(cluster, "node2"), async () => "ran");
    expect(await next()).toMatchObject({
      error: expect.stringMatching(/muster drill.*root@node3/),
    });
    if (isLost) cluster.machine("node3").powerOff();
    // A lease ends on a whole second.
    cluster.run(LEASE_MS + 1_000);
    expect(await next()).toEqual(ok("ran"));
    cluster.run(5_000);
    expect(status(cluster)).not.toContain("muster_job");
  },
);

test("the status shows the lock, whose renewal neither changes the version nor wakes the scheduler", async () => {
  const { cluster, site } = start();
  const state = async () => [(await site.look())!.cib.get("epoch"), cluster.schedulerRuns];
  const before = await state();
  const shown = await locking(site, async () => {
    for (let round = 0; round < 15; round++) await site.pause(5_000);
    return judge((await site.look())!.facts).findings;
  });
  settle(cluster);
  expect(shown).toMatchObject({ value: [{ id: "job:apply", detail: "root@node3" }] });
  expect(await state()).toEqual(before);
});

test("of two jobs that begin together, at most one runs", async () => {
  const { cluster } = start();
  const ran = await Promise.all(
    ["node1", "node2"].map((node) => locking(siteOn(cluster, node), () => Bun.sleep(0))),
  );
  expect(ran.filter(({ ok }) => ok).length).toBeLessThan(2);
});

test("a drill waits for a health check on each node, and fails where that never passes", async () => {
  const { cluster, view, nodes, holder } = new Site({ warmUpMs: 60_000 });
  const served = new Set<string>();
  cluster.world.listeners.push(
    ({ resource, node, atMs }) => resource === "web" && view.isServed(atMs) && served.add(node),
  );
  const lines: string[] = [];
  expect(
    await drillAt({ ...siteOn(cluster, "node3"), print: (line) => lines.push(line) }),
  ).toBeNull();
  expect(lines.join()).toMatch(/has not passed its check.*passed after another 6\d s/);
  expect([...served].sort()).toEqual(nodes);
  view.broken.add(nodes.find((node) => node !== holder)!);
  expect(await drillAt(siteOn(cluster, "node3"))).toMatch(/HTTP status 503.*was moved back/);
  cluster.run(70_000);
  expect(view.isServed(cluster.queue.nowMs)).toBe(true);
});

test("a drill names a failed start, and not the check that it has left without a result", async () => {
  const { cluster, nodes, holder } = new Site({ warmUpMs: 60_000 });
  cluster.world.script(`${nodes.filter((each) => each !== holder).at(-1)}/web/start`, { rc: 1 });
  expect(await drillAt(siteOn(cluster, "node3"))).toMatch(/the start of web on node\d failed/);
});

test.each(["broken", "unplugged"] as const)(
  "no step sends an address to a node that is %s",
  async (fault) => {
    const { cluster, view } = new Site({ nodes: 2, isCloned: true });
    view[fault].add("node2");
    cluster.run(30_000);
    const now = (await siteOn(cluster, "node1").look())!;
    for (const step of [
      { kind: "move", node: "node2" },
      { kind: "drain", node: "node1" },
    ] as const)
      expect(firstOf(objections(now, step))).toContain("has not passed its check on node2");
    expect(firstOf(objections(now, { kind: "drain", node: "node2" }))).toBeNull();
  },
);

test("a drill lets go at once when the service that it has moved is banned there", async () => {
  const { cluster, starts, site } = start();
  const input = '<rsc_location id="ban" rsc="shop" node="node1" score="-INFINITY"/>';
  let bannedMs = 0;
  const failure = await drillAt({
    ...site,
    async printOutages() {
      cluster.cib("node1", { operation: "create", scope: "constraints", input });
      bannedMs = site.nowMs();
    },
  });
  settle(cluster);
  expect([failure !== null, starts]).toEqual([true, ["node1", "node2"]]);
  expect(site.nowMs() - bannedMs).toBeLessThan(10_000);
});

test("a drill that has stalled for longer than its lease says so", async () => {
  const { cluster, site } = start();
  const pause = (ms: number) => site.pause(isHeld(cluster) ? 2 * LEASE_MS : ms);
  expect(await drillAt({ ...site, pause })).toContain("muster-drill was deleted");
});

test("an instance that does not pass its check is excused only if it failed before the job", async () => {
  const { cluster, view } = new Site({ nodes: 2, isCloned: true, warmUpMs: 20_000 });
  const look = async () => (await siteOn(cluster, "node1").look())!;
  const before = await look();
  cluster.machine("node2").shutDown();
  cluster.run(20_000);
  view.broken.add("node2");
  cluster.machine("node2").startAgain();
  cluster.run(40_000);
  expect(firstOf(lostSince(healthOf(before), await look()))).toContain("has not passed its check");
  cluster.run(300_000);
  const { working } = await look();
  expect(new Watch(before.working, 0).unproved(working, 0)).toHaveLength(1);
  expect(new Watch(working).unproved(working, 0)).toEqual([]);
});

test("a health check that pauses for a promotion does not end a drill", async () => {
  const monitors = monitor("db", "7s", "Promoted") + monitor("db", "11s", "Unpromoted");
  const db = primitive(
    "db",
    monitors,
    meta("db", { "health-check": "http://localhost/" }),
    "Stateful",
  );
  const cluster = running({
    resources: `<clone id="dbs">${meta("dbs", { promotable: "true" })}${db}</clone>`,
  });
  cluster.world.clones.add("db");
  for (const id of [1, 2, 3]) {
    const input = `<node id="${id}"><instance_attributes id="n${id}">${nvpair(`n${id}`, "master-db", "10")}</instance_attributes></node>`;
    cluster.cib("node1", { operation: "modify", scope: "nodes", input });
  }
  cluster.run(30_000);
  cluster.world.script("*/db/promote", { takesMs: 2_000 });
  expect(await drillAt(siteOn(cluster, "node3"))).toBeNull();
});

test("the lease grows on a node that renews it late", async () => {
  const { site } = start();
  const stallsMs = [25_000, 35_000];
  const pause = () => site.pause(stallsMs.shift() ?? 45_000);
  expect(await drillAt({ ...site, pause })).toBeNull();
});

test("a health check that is new to a running service is waited for, also before its first report", async () => {
  const { cluster, holder } = new Site({});
  const { cib, time } = (await siteOn(cluster, "node1").look())!;
  const without = (name: RegExp) => {
    const copy = cib.clone();
    for (const pair of copy.descendants("nvpair")) if (name.test(pair.get("name")!)) pair.remove();
    return snapshotOf(copy, time, "node1").working;
  };
  const watch = new Watch(without(/^health-check$|^#check-service/), 0);
  expect(firstOf(watch.unproved(without(/^#check-service/), 0))).toContain(holder);
  expect(watch.unproved(without(/^$/), 1_000)).toEqual([]);
});
