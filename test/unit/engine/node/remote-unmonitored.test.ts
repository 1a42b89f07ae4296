/** A connection whose monitor was cancelled: by maintenance, a refresh or a change of its operations. */
import { expect, test } from "bun:test";
import { Wire } from "../../../harness/remote-wire.ts";

const KEY = "7:1:0:uuid";

async function unmonitored(): Promise<{ wire: Wire; failed: string[] }> {
  const failed: string[] = [];
  const wire = new Wire({ fail: (node) => failed.push(node) });
  await wire.start();
  wire.operate("monitor", 60_000);
  await wire.settle();
  wire.execute({ type: "cancel", resource: "r1", action: "monitor", intervalMs: 60_000 });
  return { wire, failed };
}

function keepSilent(wire: Wire, seconds: number): void {
  wire.reachable = false;
  for (let i = 0; i < seconds; i++) {
    wire.nowMs += 1_000;
    wire.links.timer("tick:r1");
  }
}

test("its loss is recorded at the next action: once, and after a cleanup it counts as stopped", async () => {
  const { wire, failed } = await unmonitored();
  wire.links.event(wire.connected!, { type: "closed", reason: "reset" });
  wire.order("stop", KEY);
  wire.order("stop", KEY);
  expect(failed).toEqual(["r1"]);
  wire.operate("monitor");
  await wire.settle();
  expect([wire.told.at(-1), wire.order("stop", KEY)]).toEqual(["monitor 0: 7/0", false]);
});

test("silence counts only from when an action waits, and nothing is sent before", async () => {
  const { wire, failed } = await unmonitored();
  const before = wire.sent().length;
  keepSilent(wire, 100);
  expect([wire.sent().length - before, wire.order("stop", KEY)]).toEqual([0, true]);
  keepSilent(wire, 35);
  expect(wire.order("stop", KEY)).toBe(true);
  keepSilent(wire, 10);
  expect([wire.order("stop", KEY), failed]).toEqual([false, ["r1"]]);
});
