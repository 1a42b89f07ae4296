import { expect, test } from "bun:test";
import { crash, running, service, settle, status } from "../clusters.ts";

test("a node that has left is not marked as unfenced by the next DC", () => {
  const cluster = running({ resources: service("s") });
  cluster.call("node1", "fence", { node: "node3", action: "on" });
  settle(cluster);
  cluster.call("node3", "shutdown", {});
  cluster.run(10_000);
  crash(cluster, "node1");
  expect(status(cluster)).not.toContain("#node-unfenced");
});

test("a node that was cut from its disks while its engine was dead is no longer unfenced", () => {
  const cluster = running({ resources: service("s") });
  cluster.call("node1", "fence", { node: "node3", action: "on" });
  settle(cluster);
  // As with a fabric device, the machine and its ring run on.
  cluster.fencing = "lies";
  crash(cluster, "node3", () => cluster.run(10_000));
  expect(status(cluster).includes("#node-unfenced")).toBe(false);
});
