/** What the options and exit codes of operations mean to a running cluster. */

import { describe, expect, test } from "bun:test";
import type { SimulatedCluster } from "../../world/mod.ts";
import {
  deeds,
  expectUnharmed,
  machines,
  pairs,
  running,
  service,
  settle,
  status,
} from "../clusters.ts";

const MONITOR = 'name="monitor" interval="10s"';
const TOUCHY = pairs("meta_attributes", "touchy", { "migration-threshold": "1" });

describe("a monitor that first runs much later", () => {
  const resources = service("s", [MONITOR, 'name="monitor" interval="24h" start-delay="301s"']);

  function expectOneDailyRun(cluster: SimulatedCluster): void {
    let runs = 0;
    cluster.world.listeners.push(({ rc, meta }) => {
      if (rc === 0 && meta("interval") === "86400000") runs += 1;
    });
    cluster.run(310_000);
    expect(runs).toBe(1);
  }

  test("holds up no recovery, and is set up again after it", () => {
    const cluster = running({ resources });
    cluster.world.kill("node2", "s");
    cluster.run(15_000);
    expect(cluster.world.where("s")).toEqual(["node2"]);
    expectOneDailyRun(cluster);
  });

  test("holds up no refresh", () => {
    const cluster = running({ resources });
    const done = deeds(cluster);
    cluster.call("node1", "historyDelete", { node: "node2", resource: "s" });
    settle(cluster);
    expect(done).toContain("monitor node2");
    expectOneDailyRun(cluster);
  });
});

test.each(["start", "monitor"])("a service that is degraded at its %s has not failed", (action) => {
  const cluster = machines({ resources: service("s", [MONITOR], TOUCHY) });
  const done = deeds(cluster);
  cluster.world.script(`node2/s/${action}`, { rc: 190 });
  cluster.world.listeners.push((deed) => {
    if (deed.action === "start") cluster.world.script("node2/s/monitor", { rc: 190 });
  });
  cluster.powerOn();
  cluster.run(25_000);
  settle(cluster);
  expect(done).not.toContain("stop node2");
  expectUnharmed(cluster);
});

test("a failed start with on-fail=ignore is noted, and bans no node", () => {
  const first = service("a", ['name="start" interval="0" on-fail="ignore"']);
  const cluster = machines({ resources: `<group id="s">${first}${service("b")}</group>` });
  cluster.world.script("*/a/start", { rc: 1 });
  cluster.powerOn();
  settle(cluster);
  expect(cluster.world.where("b")).toEqual(["node2"]);
  expect(status(cluster)).toContain("last-failure-a#start_0");
  expectUnharmed(cluster);
});

test("a failure that a tool reports counts towards migration-threshold", () => {
  const cluster = running({ resources: service("s", [], TOUCHY) });
  const agent = { class: "ocf", provider: "pacemaker", type: "Dummy" };
  cluster.call("node1", "resourceFail", { node: "node2", resource: "s", ...agent });
  settle(cluster);
  expect(cluster.world.where("s")).toEqual(["node3"]);
});
