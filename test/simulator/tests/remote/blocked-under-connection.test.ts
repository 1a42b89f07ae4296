/** A blocked service on a remote node leaves the node's other services alone, whatever its connection is to do. */
import { describe, expect, test } from "bun:test";
import { parameter, place } from "../../world/remote/configuration.ts";
import { modify } from "../../world/remote/faults.ts";
import { Site } from "../../world/remote/site.ts";
import {
  cibOf,
  connectionTo,
  deeds,
  pairs,
  prefer,
  service,
  setMeta,
  setProperty,
  settle,
  standby,
} from "../clusters.ts";

const MONITOR = 'name="monitor" interval="10s"';
const BLOCKING = {
  monitor: [`${MONITOR} on-fail="block"`],
  stop: [MONITOR, 'name="stop" interval="0" on-fail="block"'],
};
const BUNDLE =
  '<bundle id="box"><podman image="box" replicas="1"/><network ip-range-start="10.0.0.1"/>' +
  `${service("db", [MONITOR])}</bundle>`;

/** node1 drives far1, where `bad` is blocked. `base` is disabled, and cannot stop before that. */
function blockedBy(
  task: keyof typeof BLOCKING,
  migrates: boolean,
  { more = "", home = "far1", tunnel = service("vpn", [MONITOR]) } = {},
): Site {
  const meta = pairs("meta_attributes", "far1-meta", { "allow-migrate": String(migrates) });
  const resources =
    connectionTo("far1", [MONITOR], meta) +
    service("good", [MONITOR]) +
    service("base", [MONITOR]) +
    service("bad", BLOCKING[task]) +
    tunnel +
    BUNDLE;
  const constraints =
    place("far1", "node1") +
    ["good", "base", "box"].map((id) => place(id, "far1")).join("") +
    place("bad", home) +
    '<rsc_order id="order" first="base" then="bad"/>' +
    place("vpn", "node1") +
    '<rsc_location id="no-vpn" rsc="vpn" node="far1" score="-INFINITY" resource-discovery="never"/>' +
    more;
  const cluster = new Site(1, cibOf({ resources, constraints }));
  cluster.world.clones.add("link");
  cluster.run(10_000);
  settle(cluster);
  cluster.world.script(`${home}/bad/${task}`, { rc: 1 });
  if (task === "stop") setMeta(cluster, "bad", { "target-role": "Stopped" });
  cluster.run(15_000);
  setMeta(cluster, "base", { "target-role": "Stopped" });
  return cluster;
}

const CAUSES: Record<string, (cluster: Site) => void> = {
  "its driver's standby": (cluster) => standby(cluster, 1),
  "its driver's shutdown": (cluster) => cluster.machine("node1").shutDown(),
  "a preference": (cluster) => prefer(cluster, "far1", "node3"),
  "a new port": (cluster) =>
    modify(
      cluster,
      "resources",
      `<primitive id="far1">${parameter("far1", "port", "3122")}</primitive>`,
    ),
};

describe.each([
  ["monitor", true],
  ["stop", true],
  ["monitor", false],
] as const)("blocked by its %s, allow-migrate=%p", (task, migrates) => {
  test.each(Object.keys(CAUSES))(
    "the others run on through %s",
    (cause) => {
      const cluster = blockedBy(task, migrates);
      const done = deeds(cluster);
      CAUSES[cause]!(cluster);
      cluster.run(60_000);
      const { world, log } = cluster;
      expect(world.activeOn("far1")).toEqual(expect.arrayContaining(["good", "base", "bad"]));
      expect(done.filter((deed) => deed === "stop far1")).toEqual([]);
      expect([world.where("db"), world.violations, cluster.fenced]).toEqual([["box-0"], [], []]);
      expect(log.filter((line) => line.includes("never ran"))).toEqual([]);
      const moved = log.some((line) => line.includes("far1_migrate_from_0"));
      expect(moved).toBe(migrates && cause !== "a new port");
      if (!moved) expect(cluster.machine("node1").engine).not.toBeNull();
    },
    60_000,
  );
});

