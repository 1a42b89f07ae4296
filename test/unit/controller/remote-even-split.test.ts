/** Both halves of a pair have quorum. The one that is about to be fenced must not take a connection from the other. */
import { expect, test } from "bun:test";
import { schedule } from "../../../internal/scheduler/mod.ts";
import { place } from "../../../internal/simulator/remote/configuration.ts";
import { Site } from "../../../internal/simulator/remote/site.ts";
import { cibOf, connectionTo, service } from "./stage.ts";

test.each([
  ["a pair", true],
  ["three", false],
])("in %s, the connection of a lost driver waits for its fencing: %p", (_, waits) => {
  const constraints = place("app", "far1") + place("far1", "node2");
  const site = new Site(
    1,
    cibOf({ resources: service("app") + connectionTo("far1"), constraints }),
  );
  site.run(10_000);
  const cib = site.machine("node1").node!.cib.clone();
  const driver = cib.first("status")!.child("node_state", "2")!;
  for (const name of ["in_ccm", "crmd"]) driver.set(name, "0");
  if (waits) {
    cib.first("status")!.child("node_state", "3")!.remove();
    cib.byId("3", "node")!.remove();
  }
  const { graph } = schedule(cib, { nowMs: site.lastDecision.clockMs, forController: true });
  const start = graph
    .elements()
    .find((each) => each.first("action_set")!.first()!.get("operation_key") === "far1_start_0")!;
  const inputs = start.first("inputs")!.descendants("crm_event");
  expect(inputs.map((each) => each.get("on_node"))).toEqual(waits ? ["node2"] : []);
});
