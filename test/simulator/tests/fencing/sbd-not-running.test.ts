/** SBD was disabled, or never started again, but its fence device and the nodes' slots are left. */
import { expect, test } from "bun:test";
import { cibOf, running, service } from "../clusters.ts";

test.each(["fence_sbd", "external/sbd"])("without watchers, %s fences no member", (agent) => {
  const resources = service("s");
  const cluster = running({ resources, cib: cibOf({ resources }).replace("fence_sim", agent) });
  // The pill is written, and nothing reads it.
  cluster.fencing = "lies";
  cluster.machine("node2").killEngine();
  cluster.run(120_000);
  expect(cluster.world.where("s")).toEqual(["node2"]);
});
