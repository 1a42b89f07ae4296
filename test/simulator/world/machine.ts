import type { FenceAgentInfo } from "../../../internal/engine/fencer/mod.ts";
import {
  beginLife,
  LIFE_NOTE,
  type LocalAnswer,
  type LocalCommand,
  type Node,
  type NodeEffect,
} from "../../../internal/engine/node/mod.ts";
import type { WatchdogProof } from "../../../internal/engine/sbd/mod.ts";
import { ExitCode, type Instant } from "../../../internal/foundations/base/mod.ts";
import type { ClusterEvent } from "../../../internal/foundations/events/mod.ts";
import { type Element, parseXml } from "../../../internal/foundations/xml/mod.ts";
import { SimulatedDisk } from "./disk.ts";
import { Engine } from "./engine.ts";
import type { EventQueue } from "./event-queue.ts";
import type { SeededRandom } from "./random.ts";
import type { Ring } from "./ring.ts";
import type { SimulatedWatcher } from "./sbd.ts";
import { ServiceManager } from "./service-manager.ts";
import type { World } from "./world.ts";
import type { Zone } from "./zones.ts";

const EMPTY_CIB =
  '<cib crm_feature_set="3.20.0" validate-with="pacemaker-4.0" epoch="0" num_updates="0" ' +
  'admin_epoch="0"><configuration><crm_config/><nodes/><resources/><constraints/></configuration>' +
  "<status/></cib>";

/** How long a supervisor takes to start an engine that exited. */
const RESPAWN_MS = 200;
const NOTICE_MS = 2_000;
const SCHEDULE_MS = 5;

export type RemoteEffect = Extract<NodeEffect, { link: string }>;

export interface MachineContext {
  queue: EventQueue;
  random: SeededRandom;
  ring: Ring;
  world: World;
  zone: Zone;
  nodes: { nodeId: number; name: string }[];
  /** Timeout of each machine's watchdog device; null when they have none. */
  watchdogMs: number | null;
  /** The meta-data of every fence agent; null when they give none. */
  fenceAgent: FenceAgentInfo | null;
  /** A machine's watchdog device was not fed in time and resets it. */
  reset(machine: Machine): void;
  /** That node's ring is told to end. */
  expel(nodeId: number): void;
  /** A machine's scheduler runs. */
  scheduled(machine: Machine, cib: Element): void;
  /** Our code threw an error in a machine's engine. */
  defect(machine: Machine, error: unknown): void;
  /** A machine's engine left in order. */
  left(machine: Machine): void;
  /** A machine's engine ended, and is not started again. */
  gaveUp(machine: Machine): void;
  /** Whether some machine answers for this resource's address on the clients' network. */
  isAnswered(resource: string): boolean;
  /** A line of the log: who says it, of what kind, and what. */
  log(who: string, kind: string, text: string): void;
  /** An engine has recorded an event. */
  recorded(event: ClusterEvent): void;
  /** A machine's engine uses a connection to a remote node. */
  remote(machine: Machine, effect: RemoteEffect): void;
  /** A fence agent runs on some node; calls back with its exit code, null when it was timed out. */
  fence(by: string, run: FenceRun, done: (code: number | null) => void): void;
}

export interface FenceRun {
  device: string;
  agent: string;
  stdin: string;
  timeoutMs: number;
}

/** One simulated machine: a disk that keeps, an engine that may die, services that outlive it. */
export class Machine {
  readonly nodeId: number;
  readonly name: string;
  readonly disk: SimulatedDisk;
  readonly systemd: ServiceManager;
  #context: MachineContext;
  #pid = 1000;
  #bootMs = 0;
  #engine: Engine | null = null;
  /** Agents at work: processes of the machine, which outlive the engine that started them. */
  readonly agents = new Set<() => void>();
  /** What its engine has noted for the next. */
  readonly journal = new Map<string, unknown>();
  /** The variables of /etc/default/pacemaker. */
  readonly defaults: Record<string, string> = {};
  /** Null in a cluster without SBD. */
  sbd: SimulatedWatcher | null = null;
  /** Told of each effect of its engine, before that is carried out. */
  onEffect: ((effect: NodeEffect) => void) | null = null;
  onWatcherEvent: ((event: ClusterEvent) => void) | null = null;
  powered = false;
  ringRuns = false;
  /** Nobody starts its engine for now: after a boot it is in the ring without one. */
  engineHeld = false;
  /** When it last lost history: by a cleanup, a refresh, or with its engine. */
  forgotMs = 0;
  /** When power was last lost. */
  offMs = 0;
  /** When its engine ended without having left in order; null when one runs, or none has since. */
  diedMs: number | null = null;
  /** When an engine last started that did not follow a crashed one. */
  cleanStartMs = 0;
  /** How often power was lost. */
  lives = 0;
  /** How often its engine ended by itself. */
  departures = 0;
  /** How often its engines have been told that they have quorum. */
  quorums = 0;
  /** Grows for as long as it has been without quorum for so long that it may count as fenced. */
  outlivedResets = 0;
  /** How far its wall clock is ahead, in milliseconds. */
  clockOffsetMs = 0;
  /** How long its timers take, compared with true time. */
  clockRate = 1;
  /** How long the next run of its scheduler takes. */
  schedulerMs = (): number => SCHEDULE_MS;
  /** How much longer than usual its scheduler takes. */
  schedulerLagMs = 0;
  /** When the last run of its scheduler with such a lag ends. */
  scheduledUntilMs = 0;
  /** When it, or its engine, last stood still. */
  resumedMs = 0;
  /** Nothing on it runs, until it is resumed: what its agents had to do then. */
  #paused: (() => void)[] | null = null;
  /** An engine was started since the boot, and has not left in order. */
  #running = false;
  /** To be started again when it has stopped. */
  #again = false;
  #awaitsWatcher = false;
  #cancelWatchdog: () => void = () => {};
  /** Ends the wait of an engine that keeps away after a loop of crashes; null when none does. */
  #cancelPause: (() => void) | null = null;

