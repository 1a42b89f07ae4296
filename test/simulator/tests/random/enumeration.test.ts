/** The fixed part of the enumeration: the pairs of common events on the default pair, the short sequences around a cut, and each event beside a remote node. */
import { expect, test } from "bun:test";
import { cibOf } from "../../world/enumeration/clusters.ts";
import {
  aroundACut,
  pairs,
  parseSequence,
  printSequence,
} from "../../world/enumeration/sequences.ts";
import { trySequence } from "../../world/enumeration/trial.ts";

const singles: typeof pairs = function* (cluster, isQuick) {
  yield* pairs(cluster, isQuick).filter(({ length }) => length === 1);
};

test.each([
  ["pair", pairs, 250],
  ["three", aroundACut, 100],
  ["remote", singles, 40],
] as const)(
  "no sequence fails on the cluster '%s'",
  async (cluster, generate, least) => {
    const cib = await cibOf(cluster);
    const sequences = [...generate(cluster, true)].map((events) => ({ cluster, seed: 1, events }));
    const failed = sequences.flatMap((sequence) => {
      const [first] = trySequence(sequence, cib).violations;
      return first === undefined ? [] : `${printSequence(sequence)}: ${first}`;
    });
    expect(sequences.length).toBeGreaterThan(least);
    expect(failed).toEqual([]);
  },
  900_000,
);

test.each([
  [
    "a promotion by the only engine, on a vote of a node without one, loses no later commit",
    "remote 107834725 stop-engine:node3@0-120 kill-ring:node1@11 shutdown:node2@41-161 cut-ring:node1@101-221 stop-engine:node2@221-224",
  ],
  [
    "a primary that has died in maintenance is not taken for a second one",
    "three 1 maintenance:node2@0-120 kill-service:node2@10 stop-cluster:node2@20-30",
  ],
])(
  "%s",
  async (_, words) => {
    const sequence = parseSequence(words.split(" "));
    expect(trySequence(sequence, await cibOf(sequence.cluster)).grave).toEqual([]);
  },
  120_000,
);

test("a standby in maintenance may follow its primary through a crash and a new promotion", async () => {
  const words = "three 1 power-loss:node2@0-40.3 maintenance:node1@0.3-80.3";
  const sequence = parseSequence(words.split(" "));
  expect(trySequence(sequence, await cibOf(sequence.cluster)).violations).toEqual([]);
}, 120_000);
