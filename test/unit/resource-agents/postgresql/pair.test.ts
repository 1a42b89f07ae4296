/** A pair with `synchronous: when-possible`. The world fails a test in which an acknowledged commit is lost. */
import { expect, test } from "bun:test";
import { SeededRandom } from "../../../simulator/world/random.ts";
import { FENCING_MS } from "./world/manager.ts";
import type { Node } from "./world/node.ts";
import { World } from "./world/world.ts";

async function pair(): Promise<[World, Node, Node]> {
  const world = await World.running({ size: 2 });
  return [world, world.node("a"), world.node("b")];
}

/** The standby does not take over, says whom it waits for, and follows again once that node is back. */
async function expectWait(world: World, primary: Node, standby: Node): Promise<void> {
  await world.pass(120_000);
  expect(standby.attributes.get("db-state")).toMatch(new RegExp(`^waiting \\d+ ${primary.name}$`));
  world.bringBack(primary);
  await world.untilWhole();
}

test.each<[string, (standby: Node) => void, number]>([
  ["loses power", (node) => node.powerOff(), FENCING_MS + 2_000],
  ["is cut off", (node) => (node.isCutOff = true), FENCING_MS + 6_000],
  ["is stopped", (node) => node.world.manager.banned.add(node), 1_500],
  ["cannot reach the primary's port", (node) => (node.isBlocked = true), 11_000],
  ["hangs", ({ server }) => (server!.isDeaf = true), 11_000],
  [
    "connects again and again, but stores nothing",
    ({ server }) => Object.assign(server!, { isDeaf: true, reconnects: true }),
    11_000,
  ],
])("writes go on after the standby %s", async (_, lose, mostMs) => {
  const [world, primary, standby] = await pair();
  lose(standby);
  await world.pass(28_000);
  expect(world.outageMs).toBeLessThan(mostMs);
  expect(primary.attributes.get("db-lag")).toBe("alone");
});

test("after a failover, writes do not wait for the new primary's first checkpoint", async () => {
  const [world, primary, standby] = await pair();
  standby.checkpointMs = 120_000;
  primary.powerOff();
  await world.untilWrites(FENCING_MS + 5_000);
  world.bringBack(primary);
  await world.untilWhole();
});

test("with synchronous: true, they wait for it", async () => {
  const world = await World.running({ size: 2, synchronous: "always" });
  world.node("b").powerOff();
  await world.pass(100_000);
  expect(world.outageMs).toBeGreaterThan(99_000);
});

test("a standby that is cut off can take over until it is fenced, since no commit went without it", async () => {
  const [world, primary, standby] = await pair();
  standby.isCutOff = true;
  await world.pass(FENCING_MS - 2_000);
  primary.powerOff();
  world.bringBack(standby);
  await world.untilWrites();
  expect(world.primary).toBe(standby);
});

test("a standby that has missed commits does not take over", async () => {
  const [world, primary, standby] = await pair();
  standby.isBlocked = true;
  await world.untilWrites();
  primary.powerOff();
  standby.isBlocked = false;
  await expectWait(world, primary, standby);
});

test("nor does one that boots alone with a record that says sync", async () => {
  const [world, primary, standby] = await pair();
  standby.powerOff();
  await world.untilWrites();
  primary.powerOff();
  world.bringBack(standby);
  expect(standby.configuration.values.get("db-last-promotion")).toContain(" sync ");
  await expectWait(world, primary, standby);
});

test("nor does a former primary that boots alone", async () => {
  const [world, former, primary] = await pair();
  former.powerOff();
  await world.untilWrites();
  primary.powerOff();
  world.bringBack(former);
  await expectWait(world, primary, former);
});

test("nor does a former primary that was cut off, has stopped in order, and returns without a boot", async () => {
  const [world, former, primary] = await pair();
  former.isCutOff = true;
  // Its side is told of the lost instance, and empties itself before its watchdog would reset it.
  const notified = { start: [], promote: [], demote: ["a"], stop: ["a"], active: ["a", "b"] };
  for (const action of ["demote", "stop"]) {
    const { process } = former.spawn(action, { notified });
    former.role = "stopped";
    await world.until(action, () => !process.isAlive);
  }
  former.isFenced = true;
  await world.untilWrites();
  primary.powerOff();
  world.bringBack(former);
  await expectWait(world, primary, former);
});

