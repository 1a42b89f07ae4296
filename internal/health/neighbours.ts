import type { Miss } from "../events/mod.ts";

/** Switches limit the rate of ARP packets, so only a few neighbours are asked at a time. */
const MOST_PEERS_ASKED = 2;

export interface NeighbourPort {
  ask(neighbour: string): void;
  /** Those that have answered since the last call. */
  answered(neighbours: string[]): Set<string>;
}

/** Finds out whether one interface reaches its gateway, or without a gateway, another node. */
export class Neighbours {
  readonly #nic: string;
  readonly #port: NeighbourPort;
  /** The one who has answered last. While all is well, only that one is asked, once a second. */
  #witness: string | undefined;
  #rests = false;
  #turn = 0;

  constructor(nic: string, port: NeighbourPort) {
    this.#nic = nic;
    this.#port = port;
  }

  /** To be called at each tick: it reads the answers to the last questions, and asks the next. */
  look(gateway: string | undefined, peers: string[]): Miss | undefined {
    const wanted = gateway === undefined ? peers : [gateway];
    const heard = this.#port.answered([...wanted, ...peers]);
    if (wanted.length === 0) return undefined;
    if (this.#rests) {
      this.#rests = false;
      this.#port.ask(wanted.find((each) => each === this.#witness) ?? wanted[0]!);
      return undefined;
    }
    this.#witness = [...wanted, ...peers].find((each) => heard.has(each));
    this.#rests = wanted.some((each) => heard.has(each));
    if (this.#rests) return undefined;
    const next = (): string | undefined => this.#witness ?? peers[this.#turn++ % peers.length];
    for (const each of new Set([gateway, ...Array.from({ length: MOST_PEERS_ASKED }, next)]))
      if (each !== undefined) this.#port.ask(each);
    return this.#witness === undefined
      ? { code: "no-neighbour", detail: this.#nic }
      : { code: "no-gateway", detail: gateway! };
  }
}
