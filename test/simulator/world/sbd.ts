/** SBD in the simulated cluster: the watcher that ships on each machine, and fencing by poison pill. */

import type { LocalReply } from "../../../internal/engine/node/mod.ts";
import {
  type ClusterReport,
  deliver,
  disksToRead,
  readSettings,
  type Timeouts,
  Watcher,
  type WatcherPorts,
  type WatcherStatus,
} from "../../../internal/engine/sbd/mod.ts";
import { ok } from "../../../internal/foundations/base/mod.ts";
import type { Clock } from "../../../internal/foundations/ports/mod.ts";
import type { SimulatedCluster } from "./cluster.ts";
import type { FenceOrder } from "./devices.ts";
import type { Machine } from "./machine.ts";
import { queueClock, SharedDisk } from "./shared-disks.ts";

export const SBD_TIMEOUTS: Timeouts = { watchdog: 15, allocate: 1, loop: 1, msgwait: 30 };
const RESTART_MS = 100;
const REQUEST_LIMIT_MS = 8_000;
/** A path that is slower than this may cost a node its disk. */
const SLOW_MS = 1_000;
/** For so long after it is mended a fault may still be why a node is reset. */
const AFTERMATH_MS = 1000 * (SBD_TIMEOUTS.watchdog + SBD_TIMEOUTS.msgwait + 5);

/** The shared disks of a cluster. */
export class SbdSite {
  readonly disks: Map<string, SharedDisk>;
  readonly #cluster: SimulatedCluster;

  constructor(cluster: SimulatedCluster, count: number) {
    this.#cluster = cluster;
    const made = Array.from({ length: count }, (_, at) => `/dev/sbd${at + 1}`);
    this.disks = new Map(made.map((path) => [path, new SharedDisk(cluster.queue, SBD_TIMEOUTS)]));
  }

  /** By what happened to its paths, not by what its watcher says. */
  lacksDisks(machine: string): boolean {
    const { nowMs } = this.#cluster.queue;
    const sound = [...this.disks.values()].filter((disk) => {
      const { state, latencyMs, changedMs } = disk.pathOf(machine);
      return state === "works" && latencyMs < SLOW_MS && nowMs - changedMs > AFTERMATH_MS;
    });
    return sound.length < disksToRead(this.disks.size);
  }

  /** The fence agent: calls back with its exit code, null when it was timed out. */
  fence(order: FenceOrder, timeoutMs: number, done: (code: number | null) => void): void {
    const cluster = this.#cluster;
    const { action, target, by } = order;
    const [sender, receiver] = [
      cluster.machine(by),
      cluster.machines.find(({ name }) => name === target),
    ];
    if (receiver === undefined) return done(1);
    const [life, receiverLife] = [sender.lives, receiver.lives];
    const wasUp = receiver.powered;
    const clock = sender.sbd!.processClock(() => sender.lives === life);
    const ports = [...this.disks].map(([path, disk]) => {
      const port = disk.port(by, () => sender.lives === life);
      return [path, { disk: port, clock, requestLimitMs: REQUEST_LIMIT_MS }] as const;
    });
    cluster.devices.underWay.add(order);
    for (const tell of cluster.devices.onActing) tell(order, false);
    const end = (): void => {
      cancel();
      cancelTimeout();
      cluster.devices.underWay.delete(order);
    };
    const quorumLagMs = sender.sbd!.report?.quorumLagMs ?? 0;
    const mail = { node: target, message: "reset", sender: by, quorumLagMs } as const;
    const cancel = deliver(mail, new Map(ports), ({ delivered }) => {
      end();
      if (!delivered) return done(1);
      const survived = wasUp && receiver.lives === receiverLife;
      if (survived && cluster.world.activeOn(target).length > 0) {
        if (!cluster.machines.some((machine) => mayAwaitFencing(machine, target))) {
          // The other checkers go on treating the node as not fenced.
          cluster.note(by, "device", `wrote a poison pill for ${target} that no node waits for`);
          return done(0);
        }
        cluster.wrong(`${target} counts as fenced by ${by}'s poison pill, and runs services`);
      }
      for (const tell of cluster.onConfirmed) tell(target, action);
      cluster.fenced.push({ atMs: cluster.queue.nowMs, target, by, action });
      for (const tell of cluster.onFenced) tell(target, by, action);
      done(0);
    });
    const cancelTimeout = cluster.queue.after(timeoutMs, () => {
      end();
      if (sender.lives === life) sender.whenRunning(() => done(null));
    });
    sender.agents.add(end);
  }
}

/** An engine that does not answer at once may be waiting. */
function mayAwaitFencing({ engine }: Machine, target: string): boolean {
  let awaits = engine !== null;
  engine?.request("fenceHistory", { node: target }, (answer) => {
    if (!answer.ok) return;
    const { entries } = answer.value as LocalReply<"fenceHistory">;
    awaits = entries.some(({ state }) => state === "pending");
  });
  return awaits;
}