  /** A container tells the uptime of its host, which is longer than its own by this much. */
  hostUptimeMs = 0;
  readonly forcedStarts = new Set<string>();
  /** Its watchdog device needs so many times its timeout. */
  watchdogFactor = 1;
  watchdogProof: WatchdogProof | null = null;
  usesDlm = false;
  /** For so long its clocks have stood still, in all. */
  suspendedMs = 0;
  /** Until when they last stood still. */
  suspendedUntilMs = -Infinity;

  constructor(nodeId: number, name: string, context: MachineContext, disk = EMPTY_CIB) {
    this.disk = new SimulatedDisk(context.queue, context.random, tree(disk), tree(EMPTY_CIB));
    this.nodeId = nodeId;
    this.name = name;
    this.#context = context;
    this.systemd = new ServiceManager(this, context);
    const { queue, zone } = context;
    if (zone.changeMs !== null) queue.after(zone.changeMs - queue.nowMs, () => this.stepClock(0));
  }

  get node(): Node | null {
    return this.#engine?.node ?? null;
  }

  get engine(): Engine | null {
    return this.#engine;
  }

  get paused(): boolean {
    return this.#paused !== null;
  }

  /** What its wall clock shows. */
  get clockMs(): number {
    return Math.round(this.#context.queue.nowMs + this.clockOffsetMs);
  }

  get now(): Instant {
    return {
      monotonicMs: Math.round(this.#context.queue.nowMs - this.#bootMs),
      wallMs: this.clockMs,
    };
  }

  /** Its local time jumps, which the engine's host notices a little later. */
  stepClock(byMs: number): void {
    this.clockOffsetMs += byMs;
    const engine = this.#engine;
    this.#context.queue.after(NOTICE_MS, () => engine?.step({ type: "clock-stepped" }));
  }

  powerOn(): void {
    if (this.powered) return;
    this.powered = true;
    this.#bootMs = this.#context.queue.nowMs;
    this.startEngine();
  }

  /** The ring's process ends, and the engine cannot go on without it. Services run on. */
  stopRing(): void {
    if (!this.ringRuns) return;
    this.ringRuns = false;
    this.#stopEngine();
    this.#context.ring.powerOff(this.nodeId);
  }

  /** Power is lost: processes are gone, what was not on disk is lost. */
  powerOff(): void {
    if (!this.powered) return;
    this.powered = false;
    this.#cancelWatchdog();
    this.sbd?.powerOff();
    this.lives += 1;
    this.offMs = this.#context.queue.nowMs;
    this.diedMs = null;
    this.#running = false;
    this.#paused = null;
    this.suspendedUntilMs = -Infinity;
    this.#stopEngine();
    for (const cancel of this.agents) cancel();
    this.agents.clear();
    this.disk.powerOff();
    this.systemd.powerOff();
    this.#context.world.powerOff(this.name);
    this.stopRing();
  }

  /** The device counts by itself, whether or not the machine runs. */
  watchdog(order: "feed" | "disarm"): void {
    this.#cancelWatchdog();
    const { watchdogMs, queue } = this.#context;
    if (order === "disarm" || watchdogMs === null) return;
    this.#cancelWatchdog = queue.after(this.watchdogFactor * watchdogMs, () =>
      this.#context.reset(this),
    );
  }

  /** The whole machine stands still (a virtual machine that is not scheduled) and goes on later. */
  pause(): void {
    if (!this.powered || this.#paused !== null) return;
    this.#paused = [];
    this.#engine?.pause();
    this.#context.ring.pause(this.nodeId);
  }

  /** A pause by the hypervisor, in which the machine's clocks and its watchdog stand still too. */
  suspend(forMs: number): void {
    if (!this.powered || this.paused) return;
    const { lives } = this;
    this.pause();
    this.#cancelWatchdog();
    this.suspendedUntilMs = this.#context.queue.nowMs + forMs;
    this.#context.queue.after(forMs, () => {
      if (this.lives !== lives) return;
      this.suspendedMs += forMs;
      this.#bootMs += forMs;
      this.#context.ring.setClockBack?.(this.nodeId, forMs);
      this.watchdog("feed");
      this.resume();
    });
  }

