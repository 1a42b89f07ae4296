import type { Clock, Log } from "../../foundations/ports/mod.ts";
import { type Header, isPill, type Mail, sameName, type Timeouts } from "./format.ts";
import { allocate, open, readSlot, validHeader, writeMail } from "./operations.ts";
import { DiskFailure, type DiskProgram } from "./program.ts";
import type { DiskStatus } from "./records.ts";
import type { WatcherSettings } from "./settings.ts";
import { deliveryWaitMs, loopSeconds, readValidMs, sameTimeouts } from "./timeouts.ts";

const RETRY_MS = 1_000;

/** What the watch over one disk needs of its watcher. */
export interface DiskWatchOwner {
  settings: WatcherSettings;
  clock: Clock;
  log: Log;
  /** The timeouts in force: those of the first disk that offers any. */
  agreeOn(offered: Timeouts): Timeouts;
  /** How much of SBD_DELAY_START is left. */
  delayLeftMs(): number;
  /** A pill or `exit` was found. `old`: it was there before this node's watch over the disk began. */
  obeys(path: string, mail: Mail, old: boolean): boolean;
}

/** Reads this node's mailbox on one disk again and again, and knows how that goes. */
export class DiskWatch {
  readonly #path: string;
  readonly #owner: DiskWatchOwner;
  #mailboxSeen = false;
  /** Until then the last read of the mailbox counts. */
  #validUntilMs = Number.NEGATIVE_INFINITY;
  /** Reads that begin earlier do not count. */
  #countsFromMs = Number.NEGATIVE_INFINITY;
  #latencyMs = 0;
  #slow = false;
  #problem: string | null = "has not answered yet";

  constructor(path: string, owner: DiskWatchOwner) {
    this.#path = path;
    this.#owner = owner;
  }

  isReadable(nowMs: number): boolean {
    return nowMs < this.#validUntilMs;
  }

  status(nowMs: number): DiskStatus {
    const path = this.#path;
    if (!this.isReadable(nowMs)) {
      const problem = this.#problem ?? "does not answer in time";
      return { path, state: "lost", latencyMs: null, problem };
    }
    const latencyMs = Math.round(this.#latencyMs * 10) / 10;
    return { path, state: this.#slow ? "slow" : "ok", latencyMs, problem: null };
  }

  /** Runs until it is cancelled. After any failure it opens the disk anew. */
  *run(): DiskProgram<never> {
    for (;;) {
      try {
        yield* this.#follow();
      } catch (error) {
        if (!(error instanceof DiskFailure)) throw error;
        this.#problem = error.message;
      }
      yield { type: "wait", ms: RETRY_MS };
    }
  }

  *#follow(): DiskProgram<never> {
    const { clock, settings } = this.#owner;
    const header = yield* open("write");
    const { timeouts } = header;
    if (!sameTimeouts(timeouts, this.#owner.agreeOn(timeouts))) {
      throw new DiskFailure(
        "has different timeouts from those in use. Give all SBD disks the same timeouts, then restart the cluster",
      );
    }
    yield { type: "wait", ms: this.#owner.delayLeftMs() };
    const slot = yield* allocate(header, settings.node);
    for (;;) {
      const begunMs = clock.monotonicMs();
      const current = validHeader(yield { type: "read", sector: 0, count: 1 });
      if (current.uuid !== header.uuid || !sameTimeouts(current.timeouts, timeouts))
        throw new DiskFailure("was initialized again");
      // A pill that is written from now on may be missed by this read.
      const askedMs = clock.monotonicMs();
      const own = yield* readSlot(header, slot);
      if (own === null || !sameName(own.owner, settings.node))
        throw new DiskFailure("has lost this node's slot");
      yield* this.#handle(header, slot, own.mail);
      this.#checked(timeouts, askedMs, clock.monotonicMs() - begunMs);
      const nextMs = begunMs + 1000 * loopSeconds(timeouts);
      yield { type: "wait", ms: Math.max(0, nextMs - clock.monotonicMs()) };
    }
  }

  *#handle(header: Header, slot: number, mail: Mail): DiskProgram<void> {
    const { clock, log } = this.#owner;
    const { message, sender } = mail;
    if (isPill(message) || message === "exit") {
      if (this.#owner.obeys(this.#path, mail, !this.#mailboxSeen))
        throw new DiskFailure(`holds the message '${message}' for this node`);
      // Its sender may still be waiting, and will then take all that runs on this node for stopped.
      // So this disk neither lets the cluster start nor keeps the node alive until that wait is over.
      if (isPill(message))
        this.#countsFromMs = clock.monotonicMs() + deliveryWaitMs(header.timeouts, 0);
    } else if (message === "test")
      log.write("notice", `Received a test message from ${sender} on ${this.#path}`);
    else if (message === null) log.write("warning", `Wiping an unknown message on ${this.#path}`);
    if (message !== "clear") yield* writeMail(header, slot, "clear", "");
    this.#mailboxSeen = true;
  }

  #checked(timeouts: Timeouts, askedMs: number, latencyMs: number): void {
    const { ioTimeout, slowAfter } = this.#owner.settings;
    if (askedMs < this.#countsFromMs) {
      this.#problem =
        "had a poison pill for this node, and is not trusted until msgwait has passed";
      return;
    }
    const slowAfterMs = 1000 * (slowAfter ?? Math.max(2, Math.floor((timeouts.watchdog * 3) / 5)));
    this.#problem = null;
    this.#latencyMs = latencyMs;
    this.#slow = slowAfterMs > 0 && latencyMs > slowAfterMs;
    this.#validUntilMs = askedMs + readValidMs(timeouts, ioTimeout);
  }
}
