/** A remote node comes back, at whatever point of its leave or loss the driver went. */
import { expect, test } from "bun:test";
import { place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import { cibOf, connectionTo, pairs, prefer, service, settle } from "../clusters.ts";

const LIMIT_MS = 120_000;

/** node3 drives far1, as node1 and node2 did before. */
function site(reconnectInterval: string): Site {
  const parameters = pairs("instance_attributes", "i", { reconnect_interval: reconnectInterval });
  const resources =
    service("app") + connectionTo("far1", ['name="monitor" interval="30s"'], parameters);
  const constraints = place("app", "far1") + place("far1", "node1");
  const device = { pcmk_host_list: "node1 node2 node3 far1" };
  const cluster = new Site(1, cibOf({ resources, constraints, device }));
  settle(cluster);
  for (const driver of ["node2", "node3"]) {
    prefer(cluster, "far1", driver);
    settle(cluster);
  }
  cluster.remotes[0]!.hurt = true;
  return cluster;
}

test(
  "a failed start that expires before its stop does not leave the connection counted as up",
  () => {
    const cluster = site("30s");
    // The fencings of driver and node hold up that stop.
    cluster.fencingMs = 30_000;
    cluster.remotes[0]!.powerOff();
    cluster.machine("node3").powerOff();
    cluster.run(400_000);
    expect([cluster.world.where("app"), cluster.world.violations]).toEqual([["far1"], []]);
  },
  LIMIT_MS,
);

test.each(["works", "fails"] as const)(
  "a shutdown that its driver has ended in a minority is over when the split heals, where fencing %s",
  (fencing) => {
    const cluster = site("0");
    Object.assign(cluster, { fencing, fencingMs: 15_000 });
    const far = cluster.remotes[0]!;
    far.step({ type: "stop" });
    const emptied = () => /node1 .* app_stop_0 on far1 .* ended/.test(cluster.log.join("\n"));
    expect(cluster.runUntil(emptied, 5_000, 1)).toBe(true);
    cluster.ring.partition([[3], [1, 2]]);
    cluster.run(10_000);
    expect(far.listens).toBe(false);
    cluster.ring.heal();
    cluster.run(10_000);
    far.powerOn();
    cluster.run(200_000);
    expect(cluster.world.where("app")).toEqual(["far1"]);
  },
  LIMIT_MS,
);

test("one that dies with a driver that cannot be fenced is fenced only once", () => {
  const cluster = new Site(
    2,
    cibOf({
      resources:
        connectionTo("far1", ['name="monitor" interval="60s" timeout="30s"']) + service("app"),
      constraints: place("far1", "node1") + place("app", "far1"),
      device: { pcmk_host_list: "node1 node2 node3 far1" },
    }),
  );
  cluster.run(30_000);
  const far = cluster.remotes[0]!;
  let fencings = 0;
  cluster.devices.others.set("far1", () => void fencings++);
  far.powerOff();
  cluster.fencing = "fails";
  cluster.machine("node1").powerOff();
  cluster.run(400_000);
  expect(fencings).toBe(1);
  cluster.fencing = "works";
  cluster.run(300_000);
  expect(cluster.world.where("app")).toHaveLength(1);
  expect(cluster.world.violations).toEqual([]);
});
