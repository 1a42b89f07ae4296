/** The fixed part of the enumeration: the pairs of common events on the default pair, the short sequences around a cut, and each event beside a remote node. */
import { expect, test } from "bun:test";
import { cibOf } from "../../world/enumeration/clusters.ts";
import { aroundACut, pairs, printSequence } from "../../world/enumeration/sequences.ts";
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
