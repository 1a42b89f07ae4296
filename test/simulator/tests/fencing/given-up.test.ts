import { expect, test } from "bun:test";
import { running, service, standby } from "../clusters.ts";

test("a fencing that keeps failing does not slow down what needs none", () => {
  const resources = Array.from({ length: 20 }, (_, at) => service(`s${at}`)).join("");
  const cluster = running({ resources, device: { pcmk_host_list: "node1 node2" } });
  cluster.machine("node3").powerOff();
  cluster.run(60_000);
  expect(cluster.world.activeOn("node2")).toHaveLength(20);
  standby(cluster, 2);
  cluster.run(5_000);
  expect(cluster.world.activeOn("node2")).toEqual([]);
  // Starts still wait for it.
  expect(cluster.world.activeOn("node1")).toEqual([]);
}, 600_000);
