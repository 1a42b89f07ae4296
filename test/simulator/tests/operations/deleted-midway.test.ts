import { expect, test } from "bun:test";
import { pairs, running, service } from "../clusters.ts";

test("what is deleted while it migrates is stopped on its target with its parameters", () => {
  const inside =
    pairs("instance_attributes", "p", { config: "vm.xml" }) +
    pairs("meta_attributes", "m", { "allow-migrate": "true" });
  const cluster = running({ resources: service("vm", [], inside) });
  const stops: string[] = [];
  cluster.world.listeners.push(({ action, rc, parameter }) => {
    if (action === "stop" && rc === null) stops.push(parameter("config") ?? "");
  });
  cluster.world.script("*/vm/migrate_to", { takesMs: 3_000 });
  const ban = `<rsc_location id="ban" rsc="vm" node="${cluster.world.where("vm")[0]}" score="-INFINITY"/>`;
  cluster.cib("node1", { operation: "create", scope: "constraints", input: ban });
  cluster.run(1_000);
  cluster.cib("node1", { operation: "delete", scope: "constraints", input: ban });
  cluster.cib("node1", { operation: "delete", scope: "resources", input: '<primitive id="vm"/>' });
  cluster.run(6_000);
  expect(stops).toEqual(["vm.xml", "vm.xml"]);
}, 600_000);
