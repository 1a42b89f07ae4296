/** Both halves of a pair have quorum. The one that is about to be fenced must leave the remote nodes to the other. */
import { expect, test } from "bun:test";
import { schedule } from "../../../../internal/engine/scheduler/mod.ts";
import { place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import { cibOf, connectionTo, service, setProperty, standby } from "../clusters.ts";

/** What node1 plans when the driver node2 is lost: the nodes whose fencing an action waits for. */
function afterLoss(isPair: boolean, prepare = (_site: Site): void => {}) {
  const constraints = place("app", "far1") + place("far1", "node2");
  const site = new Site(
    1,
    cibOf({ resources: service("app") + connectionTo("far1"), constraints }),
  );
  site.run(10_000);
  prepare(site);
  site.run(10_000);
  const cib = site.machine("node1").node!.cib.clone();
  cib.set("dc-uuid", "1");
  const driver = cib.first("status")!.child("node_state", "2")!;
  for (const name of ["in_ccm", "crmd"]) driver.set(name, "0");
  if (isPair) {
    cib.first("status")!.child("node_state", "3")!.remove();
    cib.byId("3", "node")!.remove();
  }
  const { graph } = schedule(cib, { nowMs: site.lastDecision.clockMs, rules: "muster" });
  return (key: string) =>
    graph
      .elements()
      .find((each) => each.first("action_set")!.first()!.get("operation_key") === key)!
      .first("inputs")!
      .descendants("crm_event")
      .map((each) => each.get("on_node"));
}

test.each([
  ["a pair", true],
  ["three", false],
])("in %s, the connection of a lost driver waits for its fencing: %p", (_, waits) => {
  expect(afterLoss(waits)("far1_start_0")).toEqual(waits ? ["node2"] : []);
});

test.each(["true", "false"])(
  "a member in standby fences its peer before the remote node, concurrent-fencing=%s",
  (value) => {
    const waitsFor = afterLoss(true, (site) => {
      setProperty(site, "concurrent-fencing", value);
      standby(site, 1);
    });
    expect(waitsFor("stonith-far1-reboot")).toEqual(["node2"]);
    expect(waitsFor("stonith-node2-reboot")).toEqual([]);
  },
);
