/** Reloads that change a setting by far, on a simulated ring at rest. */
import { expect, test } from "bun:test";
import { healthyLeft } from "../../../simulator/world/ring/change-checker.ts";
import { confText } from "../../../simulator/world/ring/conf.ts";
import { World } from "../../../simulator/world/ring/world.ts";

const REST_MS = 47_000;

function file(token: number, nodes = [1, 2, 3]): string {
  return confText({ nodes, links: [0], twoNode: false, totem: { token } });
}

/** Who was lost, and each state of quorum that was seen, after a reload from one file to the other. */
function reload(before: string, after: string): { lost: string[]; quorate: unknown[] } {
  let text = before;
  const world = new World({ seed: 1, nodes: 3, file: (id) => ({ text, takesMs: 100 * id }) });
  world.weather.loss = 0;
  world.queue.runUntil(REST_MS);
  const nodes = [...world.up.values()];
  const marks = new Map(nodes.map((node) => [node, node.seen.length]));
  text = after;
  nodes[0]!.process.run(() => nodes[0]!.member.reconfiguration.everywhere(() => {}));
  const quorate = new Set<unknown>();
  for (let now = REST_MS; now < 2 * REST_MS; now += 10) {
    world.queue.runUntil(now);
    for (const { member } of nodes) quorate.add(member.lastQuorum?.quorate);
  }
  return { lost: healthyLeft(marks, false).map((found) => found.text), quorate: [...quorate] };
}

function weighted(id: number): string {
  return file(3_000).replace(`nodeid: ${id}`, "$&\nquorum_votes: 5");
}

test.each([
  ["a much shorter token", file(60_000), file(1_000)],
  ["a much longer token", file(1_000), file(60_000)],
  ["more votes for one node", file(3_000), weighted(3)],
  ["fewer votes for one node", weighted(1), file(3_000)],
])(
  "%s: no member is lost, nor the quorum",
  (_, before, after) => {
    expect(reload(before, after)).toEqual({ lost: [], quorate: [true] });
  },
  120_000,
);

test("a list of which most nodes are absent does end the quorum", () => {
  expect(reload(file(3_000), file(3_000, [1, 2, 3, 4, 5, 6, 7])).quorate).toEqual([true, false]);
}, 120_000);

test.each([
  [3, 3],
  [4, 3],
  [1, 1],
])(
  "expected_votes: %i, then %i: the vote of a removed node is expected no more",
  (before, after) => {
    const expecting = (votes: number, nodes: number[]): string =>
      `${file(1_000, nodes)}\nquorum {\nexpected_votes: ${votes}\n}\n`;
    let text = expecting(before, [1, 2, 3, 4]);
    const world = new World({ seed: 1, nodes: 4, file: (id) => ({ text, takesMs: 10 * id }) });
    world.weather.loss = 0;
    world.queue.runUntil(15_000);
    const staying = [1, 2, 3].map((id) => world.up.get(id)!);
    text = expecting(after, [1, 2, 3]);
    staying[0]!.process.run(() => staying[0]!.member.reconfiguration.everywhere(() => {}));
    world.queue.runUntil(35_000);
    for (const { member } of staying)
      expect(member.lastQuorum).toMatchObject({ totalVotes: 3, expectedVotes: 3, neededVotes: 2 });
    expect(world.up.get(4)!.member.lastQuorum?.quorate).toBe(false);
  },
  120_000,
);
