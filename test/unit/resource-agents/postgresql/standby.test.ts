/** What the agent does about servers that hang or do not advance, and what it leaves alone. */
import { expect, test } from "bun:test";
import { Ocf } from "../../../../internal/foundations/base/mod.ts";
import { missingPrograms } from "../../../../internal/resource-agents/postgresql/agent/packages.ts";
import type { Node } from "./world/node.ts";
import { World } from "./world/world.ts";

const repairs = ({ rewinds, copies }: Node) => ({ rewinds, copies });
const HOUR_MS = 3_600_000;

/** The primary crashes with a record of its own, and stays off while the next one writes and removes its old log. */
async function lateReturn(world: World, losesSlot: boolean): Promise<Node> {
  const node = world.primary!;
  node.server!.append();
  node.powerOff();
  await world.untilWrites();
  await world.pass(20_000);
  if (losesSlot) world.primary!.data!.slots.delete("muster_standby_a");
  world.primary!.server!.removeOldLog();
  world.bringBack(node);
  return node;
}

test.each([
  ["its slot has kept the log", false, false, { rewinds: 1, copies: 0 }],
  ["only the archive has the log", true, true, { rewinds: 1, copies: 0 }],
  ["the log is gone", true, false, { rewinds: 0, copies: 1 }],
])("a crashed primary returns late, and %s", async (_, losesSlot, hasArchive, expected) => {
  const world = await World.running({ hasArchive });
  const node = await lateReturn(world, losesSlot);
  await world.untilWhole(90_000);
  expect(repairs(node)).toEqual(expected);
});

test("a rewound server whose log is removed meanwhile is restarted, and then copied", async () => {
  const world = await World.running();
  const node = await lateReturn(world, false);
  node.onStep = (what) => {
    if (what !== "the middle of the rewind") return;
    world.primary!.data!.slots.delete("muster_standby_a");
    world.primary!.server!.removeOldLog();
  };
  await world.untilWhole(120_000);
  expect({ ...repairs(node), starts: node.starts }).toEqual({ rewinds: 1, copies: 1, starts: 4 });
});

test("an order ends the wait for such a server at once", async () => {
  const world = await World.running({ hasArchive: true });
  const node = await lateReturn(world, true);
  await world.until("the rewind", () => node.rewinds > 0);
  await world.pass(3_000);
  world.order(node, "rejoin");
  await world.untilWhole(15_000);
  expect(node.copies).toBe(1);
});

test("a standby that falls far behind keeps its log", async () => {
  const world = await World.running();
  const node = world.node("b");
  node.isBlocked = true;
  await world.pass(60_000);
  world.primary!.server!.removeOldLog();
  node.isBlocked = false;
  await world.untilWhole(15_000);
  expect({ ...repairs(node), starts: node.starts }).toEqual({ rewinds: 0, copies: 0, starts: 0 });
});

test("the slot of an absent standby ends when the disk gets short, or after an hour", async () => {
  const world = await World.running();
  const { data, disk, server } = world.primary!;
  const hasSlot = (): boolean => data!.slots.has("muster_standby_b");
  expect(server!.setting("max_slot_wal_keep_size")).toBe(`${40 * 1024}MB`);
  world.node("b").powerOff();
  await world.pass(60_000);
  disk.freeBytes = 1_000;
  await world.until("it is dropped", () => !hasSlot(), 10_000);
  disk.freeBytes = 2 ** 30;
  data!.slots.set("muster_standby_b", data!.log.length);
  const fromMs = world.time.nowMs;
  await world.until("it is dropped", () => !hasSlot(), HOUR_MS + 20_000);
  expect(world.time.nowMs - fromMs).toBeGreaterThan(HOUR_MS - 120_000);
});

test.each<[string, (node: Node) => void]>([
  ["is paused", ({ server }) => (server!.replay = "paused")],
  ["has a receiver that hangs", ({ server }) => (server!.isDeaf = true)],
  ["hangs", ({ server }) => (server!.health = "hung")],
])("a standby that %s is restarted, and not copied", async (_, spoil) => {
  const world = await World.running();
  const node = world.node("b");
  spoil(node);
  await world.until("the restart", () => node.starts > 0, 50_000);
  await world.untilWhole(15_000);
  expect({ starts: node.starts, copies: node.copies }).toEqual({ starts: 1, copies: 0 });
});

