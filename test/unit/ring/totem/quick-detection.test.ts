/** Quick detection gives up those who are gone, and nobody else. */
import { expect, test } from "bun:test";
import { healthyLeft } from "../../../simulator/world/ring/change-checker.ts";
import { confText } from "../../../simulator/world/ring/conf.ts";
import { World } from "../../../simulator/world/ring/world.ts";

const REST_MS = 15_000;
const TIMEOUT_MS = 120_000;

/** A ring at rest whose nodes have quick detection, and the tokens that `tokenOf` gives just then. */
function restingRing(nodes: number[], tokenOf: (id: number) => number, more = {}): World {
  const file = (id: number) => {
    const totem = { token: tokenOf(id), muster_quick_detection: "yes", ...more };
    return { text: confText({ nodes, links: [0], twoNode: false, totem }), takesMs: 10 * id };
  };
  const world = new World({ seed: 1, nodes: nodes.length, file });
  world.calm();
  world.queue.runUntil(REST_MS);
  return world;
}

function lostAfter(world: World, healthy: number[], trouble: () => void): string[] {
  const nodes = healthy.map((id) => world.up.get(id)!);
  for (const { stack } of nodes) expect(stack.totem.members).toEqual(healthy);
  const marks = new Map(nodes.map((node) => [node, node.seen.length]));
  trouble();
  world.queue.runUntil(world.queue.nowMs + REST_MS);
  return healthyLeft(marks, false).map((found) => found.text);
}

test.each([
  ["lowered", [30_000, 30_000, 30_000], [3_000, 3_000, 3_000]],
  ["lowered to very little", [30_000, 30_000, 30_000], [300, 300, 300]],
  ["lowered on one node", [30_000, 30_000, 30_000], [30_000, 3_000, 30_000]],
  ["raised", [3_000, 3_000, 3_000], [60_000, 60_000, 60_000]],
  ["raised on the first node", [3_000, 3_000, 3_000], [30_000, 3_000, 3_000]],
  ["raised on all but one", [3_000, 3_000, 3_000], [30_000, 30_000, 3_000]],
])(
  "the token is %s: nobody is lost",
  (_, before, after) => {
    let tokens = before;
    const world = restingRing([1, 2, 3], (id) => tokens[id - 1]!, { token_coefficient: 0 });
    const { process, member } = world.up.get(1)!;
    tokens = after;
    const reload = () => process.run(() => member.reconfiguration.everywhere(() => {}));
    expect(lostAfter(world, [1, 2, 3], reload)).toEqual([]);
  },
  TIMEOUT_MS,
);

test.each([
  ["commit", 50],
  ["recovery", 50],
  ["gather", 4_000],
])(
  "a node that dies in %s while it joins takes no member along (join: %d)",
  (state, join) => {
    const world = restingRing([1, 2, 3, 4], () => 3_000, { join });
    world.crash(3);
    world.queue.runUntil(2 * REST_MS);
    const joinAndDie = (): void => {
      world.boot(3);
      const { totem } = world.up.get(1)!.stack;
      while (totem.state !== state) world.queue.runUntil(world.queue.nowMs + 0.05);
      world.crash(3);
    };
    expect(lostAfter(world, [1, 2, 4], joinAndDie)).toEqual([]);
  },
  TIMEOUT_MS,
);
