/** What `muster status` lists on each node, from the events that the engines really record. */
import { expect, test } from "bun:test";
import { incidentsOf } from "../../../../internal/reports/timeline/mod.ts";
import { Files } from "../../world/reports/files.ts";
import { running, service, unit } from "../clusters.ts";

/** `s` runs on node2. All nodes are first shut down one after the other, and started again. */
function recording(kind: typeof unit = service) {
  const cluster = running({ resources: kind("s", ['name="monitor" interval="2s"']) });
  const files = cluster.machines.map((machine) => {
    const own = new Files(machine);
    machine.onEffect = (effect) => own.take(effect);
    return own;
  });
  for (const name of ["node2", "node1", "node3"]) {
    cluster.machine(name).shutDown();
    if (name !== "node1") cluster.run(20_000);
  }
  for (const machine of cluster.machines) machine.startAgain();
  cluster.run(90_000);
  const listed = (node = 1) =>
    incidentsOf(files[node - 1]!.facts(), 0).map(({ messages, absences }) =>
      [messages.cause.code, ...absences.map((each) => each.service)].join(" "),
    );
  return { cluster, listed };
}

test("orderly shutdowns are no incident on any node", () => {
  expect([1, 2, 3].flatMap(recording().listed)).toEqual([]);
});

test("a power cut of all nodes is named, and that of one node is not taken for it", () => {
  const { cluster, listed } = recording();
  for (const machines of [cluster.machines, [cluster.machine("node3")]]) {
    // The model of the ring would tell each machine of the end of those before it.
    for (const machine of machines) machine.pauseEngine();
    for (const machine of machines) machine.powerOff();
    cluster.run(30_000);
    cluster.powerOn();
    cluster.run(90_000);
  }
  expect([listed(1), listed(3)]).toEqual([["power-cut s", "silent"], ["power-cut s"]]);
});

test("a second power cut soon after the first has its own outage", () => {
  const { cluster, listed } = recording();
  cluster.world.script("*/s/start", { takesMs: 19_000 });
  for (const onMs of [68_000, 90_000]) {
    for (const machine of cluster.machines) machine.pauseEngine();
    for (const machine of cluster.machines) machine.powerOff();
    cluster.run(8_000);
    cluster.powerOn();
    cluster.run(onMs);
  }
  expect(listed()).toEqual(["power-cut s", "power-cut s"]);
});

test("a node that dies just after a repaired failure is an incident of its own", () => {
  const { cluster, listed } = recording();
  cluster.world.kill("node2", "s");
  cluster.run(3_000);
  cluster.machine("node2").powerOff();
  cluster.run(30_000);
  expect(listed()).toEqual(["failure s", "silent s"]);
});

test("an outage that a rule on an attribute causes is an incident", () => {
  const { cluster, listed } = recording();
  const input =
    '<rsc_location id="l" rsc="s"><rule id="r" score="-INFINITY"><expression id="e" attribute="pingd" operation="eq" value="0"/></rule></rsc_location>';
  cluster.cib("node1", { operation: "create", scope: "constraints", input });
  for (const value of ["1", "0"]) {
    for (const { name } of cluster.machines)
      cluster.call(name, "attributeUpdate", { name: "pingd", value });
    cluster.run(5_000);
  }
  expect(listed()).toEqual(["attribute-changed s"]);
});

test("a node that returns unfenced with its service still running has caused no outage", () => {
  const { cluster, listed } = recording();
  const input =
    '<cluster_property_set id="p"><nvpair id="q" name="no-quorum-policy" value="freeze"/></cluster_property_set>';
  cluster.cib("node1", { operation: "create", scope: "crm_config", input });
  cluster.ring.partition([[1], [2], [3]]);
  cluster.run(10_000);
  cluster.ring.heal();
  cluster.run(30_000);
  expect([cluster.world.where("s"), listed()]).toEqual([["node2"], ["no-quorum"]]);
});

test("each stray copy is one incident on every node", () => {
  const { cluster, listed } = recording(unit);
  for (const _ of [1, 2]) {
    cluster.world.arrive("node3", "s", 0);
    cluster.machine("node3").engine!.step({ type: "unit-started", unit: "s.service" });
    cluster.run(70_000);
  }
  expect([1, 2, 3].map(listed)).toEqual(Array(3).fill(["ran-twice", "ran-twice"]));
});