test.each(["read", "delayed"] as const)("a replay that is %s is left alone", async (replay) => {
  const world = await World.running();
  const node = world.node("b");
  node.server!.replay = replay;
  await world.pass(400_000);
  expect([node.starts, node.server!.replay]).toEqual([0, replay]);
});

test("a standby whose data are damaged is copied", async () => {
  const world = await World.running();
  const node = world.node("b");
  node.server = null;
  node.data!.isDamaged = true;
  await world.until("the copy", () => node.copies > 0, 120_000);
  await world.untilWhole(15_000);
});

test.each<[string, (node: Node) => void]>([
  ["a mistake in its files", (node) => (node.refusesToStart = true)],
  ["a full disk", ({ data, disk }) => ([data!.isDamaged, disk.freeBytes] = [true, 2 ** 30])],
])("a standby that does not start for %s is not copied, and says why", async (_, spoil) => {
  const world = await World.running();
  const node = world.node("b");
  node.server = null;
  spoil(node);
  await world.pass(400_000);
  expect(node.copies).toBe(0);
  expect(node.attributes.get("db-state")).toMatch(/^failing 2 start (FATAL|PANIC)/);
});

test("damaged data that may have commits of their own wait for an order", async () => {
  const world = await World.running({ synchronous: "never" });
  const node = world.primary!;
  node.powerOff();
  node.data!.isDamaged = true;
  await world.untilWrites();
  world.bringBack(node);
  await world.pass(400_000);
  expect(node.copies).toBe(0);
  world.order(node, "rejoin");
  await world.untilWhole(15_000);
});

test.each([
  ["a signal has stopped", "stopped", 25_000],
  ["hangs", "hung", 40_000],
] as const)("a primary that %s is replaced", async (_, health, mostMs) => {
  const world = await World.running();
  world.primary!.server!.health = health;
  await world.untilWhole();
  expect(world.outageMs).toBeLessThan(mostMs);
});

test("a switch does not wait for long for a primary whose hang no monitor has seen", async () => {
  const world = await World.running();
  world.manager.wanted = world.node("b");
  world.primary!.server!.health = "hung";
  await world.untilWhole();
  expect(world.outageMs).toBeLessThan(40_000);
});

test("a primary that needs 25 s for each answer is left alone", async () => {
  const world = await World.running({ size: 2 });
  const { server } = world.primary!;
  server!.health = { busyMs: 25_000 };
  await world.pass(300_000);
  expect([world.primary!.server === server, world.manager.failures]).toEqual([true, []]);
});

test("a standby that hangs does not keep the other from its promotion for long", async () => {
  const world = await World.running();
  world.node("a").powerOff();
  await world.pass(10_000);
  world.node("c").server!.health = "hung";
  await world.untilWrites(70_000);
});

test("the queries of readers hold up no failover", async () => {
  const world = await World.running();
  for (const name of ["b", "c"]) world.node(name).server!.replay = "read";
  await world.pass(2_000);
  world.node("a").powerOff();
  await world.untilWrites(25_000);
});

/** As `muster restart` does. */
async function restart(world: World, ...nodes: Node[]): Promise<void> {
  for (const node of nodes) world.manager.banned.add(node);
  await world.until("the stop", () => nodes.every(({ role }) => role === "stopped"));
  world.manager.banned.clear();
  await world.untilWhole();
}

async function switchTo(world: World, node: Node): Promise<void> {
  world.manager.wanted = node;
  await world.until("the switch", () => node.role === "promoted");
}

test("a standby that a raised limit has paused is restarted at once", async () => {
  const world = await World.running();
  const [restarted, late] = [world.node("b"), world.node("c")];
  for (const { settings } of world.nodes) settings["max_connections"] = "150";
  await restart(world, restarted);
  await switchTo(world, restarted);
  await world.until("it pauses", () => late.server?.replay === "paused");
  await world.until("it replays", () => late.server?.replay === "running", 7_000);
  await world.untilWhole(15_000);
  expect([late.starts, late.server!.limits]).toEqual([1, { max_connections: 150 }]);
});

