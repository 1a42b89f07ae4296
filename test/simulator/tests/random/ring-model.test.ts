import { expect, test } from "bun:test";
import { EventQueue } from "../../world/event-queue.ts";
import { SeededRandom } from "../../world/random.ts";
import { SimulatedRing } from "../../world/ring.ts";

test("all hear a message before they hear of an engine that ended on it", () => {
  const queue = new EventQueue(0);
  const nodes = [1, 2, 3].map((nodeId) => ({ nodeId, name: "", heard: [] as string[] }));
  const ring = new SimulatedRing(queue, new SeededRandom(1), nodes, "c", false);
  for (const { nodeId, heard } of nodes) {
    ring.powerOn(nodeId);
    ring.join(nodeId, 1, (event) => {
      if (event.type === "membership" && event.left.length > 0) heard.push("left");
      if (event.type !== "message") return;
      heard.push(String(event.payload));
      if (nodeId === 2) ring.leave(2, "leave");
    });
  }
  for (const byte of [7, 8]) ring.multicast({ nodeId: 1, pid: 1 }, Uint8Array.of(byte));
  queue.runUntil(10);
  expect(nodes.map(({ heard }) => heard.join(" "))).toEqual(["7 8 left", "7", "7 8 left"]);
});
