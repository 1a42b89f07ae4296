/** A refresh names a node where no probe can run. */
import { expect, test } from "bun:test";
import { place } from "../../../internal/simulator/remote/configuration.ts";
import { Site } from "../../../internal/simulator/remote/site.ts";
import { cibOf, connectionTo, pairs, running, service, settle } from "./stage.ts";

const LIMIT_MS = 60_000;

function setMeta(cluster: ReturnType<typeof running>, id: string, values: Record<string, string>) {
  const input = `<primitive id="${id}">${pairs("meta_attributes", `${id}-set`, values)}</primitive>`;
  cluster.cib("node1", { operation: "modify", scope: "resources", input, allowCreate: true });
  cluster.run(3_000);
}

test.each([
  ["far1", "far1", connectionTo("far1", ['name="monitor" interval="60s" timeout="30s"'])],
  ["guest", "vm", service("vm", [], pairs("meta_attributes", "m", { "remote-node": "guest" }))],
])(
  "a service on the silent %s is not started again while %s is unmanaged",
  (node, id, xml) => {
    const device = { pcmk_host_list: "node1 node2 node3 far1" };
    const cluster = new Site(
      1,
      cibOf({ resources: service("app") + xml, constraints: place("app", node), device }),
    );
    settle(cluster);
    setMeta(cluster, id, { "is-managed": "false" });
    Object.assign(cluster.outposts.find(({ name }) => name === node)!, { hurt: true, cut: true });
    cluster.machine("node1").request("historyDelete", { node, resource: "app" }, () => {});
    cluster.run(200_000);
    expect([cluster.world.where("app").length, cluster.world.violations]).toEqual([1, []]);
  },
  LIMIT_MS,
);

test(
  "a member whose ring alone runs holds up no later start",
  () => {
    const cluster = running({ resources: service("app") });
    cluster.machine("node2").shutDown();
    cluster.run(20_000);
    cluster.call("node1", "historyDelete", { node: "node2", resource: "app" });
    for (const role of ["Stopped", "Started"]) setMeta(cluster, "app", { "target-role": role });
    expect(cluster.world.where("app").length).toBe(1);
  },
  LIMIT_MS,
);
