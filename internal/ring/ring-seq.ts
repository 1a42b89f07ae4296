import { constants, mkdirSync, readFileSync } from "node:fs";
import { open } from "node:fs/promises";
import { join } from "node:path";
import { STORED_RING_SEQ_MAX } from "../totem/mod.ts";

/** The ring sequence number on disk: eight bytes, as Corosync keeps them. */
export class RingSeqFile {
  readonly #path: string;
  readonly #complain: (text: string) => void;
  #wanted: number | null = null;
  /** Resolves when the last number has been written. */
  written: Promise<void> = Promise.resolve();

  constructor(stateDir: string, nodeId: number, complain: (text: string) => void) {
    mkdirSync(stateDir, { recursive: true });
    this.#path = join(stateDir, `ringid_${nodeId}`);
    this.#complain = complain;
  }

  /** The number to start with: one above the stored one, so that no ring of ours repeats. */
  next(): number {
    let stored = 0n;
    try {
      stored = readFileSync(this.#path).readBigUInt64LE();
    } catch {
      // The first start on this machine.
    }
    if (stored <= STORED_RING_SEQ_MAX) return Number(stored) + 1;
    this.#complain(`Refused ring number ${stored} in ${this.#path}: starting again from 1`);
    return 1;
  }

  /** In the background: a disk that stalls must not hold the token. The latest number wins. */
  store(seq: number): void {
    if (this.#wanted === null) this.written = this.written.then(() => this.#write());
    this.#wanted = seq;
  }

  async #write(): Promise<void> {
    const bytes = Buffer.alloc(8);
    bytes.writeBigUInt64LE(BigInt(this.#wanted!));
    this.#wanted = null;
    try {
      // Not truncated first: a crash in between would leave no number at all.
      const file = await open(this.#path, constants.O_WRONLY | constants.O_CREAT, 0o600);
      await file.write(bytes).finally(() => file.close());
    } catch (error) {
      this.#complain(`Couldn't store ring id to disk: ${String(error)}`);
    }
  }
}
