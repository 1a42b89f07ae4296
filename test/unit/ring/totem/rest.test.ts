/** The token of an idle ring rests; a message must not wait for it. */
import { expect, test } from "bun:test";
import { SIM_SETTINGS, World } from "../../../simulator/world/ring/world.ts";

const NODES = [1, 2, 3];
const SETTLED_MS = 1500;
const MESSAGES = 200;

test("what is sent while the token goes to its rest does not wait for the hold timer", () => {
  const world = new World({ seed: 1, nodes: NODES.length });
  world.calm();
  world.queue.runUntil(SETTLED_MS);
  for (const { stack } of world.up.values()) {
    stack.totem.reconfigure({ ...SIM_SETTINGS, quickDetection: true });
    stack.totem.setMusterNodes(NODES);
  }
  // One sender, and the ring at rest or about to be: nobody else wakes the token.
  const sender = world.up.get(2)!;
  const heard = () => sender.seen.filter((seen) => seen.type === "message").length;
  const waits: number[] = [];
  for (let i = 0; i < MESSAGES; i += 1) {
    const sent = world.queue.nowMs;
    const before = heard();
    sender.sendLoad(20);
    while (heard() === before) world.queue.runUntil(world.queue.nowMs + 0.1);
    waits.push(world.queue.nowMs - sent);
    world.queue.runUntil(world.queue.nowMs + 2 + world.random.fraction() * 20);
  }
  expect(Math.max(...waits)).toBeLessThan(SIM_SETTINGS.hold / 2);
}, 60_000);

/** Sends a message every `everyMs` from the nodes in turn. `wakes`: whether they know of the brief rest. */
function work(everyMs: number, wakes: boolean): { rotations: number; longestWaitMs: number } {
  const world = new World({ seed: 1, nodes: NODES.length });
  world.calm();
  world.queue.runUntil(SETTLED_MS);
  const { stats } = world.up.get(1)!.stack.totem;
  const before = stats.tokensReceived;
  if (!wakes) world.up.get(2)!.stack.totem.wantToSend = () => {};
  let longestWaitMs = 0;
  for (let i = 0; i < MESSAGES; i += 1) {
    const sender = world.up.get(NODES[i % NODES.length]!)!;
    const [sentMs, seen] = [world.queue.nowMs, sender.seen.length];
    sender.sendLoad(20);
    while (sender.seen.length === seen) world.queue.runUntil(world.queue.nowMs + 0.1);
    longestWaitMs = Math.max(longestWaitMs, world.queue.nowMs - sentMs);
    world.queue.runUntil(world.queue.nowMs + everyMs);
  }
  return { rotations: (stats.tokensReceived - before) / MESSAGES, longestWaitMs };
}

test("in a cluster at work, a message costs about three rotations", () => {
  expect(work(10, true).rotations).toBeLessThan(3.5);
}, 60_000);

test("a member that does not wake the token yet waits only for a brief rest", () => {
  expect(work(10, false).longestWaitMs).toBeLessThan(SIM_SETTINGS.hold / 2);
}, 60_000);
