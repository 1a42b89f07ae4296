/** Steps 4 to 6 of "The remote node" in internal/safety.md. */
import { expect, test } from "bun:test";
import { unpackStatus } from "../../../../internal/engine/scheduler/mod.ts";
import { switchRestartResets } from "../../../../internal/reports/forecast/mod.ts";
import { factsOf } from "../../../../internal/reports/status/mod.ts";
import { INIT_WATCHDOG_MS } from "../../world/watchdogs/init.ts";
import { pairs, service } from "../clusters.ts";
import { leasedSite } from "./leased-site.ts";

type Site = ReturnType<typeof leasedSite>;

/** No daemon may stop this by itself, so only the reset ends what runs there. */
const HELD = {
  resources: service("vm", [], pairs("meta_attributes", "m", { "allow-migrate": "true" })),
};

function msUntilMoved({ cluster, home }: Site, from: string): number {
  const begunMs = cluster.elapsedMs;
  expect(cluster.runUntil(() => !["", from].includes(home()), 120_000)).toBe(true);
  expect(cluster.world.violations).toEqual([]);
  return cluster.elapsedMs - begunMs;
}

function fence({ cluster }: Site, by: string): void {
  const order = { node: "far1", action: "reboot", timeoutS: 120, delayS: 0, toleranceS: 0 };
  cluster.machine(by).request("fence", order, () => {});
}

/** node2 has been the host before, and so takes the daemon for one that lives on grants. */
function withFormerHost(): Site {
  const site = leasedSite(HELD);
  for (const host of ["node2", "node1"]) {
    const input = `<rsc_location id="place-far1" rsc="far1" node="${host}" score="INFINITY"/>`;
    site.cluster.cib("node1", { operation: "modify", scope: "constraints", input });
    site.cluster.run(40_000);
  }
  return site;
}

test.each(["power", "cut"])("a loss of %s costs little more than a member's", (kind) => {
  const member = leasedSite();
  const input = '<rsc_location id="there" rsc="app" node="node3" score="INFINITY"/>';
  member.cluster.cib("node1", { operation: "create", scope: "constraints", input });
  member.cluster.run(30_000);
  member.cluster.machine("node3").powerOff();
  const site = leasedSite();
  site.cluster.run(30_000);
  if (kind === "cut") site.cut("far1");
  else site.remote.machine.powerOff();
  expect(msUntilMoved(site, "far1")).toBeLessThan(msUntilMoved(member, "node3") + 5_000);
});

test.each([2, 3] as const)("it outlives its host's power loss, among %d nodes", (nodes) => {
  const { cluster, home, remote } = leasedSite({ nodes });
  const from = cluster.log.length;
  cluster.machine("node1").powerOff();
  cluster.run(90_000);
  expect([remote.resets, home(), cluster.world.violations]).toEqual([0, "far1", []]);
  expect(cluster.log.slice(from).filter((line) => line.includes("stop app"))).toEqual([]);
});

const FOLLOWING_ADDRESS = `<primitive id="address" class="ocf" provider="heartbeat" type="IPaddr2">
  ${pairs("instance_attributes", "ip", { ip: "192.0.2.80" })}
  ${pairs("meta_attributes", "follows", { "follow-network": "true" })}</primitive>`;

test("a connection that is pinned stays on a member that has lost another network", () => {
  const constraints = '<rsc_location id="pin" rsc="far1" node="node1" score="INFINITY"/>';
  const { cluster } = leasedSite({ resources: FOLLOWING_ADDRESS, constraints });
  cluster.world.clients.unplugged.add("node1");
  cluster.run(15_000);
  expect(cluster.log.filter((line) => line.includes("migrate_to"))).toEqual([]);
});

// In one of these, a monitor of the connection is waiting for its answer when the loss is noticed.
test.each([0, 3_500, 7_000])(
  "its connection leaves a member that has lost a network (%d)",
  (ms) => {
    const { cluster, home, network, remote } = leasedSite({ resources: FOLLOWING_ADDRESS });
    const from = cluster.log.length;
    cluster.run(ms);
    network.cut("node1", ["replication"]);
    cluster.run(3_000);
    cluster.world.clients.unplugged.add("node1");
    cluster.run(40_000);
    expect([remote.resets, home(), cluster.world.violations]).toEqual([0, "far1", []]);
    expect(cluster.log.slice(from).filter((line) => line.includes("stop app"))).toEqual([]);
  },
);

