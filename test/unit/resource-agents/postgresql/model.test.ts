/** Seeded histories of crashes, lag, cuts, power cuts, rewinds, restores and promotions by hand. HISTORIES=N runs more or fewer. */
import { expect, test } from "bun:test";
import { Model, type Rules } from "./model.ts";
import * as real from "./rules.ts";

const HISTORIES = Number(process.env["HISTORIES"] ?? 25_000);
const STEPS = 80;

/** What happened how often, or the first violation with its seed. */
function explore(rules: Rules, histories: number): Record<string, number> | string {
  const counts = {};
  for (let seed = 1; seed <= histories; seed++)
    try {
      new Model(seed, rules, counts).run(STEPS);
    } catch (error) {
      return `seed ${seed}: ${(error as Error).message}`;
    }
  return counts;
}

test("no acknowledged commit is lost, and the database returns whenever that is safe", () => {
  const counts = explore({ ...real }, HISTORIES);
  expect(counts).toBeObject();
  console.log(`${HISTORIES} histories:`, counts);
  const kinds = [
    "proven promotions",
    "promotions by hand",
    "commits without a standby",
    "resumptions",
    "restores",
    "rewinds",
    "copies",
    "waits",
  ];
  for (const kind of kinds)
    expect((counts as Record<string, number>)[kind]).toBeGreaterThan(HISTORIES / 10);
});

test.each<[string, Partial<Rules>, RegExp]>([
  [
    "the promotion of the node with the least data",
    {
      elect(own, situation, isOrdered) {
        const positions = situation.positions.map((each) => ({ ...each, lsn: 1000 - each.lsn }));
        return real.elect(own, { ...situation, positions, endedAt: null }, isOrdered);
      },
    },
    /commit is lost/,
  ],
  [
    "trust in every timeline",
    { originOf: () => "cluster" },
    /outside has won|diverged follows|commit is lost/,
  ],
  [
    "trust in every timeline up to the recorded one",
    { originOf: (_, timeline, record) => real.originOf(null, timeline, record) },
    /outside has won|diverged follows|commit is lost/,
  ],
  [
    "a holder that is dropped too early",
    {
      widened: (record, standbys, waits) => ({
        ...real.narrowed(real.widened(record, standbys, waits), standbys),
        mode: record.mode,
      }),
    },
    /commit is lost/,
  ],
  [
    "a promotion that ignores the timelines of which others have heard",
    {
      recordOfPromotion: (own, situation, ...rest) =>
        real.recordOfPromotion(own, { ...situation, positions: [] }, ...rest),
    },
    /number that is taken/,
  ],
  [
    "a primary that goes on alone before a silent standby is fenced",
    { areAllTold: () => true },
    /commit is lost/,
  ],
  [
    "a standby that takes over by its record alone",
    {
      elect(own, situation, isOrdered) {
        const isLoose = situation.synchronous === "when-possible";
        const witnesses = isLoose
          ? situation.positions.map(({ node }) => node)
          : situation.witnesses;
        return real.elect(own, { ...situation, witnesses }, isOrdered);
      },
    },
    /commit is lost/,
  ],
  [
    "a former primary of a pair that trusts its record after a boot",
    {
      elect: (own, situation, isOrdered) =>
        real.elect(own, { ...situation, isRecordCurrent: true }, isOrdered),
    },
    /commit is lost/,
  ],
  [
    "a rewind without a question",
    { stepOfReturn: (facts) => real.stepOfReturn({ ...facts, commits: 0 }) },
    /erased without an order/,
  ],
  [
    "a copy for the sake of waiting commits, whatever the node has",
    { beginOf: () => -1 },
    /erased without an order/,
  ],
  [
    "a wait for all nodes",
    {
      elect: (own, situation, isOrdered) =>
        real.elect(own, { ...situation, isSwitch: true }, isOrdered),
    },
    /it waits/,
  ],
])("the model finds %s", (_, planted, violation) => {
  expect(explore({ ...real, ...planted }, 100_000)).toMatch(violation);
});
