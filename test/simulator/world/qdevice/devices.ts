/** The arbitrator and each node's corosync-qdevice: the code that ships, on a network that is made up. */
import type { Log } from "../../../../internal/foundations/ports/mod.ts";
import {
  Arbitrator,
  DeviceClient,
  type Stream,
  type StreamEvents,
} from "../../../../internal/ring/qdevice/mod.ts";
import type { EventQueue } from "../event-queue.ts";
import type { SeededRandom } from "../random.ts";
import type { RingProcess } from "../ring/process.ts";
import { Process, Socket } from "./network.ts";

/** One way between a ring and its corosync-qdevice. */
const LOCAL_MS = 0.05;
const RESTART_MS = 200;
const OPTIONS = { tls: "off", certificateRequired: false, mostClients: 100 } as const;

interface Station {
  ring: RingProcess;
  process: Process;
  client: DeviceClient | null;
}

export class QuorumDevices {
  /** How the heuristics of a node go; without an entry they pass at once. */
  readonly heuristics = new Map<number, { passes: boolean; takesMs: number }>();
  /** When something last happened to the arbitrator, a daemon or a path between them. */
  changedMs = 0;
  /** When the arbitrator last ended, and so forgot who has its vote. */
  forgotMs = -Infinity;
  /** Whether the engine of a node has noted that it can run nothing. */
  isIdle = (_nodeId: number): boolean => false;
  readonly #queue: EventQueue;
  readonly #random: SeededRandom;
  readonly #note: (who: string, level: string, text: string) => void;
  readonly #stations = new Map<number, Station>();
  readonly #cuts = new Set<number>();
  readonly #blocked = new Set<Socket>();
  #arbitrator: { process: Process; logic: Arbitrator } | null = null;
  #powered = true;

  constructor(
    queue: EventQueue,
    random: SeededRandom,
    note: (who: string, level: string, text: string) => void,
  ) {
    this.#queue = queue;
    this.#random = random;
    this.#note = note;
    this.startArbitrator();
  }

  /** Whether that node's daemon and the arbitrator run and reach each other. */
  reaches(nodeId: number): boolean {
    const runs = this.#stations.get(nodeId)?.process.runs && this.#arbitrator?.process.runs;
    return runs === true && !this.#cuts.has(nodeId);
  }

  startArbitrator(): void {
    this.#powered = true;
    if (this.#arbitrator === null) {
      const process = new Process(this.#queue);
      const logic = new Arbitrator(OPTIONS, process.clock, this.#log("qnetd"));
      this.#arbitrator = { process, logic };
    }
    this.#arbitrator.process.resume("process");
    this.#changed();
  }

  endArbitrator(how: "killed" | "power-off"): void {
    if (this.#arbitrator !== null) this.forgotMs = this.#queue.nowMs;
    this.#arbitrator?.process.end(how);
    this.#arbitrator = null;
    this.#powered &&= how === "killed";
    this.#changed();
  }

  pauseArbitrator(): void {
    this.#arbitrator?.process.pause("process");
    this.#changed();
  }

  cut(nodeId: number, isCut: boolean): void {
    if (isCut) this.#cuts.add(nodeId);
    else this.#cuts.delete(nodeId);
    this.#changed();
  }

  /** A node's ring has started, and its daemon follows. */
  attach(nodeId: number, ring: RingProcess): void {
    const station: Station = { ring, process: new Process(this.#queue), client: null };
    if (ring.paused) station.process.pause("machine");
    this.#stations.set(nodeId, station);
    this.#toRing(station, () => {
      ring.member.quorum.registerDevice(true);
      this.viewChanged(nodeId);
    });
    this.#changed();
  }

  detach(nodeId: number): void {
    this.#stations.get(nodeId)?.process.end("power-off");
    this.#stations.delete(nodeId);
    this.#changed();
  }

  /** systemd starts it again. */
  killDaemon(nodeId: number): void {
    const station = this.#stations.get(nodeId);
    if (station?.process.alive !== true) return;
    station.process.end("killed");
    this.#toRing(station, () => station.ring.member.quorum.registerDevice(false));
    this.#queue.after(RESTART_MS, () => {
      if (this.#stations.get(nodeId) === station) this.attach(nodeId, station.ring);
    });
    this.#changed();
  }

  setPaused(nodeId: number, why: "machine" | "process", paused: boolean): void {
    const process = this.#stations.get(nodeId)?.process;
    if (paused) process?.pause(why);
    else process?.resume(why);
    this.#changed();
  }

  viewChanged(nodeId: number): void {
    const station = this.#stations.get(nodeId);
    if (station === undefined) return;
    const { view } = station.ring.member;
    this.#toDaemon(station, () => {
      if (station.client !== null) station.client.update(view);
      else station.client = new DeviceClient(view, this.#ports(nodeId, station));
    });
  }

  #ports(nodeId: number, station: Station): ConstructorParameters<typeof DeviceClient>[1] {
    const { clock } = station.process;
    return {
      clock,
      random: this.#random,
      log: this.#log(`node${nodeId}`),
      dial: (_, events) => this.#dial(nodeId, station.process, events),
      isIdle: () => this.isIdle(nodeId),
      poll: (poll, done) =>
        this.#toRing(station, () => {
          station.ring.member.quorum.pollDevice(poll);
          this.#toDaemon(station, done);
        }),
      runCommand: (_, timeoutMs, done) => {
        const { passes, takesMs } = this.heuristics.get(nodeId) ?? { passes: true, takesMs: 5 };
        return clock.timer(Math.min(takesMs, timeoutMs), () => done(passes && takesMs < timeoutMs));
      },
    };
  }

  #dial(nodeId: number, process: Process, events: StreamEvents): Stream {
    const passes = (): boolean =>
      this.#powered && this.#stations.has(nodeId) && !this.#cuts.has(nodeId);
    const near = new Socket(this.#queue, passes, this.#blocked);
    const far = new Socket(this.#queue, passes, this.#blocked);
    [near.peer, far.peer] = [far, near];
    near.adopt(process, () => events);
    far.onFirstBytes = () => {
      const server = this.#arbitrator;
      if (server !== null)
        far.adopt(server.process, (stream) => server.logic.accept(stream, `node${nodeId}`));
    };
    return near;
  }

  #toRing({ ring }: Station, step: () => void): void {
    this.#queue.after(LOCAL_MS, () => ring.run(step));
  }

  #toDaemon({ process }: Station, step: () => void): void {
    this.#queue.after(LOCAL_MS, () => process.run(step));
  }

  #changed(): void {
    this.changedMs = this.#queue.nowMs;
    for (const socket of this.#blocked) socket.flush();
  }

  #log(who: string): Log {
    return { write: (level, text) => this.#note(who, level, text) };
  }
}
