/**
 * Compares what `muster status` and the alert report with what really happened. It reads the English
 * sentences, as an administrator would, whenever the cluster has come to rest.
 */
import type { NodeEffect } from "../../../../internal/engine/node/mod.ts";
import { unpackStatus } from "../../../../internal/engine/scheduler/mod.ts";
import { factsOf, judge } from "../../../../internal/reports/status/mod.ts";
import {
  type Absence,
  type Incident,
  incidentsOf,
} from "../../../../internal/reports/timeline/mod.ts";
import { whole } from "../checkers.ts";
import type { SimulatedCluster } from "../cluster.ts";
import type { Machine } from "../machine.ts";
import { type RunOptions, simulate } from "../run.ts";
import { Files } from "./files.ts";
import { type RealOutage, Truth } from "./truth.ts";

const LOOK_MS = 1_000;
/** The alert sums up a flapping fault when that has not come back for ten minutes. */
const ALERT_MS = 900_000;
const REST_MS = 140_000;
/** The simulated ring writes no log, so a node's loss is dated when it was declared. */
const DETECTION_MS = 10_000;
const SLACK_MS = 2_000;
const ALERT =
  '<configuration><alerts><alert id="notify" path="muster:incidents"/></alerts></configuration>';
const NODE_DOWN =
  "(stopped answering|was fenced|was cut off|was already down|went down|booted|is off)";

export const MISTAKES = [
  "missed",
  "false incident",
  "wrong cause",
  "wrong length",
  "no alert",
  "falsely well",
] as const;

export interface Score {
  hours: number;
  outages: number;
  incidents: number;
  mistakes: { kind: (typeof MISTAKES)[number]; text: string }[];
}

/** One random run, with the built-in alert configured. */
export function measureReports(options: RunOptions): Score & { log: string[] } {
  let yardstick: Yardstick | undefined;
  const { log } = simulate({
    ...options,
    sabotage(cluster) {
      // The checks of safety take much of the time, and have runs of their own.
      cluster.queue.afterEach = null;
      yardstick = new Yardstick(cluster);
      options.sabotage?.(cluster);
    },
  });
  return { ...yardstick!.finish(), log };
}

interface View {
  machine: Machine;
  /** In true time. */
  incidents: Incident[];
}

class Yardstick {
  readonly #score: Score = { hours: 0, outages: 0, incidents: 0, mistakes: [] };
  readonly #cluster: SimulatedCluster;
  readonly #truth: Truth;
  readonly #files = new Map<Machine, Files>();
  readonly #messages: { atMs: number; text: string }[] = [];
  /** The times at which each machine was not a working member of a partition with quorum. */
  readonly #out = new Map<Machine, number[]>();
  /** The times at which the alert was not configured, as after an erase. */
  readonly #unconfigured: number[] = [];
  readonly #judged = new Set<RealOutage>();
  readonly #due: { atMs: number; name: string; what: string }[] = [];
  #judgedMs = 0;

  constructor(cluster: SimulatedCluster) {
    this.#cluster = cluster;
    this.#truth = new Truth(cluster);
    for (const machine of cluster.machines) {
      const files = new Files(machine);
      this.#files.set(machine, files);
      this.#out.set(machine, []);
      machine.onEffect = (effect) =>
        effect.type === "run-alert" ? this.#runAlert(machine, effect) : files.take(effect);
    }
    this.#look();
  }

