/** A cluster of `muster init` with two services, for tests that strike it step by step. */
import { watchAddress } from "../../world/address-watch.ts";
import { Administrator } from "../../world/administrator.ts";
import { whole } from "../../world/checkers.ts";
import { SimulatedCluster } from "../../world/cluster.ts";
import { COMMANDS } from "../../world/commands.ts";
import { meta, monitor, nvpair, primitive } from "../../world/configuration.ts";
import { SETTLE_LIMIT_MS } from "../../world/unrest.ts";
import {
  INIT_RESOURCE_DEFAULTS,
  INIT_WATCHDOG_MS,
  initProperties,
  initWatchdogMs,
  type Watchdogs,
} from "../../world/watchdogs/init.ts";
import { watchFencings } from "../../world/watchdogs/reset-watch.ts";

const SERVICES = ["app", "web"];

export interface SiteOptions {
  seed: number;
  nodes: number;
  watchdogs: Watchdogs;
  watchdogMs?: number;
  /** The option `--pause`. */
  pauseS?: number | undefined;
  properties?: Record<string, string>;
  /** The ids of the addresses that will be added, and do not wait for fencing. */
  earlyAddresses?: string[];
}

function cibOf({ watchdogs, properties, pauseS }: SiteOptions): string {
  const pairs = Object.entries({ ...initProperties(watchdogs, pauseS), ...properties });
  return `<cib validate-with="pacemaker-4.0" admin_epoch="0" epoch="1" num_updates="0"><configuration>
    <crm_config><cluster_property_set id="options">
    ${pairs.map(([name, value]) => nvpair("option", name, value)).join("")}</cluster_property_set></crm_config>
    <nodes/><constraints/><resources>${SERVICES.map((id) => primitive(id, monitor(id, "30s"))).join("")}</resources>
    <op_defaults>${meta("operations", { timeout: "60s" })}</op_defaults>
    <rsc_defaults>${meta("defaults", INIT_RESOURCE_DEFAULTS)}</rsc_defaults></configuration><status/></cib>`;
}

export class WatchdogSite {
  readonly cluster: SimulatedCluster;
  readonly admin: Administrator;
  /** Since the last repair. */
  resets: string[] = [];
  #undos: (() => void)[] = [];

  /** Its services run when this returns. */
  constructor(options: SiteOptions) {
    const { seed, nodes, watchdogs, pauseS, watchdogMs = initWatchdogMs(pauseS) } = options;
    const cluster = new SimulatedCluster({
      seed,
      nodes,
      rebootMs: 15_000,
      packets: true,
      init: watchdogs,
      pauseS,
      watchdogMs,
      qdevice: nodes === 2 ? "ffsplit" : undefined,
      cib: cibOf(options),
    });
    cluster.onReset.push(({ name }) => this.resets.push(name));
    watchFencings(cluster, (text) => cluster.wrong(text));
    for (const id of options.earlyAddresses ?? []) {
      cluster.world.earlyAddresses.add(id);
      watchAddress(cluster, id, (text) => cluster.wrong(text));
    }
    this.cluster = cluster;
    this.admin = new Administrator(cluster, cluster.random);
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

  /** Runs until the cluster is at rest with all its nodes and services. No engine is started by hand. */
  repair(): void {
    const { cluster } = this;
    cluster.note("-", "calm", "repair");
    for (const undo of this.#undos.splice(0)) undo();
    cluster.powerOn();
    const isWell = (): boolean =>
      whole(cluster) && SERVICES.every((id) => cluster.world.where(id).length === 1);
    // A reset may still be due when the cluster first looks well.
    for (const pauseMs of [1_000, 2.5 * INIT_WATCHDOG_MS]) {
      cluster.run(pauseMs);
      if (!cluster.runUntil(isWell, SETTLE_LIMIT_MS, 500))
        cluster.wrong("not at rest after the repair");
    }
    this.resets = [];
  }
}
