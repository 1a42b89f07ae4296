/** The fixed part of the enumeration: the pairs of common events on the default pair, and the short sequences around a cut. */
import { expect, test } from "bun:test";
import { cibOf } from "../../world/enumeration/clusters.ts";
import { aroundACut, pairs, printSequence } from "../../world/enumeration/sequences.ts";
import { trySequence } from "../../world/enumeration/trial.ts";

test.each([
  ["pair", pairs, 250],
  ["three", aroundACut, 100],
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