  finish(): Score {
    this.#cluster.run(REST_MS);
    this.#judge();
    for (let ms = 0; ms < ALERT_MS && this.#unsent().length > 0; ms += REST_MS)
      this.#cluster.run(REST_MS);
    for (const { atMs, what } of this.#unsent()) this.#mistake("no alert", atMs, what);
    return { ...this.#score, hours: this.#cluster.elapsedMs / 3_600_000 };
  }

  #runAlert(machine: Machine, { run, env }: Extract<NodeEffect, { type: "run-alert" }>): void {
    const { queue } = this.#cluster;
    const [sinceMs, untilMs] = [
      Number(env["MUSTER_ALERT_SINCE"]),
      Number(env["MUSTER_ALERT_UNTIL"]),
    ];
    const incidents =
      sinceMs < untilMs ? incidentsOf(this.#files.get(machine)!.facts(), sinceMs, untilMs) : [];
    const text =
      incidents.flatMap(({ cause, events }) => [cause, ...events]).join() ||
      env["MUSTER_ALERT_FAULTS"];
    if (text) this.#messages.push({ atMs: queue.nowMs, text });
    const outcome = { outcome: "exited", code: 0, stdout: "", stderr: "", runMs: 0 } as const;
    const { engine } = machine;
    queue.after(100, () => engine?.step({ type: "run-done", run, outcome }));
  }

  #look(): void {
    const { queue, machines } = this.#cluster;
    queue.after(LOOK_MS, () => this.#look(), true);
    this.#truth.look();
    const working = machines.filter(
      ({ engine }) => engine?.quorum?.quorate && !engine.paused && engine.node.synced,
    );
    for (const machine of machines)
      if (!working.includes(machine)) this.#out.get(machine)!.push(queue.nowMs);
    const dc = working.find(({ node, name }) => node!.dcName === name);
    if (dc === undefined) return;
    if (!dc.node!.cib.first("configuration")?.first("alerts")) {
      this.#unconfigured.push(queue.nowMs);
      dc.request(
        "cib",
        { operation: "modify", scope: "configuration", input: ALERT, allowCreate: true },
        () => {},
      );
    }
    this.#judgeVerdict(dc);
    const { changedMs } = this.#truth;
    if (changedMs > this.#judgedMs && queue.nowMs > changedMs + REST_MS && whole(this.#cluster))
      this.#judge();
  }

  /** Asks once for each outage, when the cluster has had the time to notice it. */
  #judgeVerdict({ node, name, clockMs }: Machine): void {
    for (const { resource, fromMs, toMs } of this.#truth.outages) {
      if (toMs !== null || fromMs === null) continue;
      const lateMs = this.#cluster.queue.nowMs - fromMs - 2 * DETECTION_MS;
      if (lateMs < 0 || lateMs >= LOOK_MS) continue;
      const { findings, resources } = judge(
        factsOf(unpackStatus(node!.cib.clone(), { nowMs: clockMs, localOffset: 0 }), name),
      );
      // The nightly job is a finding all day, and would hide every mistake.
      const isWell = findings.every(({ subject }) => subject === "nightly");
      if (isWell && resources.some(({ id, disabled }) => id === resource && !disabled))
        this.#mistake("falsely well", fromMs, resource);
    }
  }

  #judge(): void {
    const views = this.#cluster.machines.map((machine) => this.#viewOf(machine));
    for (const outage of this.#truth.outages) {
      if (outage.cause === "placement" || outage.fromMs === null || this.#judged.has(outage))
        continue;
      this.#judged.add(outage);
      this.#judgeOutage(outage, views);
    }
    for (const { machine, incidents } of views)
      for (const incident of incidents)
        if (incident.atMs > this.#judgedMs) this.#judgeIncident(incident, machine);
    this.#judgedMs = this.#cluster.queue.nowMs;
  }

  #viewOf(machine: Machine): View {
    const aheadMs = machine.clockOffsetMs;
    const incidents = incidentsOf(
      this.#files.get(machine)!.facts(),
      this.#judgedMs + aheadMs - REST_MS,
    ).map((incident) => ({
      ...incident,
      atMs: incident.atMs - aheadMs,
      absences: incident.absences.map((each) => ({
        ...each,
        fromMs: each.fromMs - aheadMs,
        toMs: each.toMs && each.toMs - aheadMs,
      })),
    }));
    return { machine, incidents };
  }

  #witnessed(machine: Machine, fromMs: number, toMs: number): boolean {
    return !this.#out
      .get(machine)!
      .some((ms) => ms >= fromMs - DETECTION_MS && ms <= toMs + SLACK_MS);
  }

  /** A node that was there all the time must report it. If there is no such node, any node may. */
  #judgeOutage(outage: RealOutage, views: View[]): void {
    const { resource, node, cause } = outage;
    const { nowMs } = this.#cluster.queue;
    const [fromMs, toMs] = [outage.fromMs!, outage.toMs ?? nowMs];
    const witness = views.find(
      ({ machine }) => machine.name !== node && this.#witnessed(machine, fromMs, toMs),
    );
    const covers = (each: Absence): boolean =>
      (each.service === resource || (each.service === "g" && resource.startsWith("g"))) &&
      each.fromMs <= toMs + SLACK_MS &&
      (each.toMs ?? Infinity) >= fromMs;
    const reports = (witness ? [witness] : views)
      .flatMap(({ incidents }) => incidents)
      .filter(({ absences }) => absences.some(covers));
    const what = `${resource} on ${node} (${cause}, ${Math.round(toMs - fromMs)} ms), seen from ${witness?.machine.name ?? "any node"}`;
    this.#score.outages += 1;
    if (reports.length === 0) return this.#mistake("missed", fromMs, what);
    if (!reports.some((incident) => namesCause(incident, outage)))
      this.#mistake("wrong cause", fromMs, `${what}: ${reports[0]!.cause}`);
    // A group, or a service that went down several times, is reported with one span that has to include this one.
    const fits = (each: Absence): boolean => {
      const [lateMs, shortMs] = [each.fromMs - fromMs, toMs - (each.toMs ?? nowMs)];
      const isSum = each.times > 1 || each.service !== resource;
      return (
        lateMs <= DETECTION_MS &&
        shortMs <= SLACK_MS &&
        (isSum || (lateMs >= -DETECTION_MS && shortMs >= -SLACK_MS))
      );
    };
    if (witness && !reports.some(({ absences }) => absences.filter(covers).some(fits)))
      this.#mistake("wrong length", fromMs, what);
  }

  #judgeIncident({ atMs, cause }: Incident, machine: Machine): void {
    const what = `${machine.name} says: ${cause}`;
    this.#score.incidents += 1;
    if (!this.#truth.wasTroubled(atMs, DETECTION_MS))
      return this.#mistake("false incident", atMs, what);
    if (this.#unconfigured.some((ms) => ms > atMs - SLACK_MS && ms < atMs + REST_MS)) return;
    // The two sides of a split describe it differently, so only a witness's words are looked for.
    const name = this.#witnessed(machine, atMs, atMs + REST_MS) ? /node\d/.exec(cause)?.[0] : "";
    this.#due.push({ atMs, name: name ?? "", what });
  }

  #unsent() {
    return this.#due.filter(
      ({ atMs, name }) =>
        !this.#messages.some(
          (each) =>
            each.atMs >= atMs - (name ? 0 : REST_MS) &&
            each.atMs <= atMs + ALERT_MS &&
            each.text.includes(name),
        ),
    );
  }

  #mistake(kind: Score["mistakes"][number]["kind"], atMs: number, text: string): void {
    this.#score.mistakes.push({
      kind,
      text: `${((atMs - this.#cluster.zone.startMs) / 1000).toFixed(1)} ${text}`,
    });
  }
}

/** The first line must name the cause, or a fault of the same node or service that led to it. */
function namesCause(
  { cause: first, events }: Incident,
  { cause, node, resource }: RealOutage,
): boolean {
  const lost = `${node} ${NODE_DOWN}`;
  const expected = {
    power: `${lost}|all nodes were down`,
    quorum: `${lost}|lost quorum`,
    failure: `of ${resource} on ${node}.* failed`,
    placement: "",
  }[cause];
  if (new RegExp(expected).test(first)) return true;
  const related =
    cause === "failure" ? `of ${resource} on ` : `${NODE_DOWN}|lost quorum|on ${node}.* failed`;
  return new RegExp(related).test(first) && events.some((text) => new RegExp(expected).test(text));
}