/** The watcher of one machine, and the two records in its /run. */
export class SimulatedWatcher {
  status: WatcherStatus | null = null;
  report: ClusterReport | null = null;
  readonly #cluster: SimulatedCluster;
  readonly #machine: Machine;
  /** Counts the processes: what an earlier one has left in the queue is void. */
  #process = 0;
  #state: "off" | "starting" | "ready" = "off";
  /** What the process has to do when it no longer stands still. */
  #held: (() => void)[] | null = null;
  #heldMs = Number.NEGATIVE_INFINITY;

  constructor(cluster: SimulatedCluster, machine: Machine) {
    this.#cluster = cluster;
    this.#machine = machine;
  }

  /** It stands still, or lately did: a reason for a reset. */
  get stoodStill(): boolean {
    const sinceMs = Math.max(this.#heldMs, this.#machine.resumedMs);
    return (
      this.#held !== null ||
      this.#machine.paused ||
      this.#cluster.queue.nowMs - sinceMs < AFTERMATH_MS
    );
  }

  /** Starts it unless it runs, as systemd does before the engine. True once the engine may start. */
  require(): boolean {
    if (this.#state !== "off") return this.#state === "ready";
    const devices = [...(this.#cluster.sbd?.disks.keys() ?? [])].join(";");
    const variables = {
      SBD_DEVICE: devices,
      SBD_WATCHDOG_TIMEOUT: `${this.#cluster.watchdogMs! / 1000}`,
    };
    const settings = readSettings(variables, this.#machine.name);
    if (!settings.ok) throw new Error(settings.error);
    this.#state = "starting";
    new Watcher(settings.value, this.#ports(++this.#process), this.status).start();
    return false;
  }

  powerOff(): void {
    this.#end();
    this.status = null;
    this.report = null;
  }

  /** It crashes, and systemd starts the next. */
  kill(): void {
    if (this.#state === "off") return;
    this.#end();
    const clock = this.processClock(() => true);
    clock.timer(RESTART_MS, () => this.require());
  }

  pause(): void {
    if (this.#state !== "off") this.#held ??= [];
  }

  resume(): void {
    const held = this.#held;
    if (held === null) return;
    this.#held = null;
    this.#heldMs = this.#cluster.queue.nowMs;
    for (const run of held) this.#machine.whenRunning(run);
  }

  /** The clock of a process on this machine, which stands still with it. */
  processClock(
    lives: () => boolean,
    run = (due: () => void) => this.#machine.whenRunning(due),
  ): Clock {
    const { queue } = this.#cluster;
    const timer: Clock["timer"] = (delayMs, callback) => {
      let cancelled = false;
      queue.after(delayMs, () => run(() => !cancelled && lives() && callback()), true);
      return () => {
        cancelled = true;
      };
    };
    return {
      ...queueClock(queue),
      monotonicMs: () => queue.nowMs - this.#machine.suspendedMs,
      timer,
    };
  }

  #end(): void {
    this.#process += 1;
    this.#state = "off";
    if (this.#held !== null) this.#heldMs = this.#cluster.queue.nowMs;
    this.#held = null;
  }

  #ports(process: number): WatcherPorts {
    const [cluster, machine] = [this.#cluster, this.#machine];
    const life = machine.lives;
    const lives = (): boolean => this.#process === process;
    const run = (due: () => void): void => {
      if (this.#held === null) machine.whenRunning(due);
      else this.#held.push(due);
    };
    let byPill = false;
    return {
      clock: this.processClock(lives, run),
      log: {
        write: (level, message, event) => {
          if (event !== undefined) machine.onWatcherEvent?.(event);
          byPill ||= message.includes("): poison pill: ");
          cluster.note(machine.name, level, message);
        },
      },
      disk: (path) => {
        const port = cluster.sbd!.disks.get(path)!.port(machine.name, () => machine.lives === life);
        return {
          request: (request, done) =>
            port.request(request, (result) => run(() => lives() && done(result))),
        };
      },
      clusterReport: () => this.report,
      arm: (timeoutMs) => ok(timeoutMs),
      feed: () => machine.watchdog("feed"),
      disarm: () => machine.watchdog("disarm"),
      reset: () => {
        cluster.queue.after(0, () => lives() && cluster.resetBySbd(machine, byPill));
      },
      publish: (status) => {
        this.status = status;
      },
      ready: () => {
        this.#state = "ready";
        cluster.queue.after(0, () => lives() && machine.watcherReady());
      },
      ended: (failure) => {
        cluster.note(machine.name, "exit", `SBD ends: ${failure}`);
        this.#end();
      },
    };
  }
}
