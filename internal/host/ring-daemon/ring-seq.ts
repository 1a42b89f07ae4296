import { mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { STORED_RING_SEQ_MAX } from "../../ring/totem/mod.ts";
import { StateFile } from "./state-file.ts";

/** The ring sequence number on disk: eight bytes, as Corosync keeps them. */
export class RingSeqFile {
  readonly #path: string;
  readonly #complain: (text: string) => void;
  readonly file: StateFile;

  constructor(stateDir: string, nodeId: number, complain: (text: string) => void) {
    mkdirSync(stateDir, { recursive: true });
    this.#path = join(stateDir, `ringid_${nodeId}`);
    this.#complain = complain;
    this.file = new StateFile(this.#path, (error) =>
      complain(`Couldn't store ring id to disk: ${error}`),
    );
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
    this.#complain(
      `The ring id ${stored} in ${this.#path} is not plausible: starting again from 1`,
    );
    return 1;
  }

  store(seq: number): void {
    const bytes = Buffer.alloc(8);
    bytes.writeBigUInt64LE(BigInt(seq));
    this.file.store(bytes);
  }
}
