import type { RingKeys } from "../../../ring/member/mod.ts";
import { type KnetCrypto, knetNode, knetType } from "../../../ring/wire/mod.ts";

/** The ring's keys: one seals, all open, so that a key can be changed while running. */
export class KnetKeys implements RingKeys {
  sealing: KnetCrypto;
  onNextHeard = (_from: number): void => {};
  #opening: KnetCrypto[];
  #next: KnetCrypto | null = null;
  #old: KnetCrypto | null = null;

  constructor(crypto: KnetCrypto) {
    this.sealing = crypto;
    this.#opening = [crypto];
  }

  /** Null when no key opens it. */
  open(data: Uint8Array): Uint8Array | null {
    let garbled: Uint8Array | null = null;
    for (const crypto of this.#opening) {
      const plain = crypto.open(data);
      if (plain === null) continue;
      // Keys that differ only in their cipher sign alike, and padding fits now and then by chance.
      if (knetType(plain) === null) {
        garbled ??= plain;
        continue;
      }
      if (crypto === this.#next) this.onNextHeard(knetNode(plain));
      return plain;
    }
    return garbled;
  }

  /** The key of a reloaded file. */
  prepare(crypto: KnetCrypto): void {
    this.#next = crypto.sameAs(this.sealing) ? null : crypto;
    this.#arrange();
  }

  get next(): number | null {
    return this.#next?.fingerprint ?? null;
  }

  useNext(): void {
    if (this.#next === null) return;
    [this.#old, this.sealing, this.#next] = [this.sealing, this.#next, null];
    this.#arrange();
  }

  forgetOld(): void {
    this.#old = null;
    this.#arrange();
  }

  /** The strictest first: one without a cipher or a hash would pass the others' packets unopened. */
  #arrange(): void {
    const strictness = ({ overhead }: KnetCrypto): number =>
      overhead === null ? 0 : 1 + overhead.block;
    this.#opening = [this.sealing, this.#next, this.#old]
      .filter((crypto) => crypto !== null)
      .sort((a, b) => strictness(b) - strictness(a));
  }
}
