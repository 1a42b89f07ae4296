import { expect, test } from "bun:test";
import { crash, pairs, running, type Setting, service, setProperty } from "../clusters.ts";

const BY_WATCHDOG: Setting = {
  resources: service("s"),
  watchdogMs: 15_000,
  properties: { "stonith-watchdog-timeout": "30s" },
  device: { pcmk_host_list: "none" },
};

test.each([2, 3])("of %d nodes, one that is back before its watchdog fires stays", (nodes) => {
  const cluster = running({ ...BY_WATCHDOG, nodes, twoNode: nodes === 2 });
  const reset: string[] = [];
  cluster.onReset.push(({ name }) => reset.push(name));
  cluster.ring.partition([nodes === 2 ? [1] : [1, 3], [2]]);
  const waits = () => cluster.log.some((line) => line.includes("node2 to self-fence"));
  expect(cluster.runUntil(waits, 10_000)).toBe(true);
  cluster.ring.heal();
  cluster.run(90_000);
  expect([reset, cluster.world.violations, cluster.world.where("s")]).toEqual([[], [], ["node2"]]);
});

test.each([
  [0, "node2"],
  [1, "node2"],
  [190, "node2"],
  [7, "node3"],
])("stopped in maintenance after a probe that said %d: it runs on %s alone", (rc, node) => {
  const cluster = running(BY_WATCHDOG);
  setProperty(cluster, "maintenance-mode", "true");
  if (rc === 7) cluster.world.kill("node2", "s");
  else cluster.world.script("node2/s/monitor", { rc });
  crash(cluster, "node2");
  cluster.machine("node2").shutDown();
  cluster.run(5_000);
  cluster.machine("node2").stopRing();
  const input = pairs("cluster_property_set", "options", { "maintenance-mode": "false" });
  cluster.cib("node1", { operation: "modify", scope: "crm_config", input });
  cluster.run(35_000);
  expect(cluster.world.where("s")).toEqual([node]);
});