test("a standby that has only just paused can take over", async () => {
  const world = await World.running();
  world.node("b").server!.replay = "paused";
  await switchTo(world, world.node("b"));
  await world.untilWhole(15_000);
  expect(world.manager.failures).toEqual([]);
});

test("a standby of an idle primary is left alone", async () => {
  const world = await World.running();
  world.isIdle = true;
  await restart(world, world.node("b"));
  await world.pass(200_000);
  expect(world.nodes.map(({ starts }) => starts)).toEqual([0, 1, 0]);
});

test("a stop and a start lower a limit on all nodes, and the status asks for them", async () => {
  const world = await World.running();
  const limits = (): unknown[] =>
    world.nodes.map(({ server }) => server?.limits["max_connections"]);
  for (const { settings } of world.nodes) settings["max_connections"] = "50";
  await restart(world, world.node("b"));
  await switchTo(world, world.node("b"));
  await world.untilWhole();
  expect(world.primary!.attributes.get("db-limit-raised")).toBe("max_connections");
  await restart(world, ...world.nodes);
  await world.until("all have it", () => `${limits()}` === "50,50,50", 20_000);
  await world.untilWhole();
  expect(world.nodes.map(({ attributes }) => attributes.get("db-limit-raised") ?? "")).toEqual([
    "",
    "",
    "",
  ]);
});

test("a disk is named from 90% on, even while the server does not start", async () => {
  const world = await World.running();
  const { disk, attributes } = world.node("b");
  const remarkAt = async (percent: number): Promise<string> => {
    [disk.usedBytes, disk.freeBytes] = [percent * 2 ** 30, (100 - percent) * 2 ** 30];
    await world.pass(6_000);
    return attributes.get("db-disk-fills") ?? "";
  };
  expect([await remarkAt(89), await remarkAt(90)]).toEqual(["", "/db/main 90%"]);
  Object.assign(world.node("b"), { server: null, refusesToStart: true });
  await world.pass(10_000);
  expect([await remarkAt(87), await remarkAt(84)]).toEqual(["/db/main 87%", ""]);
  // XFS refuses writes while it still shows a few blocks.
  expect([await remarkAt(99.9), await remarkAt(99.9999)]).toEqual([
    "/db/main 99%",
    "/db/main 100%",
  ]);
});

test("a missing program is named with its package, and stops no database that works without it", async () => {
  const world = await World.running();
  const node = world.node("b");
  const codeOf = async (action: string): Promise<number> => {
    const { process, code } = node.spawn(action);
    await world.until(action, () => !process.isAlive);
    return code;
  };
  expect(await codeOf("validate-all")).toBe(Ocf.ok);
  node.disk.remove("/bin/pg_waldump");
  expect(await codeOf("validate-all")).toBe(Ocf.notInstalled);
  node.powerOff();
  world.bringBack(node);
  await world.untilWhole();
  await world.pass(10_000);
  expect(node.attributes.get("db-lacks-programs")).toBe("pg_waldump (package postgresql-contrib)");
  node.disk.remove("/bin/psql");
  expect(await codeOf("start")).toBe(Ocf.notInstalled);
});

test.each([
  [
    "/usr/lib/postgresql/17/bin",
    "pg_waldump (package postgresql-17), pg_basebackup (package postgresql-client-17)",
  ],
  ["/usr/pgsql-16/bin", "pg_waldump (package postgresql16), pg_basebackup (package postgresql16)"],
  [
    "/usr/bin",
    "pg_waldump (package postgresql-contrib), pg_basebackup (package postgresql-server)",
  ],
])("the packages of %s", (bindir, expected) => {
  const files = { status: (path: string) => (/waldump|basebackup/.test(path) ? null : {}) };
  expect(missingPrograms({ bindir, files } as never, "all")).toBe(expected);
});

test("a server that does not listen on all addresses says so", async () => {
  const world = await World.running();
  world.node("a").settings["listen_addresses"] = "localhost, 192.0.2.11";
  world.node("b").settings["listen_addresses"] = "localhost, *";
  await world.pass(10_000);
  const said = world.nodes.map(({ attributes }) => attributes.get("db-listens-on") ?? "");
  expect(said).toEqual(["localhost,192.0.2.11", "", ""]);
});
