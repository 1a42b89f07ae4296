import { Administrator, propertiesXml } from "./administrator.ts";
import { drawWriters } from "./agents/attribute-writers.ts";
import { Checkers, lostAtRest, unfinishedAtRest, unnoticed, whole } from "./checkers.ts";
import { SimulatedCluster } from "./cluster.ts";
import {
  APP,
  BLOCKING,
  CLONES,
  type Configuration,
  FRONT,
  NIGHTLY,
  RESOURCES,
  randomConfiguration,
  SLOW,
} from "./configuration.ts";
import { drawFaults, drawPace, PACES } from "./faults.ts";
import { nightlyJob } from "./hour-rule.ts";
import { type Outcome, outcomeOf } from "./outcome.ts";
import { Play } from "./play.ts";
import { SeededRandom } from "./random.ts";
import type { Script } from "./script.ts";
import { SETTLE_LIMIT_MS, Unrest } from "./unrest.ts";
import { drawInitHead, drawInitNodes } from "./watchdogs/init.ts";
import { ZONES } from "./zones.ts";

/** At rest means: nothing to do for this long, in which the slowest monitor has run. */
const REST_MS = 18_000;
const STEP_MS = 1_000;
/** How often a long quiet stretch is looked at. */
const LOOK_MS = 10_000;
/** Time to start and to be configured, before the first fault. */
const FIRST_FAULT_MS = 10_000;
const DEVICE_LAG_MS = 400;
const CLOCKS_APART_MS = 2_000;
const WATCHDOG_MS = 15_000;
/** A failover by watchdog takes up to a minute, and the whole ring is too dear for long pauses. */
const INIT_PACE = { low: 20_000, high: 240_000, packets: true, share: 0 };
/** From quicker than a message's way round the ring to slower than most operations. */
const SCHEDULER_TIMES_MS = [0, 0, 1, 5, 20, 300];

export interface RunOptions {
  seed: number;
  /** How many faults; absent: 10 to 40, from the seed. */
  faults?: number;
  /** How many nodes; absent: 2 to 9, from the seed. */
  nodes?: number;
  /** Faults of these kinds only; absent: of every kind. */
  kinds?: readonly string[];
  /** Faults come quickly, on the whole ring or on the model of it; absent: as the seed has it. */
  storm?: "whole" | "model";
  /** The cluster that `muster init` builds, with 2 to 12 nodes, always on the whole ring. */
  init?: boolean;
  /** It has the property `independent-recovery`, more constraints, and more slow operations. */
  independent?: boolean;
  /** Two nodes with a quorum device, whose algorithm the seed picks, always on the whole ring. */
  qdevice?: boolean;
  /** The cluster fences through one to three SBD disks; it then has 2 to 4 nodes. */
  disks?: boolean;
  /** Power devices are asked about silent members, and may be slow, stale or miswired. */
  powerCheck?: boolean;
  /** Each run of a scheduler takes a time of its own; with `qdevice` it always does. */
  unevenScheduler?: boolean;
  /** These faults instead of the seed's own. */
  script?: Script;
  /** Something that must go wrong: shows that the checkers see it. */
  sabotage?: (cluster: SimulatedCluster) => void;
  /** Ends with the first violation. */
  stopAtFirst?: boolean;
}

export interface RunResult extends Outcome {
  seed: number;
  nodes: number;
  faults: number;
  /** Time from the last fault to rest, in simulated milliseconds. */
  settledMs: number;
}

export interface SimulationResult extends RunResult {
  /** The faults, as a script that gives this very run again. */
  script: Script;
}

/** One whole run from one seed: a cluster, its faults, calm, and every check. */
export function simulate(options: RunOptions): SimulationResult {
  const run = new Run(options);
  return run.result(run.play());
}

/** What a cluster's machines are like. Two nodes have no watchdogs: a cut would reset both. */
function drawSite(
  random: SeededRandom,
  nodes: number,
): Pick<Script, "twoNode" | "watchdogMs" | "zone"> {
  const watched = random.between(0, 3) === 0 && nodes > 2;
  const zone = random.pick(Object.keys(ZONES));
  return { twoNode: nodes === 2, watchdogMs: watched ? WATCHDOG_MS : null, zone };
}

function drawDevice(random: SeededRandom): Pick<Script, "twoNode" | "qdevice"> {
  return { twoNode: false, qdevice: random.pick(["ffsplit", "ffsplit", "lms", "2nodelms"]) };
}

