import type {
  RingContact,
  RingEvent,
  RingMember,
  RingQuorum,
  Silence,
} from "../../../internal/foundations/ports/mod.ts";
import type { MemberPorts } from "../../../internal/ring/member/mod.ts";
import type { QuorumStatus } from "../../../internal/ring/quorum/mod.ts";
import type { GroupChange } from "../../../internal/ring/totem/mod.ts";
import type { EventQueue } from "./event-queue.ts";
import { malformedPacket } from "./malformed.ts";
import type { QuorumDevices } from "./qdevice/devices.ts";
import type { SeededRandom } from "./random.ts";
import { bareTransport } from "./ring/bare-transport.ts";
import { DEVICE_SLOWDOWN } from "./ring/conf.ts";
import { ConfFiles, TOKEN_MS } from "./ring/files.ts";
import { type Clock, RingProcess } from "./ring/process.ts";
import type { Ring, View, Weather } from "./ring.ts";

const GROUP = "muster";
/** One way between two nodes, and between a node's ring and its engine, in milliseconds. */
const WIRE_MS = { least: 0.15, spread: 0.2 };
const LOCAL_MS = 0.05;
const READ_MS = 2;
/** Fewer packets of an idle ring, for the long runs with a quorum device. */
const DEVICE_MERGE_MS = 1_000;
/** CPG's reasons for a member that left. */
const LEFT: Record<number, "leave" | "nodedown" | "procdown"> = {
  2: "leave",
  3: "nodedown",
  5: "procdown",
};

interface Engine {
  pid: number;
  onEvent(event: RingEvent): void;
}

interface Station {
  nodeId: number;
  life: RingProcess | null;
  engine: Engine | null;
  ringSeq: number;
  disk: { isAlone: boolean };
  side: number;
  epoch: number;
}

/**
 * The ring that ships (Totem, groups, votes) on every node, over a network of packets that are lost,
 * late, doubled, or pass in one direction only. Dear, so not for long quiet times.
 */
export class TotemRing implements Ring {
  readonly atOnce = false;
  changes = 0;
  readonly #queue: EventQueue;
  readonly #random: SeededRandom;
  readonly #stations = new Map<number, Station>();
  readonly #clock: Clock;
  readonly files: ConfFiles;
  #devices: QuorumDevices | null = null;
  #cuts = new Set<string>();
  #weather: Weather | null = null;
  #garbledPercent = 0;
  onKnownLimit: (text: string) => void = () => {};
  /** Told when our code throws an error in a ring. */
  readonly #broke: (nodeId: number, error: unknown) => void;

