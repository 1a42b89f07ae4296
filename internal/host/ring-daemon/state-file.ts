import { constants, open } from "node:fs/promises";

/** A few bytes, written in the background: a disk that stalls must not hold the token. The latest win. */
export class StateFile {
  readonly #path: string;
  readonly #failed: (error: unknown) => void;
  #wanted: Uint8Array | null = null;
  /** Resolves when the last ones have been written. */
  written: Promise<void> = Promise.resolve();

  constructor(path: string, failed: (error: unknown) => void) {
    this.#path = path;
    this.#failed = failed;
  }

  store(bytes: Uint8Array): void {
    if (this.#wanted === null)
      this.written = this.written.then(() => this.#write()).catch(this.#failed);
    this.#wanted = bytes;
  }

  async #write(): Promise<void> {
    const bytes = this.#wanted!;
    this.#wanted = null;
    // Not truncated first: a crash in between would leave nothing at all.
    const file = await open(this.#path, constants.O_WRONLY | constants.O_CREAT, 0o600);
    await file.write(bytes).finally(() => file.close());
  }
}
