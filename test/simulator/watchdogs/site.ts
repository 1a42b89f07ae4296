/** The cluster that `muster init` builds: the whole ring with its default timers, and SBD without disks. */
import { defaultTimers } from "../../../internal/corosync-conf/mod.ts";
import { neededSyncMs } from "../../../internal/qdevice/mod.ts";
import { Administrator } from "../administrator.ts";
import { whole } from "../checkers.ts";
import { SimulatedCluster } from "../cluster.ts";
import { COMMANDS } from "../commands.ts";
import { meta, monitor, nvpair, primitive } from "../configuration.ts";
import type { Machine } from "../machine.ts";
import { SeededRandom } from "../random.ts";
import { SETTLE_LIMIT_MS } from "../unrest.ts";
import { ResetWatch } from "./reset-watch.ts";

export const SERVICES = ["app", "web"] as const;
export const WATCHDOG_MS = 10_000;

export interface SiteOptions {
  seed: number;
  nodes: number;
  /** `slow`: proven to need twice their timeout. */
  watchdogs: "proven" | "unproven" | "slow";
  /** A pair always has one. */
  arbitrator?: boolean;
  watchdogMs?: number;
  properties?: Record<string, string>;
}

function cibOf({ watchdogs, properties }: SiteOptions): string {
  const wait = watchdogs === "slow" ? "40" : "20";
  const pairs = Object.entries({
    "stonith-watchdog-timeout": wait,
    "watchdog-lease": "true",
    ...properties,
  });
  return `<cib validate-with="pacemaker-4.0" admin_epoch="0" epoch="1" num_updates="0"><configuration>
    <crm_config><cluster_property_set id="options">
    ${pairs.map(([name, value]) => nvpair("option", name, value)).join("")}</cluster_property_set></crm_config>
    <nodes/><constraints/><resources>${SERVICES.map((id) => primitive(id, monitor(id, "30s"))).join("")}</resources>
    <op_defaults>${meta("operations", { timeout: "60s" })}</op_defaults>
    <rsc_defaults>${meta("defaults", { "resource-stickiness": "100" })}</rsc_defaults></configuration><status/></cib>`;
}

export class WatchdogSite {
  readonly cluster: SimulatedCluster;
  readonly admin: Administrator;
  readonly random: SeededRandom;
  readonly watch: ResetWatch;
  readonly #halting = new Set<Machine>();
  #undos: (() => void)[] = [];

  /** Its services run when this returns. */
  constructor(options: SiteOptions) {
    const { seed, nodes, watchdogs, arbitrator, watchdogMs = WATCHDOG_MS } = options;
    this.random = new SeededRandom(seed * 7919 + 5);
    const cluster = new SimulatedCluster({
      seed,
      nodes,
      rebootMs: null,
      packets: true,
      watcher: true,
      watchdogMs,
      qdevice: nodes === 2 || arbitrator ? "ffsplit" : undefined,
      cib: cibOf(options),
    });
    const { plan } = cluster.ring.files;
    plan.totem = { ...plan.totem, token: defaultTimers(2).token, merge: 1_000 };
    plan.deviceSyncMs = neededSyncMs(defaultTimers(nodes).consensus);
    for (const machine of cluster.machines) {
      machine.watchdogFactor = watchdogs === "slow" ? 2 : 1;
      if (watchdogs !== "unproven") machine.watchdogProof = machine.watchdogFactor * watchdogMs;
    }
    const rebootMs = this.random.pick([3_000, 15_000, 60_000]);
    // A boot that the repair has anticipated must not fall into the next fault.
    cluster.onReset.push((machine) => {
      const { lives } = machine;
      cluster.queue.after(rebootMs, () => machine.lives === lives + 1 && machine.powerOn());
    });
    cluster.onLeft.push((machine) => this.#engineLeft(machine));
    this.cluster = cluster;
    this.admin = new Administrator(cluster, this.random);
    this.watch = new ResetWatch(cluster);
    this.repair();
  }

  get names(): string[] {
    return this.cluster.machines.map(({ name }) => name);
  }

  /** The node that runs `app`. */
  get holder(): string {
    return this.cluster.world.where("app")[0]!;
  }

  /** A command of the scripts' language. The repair undoes it, unless `forMs` has passed before. */
  strike(line: string, forMs?: number): void {
    const [command, ...words] = line.split(" ");
    this.cluster.note("-", "fault", `${line}${forMs === undefined ? "" : ` for ${forMs}`}`);
    const undo = COMMANDS[command!]!(this, words);
    if (forMs === undefined) this.#undos.push(undo);
    else this.cluster.queue.after(forMs, undo);
  }

  cutOff(node: string, forMs?: number): void {
    this.strike(`cut ${node} | ${this.names.filter((name) => name !== node).join(" ")}`, forMs);
    if (this.cluster.quorumDevices !== null) this.strike(`cut-arbitrator ${node}`, forMs);
  }

  /** As `poweroff` does it: the engine, then the ring, then the machine. */
  halt(name: string): void {
    const machine = this.cluster.machine(name);
    this.cluster.note("-", "fault", `poweroff ${name}`);
    this.#halting.add(machine);
    machine.engine?.step({ type: "stop", withRing: true });
  }

  #engineLeft(machine: Machine): void {
    if (!this.#halting.delete(machine)) return;
    this.cluster.queue.after(this.random.between(100, 2_000), () => {
      this.cluster.ring.sayGoodbye?.(machine.nodeId);
      machine.powerOff();
    });
  }

  /** Returns the time until the cluster is at rest with all its nodes and services. No engine is started by hand. */
  repair(): number {
    const { cluster } = this;
    const fromMs = cluster.elapsedMs;
    cluster.note("-", "calm", "repair");
    for (const undo of this.#undos.splice(0)) undo();
    this.#halting.clear();
    cluster.powerOn();
    const isWell = (): boolean =>
      whole(cluster) && SERVICES.every((id) => cluster.world.where(id).length === 1);
    // A reset may still be due when the cluster first looks well.
    for (const pauseMs of [1_000, 2.5 * WATCHDOG_MS]) {
      cluster.run(pauseMs);
      if (!cluster.runUntil(isWell, SETTLE_LIMIT_MS, 500))
        cluster.wrong("not at rest after the repair");
    }
    this.watch.forget();
    return cluster.elapsedMs - fromMs;
  }
}
