import { expect, test } from "bun:test";
import { SETTLE_MS, whole } from "../../../simulator/world/ring/scenario.ts";
import { SIM_SETTINGS, World } from "../../../simulator/world/ring/world.ts";

test.each([80, 100_000])(
  "with send_join: %d joins wait, and the ring forms all the same",
  (sendJoin) => {
    const world = new World({ seed: 1, nodes: 6 });
    world.calm();
    for (const { member } of world.lives) member.tune({ ...SIM_SETTINGS, sendJoin });
    world.queue.runUntil(SETTLE_MS);
    const { process, stack } = world.up.get(1)!;
    const before = stack.totem.stats.joinsSent;
    process.run((now) => stack.totem.forceGather(now, "a test"));
    expect(stack.totem.stats.joinsSent).toBe(before);
    world.queue.runUntil(SETTLE_MS + SIM_SETTINGS.consensus);
    expect(whole(world)).toBeNull();
  },
  60_000,
);
