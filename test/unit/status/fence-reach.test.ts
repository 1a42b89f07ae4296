import { expect, test } from "bun:test";
import { whatIf } from "../../../internal/pcs/mod.ts";
import { pairs, paperCluster, service, TIME } from "../../harness/paper-cluster.ts";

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
