/** A remote node is lost, its fencing fails, and the administrator clears the connection's failure. */
import { expect, test } from "bun:test";
import { place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import { cibOf, connectionTo, service, settle } from "../clusters.ts";

const MONITOR = ['name="monitor" interval="10s"'];

function lost(unnoticed = (_site: Site): void => {}): Site {
  const resources = service("app", MONITOR) + connectionTo("far1", MONITOR);
  const device = { pcmk_host_list: "node1 node2 node3" };
  const cluster = new Site(1, cibOf({ resources, constraints: place("app", "far1"), device }));
  settle(cluster);
  cluster.remotes[0]!.hurt = true;
  cluster.remotes[0]!.cut = true;
  unnoticed(cluster);
  cluster.run(60_000);
  return cluster;
}

test.each(["cleanup", "refresh"])(
  "after a %s it is not taken for connected, and its service waits for the fencing",
  (verb) => {
    const cluster = lost();
    const before = cluster.log.length;
    for (const { name: node } of cluster.machines) {
      cluster.call(node, "attributeClearFailures", { resource: "far1", node });
      if (verb === "cleanup") cluster.call(node, "historyDelete", { resource: "far1", node });
      else cluster.call(node, "reprobe", { node });
    }
    cluster.run(60_000);
    const probes = cluster.log.slice(before).filter((line) => line.includes("far1_monitor_0 on"));
    expect(probes.length).toBeGreaterThan(0);
    expect(probes.filter((line) => line.endsWith("ended: OK"))).toEqual([]);
    expect(cluster.world.where("app")).toEqual(["far1"]);
    cluster.remotes[0]!.powerOff();
    cluster.call("node2", "fenceConfirm", { node: "far1" });
    cluster.run(20_000);
    expect(cluster.world.where("app")).toHaveLength(1);
    expect(cluster.world.violations).toEqual([]);
  },
  600_000,
);

const refresh = (cluster: Site): void => void cluster.call("node1", "reprobe", {});

test.each([
  ["after its loss", undefined],
  ["before and after its loss is noticed", refresh],
])(
  "a refresh %s does not forget its service",
  (_, unnoticed) => {
    const cluster = lost(unnoticed);
    refresh(cluster);
    cluster.call("node1", "attributeClearFailures", { resource: "far1" });
    cluster.run(120_000);
    expect([cluster.world.where("app"), cluster.world.violations]).toEqual([["far1"], []]);
    cluster.remotes[0]!.powerOff();
    cluster.call("node2", "fenceConfirm", { node: "far1" });
    cluster.run(20_000);
    expect([cluster.world.where("app").length, cluster.world.violations]).toEqual([1, []]);
  },
  600_000,
);

test.each([
  ["historyDelete", { node: "each", resource: "far1" }],
  ["reprobe", {}],
] as const)(
  "when it is back, %s has it connected again without a fencing",
  (command, body) => {
    const cluster = lost();
    cluster.remotes[0]!.cut = false;
    cluster.run(5_000);
    for (const { name: node } of cluster.machines)
      cluster.call(node, command, "node" in body ? { ...body, node } : body);
    cluster.run(15_000);
    cluster.world.kill("far1", "app");
    cluster.run(15_000);
    expect([cluster.world.where("app"), cluster.world.violations]).toEqual([["far1"], []]);
  },
  600_000,
);
