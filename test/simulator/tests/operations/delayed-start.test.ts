import { expect, test } from "bun:test";
import { machines, service } from "../clusters.ts";

test("a start in its start-delay does not run behind the stop of the next DC", () => {
  const cluster = machines({
    resources: service("s", ['name="start" interval="0" start-delay="40s"']),
  });
  cluster.machine("node1").powerOn();
  cluster.run(3_000);
  cluster.powerOn();
  cluster.run(10_000);
  const input = '<rsc_location id="away" rsc="s" node="node2" score="-INFINITY"/>';
  cluster.cib("node1", { operation: "create", scope: "constraints", input });
  cluster.machine("node1").powerOff();
  cluster.run(120_000);
  expect([cluster.world.violations, cluster.world.where("s")]).toEqual([[], ["node3"]]);
});
