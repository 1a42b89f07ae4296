/** The steps of a guest's move among other work. Its machine `vm` migrates from node2 to node3 for 10 s. */
import { expect, test } from "bun:test";
import { place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import { cibOf, pairs, service } from "../clusters.ts";

const live = (id: string, meta = {}): string =>
  service(id, [], pairs("meta_attributes", `${id}-m`, { "allow-migrate": "true", ...meta }));

function site(home: string, meta = {}, properties = {}) {
  const resources = live("a") + live("vm", { "remote-node": "guest", ...meta }) + live("other");
  const constraints = place("a", home) + place("vm", "node2") + place("other", "node2");
  const cluster = new Site(1, cibOf({ resources, constraints, properties }));
  cluster.run(10_000);
  cluster.world.script("*/vm/migrate_to", { takesMs: 10_000 });
  const since = cluster.log.length;
  const change = (scope: string, inside: string): void => {
    cluster.cib("node3", { operation: "modify", scope, input: `<${scope}>${inside}</${scope}>` });
    cluster.run(1_000);
  };
  const begun = (): string[] => {
    cluster.run(90_000);
    const told = cluster.log.slice(since).join();
    return told.match(/(?<=Initiating (?!monitor)\w+ operation )\w+(?=_0)/g) ?? [];
  };
  return { cluster, change, begun };
}

const MOVE = ["vm_migrate_to", "vm_migrate_from", "guest_migrate_to", "guest_migrate_from"];

test.each(["migration-limit", "batch-limit"])(
  "no other machine holds its connection up (%s=1)",
  (limit) => {
    const { cluster, change, begun } = site("guest", {}, { [limit]: "1" });
    cluster.world.script("*/other/migrate_to", { takesMs: 15_000 });
    change("constraints", place("vm", "node3") + place("other", "node3"));
    expect(begun().slice(0, 3)).toEqual(MOVE.slice(0, 3));
    expect(cluster.log.join()).toMatch(/Connected to remote node guest.*other_migrate_from_0/);
  },
);

test("a stop that is decided meanwhile waits for the arrival of the machine", () => {
  const { cluster, change, begun } = site("guest");
  change("constraints", place("vm", "node3"));
  change("resources", live("a", { "target-role": "Stopped" }));
  expect(begun().slice(0, 2)).toEqual(MOVE.slice(0, 2));
  expect(cluster.world.where("a")).toEqual([]);
});

test("a new DC does not hold the machine back between its connection's stop and start", () => {
  const { cluster, change, begun } = site("node3", { "remote-allow-migrate": "false" });
  cluster.world.script("guest/a/start", { takesMs: 18_000 });
  change("resources", live("a", { "allow-migrate": "false" }));
  change("constraints", place("a", "guest"));
  change("constraints", place("vm", "node3"));
  cluster.machine("node1").powerOff();
  const machine = begun().filter((key) => key.startsWith("vm_"));
  expect(machine).toEqual(["vm_migrate_to", "vm_migrate_from", "vm_stop"]);
});

test.each(["", '<rsc_order id="order" first="a" then="other" kind="Optional"/>'])(
  "the machine leaves after the stops in its guest that its connection waits for (%s)",
  (order) => {
    const resources = live("vm", { "remote-node": "guest" }) + service("a") + service("other");
    const constraints =
      place("a", "guest") + place("vm", "node2") + place("other", "node2") + order;
    const cluster = new Site(1, cibOf({ resources, constraints }));
    cluster.run(10_000);
    cluster.world.script("*/other/stop", { takesMs: 5_000 });
    const moved = ["a", "vm", "other"].map((id) => place(id, "node3")).join("");
    const input = `<constraints>${moved}</constraints>`;
    cluster.cib("node1", { operation: "modify", scope: "constraints", input });
    cluster.run(30_000);
    expect(cluster.log.join()).toMatch(/a_stop_0 on guest [^,]* ended.*operation vm_migrate_to_0/);
    expect(cluster.world.where("vm")).toEqual(["node3"]);
  },
);

test.each([
  ["directly", ["a vm"]],
  ["through another service", ["a b", "b vm"]],
  ["with its group", ["both vm"]],
])("a service that a machine is ordered after stays out of its guest (%s)", (how, orders) => {
  const [a, b] = [service("a"), service("b")];
  const resources =
    service("vm", [], pairs("meta_attributes", "m", { "remote-node": "guest" })) +
    (how === "with its group" ? `<group id="both">${a}${b}</group>` : a + b);
  const constraints = orders
    .map((order) => order.split(" "))
    .map(([first, then]) => `<rsc_order id="o-${first}" first="${first}" then="${then}"/>`);
  const cluster = new Site(1, cibOf({ resources, constraints: constraints.join("") }));
  cluster.run(10_000);
  const input = '<rsc_location id="inside" rsc="a" node="guest" score="1000"/>';
  const since = cluster.log.length;
  cluster.cib("node1", { operation: "create", scope: "constraints", input });
  cluster.run(10_000);
  expect(cluster.log.slice(since).filter((line) => /Initiating st|never ran/.test(line))).toEqual(
    [],
  );
  expect(cluster.world.where("a")).toEqual([expect.stringMatching(/^node/)]);
});
