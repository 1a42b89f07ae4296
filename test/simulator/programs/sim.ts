/**
 * Whole simulated clusters under random faults:
 * `npm run sim -- --seed N | --seeds N [--from F] | --hours H | --fresh SECONDS`,
 * `--storm whole|model` for quick faults only, `--faults N` for so many in each run, `--nodes N`, `--kinds KIND,…` (test/simulator/world/faults.ts);
 * `--qdevice` for two nodes with a quorum device, `--disks` for a cluster with SBD,
 * `--power-check` for power devices that are asked about silent members,
 * `--all-modes` for each of these in turn, by the seed,
 * `--init` or `--devices` for only the clusters that `muster init` builds, or only those with fence devices,
 * `--independent` for only clusters with `independent-recovery`,
 * `--uneven-scheduler` for scheduler runs of varying length;
 * a seed with other faults: `--seed N --script FILE`;
 * or one told in a folder: `npm run sim -- --scenario NAME | all [--rewrite]`. See test/simulator/README.md.
 * The exit code is 0 when all went well, 3 when a check failed; any other is this program's own failure.
 * With `--hours`, `--fresh` or `--rate`, a few runs may fail a lesser check. `--fresh` and `--rate` record a failure of the first class.
 */

import { readFileSync } from "node:fs";
import { parseArgs } from "node:util";
import {
  COMMAND_NAMES,
  parseScript,
  printScript,
  type RunOptions,
  type SimulationResult,
  shrink,
  simulate,
} from "../world/mod.ts";
import { recordFailure } from "../world/open-failures.ts";
import { Tally } from "../world/outcome.ts";
import { playScenario, rewriteScenario, scenarioNames } from "./scenarios.ts";

/** Exit code for a cluster, or a scenario, that went wrong. */
const FOUND = 3;

const { values } = parseArgs({
  options: {
    seed: { type: "string" },
    seeds: { type: "string" },
    from: { type: "string" },
    hours: { type: "string" },
    fresh: { type: "string" },
    storm: { type: "string" },
    disks: { type: "boolean" },
    faults: { type: "string" },
    nodes: { type: "string" },
    kinds: { type: "string" },
    script: { type: "string" },
    scenario: { type: "string" },
    qdevice: { type: "boolean", default: false },
    "power-check": { type: "boolean", default: false },
    "uneven-scheduler": { type: "boolean", default: false },
    devices: { type: "boolean", default: false },
    init: { type: "boolean", default: false },
    independent: { type: "boolean", default: false },
    "all-modes": { type: "boolean", default: false },
    rate: { type: "boolean", default: false },
    rewrite: { type: "boolean", default: false },
    log: { type: "boolean", default: false },
    first: { type: "boolean", default: false },
    "no-shrink": { type: "boolean", default: false },
  },
});

function scenarios(which: string): never {
  const names = which === "all" ? scenarioNames() : [which];
  let bad = 0;
  for (const name of names) {
    const { found, expected } = playScenario(name);
    if (values.rewrite) rewriteScenario(name, found);
    const good = !found.includes("WRONG") && found === expected();
    if (!good) bad += 1;
    if (names.length === 1) console.log(found);
    console.log(`${name}: ${good ? "as expected" : "NOT as expected"}`);
  }
  process.exit(bad === 0 ? 0 : FOUND);
}

const MODES = ["plain", "qdevice", "disks", "power-check"] as const;

function hasMode(mode: Exclude<(typeof MODES)[number], "plain">, seed: number): boolean {
  const isDrawn =
    values["all-modes"] && !isOfInit(seed) && MODES[Math.floor(seed / 4) % MODES.length] === mode;
  return values[mode] === true || isDrawn;
}

/** Half of the seeds, unless an option asks for another cluster. They go in pairs, as odd and even seeds end differently. */
function isOfInit(seed: number): boolean {
  const others = ["qdevice", "disks", "power-check", "devices", "storm"] as const;
  return values.init || (seed % 4 < 2 && !others.some((option) => values[option]));
}

/** Most clusters of `muster init`, and half of the others. Storms keep their seeds, unless they are asked. */
function isIndependent(seed: number): boolean {
  if (values.independent || values.storm !== undefined) return values.independent;
  return isOfInit(seed) ? seed % 16 < 12 : seed % 8 >= 4;
}

function optionsOf(seed: number): RunOptions {
  const { storm, script, faults, nodes, kinds } = values;
  return {
    seed,
    init: isOfInit(seed),
    independent: isIndependent(seed),
    qdevice: hasMode("qdevice", seed),
    powerCheck: hasMode("power-check", seed),
    unevenScheduler: values["uneven-scheduler"],
    ...(faults === undefined ? {} : { faults: Number(faults) }),
    ...(nodes === undefined ? {} : { nodes: Number(nodes) }),
    ...(kinds === undefined ? {} : { kinds: kinds.split(",") }),
    ...(hasMode("disks", seed) ? { disks: true } : {}),
    ...(storm === "whole" || storm === "model" ? { storm } : {}),
    ...(script === undefined
      ? {}
      : { script: parseScript(readFileSync(script, "utf8"), COMMAND_NAMES) }),
  };
}

