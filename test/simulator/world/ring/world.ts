import type { TotemSettings } from "../../../../internal/ring/totem/mod.ts";
import { EventQueue } from "../event-queue.ts";
import { SeededRandom } from "../random.ts";
import { bareTransport } from "./bare-transport.ts";
import { confText } from "./conf.ts";
import { KnetNetwork } from "./knet-network.ts";
import { malformed } from "./malformed.ts";
import { SimNode } from "./node.ts";
import type { ProcessOptions } from "./process.ts";

export interface WorldOptions {
  seed: number;
  nodes: number;
  /** The nodes run knet, each by its own corosync.conf; absent: bare totem with SIM_SETTINGS. */
  file?: (id: number) => ReturnType<ProcessOptions["file"]>;
}

/** Ten times as quick as real ones, and so is the network: a run is short. */
export const SIM_SETTINGS: TotemSettings = {
  token: 300,
  tokenRetransmit: 70,
  hold: 45,
  consensus: 360,
  join: 20,
  merge: 60,
  failRecv: 200,
  seqnoUnchanged: 5,
  windowSize: 50,
  maxMessages: 17,
  missCount: 3,
  tokenWarning: 0,
  quickDetection: true,
  payloadLimit: 300,
  payloadLeast: 100,
};

/** How rough the network is; drawn once per run, so that runs differ in kind. */
interface Weather {
  loss: number;
  duplicates: number;
  /** Share of packets that are much later than the others. */
  stragglers: number;
  delayMs: number;
}

/** A ring of simulated nodes on a bad network. Everything follows from the seed. */
export class World {
  readonly random: SeededRandom;
  readonly queue = new EventQueue(0, 2_000_000);
  ids: readonly number[];
  /** The present life of each node that is up. */
  readonly up = new Map<number, SimNode>();
  /** All lives, for the checker. */
  readonly lives: SimNode[] = [];
  /** What each node has on its disk. */
  readonly ringSeqs = new Map<number, number>();
  readonly #cuts = new Set<string>();
  weather: Weather;
  readonly #file: WorldOptions["file"];
  readonly #knet = new KnetNetwork(this.queue, (from, to, arrive) => {
    if (!this.#loses(from, to)) this.#carry(arrive);
  });
  readonly #quick: boolean;
  /** Share of the packets before which a malformed one arrives. */
  malformedShare = 0;
  /** One line per thing that was done to the ring, and what the nodes logged. */
  readonly story: string[] = [];

  constructor(options: WorldOptions) {
    this.random = new SeededRandom(options.seed);
    this.ids = Array.from({ length: options.nodes }, (_, i) => i + 1);
    this.#file = options.file;
    const r = this.random;
    this.#quick = r.chance(0.5);
    this.weather = {
      loss: r.chance(0.5) ? r.fraction() * 0.08 : 0,
      duplicates: r.chance(0.4) ? r.fraction() * 0.05 : 0,
      stragglers: r.chance(0.4) ? r.fraction() * 0.05 : 0,
      delayMs: 0.1 + r.fraction() * 1.5,
    };
    for (const id of this.ids) this.boot(id);
  }

  tell(text: string): void {
    this.story.push(`${this.queue.nowMs.toFixed(1)} ${text}`);
  }

  boot(id: number): void {
    if (this.up.has(id)) return;
    const life = this.lives.filter((node) => node.id === id).length + 1;
    this.tell(`boot ${id} (life ${life})`);
    const text = confText({ nodes: this.ids, links: [0], twoNode: false, totem: {} });
    const node = new SimNode(life, {
      nodeId: id,
      clock: this.queue,
      ringSeq: this.ringSeqs.get(id) ?? 0,
      file: () => this.#file?.(id) ?? { text, takesMs: 1 },
      ports: {
        storeRingSeq: (seq) => this.ringSeqs.set(id, seq),
        log: (level, _, line) => {
          if (level !== "debug") this.tell(`  node ${id}: ${line}`);
        },
        end: () => this.crash(id),
      },
    });
    this.up.set(id, node);
    this.lives.push(node);
    if (this.#file !== undefined)
      return this.#knet.start(node.process, this.random.between(1, 65_535));
    node.member.tune({ ...SIM_SETTINGS, listed: this.ids, quickDetection: this.#quick });
    node.process.start(bareTransport(id, (to, packet) => this.#send(id, to, packet)));
  }

  crash(id: number): void {
    const node = this.up.get(id);
    if (node === undefined) return;
    this.tell(`crash ${id}`);
    node.process.alive = false;
    this.up.delete(id);
  }

  #send(from: number, to: number, packet: Uint8Array): void {
    const r = this.random;
    if (this.#loses(from, to)) return;
    if (this.malformedShare > 0 && r.chance(this.malformedShare)) {
      const bad = malformed(packet, r);
      const victim = r.chance(0.8) ? to : r.pick(this.ids);
      this.queue.after(0, () => this.up.get(victim)?.process.receive(bad));
    }
    // A packet that is under way arrives at whoever lives there by then.
    this.#carry(() => this.up.get(to)?.process.receive(packet.slice()));
  }

  #loses(from: number, to: number): boolean {
    return this.#cuts.has(`${from}>${to}`) || this.random.chance(this.weather.loss);
  }

  #carry(arrive: () => void): void {
    const { weather: w, random: r } = this;
    const copies = r.chance(w.duplicates) ? 2 : 1;
    for (let i = 0; i < copies; i += 1) {
      let delay = w.delayMs * (0.5 + r.fraction());
      if (r.chance(w.stragglers)) delay += r.fraction() * 40;
      this.queue.after(delay, arrive);
    }
  }

  cutOneWay(from: number, to: number): void {
    this.tell(`cut ${from}>${to}`);
    this.#cuts.add(`${from}>${to}`);
  }

  partition(side: number[]): void {
    this.tell(`partition ${side.join(",")} from the rest`);
    for (const a of side) {
      for (const b of this.ids) {
        if (side.includes(b)) continue;
        this.#cuts.add(`${a}>${b}`);
        this.#cuts.add(`${b}>${a}`);
      }
    }
  }

  heal(): void {
    if (this.#cuts.size > 0) this.tell("heal");
    this.#cuts.clear();
  }

  pause(id: number, ms: number): void {
    const node = this.up.get(id);
    if (node === undefined || node.process.paused) return;
    this.tell(`pause ${id} for ${ms} ms`);
    node.process.pause();
    this.queue.after(ms, () => node.process.resume());
  }

  /** The network behaves from now on, and everybody is up. */
  calm(): void {
    this.weather = { loss: 0, duplicates: 0, stragglers: 0, delayMs: this.weather.delayMs };
    this.malformedShare = 0;
    this.heal();
    for (const id of this.ids) this.boot(id);
    this.tell("calm");
  }
}