const AFTER_VPN = '<rsc_order id="after-vpn" first="vpn" then="far1"/>';
const WITH_VPN = '<rsc_colocation id="with-vpn" rsc="far1" with-rsc="vpn" score="INFINITY"/>';

/** A new connection would probe the half-stopped service, and end its block. */
function expectSameConnection(cluster: Site, act: () => void): void {
  const since = cluster.log.length;
  act();
  cluster.run(60_000);
  const anew = cluster.log.slice(since).filter((line) => /far1_start_0|bad_monitor_0/.test(line));
  expect([anew, cluster.world.where("good"), cluster.fenced]).toEqual([[], ["far1"], []]);
}

test("what the connection needs is not stopped under it", () => {
  const cluster = blockedBy("monitor", true, { more: AFTER_VPN });
  expectSameConnection(cluster, () => setMeta(cluster, "vpn", { "target-role": "Stopped" }));
  expect(cluster.world.where("vpn")).toEqual(["node1"]);
}, 600_000);

const LINK = service("link", [MONITOR]);

test.each([
  ["a service", service("vpn", [MONITOR]), "vpn", true],
  ["a group", `<group id="vpn">${service("address")}${LINK}</group>`, "link", true],
  ["a clone", `<clone id="vpn">${LINK}</clone>`, "link", false],
])(
  "it stays on a driver in standby, with %s that it follows",
  (_, tunnel, id, migrates) => {
    const cluster = blockedBy("stop", migrates, { more: AFTER_VPN + WITH_VPN, tunnel });
    expectSameConnection(cluster, () => standby(cluster, 1));
    expect(cluster.world.where(id)).toContain("node1");
  },
  600_000,
);

test("a migration that a replica's connection interrupts is finished, and can be reversed", () => {
  const cluster = blockedBy("stop", true);
  for (const driver of ["node3", "node1", "node3"])
    expectSameConnection(cluster, () => prefer(cluster, "far1", driver));
  expectSameConnection(cluster, () => cluster.machine("node1").shutDown());
  expect(cluster.machine("node1").engine).toBeNull();
}, 600_000);

test("a connection that stays is monitored again after a maintenance", () => {
  const cluster = blockedBy("monitor", false);
  prefer(cluster, "far1", "node3");
  setProperty(cluster, "maintenance-mode", "true");
  const since = cluster.log.length;
  setProperty(cluster, "maintenance-mode", "false");
  expect(cluster.log.slice(since).join("\n")).toMatch(/Initiating .* far1_monitor_10000 on node1/);
}, 600_000);

test("a service that is ordered after it runs on", () => {
  const cluster = blockedBy("monitor", false, {
    more: '<rsc_order id="explicit" first="far1" then="good"/>',
  });
  expectSameConnection(cluster, () => standby(cluster, 1));
}, 600_000);

test("it stays for a service whose stop waits for a blocked one on a member", () => {
  const cluster = blockedBy("monitor", true, { more: AFTER_VPN, home: "node3" });
  setMeta(cluster, "vpn", { "target-role": "Stopped" });
  standby(cluster, 1);
  cluster.run(30_000);
  expect(cluster.log.join("\n")).not.toContain("far1_stop_0");
}, 600_000);

test.each(["node1", "node2"])(
  "a handover that is given up for %s ends in a new connection",
  (next) => {
    const cluster = blockedBy("monitor", true);
    prefer(cluster, "far1", "node3");
    cluster.runUntil(
      () => cluster.log.some((line) => line.includes("far1_migrate_to_0")),
      5_000,
      1,
    );
    const since = cluster.log.length;
    prefer(cluster, "far1", next);
    cluster.run(60_000);
    expect(cluster.log.slice(since).join("\n")).toContain(`far1_monitor_10000 on ${next}`);
    expect([cluster.world.where("good"), cluster.world.violations]).toEqual([["far1"], []]);
  },
  600_000,
);
