/** The record that the nodes make of their events, beside what the simulated service really did. */
import { expect, test } from "bun:test";
import { printXml } from "../../../../internal/foundations/xml/mod.ts";
import {
  figuresOf,
  type Lanes,
  merge,
  observe,
  type Position,
} from "../../../../internal/reports/availability/mod.ts";
import { Files } from "../../world/reports/files.ts";
import { running, service } from "../clusters.ts";

/** `s` runs on node2. With `keepsEachS`, the nodes add to their records that often. */
function recording(keepsEachS = Infinity) {
  const cluster = running({
    resources: service("s", ['name="monitor" interval="2s"']),
    packets: true,
  });
  const nodes = cluster.machines.map((machine) => {
    const files = new Files(machine);
    machine.onEffect = (effect) => files.take(effect);
    return { machine, files, kept: [] as Lanes[], position: null as Position | null };
  });
  for (const machine of cluster.machines) machine.shutDown();
  cluster.run(30_000);
  for (const machine of cluster.machines) machine.startAgain();
  cluster.run(90_000);
  const keep = (node: (typeof nodes)[number], lagMs: number): void => {
    const { machine, files } = node;
    if (machine.engine === null) return;
    const records = { cib: printXml(machine.disk.read().cib), history: [] };
    const witness = { records, facts: files.facts(), aliveMs: machine.clockMs, present: null };
    const { lanes, position } = observe(witness, node.position, machine.clockMs - lagMs);
    node.kept.push(lanes);
    node.position = position;
  };
  for (const node of nodes) keep(node, 0);
  for (const node of nodes) node.kept = [];
  let [downS, allS] = [0, 0];
  const run = (seconds: number): void => {
    for (let tenth = 0; tenth < seconds * 10; tenth++) {
      cluster.run(100);
      if (cluster.world.where("s").length === 0) downS += 0.1;
    }
    allS += seconds;
    if (seconds >= keepsEachS) for (const node of nodes) keep(node, 20_000);
  };
  const figures = () => {
    for (const node of nodes) keep(node, 0);
    const lane = merge(nodes.flatMap(({ kept }) => kept)).get("service s")!;
    return { ...figuresOf("s", lane), downS, allS };
  };
  return { cluster, run, figures };
}

test.each([Infinity, 30])(
  "a power loss is one fault, with no unknown time (kept every %p s)",
  (keepsEachS) => {
    const { cluster, run, figures } = recording(keepsEachS);
    run(40);
    cluster.machine(cluster.world.where("s")[0]!).powerOff();
    run(60);
    cluster.powerOn();
    run(90);
    const { unplannedMs, downS, ...rest } = figures();
    expect(rest).toMatchObject({ unplannedOutages: 1, unknownMs: 0 });
    expect(downS).toBeGreaterThan(3);
    // These files lack the ring's events, which tell how long before its loss a node fell silent.
    expect(unplannedMs).toBeGreaterThan(0);
    expect(downS - unplannedMs / 1000).toBeWithin(0, 4);
  },
);

test("a power cut of all nodes is never counted as service", () => {
  const { cluster, run, figures } = recording();
  run(40);
  for (const machine of cluster.machines) machine.pauseEngine();
  for (const machine of cluster.machines) machine.powerOff();
  run(120);
  cluster.powerOn();
  run(90);
  const { servingMs, downS, allS } = figures();
  expect(downS).toBeGreaterThan(119);
  expect(servingMs / 1000).toBeLessThan(allS - downS + 1);
  expect(servingMs).toBeGreaterThan(60_000);
});

test("a node that is cut off adds no outage of a service that went on elsewhere", () => {
  const { cluster, run, figures } = recording();
  const idle = cluster.machines.find(({ name }) => !cluster.world.where("s").includes(name))!;
  run(40);
  const number = cluster.machines.indexOf(idle) + 1;
  cluster.ring.partition([[number], [1, 2, 3].filter((each) => each !== number)]);
  run(60);
  cluster.ring.heal();
  cluster.powerOn();
  run(90);
  expect(figures()).toMatchObject({ available: 1, downS: 0 });
});
