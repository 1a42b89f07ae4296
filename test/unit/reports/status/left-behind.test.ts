/** Without fencing, the scheduler forgets what a node did not stop when it left. */
import { expect, test } from "bun:test";
import { schedule } from "../../../../internal/engine/scheduler/mod.ts";
import { explainResource } from "../../../../internal/reports/explain/mod.ts";
import { ClusterCopy, forecastOf } from "../../../../internal/reports/forecast/mod.ts";
import { setPair } from "../../../../internal/reports/forecast/pairs.ts";
import { paperCluster, service, TIME } from "../../../harness/paper-cluster.ts";

function maintain({ cib }: ClusterCopy, on: boolean): void {
  setPair(cib.descendants("crm_config")[0]!, "cluster_property_set", "maintenance-mode", `${on}`);
}

test("a service is left running, and nobody starts it a second time unwarned", () => {
  const leaving = new ClusterCopy(paperCluster({ resources: service("a") }), TIME);
  maintain(leaving, true);
  leaving.stopNode("node1");
  expect(forecastOf(leaving).warnings.join()).toContain("node1 leaves without stopping a");

  const [one] = explainResource(
    schedule(leaving.cib, { ...TIME, explain: true }).working,
    "a",
    null,
  );
  expect(one?.to_change[0]).toStartWith("only once you are sure that node1 does not run a: ");

  const managing = new ClusterCopy(leaving.cib, TIME);
  maintain(managing, false);
  const { warnings } = forecastOf(managing);
  expect(one?.remarks.join()).toContain("may still run on node1");
  expect(warnings).toEqual([expect.stringContaining("a could run twice")]);
});

test("a node that stopped its services leaves no doubt", () => {
  const copy = new ClusterCopy(paperCluster({ resources: service("a") }), TIME);
  copy.stopNode("node1");
  expect(forecastOf(copy).warnings).toEqual([]);
});
