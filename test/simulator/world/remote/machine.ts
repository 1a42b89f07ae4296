import {
  Remoted,
  type RemotedEffect,
  type RemotedEvent,
  Timers,
} from "../../../../internal/engine/node/mod.ts";
import { type ClusterReport, readSettings, Watcher } from "../../../../internal/engine/sbd/mod.ts";
import { ok } from "../../../../internal/foundations/base/mod.ts";
import { answersFor } from "../address-watch.ts";
import { SimulatedChecks } from "../clients/checks.ts";
import type { SimulatedCluster } from "../cluster.ts";
import { asAgentRun } from "../service-manager.ts";
import { queueClock } from "../shared-disks.ts";
import type { AgentRun } from "../world.ts";
import type { Connection, Dialect } from "./connection.ts";

/** A remote node, a virtual machine or a container, with the daemon that ships. */
export class RemoteMachine {
  readonly name: string;
  dialect: Dialect;
  readonly connections = new Map<number, Connection>();
  powered = false;
  /** No packet passes; TCP delivers them afterwards. */
  cut = false;
  /** Something was done to it that is a reason to fence it. */
  hurt = false;
  /** Members whose certificate it refuses. In TLS 1.3 they learn that only after their handshake. */
  readonly distrusted = new Set<string>();
  hasHypervisor = false;
  /** Its daemon was asked to stop, and still runs. */
  isStopping = false;
  /** Told when its watchdog has reset it. */
  onReset: () => void = () => {};
  readonly #cluster: SimulatedCluster;
  readonly #timers: Timers;
  /** What ends each agent at work. */
  readonly #agents = new Map<string, () => void>();
  #daemon: Remoted | null = null;
  #checks: SimulatedChecks | null = null;
  #counter = 0;
  #watchdogMs: number | null = null;
  /** Stands for the watcher of this boot. */
  #watching: object | null = null;
  #report: ClusterReport | null = null;

  constructor(cluster: SimulatedCluster, name: string, dialect: Dialect) {
    this.#cluster = cluster;
    this.name = name;
    this.dialect = dialect;
    const after = (delayMs: number, due: () => void) => cluster.queue.after(delayMs, due);
    this.#timers = new Timers(after, (id) => this.step({ type: "timer", id }));
  }

  get listens(): boolean {
    return this.#daemon !== null && !this.cut;
  }

  /** An agent is at work. */
  get isBusy(): boolean {
    return this.#agents.size > 0;
  }