/** With random numbers of its own, so that a seed keeps its cluster and its faults. */
function varyScheduler({ machines }: SimulatedCluster, seed: number): void {
  const random = new SeededRandom(seed * 7919 + 2);
  for (const machine of machines) machine.schedulerMs = () => random.pick(SCHEDULER_TIMES_MS);
}

class Run {
  readonly #options: RunOptions;
  readonly #cluster: SimulatedCluster;
  readonly #admin: Administrator;
  readonly #checkers: Checkers;
  readonly #unrest: Unrest;
  readonly #configuration: Configuration;
  readonly #script: Script;

  constructor(options: RunOptions) {
    this.#options = options;
    const { seed } = options;
    const random = new SeededRandom(seed * 7919 + 1);
    const qdevice = options.qdevice === true;
    const init = options.script === undefined ? options.init === true : "init" in options.script;
    const drawNodes = (): number =>
      init ? drawInitNodes(random) : random.between(2, options.disks === true ? 4 : 9);
    const nodes = qdevice ? 2 : (options.nodes ?? drawNodes());
    const rebootMs = random.between(2, 20) * 1e3;
    // Drawn in any case: a script of such a run is played again on the same configuration.
    const many = random.between(10, 40);
    const count = options.faults ?? (init ? Math.floor(many / 3) : many);
    const drawn = drawPace(random);
    const { storm } = options;
    const pace = storm !== undefined ? PACES[0]! : init ? INIT_PACE : drawn;
    const packets =
      options.script?.packets ??
      (qdevice || init || (storm === undefined ? pace.packets : storm === "whole"));
    const sbd = options.disks === true && { disks: random.pick([1, 1, 2, 3, 3]), watchdogMs: null };
    const independent = options.independent === true;
    const powerCheck = options.powerCheck === true;
    const head = {
      seed,
      rebootMs,
      packets,
      ...drawSite(random, nodes),
      ...(qdevice && drawDevice(random)),
      ...(init && drawInitHead(random, nodes)),
      ...sbd,
      ...(powerCheck && { powerCheck }),
    };
    this.#cluster = new SimulatedCluster({ ...head, ...options.script, seed, nodes });
    this.#cluster.devices.lagMs = DEVICE_LAG_MS;
    for (const machine of this.#cluster.machines) {
      machine.clockOffsetMs = random.between(-CLOCKS_APART_MS, CLOCKS_APART_MS);
    }
    if (qdevice || options.unevenScheduler === true) varyScheduler(this.#cluster, seed);
    const names = this.#cluster.machines.map((machine) => machine.name);
    this.#configuration = randomConfiguration(random, names, {
      ...head,
      ...options.script,
      independent,
    });
    this.#admin = new Administrator(this.#cluster, random);
    const faults = {
      count,
      fromMs: FIRST_FAULT_MS,
      packets,
      pace,
      qdevice,
      disks: sbd !== false,
      powerCheck,
      init,
      independent,
      only: options.kinds ?? null,
    };
    const steps = drawFaults(random, names, faults);
    const own = { ...head, endMs: 0, steps };
    this.#script = options.script ?? own;
    for (const clone of CLONES) this.#cluster.world.clones.add(clone);
    if (init) this.#cluster.world.earlyAddresses.add(FRONT);
    this.#cluster.noteDeeds();
    this.#checkers = new Checkers(this.#cluster);
    this.#unrest = new Unrest(this.#cluster, this.#checkers.lesser);
    // Storms keep the seeds with which they find their planted bugs.
    if (storm === undefined) drawWriters(this.#cluster, seed, this.#checkers.lesser);
    options.sabotage?.(this.#cluster);
  }

  /** Time from the last fault to rest; -1 when there is none. */
  play(): number {
    const cluster = this.#cluster;
    this.#configure();
    const play = new Play({ cluster, admin: this.#admin });
    for (const step of this.#script.steps) {
      this.#until(step.atMs, play);
      if (this.#over()) return -1;
      play.strike(step);
      this.#checkers.lookClosely();
    }
    this.#until(this.#calmAtMs(), play);
    cluster.note("-", "calm", "no more faults");
    play.mendAll();
    this.#calm();
    const settledMs = this.#settle();
    if (this.#over()) return -1;
    for (const bad of lostAtRest(cluster, this.#admin)) this.#checkers.fail(bad);
    if (settledMs < 0) {
      this.#checkers.lesser(`not at rest ${SETTLE_LIMIT_MS} ms after the last fault`);
      return settledMs;
    }
    for (const bad of [...unfinishedAtRest(cluster), ...nightlyJob(cluster)])
      this.#checkers.lesser(bad);
    return settledMs;
  }

  /** With odd seeds each fault takes its course; with even ones calm comes in the midst of the last. */
  #calmAtMs(): number {
    const longestMs = this.#options.seed % 2 === 0 ? STEP_MS : Number.POSITIVE_INFINITY;
    const ends = this.#script.steps.map(
      ({ atMs, forMs }) => atMs + Math.min(forMs ?? 0, longestMs),
    );
    return Math.max(0, ...ends);
  }

  result(settledMs: number): SimulationResult {
    const cluster = this.#cluster;
    return {
      seed: this.#options.seed,
      nodes: cluster.machines.length,
      script: { ...this.#script, endMs: cluster.elapsedMs },
      faults: this.#script.steps.length,
      ...outcomeOf(cluster, this.#checkers),
      settledMs,
    };
  }

  #over(): boolean {
    return this.#options.stopAtFirst === true && this.#checkers.all.length > 0;
  }

  #configure(): void {
    const { resources, constraints, defaults, options } = this.#configuration;
    this.#cluster.powerOn();
    this.#cluster.run(2_000);
    this.#admin.resourcesXml = resources;
    // The properties of `muster init` are the cluster's only fencing, so its backup has them.
    const properties = this.#cluster.isOfInit ? propertiesXml(options) : "";
    this.#admin.backup = `<configuration>${properties}${resources}${constraints}</configuration>`;
    this.#admin.modify("resources", resources);
    this.#admin.modify("constraints", constraints);
    if (defaults !== "")
      this.#admin.modify("configuration", `<configuration>${defaults}</configuration>`);
    for (const [name, value] of Object.entries(options)) this.#admin.setOption(name, value);
  }

  /** Runs to a moment; a long time without faults must be one of rest. */
  #until(atMs: number, play: Play): void {
    const cluster = this.#cluster;
    while (cluster.elapsedMs < atMs && !this.#over()) {
      cluster.run(Math.min(LOOK_MS, atMs - cluster.elapsedMs));
      const idleMs = play.unmended > 0 ? 0 : cluster.elapsedMs - play.lastMs;
      this.#unrest.check(idleMs);
      if (idleMs < SETTLE_LIMIT_MS || !whole(cluster)) continue;
      for (const bad of nightlyJob(cluster)) this.#checkers.lesser(bad);
    }
  }

  #calm(): void {
    const cluster = this.#cluster;
    cluster.ring.heal();
    cluster.world.clearScripts();
    cluster.fencing = "works";
    for (const machine of cluster.machines) {
      machine.powerOn();
      machine.startAgain();
    }
  }

  /** Runs until there is nothing to do; the time that it took, or -1. Then all failures are forgotten. */
  #settle(): number {
    const cluster = this.#cluster;
    const from = cluster.elapsedMs;
    let restedMs = 0;
    let settledMs = -1;
    while (cluster.elapsedMs - from < SETTLE_LIMIT_MS) {
      cluster.run(STEP_MS);
      if (this.#over()) return -1;
      // An engine that was told that its node was fenced waits for an administrator.
      for (const machine of cluster.machines) machine.startAgain();
      // The DC may be idle while an administrator's fencing still has time to run.
      restedMs = whole(cluster) && cluster.devices.underWay.size === 0 ? restedMs + STEP_MS : 0;
      if (restedMs < REST_MS) continue;
      if (settledMs >= 0) return settledMs;
      settledMs = cluster.elapsedMs - from - restedMs;
      this.#checkers.lookClosely();
      for (const bad of unnoticed(cluster)) this.#checkers.lesser(bad);
      restedMs = 0;
      this.#admin.repeatRegrets();
      for (const resource of [
        ...RESOURCES,
        BLOCKING,
        NIGHTLY,
        ...(cluster.isOfInit ? [APP, SLOW, FRONT, "address", "web"] : ["fence"]),
      ]) {
        for (const { name } of cluster.machines) this.#admin.cleanup(resource, name);
      }
    }
    return -1;
  }
}
