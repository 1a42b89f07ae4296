/** A tool overwrites what only the DC can know. */
import { expect, test } from "bun:test";
import { rulesOf } from "../../../../internal/engine/scheduler/mod.ts";
import { running, service, settle } from "../clusters.ts";

test("a configuration without have-watchdog does not end fencing by watchdog", () => {
  const properties = { "stonith-watchdog-timeout": "10" };
  const cluster = running({ resources: service("s"), properties, watchdogMs: 5_000 });
  for (const xpath of ["//primitive[@id='fence']", "//nvpair[@name='have-watchdog']"])
    cluster.cib("node1", { operation: "delete", xpath });
  settle(cluster);
  cluster.call("node1", "reprobe", {});
  settle(cluster);
  cluster.machine("node2").powerOff();
  cluster.run(30_000);
  expect(cluster.world.where("s")).toHaveLength(1);
});

test.each([
  ["without", { operation: "delete", xpath: "//nvpair[@name='dc-version']" }],
  [
    "with Pacemaker's",
    {
      operation: "modify",
      xpath: "//nvpair[@name='dc-version']",
      input: '<nvpair id="cib-bootstrap-options-dc-version" value="2.1.7-0f7f88312"/>',
    },
  ],
] as const)("after a configuration %s dc-version, tools keep to muster's rules", (_, request) => {
  const cluster = running({ resources: service("s") });
  cluster.cib("node2", request);
  settle(cluster);
  expect(rulesOf(cluster.machine("node2").node!.cib)).toBe("muster");
});
