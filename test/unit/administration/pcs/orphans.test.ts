/** A resource that was deleted while it ran. */
import { expect, test } from "bun:test";
import { ok } from "../../../../internal/foundations/base/mod.ts";
import type { Element } from "../../../../internal/foundations/xml/mod.ts";
import { ClusterCopy, forecastOf } from "../../../../internal/reports/forecast/mod.ts";
import { paperCluster, service, TIME } from "../../../harness/paper-cluster.ts";
import { pcsInWorld } from "../../../harness/pcs-world.ts";

function blockedOrphan(): Element {
  const cib = paperCluster({ resources: service("app") });
  cib.byId("app", "primitive")!.remove();
  cib.byId("app_last_0")!.set("operation", "stop").set("rc-code", "1").set("call-id", "9");
  return cib;
}

test("is stopped again after a cleanup", () => {
  const copy = new ClusterCopy(blockedOrphan(), TIME);
  copy.forgetHistory("node1", "app");
  const { steps } = forecastOf(copy);
  expect(steps).toMatchObject([{ action: "stop", resource: "app", node: "node1" }]);
});

test.each([
  ["app", 0],
  ["other", 1],
])("explain %s ends with %d", async (id, code) => {
  const run = await pcsInWorld(`resource explain ${id}`, false, (env) => ({
    ...env,
    cib: { ...env.cib, read: async () => ok(blockedOrphan()) },
  }));
  expect(run.code).toBe(code);
});
