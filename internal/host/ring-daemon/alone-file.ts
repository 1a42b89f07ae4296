import { open, rm } from "node:fs/promises";
import { join } from "node:path";
import { errnoOf, errnoText, textOrEmpty } from "../os/mod.ts";

/** The record that this node goes on alone. It holds the cluster's name, so that it says nothing of a later cluster. */
export class AloneFile {
  readonly #folder: string;
  readonly #path: string;
  readonly #text: string;

  constructor(stateDir: string, clusterName: string) {
    this.#folder = stateDir;
    this.#path = join(stateDir, "alone");
    this.#text = `${clusterName}\n`;
  }

  get exists(): boolean {
    return textOrEmpty(this.#path) === this.#text;
  }

  /** Resolves when the change would outlast a loss of power: to null, or to why it has failed. */
  async set(isAlone: boolean): Promise<string | null> {
    try {
      if (isAlone) {
        await using file = await open(this.#path, "w", 0o600);
        await file.write(this.#text);
        await file.sync();
      } else await rm(this.#path, { force: true });
      await using folder = await open(this.#folder);
      await folder.sync();
      return null;
    } catch (error) {
      return `${this.#path} cannot be ${isAlone ? "written" : "removed"}: ${errnoText(errnoOf(error))}`;
    }
  }
}
