import { expect, test } from "bun:test";
import type { RingEvent, RingMember } from "../../../../internal/foundations/ports/mod.ts";
import { SimulatedCluster } from "../../../simulator/world/mod.ts";
import { simulateRemotes } from "../../../simulator/world/remote/run.ts";

function member(cluster: SimulatedCluster, name: string): RingMember {
  const machine = cluster.machine(name);
  return { nodeId: machine.nodeId, pid: machine.engine!.pid };
}

/** Tells one node's engine alone of a membership. */
function tell(
  cluster: SimulatedCluster,
  to: string,
  members: string[],
  joined: string[],
  left: string[],
): void {
  const these = (names: string[]): RingMember[] => names.map((name) => member(cluster, name));
  const event: RingEvent = {
    type: "membership",
    members: these(members),
    joined: these(joined),
    left: these(left).map((each) => ({ ...each, reason: "nodedown" })),
  };
  cluster.machine(to).engine!.step({ type: "ring", event });
}

test("a node that sees its peers go and come at once tells them its attributes again", () => {
  const cluster = new SimulatedCluster({ nodes: 3, seed: 1, rebootMs: null });
  cluster.powerOn();
  expect(cluster.runUntil(() => cluster.settled(), 60_000)).toBe(true);
  const update = { kind: "update", name: "site", value: "east" } as const;
  cluster.call("node3", "attributeUpdate", update);
  cluster.run(1_000);
  const recorded = (): boolean =>
    cluster
      .cib("node1", { operation: "query", scope: "status" })
      .output!.includes('name="site" value="east"');
  expect(recorded()).toBe(true);

  const pair = ["node1", "node2"];
  for (const name of pair) tell(cluster, name, pair, [], ["node3"]);
  cluster.run(100);
  expect(recorded()).toBe(false);
  const all = [...pair, "node3"];
  for (const name of pair) tell(cluster, name, all, ["node3"], []);
  tell(cluster, "node3", all, pair, pair);
  cluster.run(5_000);
  expect(recorded()).toBe(true);
});

test("a node that has left and joined in one membership, DC or not, costs no fencing and no restart", () => {
  const site = simulateRemotes(2, 0);
  const actions = new Set<string>();
  site.world.listeners.push(({ action }) => actions.add(action));
  const all = site.machines.map(({ name }) => name);
  for (const parted of all) {
    const rest = all.filter((name) => name !== parted);
    for (const name of rest) tell(site, name, all, [parted], [parted]);
    tell(site, parted, all, rest, rest);
    site.run(10_000);
    expect(site.settled()).toBe(true);
  }
  expect([site.fenced, site.world.violations, [...actions]]).toEqual([[], [], ["monitor"]]);
}, 300_000);