/** This program's command line, for that seed alone. */
function commandOf(seed: number): string {
  const words = process.argv
    .slice(2)
    .join(" ")
    .replace(/--(fresh|from|seeds?|hours)[ =]\S+ ?|--rate ?/g, "");
  return `npm run sim -- --seed ${seed} ${words}`.trim();
}

function commit(): string {
  const run = Bun.spawnSync(["git", "describe", "--always", "--dirty", "--abbrev=40"]);
  return run.exitCode === 0 ? run.stdout.toString().trim() : "unknown (no git)";
}

/** Real milliseconds for the search of the shortest script; what it has by then is told. */
const SHRINK_MS = 180_000;

/** Everything that somebody needs who wants to see it happen: commit, seed, faults, log. */
function tellFailure(options: RunOptions, result: SimulationResult): void {
  const endMs = performance.now() + SHRINK_MS;
  const fails = (script: RunOptions["script"] & {}): boolean =>
    performance.now() < endMs &&
    simulate({ ...options, script, stopAtFirst: true }).violations.length > 0;
  const script = values["no-shrink"] ? result.script : shrink(result.script, fails);
  const again = simulate({ ...options, script, stopAtFirst: true });
  console.log(`commit ${commit()}, seed ${options.seed}, ${result.nodes} nodes`);
  console.log(
    `the shortest script that fails (${script.steps.length} of ${result.script.steps.length}`,
  );
  console.log(`steps; play it with --seed ${options.seed} --script FILE):\n`);
  console.log(printScript({ ...script, endMs: Math.ceil(again.simulatedMs) }));
  console.log(again.log.join("\n"));
}

/** How often a long run says how far it is. */
const TELL_EVERY_S = 60;

if (values.scenario !== undefined) scenarios(values.scenario);

// Fresh seeds are of the hour: they differ from run to run, and are printed.
const fresh = values.fresh === undefined ? null : Number(values.fresh);
const first = Number(
  values.seed ?? values.from ?? (fresh === null ? 1 : Math.floor(Date.now() / 1000)),
);
const open = values.hours !== undefined || fresh !== null;
const limit = open ? Number.POSITIVE_INFINITY : Number(values.seeds ?? 1);
const hourLimit = Number(values.hours ?? Number.POSITIVE_INFINITY);
const begun = performance.now();
const secondsPassed = (): number => (performance.now() - begun) / 1000;
const tally = new Tally();
let events = 0;
let faults = 0;
let worstMs = 0;
const failed: number[] = [];
let toldAtS = 0;
/** The simulated hours of clusters with three nodes or more. */
let largerHours = 0;

function summary(): string {
  const seconds = secondsPassed();
  const { runs, hours } = tally;
  const which = failed.length > 0 ? ` (${failed.join(" ")})` : "";
  return (
    `${runs} seeds from ${first}: ${tally.failures}${which}; ` +
    `${hours.toFixed(2)} simulated hours (${largerHours.toFixed(2)} with three nodes or more), ${((hours * 60) / seconds).toFixed(1)} per real minute; ` +
    `${faults} faults; ${events} events, ${Math.round(events / seconds)} per second; ` +
    `longest way to rest ${(worstMs / 1000).toFixed(0)} s`
  );
}

while (tally.runs < limit && tally.hours < hourLimit) {
  if (fresh !== null && secondsPassed() >= fresh) break;
  const options = optionsOf(first + tally.runs);
  const result = simulate({ ...options, stopAtFirst: values.first });
  tally.add(result);
  if (result.nodes > 2) largerHours += result.simulatedMs / 3_600_000;
  events += result.events;
  faults += result.faults;
  worstMs = Math.max(worstMs, result.settledMs);
  for (const limit of result.knownLimits)
    console.log(`known limit in seed ${options.seed}: ${limit}`);
  if (result.violations.length > 0) {
    failed.push(options.seed);
    console.log(`seed ${options.seed} (${result.nodes} nodes): ${result.violations.join("\n  ")}`);
    if (result.grave.length > 0 && (fresh !== null || values.rate))
      recordFailure(commandOf(options.seed));
    if (values.first) break;
    // Of many seeds only the first failure tells its whole story.
    if (failed.length === 1) tellFailure(options, result);
  } else if (values.log) console.log(result.log.join("\n"));
  // A run that is cut off has still told what it saw.
  if (secondsPassed() - toldAtS < TELL_EVERY_S) continue;
  toldAtS = secondsPassed();
  console.log(`so far ${summary()}`);
}
tally.printExcuses();
console.log(summary());
process.exit((open || values.rate ? tally.isPermitted : failed.length === 0) ? 0 : FOUND);
