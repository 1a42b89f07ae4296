import { AddressQuestions, QUESTION_MS, type Report } from "../../engine/health/mod.ts";
import { canonicalAddress } from "../../foundations/base/mod.ts";
import type { FollowedAddress } from "../../foundations/cib/mod.ts";
import { NeighbourSocket } from "./neighbour-socket.ts";
import { placeOf, propertyOf } from "./networks.ts";

/** Addresses that are lost together are ordered within this time, and then share their ticks. */
const GATHER_MS = 20;

/** Asks the network for the addresses that this node is to take from a lost one. */
export class Vacancies {
  readonly #questions: AddressQuestions;
  /** By address. */
  readonly #wanted = new Map<string, { id: number; nic: string }>();
  /** One for each interface and family of addresses. */
  readonly #sockets = new Map<string, NeighbourSocket | null>();
  #timer: Timer | undefined;

  constructor(tell: (id: number, report: Report) => void) {
    const port = {
      ask: (ip: string): boolean => this.#ask(ip),
      heard: (all: string[]): Set<string> =>
        new Set(this.#sockets.values().flatMap((socket) => socket?.answers(all).heard ?? [])),
    };
    this.#questions = new AddressQuestions(port, (ip, state) =>
      tell(this.#wanted.get(ip)!.id, { state }),
    );
  }

  begin(id: number, { ip, nic }: FollowedAddress): void {
    this.#wanted.set(canonicalAddress(ip), { id, nic });
    this.#questions.begin(canonicalAddress(ip));
    this.#timer ??= setTimeout(() => this.#tick(), GATHER_MS);
  }

  end(id: number): void {
    for (const [ip, wanted] of this.#wanted)
      if (wanted.id === id && this.#wanted.delete(ip)) this.#questions.end(ip);
    if (this.#questions.isIdle) this.close();
  }

  close(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    for (const socket of this.#sockets.values()) socket?.close();
    this.#sockets.clear();
  }

  #tick(): void {
    this.#timer = setTimeout(() => this.#tick(), QUESTION_MS);
    this.#questions.tick();
  }

  /** Without a carrier, or on a tunnel, silence would show nothing. */
  #ask(ip: string): boolean {
    try {
      const place = placeOf(ip, this.#wanted.get(ip)!.nic, [...this.#wanted.keys()]);
      if (!place?.hasNeighbours || propertyOf(place.link.nic, "carrier") !== "1") return false;
      const key = `${place.link.index} ${place.link.isV6}`;
      if (!this.#sockets.has(key)) this.#sockets.set(key, NeighbourSocket.open(place.link));
      return this.#sockets.get(key)?.askAll(ip) ?? false;
    } catch {
      return false;
    }
  }
}
