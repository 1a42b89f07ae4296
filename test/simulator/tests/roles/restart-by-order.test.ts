/** A promoted instance has to restart because what it is ordered after starts or restarts. */
import { expect, test } from "bun:test";
import type { SimulatedCluster } from "../../world/mod.ts";
import { expectUnharmed, machines, pairs, service, settle } from "../clusters.ts";

const MONITORS = [
  'name="monitor" interval="7s" role="Promoted"',
  'name="monitor" interval="11s" role="Unpromoted"',
];
const CONSTRAINTS = `<rsc_location id="l" rsc="disks"><rule id="r" role="Promoted" score="100">
  <expression id="e" attribute="#uname" operation="eq" value="node1"/></rule></rsc_location>
  <rsc_order id="o1" first="bases" then="disks"/>
  <rsc_order id="o2" first="disks" first-action="promote" then="fs" then-action="start"/>
  <rsc_colocation id="c" rsc="fs" with-rsc="disks" with-rsc-role="Promoted" score="INFINITY"/>`;
const DOWN = ["stop fs", "demote disk", "stop disk"];
const UP = ["start disk", "promote disk", "start fs"];

/** `fs` is mounted from the promoted `disk` on node1, which needs `base`. */
function stack(meta: Record<string, string>, grouped = false): SimulatedCluster {
  const disk = service("disk", MONITORS);
  const cluster = machines({
    resources: `<clone id="bases">${service("base")}</clone>
      <clone id="disks">${pairs("meta_attributes", "m", { promotable: "true", ...meta })}
      ${grouped ? `<group id="g">${disk}</group>` : disk}</clone>${service("fs")}`,
    constraints: CONSTRAINTS,
  });
  cluster.world.clones.add("base").add("disk");
  cluster.world.script("*/fs/stop", { takesMs: 2_000 });
  cluster.powerOn();
  settle(cluster);
  return cluster;
}

function onNode1(cluster: SimulatedCluster): string[] {
  const done: string[] = [];
  cluster.world.listeners.push(({ node, resource, action, rc, meta }) => {
    if (node !== "node1" || rc === null || /^(monitor|meta-data)$/.test(action)) return;
    const notice = `${meta("notify_type")}-${meta("notify_operation")}`;
    done.push(action === "notify" ? notice : `${action} ${resource}`);
  });
  return done;
}

function changeBase(cluster: SimulatedCluster): void {
  const input = `<primitive id="base">${pairs("instance_attributes", "p", { a: "1" })}</primitive>`;
  cluster.cib("node1", { operation: "modify", scope: "resources", input });
  settle(cluster);
}

test.each([
  ["false", false],
  ["true", false],
  ["true", true],
])(
  "what needs it stops first, and it is promoted again (interleave %s, group %p)",
  (interleave, grouped) => {
    const cluster = stack({ interleave }, grouped);
    const done = onNode1(cluster);
    changeBase(cluster);
    expect(done).toEqual([...DOWN, "stop base", "start base", ...UP]);
    expectUnharmed(cluster);
  },
);

test("so it is when a node joins", () => {
  const cluster = stack({});
  cluster.machine("node3").shutDown();
  settle(cluster);
  const done = onNode1(cluster);
  cluster.machine("node3").startAgain();
  cluster.run(10_000);
  expect(done).toEqual([...DOWN, ...UP]);
  expectUnharmed(cluster);
});

test("the instances are told of it", () => {
  const cluster = stack({ notify: "true" });
  const done = onNode1(cluster);
  changeBase(cluster);
  expect(done.filter((deed) => /mote/.test(deed))).toEqual([
    "pre-demote",
    "demote disk",
    "post-demote",
    "pre-promote",
    "promote disk",
    "post-promote",
  ]);
  expectUnharmed(cluster);
});
