/** Judges `muster check`: each single failure that it predicts for a random cluster is injected into that cluster. */
import {
  checkFailures,
  clusterOf,
  type SingleFailure,
  withSurvey,
} from "../../../../internal/reports/check/mod.ts";
import { Administrator } from "../administrator.ts";
import { whole } from "../checkers.ts";
import type { SimulatedCluster } from "../cluster.ts";
import { COMMANDS } from "../commands.ts";
import { SeededRandom } from "../random.ts";
import { configOf } from "../ring/conf.ts";
import { SBD_TIMEOUTS } from "../sbd.ts";
import type { TotemRing } from "../totem-ring.ts";
import { cutOff } from "../troubles.ts";
import { buildCluster, drawEquipment, type Equipment } from "./equipment.ts";

/** A service that is not back by then counts as lost. */
const LONGEST_MS = 200_000;
/** A service that has not been disturbed for so long after the last event counts as unaffected. */
const WATCHED_MS = 70_000;
const STEP_MS = 200;

export interface Comparison {
  equipment: Equipment;
  failure: string;
  predicted: Outcome;
  real: Outcome;
}

type Outcome = Pick<SingleFailure, "interrupted" | "lost" | "outageMs">;

export function hasRightOutcome({ predicted, real }: Comparison): boolean {
  return (["interrupted", "lost"] as const).every(
    (key) => String(predicted[key]) === String(real[key]),
  );
}

export function hasRightTime({ predicted, real }: Comparison): boolean {
  return Math.abs(predicted.outageMs - real.outageMs) <= Math.max(2_000, real.outageMs / 5);
}

/** Of the boards, which are all alike, only the first one fails. */
export function* compareForecasts(seed: number): Generator<Comparison> {
  const equipment = draw(new SeededRandom(seed * 7919 + 5));
  for (const { kind, subject, interrupted, lost, outageMs } of predict(
    started(equipment, seed),
    equipment,
  )) {
    if (kind === "fence-device" && !["board-node1", "sbd"].includes(subject)) continue;
    const cluster = started(equipment, seed);
    const real = observe(cluster, equipment, kind, subject);
    yield {
      equipment,
      failure: `${kind} ${subject}`,
      predicted: { interrupted, lost, outageMs },
      real,
    };
  }
}

/** A board's monitor is one exchange. The forecast cannot know how many a fencing needs. */
function draw(random: SeededRandom): Equipment {
  const base = { ...drawEquipment(random), spread: true };
  const monitorMs = random.pick([100, 300, 1_000]);
  const sbd = random.pick([undefined, undefined, undefined, "disks", "watchdog"] as const);
  if (sbd === undefined) return { ...base, monitorMs, boardMs: random.between(2, 5) * monitorMs };
  return { ...base, kdump: false, outlets: 0, sbd, watchdogMs: random.pick([5_000, 15_000]) };
}

function started(equipment: Equipment, seed: number): SimulatedCluster {
  const cluster = buildCluster(equipment, seed);
  cluster.powerOn();
  cluster.run(5_000);
  if (!cluster.runUntil(() => whole(cluster), LONGEST_MS, 500))
    throw new Error(`seed ${seed} does not start`);
  cluster.run(5_000);
  return cluster;
}

function predict(cluster: SimulatedCluster, { sbd }: Equipment): SingleFailure[] {
  const conf = configOf((cluster.ring as TotemRing).files.textOf(1), 1).settings;
  const cib = cluster.machines[0]!.node!.cib.clone();
  const timeouts = {
    msgwait: sbd === "disks" ? SBD_TIMEOUTS.msgwait : null,
    watchdog: (cluster.watchdogMs ?? 0) / 1000,
  };
  const report = {
    node: "node1",
    agents: {},
    devices: [],
    invalid: [],
    brokenConfigs: [],
    sbd: { disks: [], ...timeouts },
  };
  const checked = clusterOf({ cib, conf, options: { nowMs: cluster.queue.nowMs } });
  return checkFailures(withSurvey(checked, { reports: [report as never], silent: [] })).failures;
}

/** A service is interrupted if it comes to run on another node, and lost if only a dead or hanging node has it. */
function observe(
  cluster: SimulatedCluster,
  { nodes }: Equipment,
  kind: string,
  subject: string,
): Outcome {
  const lines = {
    node: [`pause ${subject}`],
    link: [cutOff(subject, nodes)],
    arbitrator: nodes.map((node) => `cut-arbitrator ${node}`),
  }[kind];
  const stage = { cluster, admin: new Administrator(cluster, cluster.random) };
  for (const [name, ...words] of (lines ?? []).map((line) => line.split(" ")))
    COMMANDS[name!]!(stage, words);
  if (kind === "fence-device") cluster.devices.dead.add(subject);
  const places = (home: string): string[] =>
    cluster.world.where(`on-${home}`).filter((node) => kind !== "node" || node !== subject);
  const backMs = new Map<string, number>();
  const limitMs = kind === "node" || kind === "link" ? LONGEST_MS : WATCHED_MS;
  for (
    let ms = 0;
    ms < limitMs && ms < Math.min(...backMs.values()) + WATCHED_MS / 4;
    ms += STEP_MS
  ) {
    for (const home of nodes)
      if (!backMs.has(home) && places(home).some((node) => node !== home)) backMs.set(home, ms);
    cluster.run(STEP_MS);
  }
  const services = (fits: (home: string) => boolean): string[] =>
    nodes.filter(fits).map((home) => `on-${home}`);
  return {
    interrupted: services((home) => backMs.has(home)),
    lost: services((home) => places(home).length === 0),
    outageMs: Math.max(0, ...backMs.values()),
  };
}
