/** Single packets that once stopped a ring without a key for good. */
import { expect, test } from "bun:test";
import { encodeJoin, type Join } from "../../../../internal/ring/wire/mod.ts";
import { SETTLE_MS } from "../../../simulator/world/ring/scenario.ts";
import { World } from "../../../simulator/world/ring/world.ts";

const JOIN: Join = { nodeId: 2, from: 2, procs: [1, 2], failed: [], ringSeq: 99 };

function settled(world: World): string[] {
  world.calm();
  world.queue.runUntil(world.queue.nowMs + SETTLE_MS);
  return [...world.up.values()].map(({ stack: { totem } }) => `${totem.state} ${totem.members}`);
}

const WHOLE = Array<string>(3).fill("operational 1,2,3");

test.each<[string, Partial<Join>]>([
  ["ring number 2^63", { ringSeq: 2 ** 63 }],
  ["ring number 2^53 - 1", { ringSeq: 2 ** 53 - 1 }],
  ["ring number 2^40", { ringSeq: 2 ** 40 }],
  ["a leave in the node's own name", { nodeId: 0, from: 1, procs: [2], failed: [1] }],
  ["as many nodes as a join holds", { procs: Array.from({ length: 384 }, (_, i) => i + 2) }],
])("a join with %s changes nothing", (_, forged) => {
  const world = new World({ seed: 1, nodes: 3 });
  settled(world);
  const node = world.up.get(1)!;
  node.stack.totem.forceGather(world.queue.nowMs, "a test");
  node.process.receive(encodeJoin({ ...JOIN, ...forged }));
  world.crash(3);
  expect(settled(world)).toEqual(WHOLE);
  expect(node.stack.totem.ring.seq).toBeLessThan(1000);
});

test("a node whose ring number is far ahead is let in all the same", () => {
  const world = new World({ seed: 1, nodes: 3 });
  settled(world);
  world.crash(3);
  world.ringSeqs.set(3, 2 ** 40);
  expect(settled(world)).toEqual(WHOLE);
  world.crash(1);
  world.ringSeqs.delete(1);
  expect(settled(world)).toEqual(WHOLE);
});
