/**
 * Sequences of events on clusters that run the shipped examples, with the shipped PostgreSQL agent and a writing client.
 *
 *   enumerate.ts [--cluster NAME,…] [--only pairs|cut] [--with EVENT,…] [--quick] [--part I/N] [--first]
 *     all sequences, or those with one of these events; with --quick the part that CI runs, with --part each Nth from the Ith on
 *   enumerate.ts --hours H [--from SEED] [--cluster NAME,…]
 *     longer sequences, from fresh seeds
 *   enumerate.ts CLUSTER SEED EVENT[:NODE]@SECOND[-SECOND]…
 *     one sequence, with its log
 *
 * The exit code is 0 when all went well, 3 when a check failed; any other is this program's own failure.
 */
import { parseArgs } from "node:util";
import { type ClusterName, cibOf } from "../world/enumeration/clusters.ts";
import {
  aroundACut,
  pairs,
  parseSequence,
  printSequence,
  type Sequence,
  sample,
} from "../world/enumeration/sequences.ts";
import { trySequence } from "../world/enumeration/trial.ts";
import { recordFailure } from "../world/open-failures.ts";
import { Tally } from "../world/outcome.ts";
import { SeededRandom } from "../world/random.ts";

const FOUND = 3;
const TELL_EVERY_MS = 60_000;
/** Half of the random runs are on the default pair. */
const DRAWN = "pair,three,pair,pair-devices,pair,remote,pair,pair-remote";

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    cluster: { type: "string" },
    only: { type: "string" },
    with: { type: "string" },
    part: { type: "string", default: "1/1" },
    hours: { type: "string" },
    from: { type: "string" },
    quick: { type: "boolean", default: false },
    first: { type: "boolean", default: false },
  },
});
const isRandom = values.hours !== undefined;
const clusters = (values.cluster ?? (isRandom ? DRAWN : "pair,three,remote")).split(
  ",",
) as ClusterName[];
const tally = new Tally();
const hours = new Map<string, number>();

const isWanted = (events: Sequence["events"]): boolean =>
  values.with?.split(",").some((name) => events.some(({ what }) => what.split(":")[0] === name)) ??
  true;

function* enumerated(): Generator<Sequence> {
  const [part = 1, parts = 1] = values.part.split("/").map(Number);
  let count = 0;
  for (const [kind, generate] of Object.entries({ cut: aroundACut, pairs }))
    for (const cluster of (values.only ?? kind) === kind ? clusters : [])
      for (const events of generate(cluster, values.quick))
        if (isWanted(events) && count++ % parts === part - 1) yield { cluster, seed: 1, events };
}

function* sampled(): Generator<Sequence> {
  for (
    let seed = Number(values.from ?? Math.floor(Date.now() / 1000));
    tally.hours < Number(values.hours);
    seed++
  ) {
    const cluster = clusters[seed % clusters.length]!;
    yield { cluster, seed, events: sample(cluster, new SeededRandom(seed)) };
  }
}

function summary(): string {
  const each = [...hours].map(([name, sum]) => `${sum.toFixed(1)} on ${name}`).join(", ");
  return `${tally.runs} sequences in ${Math.round(performance.now() / 1000)} s: ${tally.failures}; ${tally.hours.toFixed(1)} simulated hours (${each})`;
}

let toldMs = 0;
const isOne = positionals.length > 0;
for (const sequence of isOne ? [parseSequence(positionals)] : isRandom ? sampled() : enumerated()) {
  const outcome = trySequence(sequence, await cibOf(sequence.cluster));
  const words = printSequence(sequence);
  tally.add(outcome);
  hours.set(sequence.cluster, (hours.get(sequence.cluster) ?? 0) + outcome.simulatedMs / 3_600_000);
  if (isOne) console.log(outcome.log.join("\n"));
  if (outcome.violations.length > 0)
    console.log(
      `failed: ${words}\n  ${[...new Set([...outcome.grave, ...outcome.violations])].slice(0, 3).join("\n  ")}`,
    );
  if (outcome.grave.length > 0 && isRandom)
    recordFailure(`bun test/simulator/programs/enumerate.ts ${words}`);
  if (outcome.violations.length > 0 && values.first) break;
  if (performance.now() - toldMs < TELL_EVERY_MS) continue;
  toldMs = performance.now();
  console.log(`so far ${summary()}`);
}
tally.printExcuses();
console.log(summary());
process.exit((isRandom ? tally.isPermitted : tally.grave + tally.lesser === 0) ? 0 : FOUND);
