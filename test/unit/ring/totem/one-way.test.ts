/** Where not all hear each other, rings still work most of the time, and merge when they can. */
import { expect, test } from "bun:test";
import { SETTLE_MS } from "../../../simulator/world/ring/scenario.ts";
import { SIM_SETTINGS, World } from "../../../simulator/world/ring/world.ts";

const LOOKS = 200;

test.each(["3>1", "2>3", "1>3 3>1", "1>2 2>1", "1>3 2>3", "2>1 3>1", "3>1 3>2"])(
  "cut %s",
  (cuts) => {
    const world = new World({ seed: 1, nodes: 3 });
    const totems = [...world.up.values()].map((node) => node.stack.totem);
    const pass = (ms: number): void => world.queue.runUntil(world.queue.nowMs + ms);
    for (const { member } of world.lives) member.tune({ ...SIM_SETTINGS, quickDetection: false });
    world.calm();
    pass(1000);
    for (const cut of cuts.split(" ")) world.cutOneWay(Number(cut[0]), Number(cut[2]));
    pass(1000);
    const looks = Array.from({ length: LOOKS }, () => {
      pass(30);
      return totems.filter((totem) => totem.state === "operational").map((t) => t.members.length);
    });
    for (const size of [1, 2]) {
      expect(looks.filter((sizes) => sizes.includes(size)).length).toBeGreaterThan(0.4 * LOOKS);
    }
    world.heal();
    pass(SETTLE_MS);
    expect(totems.map((totem) => totem.members.length)).toEqual([3, 3, 3]);
  },
  60_000,
);
