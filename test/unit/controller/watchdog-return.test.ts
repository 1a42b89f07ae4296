import { expect, test } from "bun:test";
import { running, type Setting, service } from "./stage.ts";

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
