import { expect, test } from "bun:test";
import { whatIf } from "../../../../internal/administration/pcs/mod.ts";
import { schedule } from "../../../../internal/engine/scheduler/mod.ts";
import { explainResource } from "../../../../internal/reports/explain/mod.ts";
import { ClusterCopy, forecastOf } from "../../../../internal/reports/forecast/mod.ts";
import { setPair } from "../../../../internal/reports/forecast/pairs.ts";
import { pairs, paperCluster, service, TIME } from "../../../harness/paper-cluster.ts";

function device(hosts: string, inner = ""): string {
  const list = pairs("instance_attributes", `pcmk_host_list=${hosts}`);
  return `<primitive id="f" class="stonith" type="fence_test">${list}${inner}</primitive>`;
}

test.each(["node1", "node2"])(
  "a device that a transient attribute lets run fences %s",
  async (node) => {
    const cib = paperCluster({
      resources: device("node1,node2,node3") + service("a"),
      constraints: `<rsc_location id="l" rsc="f"><rule id="r" score="-INFINITY">
        <expression id="e" attribute="up" operation="not_defined"/></rule></rsc_location>`,
      properties: "stonith-enabled=true",
      event: (copy) => {
        for (const n of [1, 2, 3]) copy.setAttribute(`node${n}`, "up", "1");
        copy.settle();
      },
    });
    const forecast = await whatIf(cib, { kind: "node-dies", node }, TIME);
    if (!forecast.ok) throw new Error(forecast.error);
    expect(forecast.value.warnings).toEqual([]);
    expect(forecast.value.steps).toContainEqual(expect.objectContaining({ action: "fence", node }));
  },
);

/** The service runs on node3 when the device begins to provide unfencing. */
function withUnfencing(hosts: string): ClusterCopy {
  const cib = paperCluster({
    resources: device(hosts) + service("a"),
    constraints: '<rsc_location id="l" rsc="a" node="node3" score="INFINITY"/>',
    properties: "stonith-enabled=true",
  });
  const copy = new ClusterCopy(cib, TIME);
  setPair(copy.cib.byId("f", "primitive")!, "meta_attributes", "provides", "unfencing");
  return copy;
}

test("a node that a device knows is unfenced", () => {
  const { placement, warnings } = forecastOf(withUnfencing("node1,node2,node3"));
  expect(warnings).toEqual([]);
  expect(placement).toContainEqual({ resource: "a", nodes: ["node3"], promoted: [] });
});

test("a service stays down on a node that no device can unfence", () => {
  const copy = withUnfencing("node1,node2");
  const { outages, warnings } = forecastOf(copy);
  expect(warnings.join()).toContain("No fence device can unfence node3");
  expect(outages).toContainEqual(expect.objectContaining({ resource: "a", to: null }));
  const [one] = explainResource(schedule(copy.cib, { ...TIME, explain: true }).working, "a", null);
  expect(one?.summary).toStartWith(
    "a is stopped and will stay stopped: node3 has to be unfenced first",
  );
});

test.each([
  ["false", 1],
  ["true", 0],
])("stonith-watchdog-timeout=-1 with have-watchdog=%s", async (has, warned) => {
  const cib = paperCluster({
    resources: service("a") + device("node2,node3"),
    properties: `stonith-enabled=true stonith-watchdog-timeout=-1 have-watchdog=${has}`,
  });
  const forecast = await whatIf(cib, { kind: "node-dies", node: "node1" }, TIME);
  if (!forecast.ok) throw new Error(forecast.error);
  const { warnings } = forecast.value;
  expect(warnings.filter((text) => text.includes("can fence node1"))).toHaveLength(warned);
});