  resume(): void {
    if (this.#paused === null || this.#context.queue.nowMs < this.suspendedUntilMs) return;
    const waiting = this.#paused;
    this.#paused = null;
    this.resumedMs = this.#context.queue.nowMs;
    for (const run of waiting) run();
    this.#engine?.resume();
    this.#context.ring.resume(this.nodeId);
  }

  /** Runs a process's step now, or when the machine goes on; never, when it loses power before. */
  whenRunning(run: () => void): void {
    if (this.#paused !== null) this.#paused.push(run);
    else if (this.powered) run();
  }

  startEngine(): void {
    if (!this.powered || this.#engine !== null || this.paused) return;
    // The engine's unit requires the ring's.
    if (!this.ringRuns) this.#context.ring.powerOn(this.nodeId);
    this.ringRuns = true;
    if (this.engineHeld || this.#cancelPause !== null) return;
    this.#awaitsWatcher = this.sbd?.require() === false;
    if (this.#awaitsWatcher) return;
    // As the engine's host does: what the last engine left at work is ended before anything else.
    for (const cancel of this.agents) cancel();
    this.agents.clear();
    this.#pid += 1;
    const lastEngineLeftServices = this.#running;
    if (!lastEngineLeftServices) this.journal.clear();
    const { pause, note } = beginLife(this.journal, this.now.monotonicMs);
    this.journal.set(LIFE_NOTE, note);
    if (pause === null) return this.#join(lastEngineLeftServices);
    this.#context.log(this.name, "exit", pause.why);
    const cancel = this.#context.queue.after(pause.ms, () =>
      this.whenRunning(() => {
        if (this.#cancelPause === cancel) this.#join(lastEngineLeftServices);
      }),
    );
    this.#cancelPause = cancel;
  }

  #join(lastEngineLeftServices: boolean): void {
    this.#cancelPause = null;
    this.diedMs = null;
    if (!lastEngineLeftServices) this.cleanStartMs = this.#context.queue.nowMs;
    if (this.#context.world.activeOn(this.name).length > 0)
      this.forgotMs = this.#context.queue.nowMs;
    this.#running = true;
    this.#engine = new Engine(
      this,
      this.#pid,
      lastEngineLeftServices,
      this.disk.read(),
      this.#context,
    );
    this.#engine.join();
  }

  watcherReady(): void {
    if (this.#awaitsWatcher) this.whenRunning(() => this.startEngine());
  }

  /** The engine dies (SIGKILL). Its services run on. */
  killEngine(): void {
    if (this.#engine === null) return;
    this.#stopEngine();
    this.#context.ring.leave(this.nodeId, "procdown");
  }

  /** The engine's process alone stands still (SIGSTOP); the ring's does not. */
  pauseEngine(): void {
    this.#engine?.pause();
  }

  resumeEngine(): void {
    if (this.paused) return;
    this.resumedMs = this.#context.queue.nowMs;
    this.#engine?.resume();
  }

  /** Starts the engine now, or as soon as the one that is stopping has gone. */
  startAgain(): void {
    this.#again = this.#engine?.stopping === true;
    this.startEngine();
  }

  /** SIGTERM to the engine. */
  shutDown(): void {
    this.#again = false;
    this.#engine?.step({ type: "stop" });
  }

  request(command: LocalCommand, body: unknown, answer: (answer: LocalAnswer) => void): void {
    if (this.#engine === null) throw new Error(`no engine on ${this.name}`);
    this.#engine.request(command, body, answer);
  }

  /** The engine ended by itself. */
  ended(code: number, clean: boolean): void {
    if (clean) this.#running = false;
    this.departures += 1;
    if (clean) this.#context.left(this);
    this.#context.log(this.name, "exit", `engine exits with ${code}`);
    this.#stopEngine();
    this.#context.ring.leave(this.nodeId, "leave");
    if (code === ExitCode.FATAL) this.#context.gaveUp(this);
    // As the packaged unit has it: started again after a failure, but not when it was fenced.
    const failed = code !== ExitCode.OK && code !== ExitCode.FATAL;
    if (!failed) this.journal.delete(LIFE_NOTE);
    if (failed || this.#again) this.respawn();
    this.#again = false;
  }

  /** A supervisor starts the engine again. */
  respawn(): void {
    this.#context.queue.after(RESPAWN_MS, () => this.startEngine());
  }

  #stopEngine(): void {
    if (this.#running) this.diedMs ??= this.#context.queue.nowMs;
    this.#cancelPause?.();
    this.#cancelPause = null;
    this.#engine?.stop();
    this.#engine = null;
  }
}

function tree(text: string): Element {
  const parsed = parseXml(text);
  if (!parsed.ok) throw new Error(parsed.error.message);
  return parsed.value;
}
