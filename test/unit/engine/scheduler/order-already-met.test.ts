/** A one-way order such as "demote the database, then stop its address", in a plan that is made after the first step. */
import { expect, test } from "bun:test";
import { ClusterCopy, placementOf } from "../../../../internal/reports/forecast/mod.ts";
import {
  meta,
  paperCluster,
  promotableService,
  service,
  TIME,
} from "../../../harness/paper-cluster.ts";

import { addConstraint } from "../../../harness/replicated.ts";

const order = (task: string): string =>
  `<rsc_order id="o" first="db-clone" first-action="${task}" then="ip" then-action="stop" symmetrical="false"/>`;
const SETS = `<rsc_order id="o" symmetrical="false">
  <resource_set id="s1" action="demote"><resource_ref id="db-clone"/></resource_set>
  <resource_set id="s2" action="stop"><resource_ref id="ip"/></resource_set></rsc_order>`;

/** The address runs on node1, which is then put into standby. The order is added last, so that it cannot block the start. */
function leaving(constraint: string, cloneMeta: string, score: string | null): ClusterCopy {
  const cib = paperCluster({
    properties: "stonith-enabled=false dc-version=3.0.0-muster",
    resources: `<clone id="db-clone">${meta(`promotable=true notify=true ${cloneMeta}`)}${promotableService("db")}</clone>${service("ip")}`,
    constraints: '<rsc_location id="l" rsc="ip" node="node1" score="100"/>',
    event(copy) {
      copy.setAttribute("node1", "master-db", score);
      copy.settle();
    },
  });
  const copy = new ClusterCopy(addConstraint(cib, constraint), TIME);
  copy.setAttribute("node1", "standby", "on");
  return copy;
}

test.each([
  ["a demotion", order("demote"), ""],
  ["a demotion, in sets", SETS, ""],
  ["a demotion of a clone that is stopped", order("demote"), "target-role=Stopped"],
  ["a stop", order("stop"), "target-role=Stopped"],
])("a stop does not wait for %s that has already happened", (_, constraint, cloneMeta) => {
  const { nodes } = placementOf(leaving(constraint, cloneMeta, null).settle()).get("ip")!;
  expect(nodes).toEqual([expect.stringMatching(/node[23]/)]);
});

test("it still waits for a demotion that is due", () => {
  const copy = leaving(order("demote"), "", "10");
  copy.settle();
  const { steps } = copy.journal;
  const stop = steps.find(({ action, resource }) => action === "stop" && resource === "ip")!;
  expect(stop.after.map((at) => steps[at]!.action)).toEqual(["demote"]);
});