test("step 4: it is reset no later than its host would be", () => {
  const { cluster, network, remote } = leasedSite(HELD);
  const leaseMs = Number(
    /#watchdog-lease" value="(\d+)/.exec(cluster.cib("node1", { operation: "query" }).output!)![1],
  );
  cluster.ring.pause(1);
  for (const other of ["node2", "node3"]) network.cut(other, ["replication"]);
  cluster.run(leaseMs + INIT_WATCHDOG_MS + 500);
  expect(remote.resets).toBe(1);
});

test("step 5: the wait outlasts the last grant", () => {
  const site = leasedSite(HELD);
  site.cluster.run(30_000);
  site.cut("far1");
  msUntilMoved(site, "far1");
});

test("step 5: also that of an engine which has crashed", () => {
  const site = withFormerHost();
  const { cluster } = site;
  site.cut("far1");
  cluster.machine("node1").killEngine();
  cluster.machine("node1").startEngine();
  cluster.run(2_000);
  fence(site, "node2");
  msUntilMoved(site, "far1");
});

test("step 6: and that of a host which is lost", () => {
  const site = withFormerHost();
  site.cut("far1");
  site.cluster.machine("node1").powerOff();
  site.cluster.run(8_000);
  fence(site, "node2");
  msUntilMoved(site, "far1");
});

/** Whether the status says that `app` runs. */
function isShownRunning({ cluster, cibNow }: Site): boolean {
  const working = unpackStatus(cibNow(), { nowMs: cluster.queue.nowMs });
  return factsOf(working, "").services.some(({ state }) => state === "running");
}

test("the status does not show a service that the daemon has stopped by itself", () => {
  const site = leasedSite();
  const { cluster, cibNow, home } = site;
  const serial = () => cibNow().byId("far1", "node_state")!.get("connection_serial");
  const before = serial();
  const heal = site.cut("far1");
  cluster.machine("node1").powerOff();
  expect(cluster.runUntil(() => home() === "", 20_000)).toBe(true);
  heal();
  expect(cluster.runUntil(() => serial() !== before, 20_000)).toBe(true);
  expect([home(), isShownRunning(site)]).toEqual(["", false]);
});

test("a connection that moves is no outage", () => {
  const site = leasedSite();
  const { cluster, incidents } = site;
  cluster.machine("node1").powerOff();
  const seconds = Array.from({ length: 60 }, (_, second) => {
    cluster.run(1_000);
    return isShownRunning(site) ? [] : second;
  });
  expect(seconds.flat()).toEqual([]);
  expect(incidents()[1]).toMatchObject([{ cause: expect.stringMatching(/^node1/), absences: [] }]);
});

test("it is lost together with its host, and the outage is shown and counted", () => {
  const site = leasedSite();
  const { cluster, incidents, remote } = site;
  cluster.run(30_000);
  remote.machine.powerOff();
  cluster.machine("node1").powerOff();
  cluster.run(12_000);
  expect(isShownRunning(site)).toBe(false);
  const downMs = 12_000 + msUntilMoved(site, "far1");
  // The two fencings come one after the other.
  expect(downMs).toBeLessThan(55_000);
  cluster.run(30_000);
  const absences = incidents()[1]!.flatMap((each) => each.absences);
  const { fromMs, toMs } = absences.find(({ service }) => service === "app")!;
  expect(Math.abs(toMs! - fromMs - downMs)).toBeLessThan(8_000);
});

test("the check does not blame the leases for a node whose host has yet to announce one", () => {
  const { cibNow, cluster } = leasedSite();
  const namedWith = (value: string | null): string[] => {
    const cib = cibNow().clone();
    const pairs = cib.byId("far1", "node_state")!.descendants("nvpair");
    const lease = pairs.find((each) => each.get("name") === "#watchdog-lease")!;
    if (value === null) lease.remove();
    else lease.set("value", value);
    const working = unpackStatus(cib, { nowMs: cluster.queue.nowMs });
    return switchRestartResets(working).flatMap(({ nodes }) => nodes);
  };
  expect([namedWith(null), namedWith("0")]).toEqual([[], ["far1"]]);
});