  /** Starts the daemon too, if none runs. */
  powerOn(): void {
    this.powered = true;
    if (this.#daemon !== null) return;
    if (this.#watchdogMs !== null && this.#watching === null) this.#watch(this.#watchdogMs);
    const timeoutMs = this.#watchdogMs;
    const { required = false, promised = false } = this.#report ?? {};
    const { machines, queue, random, world } = this.#cluster;
    const isAnswered = (resource: string): boolean =>
      machines.some((machine) => answersFor(this.#cluster, machine, resource));
    const checks: SimulatedChecks = new SimulatedChecks(
      {
        name: this.name,
        // The checks look up an address's resource in the CIB.
        get node() {
          return machines.find(({ node }) => node !== null)?.node ?? null;
        },
      },
      { queue, random, world, isAnswered },
      (id, report) => this.#checks === checks && this.step({ type: "health-sample", id, report }),
    );
    this.#checks = checks;
    this.#daemon = new Remoted({
      watcher: timeoutMs === null ? undefined : { timeoutMs, disks: 0, required, promised },
      nodeName: "",
      ocfRoot: "/usr/lib/ocf",
      runFolder: "/run",
      operationLimit: 4,
      env: {},
      startedAt: this.#now(),
      uuid: () => this.#cluster.random.uuid(),
      mayHaveGuests: () => this.hasHypervisor,
    });
    this.step({ type: "start" });
  }

  /** From now on it runs the SBD watcher, without disks. The daemon is started anew. */
  addWatcher(timeoutMs: number): void {
    this.dialect = "own";
    this.#watchdogMs = timeoutMs;
    this.killDaemon();
    this.powerOn();
  }

  /** As when its administrator disables sbd_remote. It counts from the next boot. */
  removeWatcher(): void {
    this.#watchdogMs = null;
  }

  #watch(timeoutMs: number): void {
    const life = {};
    this.#watching = life;
    const settings = readSettings({ SBD_WATCHDOG_TIMEOUT: `${timeoutMs}ms` }, this.name);
    if (!settings.ok) throw new Error(settings.error);
    const nothing = (): void => {};
    const watcher = new Watcher(
      settings.value,
      {
        feed: nothing,
        disarm: nothing,
        publish: nothing,
        ready: nothing,
        ended: nothing,
        clock: queueClock(this.#cluster.queue),
        log: { write: (level, message) => this.#cluster.note(this.name, level, message) },
        disk: () => ({ request: nothing }),
        clusterReport: () => (this.#watching === life ? this.#report : null),
        arm: ok,
        reset: () => {
          if (this.#watching !== life) return;
          this.powerOff();
          this.onReset();
        },
      },
      null,
    );
    watcher.start();
  }

  /** Its peers hear nothing of it. */
  powerOff(): void {
    this.powered = false;
    this.#watching = null;
    this.#report = null;
    this.connections.clear();
    this.killDaemon();
    this.#cluster.world.powerOff(this.name);
  }

  /** Its services run on. */
  killDaemon(): void {
    this.#daemon = null;
    this.isStopping = false;
    this.#checks?.close();
    this.#timers.clear();
    for (const cancel of this.#agents.values()) cancel();
    this.#agents.clear();
    for (const peer of this.connections.keys()) this.#hangUp(peer);
  }

  /** Gives the daemon's number for it. */
  accept(connection: Connection): number {
    this.connections.set(++this.#counter, connection);
    return this.#counter;
  }

  /** As an agent does with attrd_updater. */
  setAttribute(name: string, value: string | null): void {
    const [id, peer] = [++this.#counter, { user: "root", pid: 1 }];
    this.step({ type: "request", id, command: "attributeUpdate", body: { name, value }, peer });
  }

  step(event: RemotedEvent): void {
    if (event.type === "stop") this.isStopping = this.#daemon !== null;
    for (const effect of this.#daemon?.step(event, this.#now()) ?? []) this.#do(effect);
  }

  #now() {
    const nowMs = Math.round(this.#cluster.queue.nowMs);
    return { monotonicMs: nowMs, wallMs: nowMs };
  }

  #do(effect: RemotedEffect): void {
    switch (effect.type) {
      case "send":
        return this.connections.get(effect.peer)?.toEngine(effect.payload);
      case "close":
        return this.#hangUp(effect.peer);
      case "run":
        return this.#run(effect.run, effect);
      case "run-unit":
        return this.#run(effect.run, asAgentRun(effect));
      case "set-timer":
      case "clear-timer":
        return this.#timers.do(effect);
      case "log":
        if (effect.level !== "debug") this.#cluster.note(this.name, effect.level, effect.message);
        return;
      case "health-watch":
        return this.#checks?.set(effect.id, effect.watch);
      case "sbd-report":
        this.#report = { ...effect.report, atMs: this.#cluster.queue.nowMs - effect.ageMs };
        return;
      case "exit":
        return this.killDaemon();
    }
  }

  #hangUp(peer: number): void {
    this.connections.get(peer)?.daemonCloses();
    this.connections.delete(peer);
  }

  #run(run: string, effect: AgentRun): void {
    const { queue, world } = this.#cluster;
    const { timeoutMs } = effect;
    const takesMs = Math.min(world.begin(this.name, effect, queue.nowMs), timeoutMs);
    const cancel = queue.after(takesMs, () => {
      this.#agents.delete(run);
      this.step({ type: "run-done", run, outcome: world.finish(this.name, effect, queue.nowMs) });
    });
    this.#agents.set(run, cancel);
  }
}
