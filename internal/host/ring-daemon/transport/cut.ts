import { readFileSync, statSync } from "node:fs";
import { Paths, underRoot } from "../../os/mod.ts";

/** The file is read again for the next packet after this long. */
const STALE_MS = 50;

/**
 * A testing aid: addresses or node ids in `run/muster/cut` (one a line, under MUSTER_ROOT) are cut
 * off; nothing is sent to them, and what comes from them is dropped. It is looked at only where
 * MUSTER_ROOT is set: on a real machine there is no such file.
 */
export class CutList {
  readonly #path = underRoot(`${Paths.runFolder}/cut`);
  #lines: ReadonlySet<string> = new Set();
  #seen = "";
  #checkedAt = -Infinity;
  readonly #isInUse = (process.env["MUSTER_ROOT"] ?? "") !== "";

  has(node: number, address: string): boolean {
    if (this.#isInUse && performance.now() - this.#checkedAt > STALE_MS) this.check();
    if (this.#lines.size === 0) return false;
    return this.#lines.has(address) || this.#lines.has(String(node));
  }

  check(): void {
    this.#checkedAt = performance.now();
    try {
      const stat = statSync(this.#path, { throwIfNoEntry: false });
      if (stat === undefined) return this.#clear();
      const stamp = `${stat.mtimeMs} ${stat.size} ${stat.ino}`;
      if (stamp === this.#seen) return;
      this.#seen = stamp;
      const lines = readFileSync(this.#path, "utf8").split(/\s+/);
      this.#lines = new Set(lines.filter((line) => line !== ""));
    } catch {
      this.#clear();
    }
  }

  #clear(): void {
    this.#seen = "";
    this.#lines = new Set();
  }
}