test("a primary that was alone returns alone", async () => {
  const [world, primary, standby] = await pair();
  standby.powerOff();
  await world.untilWrites();
  primary.powerOff();
  world.bringBack(primary);
  await world.untilWrites(FENCING_MS + 5_000);
});

test("an old copy of the configuration does not make a standby that is behind fit to take over", async () => {
  const [world, primary, standby] = await pair();
  const old = primary.configuration.values.get("db-last-promotion")!;
  standby.server!.isDeaf = true;
  await world.untilWrites();
  primary.configure("db-last-promotion", old);
  await world.pass(1_000);
  primary.powerOff();
  await expectWait(world, primary, standby);
});

test("nor does an old copy of the configuration do that for one that is catching up", async () => {
  const [world, primary, standby] = await pair();
  const old = primary.configuration.values.get("db-last-promotion")!;
  const server = Object.assign(standby.server!, { isDeaf: true });
  await world.pass(22_000);
  Object.assign(server, { isDeaf: false, isSlow: true });
  primary.configure("db-last-promotion", old);
  await world.pass(12_000);
  primary.powerOff();
  server.isSlow = false;
  await expectWait(world, primary, standby);
});

test("the record says sync only once commits are seen to wait again", async () => {
  const [world, primary, standby] = await pair();
  standby.isBlocked = true;
  await world.untilWrites();
  primary.server!.isCheckpointerBusy = true;
  standby.isBlocked = false;
  await world.pass(30_000);
  expect(standby.attributes.get("db-lag")).toStartWith("behind");
  standby.isBlocked = true;
  await world.pass(1_000);
  primary.powerOff();
  standby.isBlocked = false;
  await expectWait(world, primary, standby);
});

test("a switch keeps the pair synchronous", async () => {
  const [world, , standby] = await pair();
  const records: string[] = [];
  world.manager.wanted = standby;
  await world.until("some monitors", () => {
    records.push(standby.configuration.values.get("db-last-promotion")!);
    return world.time.nowMs > 60_000;
  });
  expect([...new Set(records)]).toEqual(["7 2 a 2 sync a,b", "7 3 b 2 sync a,b"]);
});

const FAULTS: ((node: Node, world: World) => void)[] = [
  (node) => node.powerOff(),
  (node) => (node.server = null),
  (node) => (node.isBlocked = !node.isBlocked),
  (node) => (node.isCutOff = node.isOn),
  (node) => Object.assign(node.server ?? {}, { health: "hung" }),
  (node) => Object.assign(node.server ?? {}, { isDeaf: true }),
  (node) => node.processes.at(-1)?.kill(),
  (node, world) => world.bringBack(node),
  (node, world) => world.bringBack(node),
  (node, world) => (world.manager.wanted = node),
  (node, { manager }) => manager.banned.delete(node) || manager.banned.add(node),
];

test.each([2, 3])(
  "%d nodes come through faults that overlap, with no command typed",
  async (size) => {
    for (let seed = 1; seed <= Number(process.env["SEEDS"] ?? 30); seed++) {
      const [world, random] = [await World.running({ size }), new SeededRandom(seed)];
      const { manager, nodes } = world;
      try {
        for (let faults = 0; faults < 12; faults++) {
          const [fault, node] = [random.pick(FAULTS), random.pick(nodes)];
          world.note(`on ${node.name}: ${fault}`);
          fault(node, world);
          await world.pass(random.pick([100, 1_000, 6_000, 25_000]) * random.fraction());
        }
        manager.wanted = null;
        manager.banned.clear();
        for (const node of nodes) world.bringBack(Object.assign(node, { isBlocked: false }));
        await world.untilWhole();
      } catch (error) {
        throw new Error(`seed ${seed}`, { cause: error });
      }
    }
  },
);