  constructor(
    queue: EventQueue,
    random: SeededRandom,
    nodes: { nodeId: number; name: string }[],
    clusterName: string,
    twoNode: boolean,
    broke: (nodeId: number, error: unknown) => void,
  ) {
    this.#broke = broke;
    this.#queue = queue;
    this.#random = random;
    const startMs = queue.nowMs;
    this.#clock = {
      get nowMs() {
        return queue.nowMs - startMs;
      },
      after: (delayMs, run) => queue.after(delayMs, run),
    };
    this.files = new ConfFiles(
      nodes.map((node) => node.nodeId),
      clusterName,
      twoNode,
    );
    for (const { nodeId } of nodes) {
      this.#stations.set(nodeId, {
        nodeId,
        life: null,
        engine: null,
        ringSeq: 0,
        disk: { isAlone: false },
        side: 0,
        epoch: 0,
      });
    }
  }

  /** Before any ring starts. */
  useQuorumDevice(devices: QuorumDevices, algorithm: string): void {
    this.#devices = devices;
    const { plan } = this.files;
    const totem = { ...plan.totem, token: DEVICE_SLOWDOWN * TOKEN_MS, merge: DEVICE_MERGE_MS };
    this.files.plan = { ...plan, totem, qdevice: algorithm };
  }

  get underWay(): number {
    return (
      Math.max(...[...this.#stations.values()].map((s) => s.life?.member.stack.queuedBytes ?? 0)) >>
      8
    );
  }

  get tokenMs(): number {
    const { token, token_coefficient: coefficient } = this.files.plan.totem;
    if (coefficient !== undefined)
      return Number(token) + Math.max(0, this.#stations.size - 2) * Number(coefficient);
    return tokenMs(this.#stations.size) * (this.#devices === null ? 1 : DEVICE_SLOWDOWN);
  }

  get rough(): boolean {
    return this.#weather !== null || this.#cuts.size > 0;
  }

  get forming(): boolean {
    const ids = [...this.#stations.keys()].filter((id) => this.#station(id).life !== null);
    return ids.some(
      (id) => this.view(id).members !== ids.filter((to) => this.reaches(id, to)).length,
    );
  }

  reaches(from: number, to: number): boolean {
    const [here, there] = [this.#station(from), this.#station(to)];
    return runs(here) && runs(there) && here.side === there.side;
  }

  /** The last step of `muster node lost`. */
  goOnAlone(nodeId: number): void {
    const { life } = this.#station(nodeId);
    life?.run(() => life.member.alone.begin(() => {}));
  }

  isAlone(nodeId: number): boolean {
    return this.#station(nodeId).disk.isAlone;
  }

  reload(): void {
    for (const { life } of this.#stations.values()) {
      life?.run(() => life.member.reconfiguration.everywhere(() => {}));
    }
  }

  garble(percent: number): void {
    this.#garbledPercent = percent;
  }

  powerOn(nodeId: number): void {
    const station = this.#station(nodeId);
    if (station.life !== null) return;
    this.changes += 1;
    this.files.mend(nodeId);
    if (this.files.add(nodeId)) this.reload();
    station.life = new RingProcess({
      nodeId,
      clock: this.#clock,
      ringSeq: station.ringSeq,
      disk: station.disk,
      file: () => ({ text: this.files.textOf(nodeId), takesMs: READ_MS }),
      ports: this.#ports(station),
    });
    station.life.start(bareTransport(nodeId, (to, packet) => this.#send(nodeId, to, packet)));
    this.#devices?.attach(nodeId, station.life);
  }

  powerOff(nodeId: number): void {
    const station = this.#station(nodeId);
    if (station.life !== null) station.life.alive = false;
    this.#devices?.detach(nodeId);
    station.life = null;
    station.engine = null;
    station.epoch += 1;
    this.changes += 1;
  }

  join(nodeId: number, pid: number, onEvent: (event: RingEvent) => void): void {
    const station = this.#station(nodeId);
    const { life } = station;
    if (life === null) return;
    const engine = { pid, onEvent };
    station.engine = engine;
    station.epoch += 1;
    const { hello, lastQuorum, groups } = life.member;
    onEvent({ type: "hello", ...hello });
    if (lastQuorum !== null) this.#tell(station, engine, quorumEvent(lastQuorum));
    life.run(() => groups.joinLocal(GROUP, pid));
  }

  leave(nodeId: number, reason: "leave" | "procdown"): void {
    const station = this.#station(nodeId);
    const { life, engine } = station;
    if (engine === null) return;
    station.engine = null;
    station.epoch += 1;
    life?.run(() => life.member.groups.leaveLocal(GROUP, engine.pid, reason === "procdown"));
  }

  pause(nodeId: number): void {
    this.#station(nodeId).life?.pause();
    this.#devices?.setPaused(nodeId, "machine", true);
  }

  resume(nodeId: number): void {
    this.#station(nodeId).life?.resume();
    this.#devices?.setPaused(nodeId, "machine", false);
  }

  knownDead(by: number, silence: Silence): void {
    const { life } = this.#station(by);
    this.#queue.after(LOCAL_MS, () =>
      life?.run(() => life.member.stack.totem.knownDead(silence, this.#clock.nowMs)),
    );
  }

  contact(nodeId: number, leaving: number[], answer: (contact: RingContact) => void): void {
    const { life } = this.#station(nodeId);
    life?.run((nowMs) => {
      const contact = life.member.contact(leaving, nowMs);
      this.#queue.after(LOCAL_MS, () => answer(contact));
    });
  }

  setClockBack(nodeId: number, ms: number): void {
    this.#station(nodeId).life?.setClockBack(ms);
  }

  sayGoodbye(nodeId: number): void {
    const { life } = this.#station(nodeId);
    life?.run((nowMs) => life.member.stack.totem.leave(nowMs));
  }

  partition(sides: number[][]): void {
    let alone = sides.length;
    for (const station of this.#stations.values()) {
      const side = sides.findIndex((list) => list.includes(station.nodeId));
      station.side = side < 0 ? alone++ : side;
    }
  }

  cutOneWay(from: number, to: number): void {
    this.#cuts.add(`${from}>${to}`);
  }

  heal(): void {
    this.#cuts.clear();
    this.partition([[...this.#stations.keys()]]);
  }

  weather(weather: Weather | null): void {
    this.#weather = weather;
  }

  view(nodeId: number): View {
    const status = this.#station(nodeId).life?.member.lastQuorum;
    if (status == null) return { side: -nodeId, quorate: false, members: 1 };
    // A ring that still forms, or whose members still tell each other what they hold, is nobody's yet.
    // One that waits for its quorum device has parted from the others, though its quorum is still the old.
    const { rep, seq } =
      this.#devices === null ? status.ring : this.#station(nodeId).life!.member.stack.totem.ring;
    const { quorate, members } = status;
    return { side: seq * 256 + rep, quorate, members: members.length };
  }

  membership(nodeId: number): number {
    return this.#station(nodeId).epoch;
  }

  multicast(from: RingMember, payload: Uint8Array): void {
    const station = this.#station(from.nodeId);
    const { life } = station;
    if (life === null) return;
    this.#queue.after(LOCAL_MS, () =>
      life.run(() => {
        // The process may have ended, and its connection with it.
        if (station.life !== life || station.engine?.pid !== from.pid) return;
        life.member.groups.sendLocal(GROUP, from.pid, payload);
      }),
    );
  }

  #station(nodeId: number): Station {
    return this.#stations.get(nodeId)!;
  }

  #hasUnlistedMember(): boolean {
    const { nodes } = this.files.plan;
    return nodes
      .flatMap((nodeId) => this.#station(nodeId).life?.member.lastQuorum?.members ?? [])
      .some((member) => !nodes.includes(member));
  }

  #ports(station: Station): Omit<MemberPorts, "loopback" | "readFile" | "recordAlone"> {
    return {
      storeRingSeq: (seq) => {
        station.ringSeq = seq;
      },
      log: () => {},
      end: (why) =>
        why === "outdated" && this.#hasUnlistedMember()
          ? this.onKnownLimit(`L13, node${station.nodeId} starts while a removed node is a member`)
          : this.#broke(station.nodeId, `ends as ${why}`),
      reconfigured: () => this.#toEngine(station, { type: "hello", ...station.life!.member.hello }),
      silent: (silence) => this.#toEngine(station, { type: "silent", silence }),
      viewChanged: () => this.#devices?.viewChanged(station.nodeId),
      groupChanged: (change) => this.#toEngine(station, membershipEvent(change)),
      groupMessage: (_, { nodeId, pid }, payload) =>
        this.#toEngine(station, { type: "message", from: { nodeId, pid }, payload }),
      quorumChanged: (status) => {
        this.changes += 1;
        this.#toEngine(station, quorumEvent(status));
      },
      ringChanged: () => {
        this.changes += 1;
        station.epoch += 1;
      },
    };
  }

  #send(from: number, to: number, packet: Uint8Array): void {
    const [here, there] = [this.#station(from), this.#station(to)];
    if (here.side !== there.side || this.#cuts.has(`${from}>${to}`)) return;
    const weather = this.#weather;
    const chance = (share: number): boolean => this.#random.between(0, 9_999) < share * 10_000;
    if (weather !== null && chance(weather.loss)) return;
    const copies = weather !== null && chance(weather.duplicates) ? [packet, packet] : [packet];
    if (this.#garbledPercent > 0 && chance(this.#garbledPercent / 100)) {
      copies.push(malformedPacket(packet, from, this.#random));
    }
    for (const copy of copies) {
      let delayMs = WIRE_MS.least + (WIRE_MS.spread * this.#random.between(0, 100)) / 100;
      if (weather !== null && chance(0.1)) delayMs += this.#random.between(0, weather.lateMs);
      this.#queue.after(delayMs, () => {
        // A packet that is under way arrives at whoever lives there by then.
        if (there.life !== null) this.#receive(there, there.life, copy.slice());
      });
    }
  }

  #receive(station: Station, life: RingProcess, packet: Uint8Array): void {
    try {
      life.receive(packet);
    } catch (error) {
      life.alive = false;
      this.#broke(station.nodeId, error);
    }
  }

  #toEngine(station: Station, event: RingEvent): void {
    if (station.engine !== null) this.#tell(station, station.engine, event);
  }

  /** Over the socket between ring and engine: later, and in order. */
  #tell(station: Station, engine: Engine, event: RingEvent): void {
    this.#queue.after(LOCAL_MS, () => {
      if (station.engine === engine) engine.onEvent(event);
    });
  }
}

function runs(station: Station): boolean {
  return station.life?.paused === false;
}

/** The least token timeout of so many nodes. */
export function tokenMs(nodes: number): number {
  return TOKEN_MS + Math.max(0, nodes - 2) * 650;
}

function quorumEvent(status: QuorumStatus): RingEvent {
  const { quorate, members, expectedVotes, totalVotes, neededVotes } = status;
  const ringId = { rep: status.ring.rep, seq: BigInt(status.ring.seq) };
  const quorum: RingQuorum = {
    quorate,
    members,
    ringId,
    expectedVotes,
    totalVotes,
    neededVotes,
    ...(status.isAlone && { isAlone: true }),
  };
  return { type: "quorum", quorum };
}

function membershipEvent(change: GroupChange): RingEvent {
  const plain = ({ nodeId, pid }: RingMember) => ({ nodeId, pid });
  return {
    type: "membership",
    members: change.members.map(plain),
    joined: change.joined.map(plain),
    left: change.left.map((member) => ({
      ...plain(member),
      reason: LEFT[member.reason] ?? "leave",
    })),
  };
}
