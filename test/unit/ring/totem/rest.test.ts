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
