/**
 * What is done about a standby that does not advance?
 *
 * One rule holds in every state, whether the server streams, cannot connect, does not open or does not start: it is restarted,
 * then given the archive, and then copied. A remedy that cannot help is left out. Only the time counts in which the replay has
 * nothing to do, so a long recovery or a slow disk is no stall.
 */

export type Remedy = "restart" | "archive" | "copy";

/** How long the replay may stand still before each remedy. */
const PATIENCE_MS = {
  /** Commits may be waiting for this server, and it is known to have read all of its own log. */
  disconnected: 5_000,
  restart: 30_000,
  archive: 30_000,
  copy: 60_000,
  copyAfterArchive: 120_000,
};

export interface Stalled {
  /** It is open, and does not stream. */
  isDisconnected: boolean;
  /** The primary has removed the log that it needs next. */
  isLogGone: boolean;
  hasArchive: boolean;
}

export class Stall {
  #last: { lsn: number; furthest: number; atMs: number } | null = null;
  #stillMs = 0;
  #tried: Remedy | null = null;

  /** For how long it has stood still since the last remedy. */
  get stillMs(): number {
    return this.#stillMs;
  }

  /** Whether it may be worth asking the primary why. */
  get isSuspect(): boolean {
    return this.#tried !== null || this.#stillMs >= PATIENCE_MS.disconnected;
  }

  /**
   * `lsn` is how far it has come. Returns whether that is further than at the last look. A restart replays old log again, so only
   * a new furthest position ends a stall.
   */
  look(lsn: number, isWorking: boolean, nowMs: number): boolean {
    const last = this.#last;
    this.#last = { lsn, furthest: Math.max(last?.furthest ?? 0, lsn), atMs: nowMs };
    if (last === null) return false;
    if (lsn > last.furthest) this.beginAgain();
    else if (!isWorking) this.#stillMs += nowMs - last.atMs;
    return lsn > last.lsn;
  }

  /** The remedy that is due, if any. A copy stays due until the standby advances, since it can be held up. */
  nextRemedy(stalled: Stalled): Remedy | null {
    const [remedy, patienceMs] = this.#next(stalled);
    if (this.#stillMs < patienceMs) return null;
    if (remedy !== "copy") [this.#stillMs, this.#tried] = [0, remedy];
    return remedy;
  }

  /** The remedies begin again, as when no copy is allowed. */
  beginAgain(): void {
    [this.#stillMs, this.#tried] = [0, null];
  }

  #next({ isDisconnected, isLogGone, hasArchive }: Stalled): [Remedy, number] {
    if (this.#tried === "archive") return ["copy", PATIENCE_MS.copyAfterArchive];
    const remedy = hasArchive ? "archive" : "copy";
    if (isLogGone) return [remedy, 0];
    if (this.#tried === "restart") return [remedy, PATIENCE_MS[remedy]];
    return ["restart", PATIENCE_MS[isDisconnected ? "disconnected" : "restart"]];
  }
}
