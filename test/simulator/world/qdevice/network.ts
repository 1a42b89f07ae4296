/** Processes, and the TCP connections between them and the arbitrator. */
import type { Clock } from "../../../../internal/foundations/ports/mod.ts";
import type { Stream, StreamEvents } from "../../../../internal/ring/qdevice/mod.ts";
import type { EventQueue } from "../event-queue.ts";

const WIRE_MS = 1;

/** One life of a daemon. */
export class Process {
  alive = true;
  readonly clock: Clock;
  readonly sockets = new Set<Socket>();
  /** Why it does not run now: its machine hangs, or it alone does. */
  readonly #pauses = new Set<string>();
  #waiting: (() => void)[] = [];

  constructor(queue: EventQueue) {
    this.clock = {
      monotonicMs: () => queue.nowMs,
      wallMs: () => queue.nowMs,
      timer: (delayMs, callback) => {
        let cancelled = false;
        queue.after(delayMs, () => this.run(() => (cancelled ? undefined : callback())));
        return () => {
          cancelled = true;
        };
      },
    };
  }

  get runs(): boolean {
    return this.alive && this.#pauses.size === 0;
  }

  run(step: () => void): void {
    if (this.runs) step();
    else if (this.alive) this.#waiting.push(step);
  }

  pause(why: string): void {
    this.#pauses.add(why);
  }

  resume(why: string): void {
    this.#pauses.delete(why);
    const waiting = this.#waiting;
    this.#waiting = [];
    for (const step of waiting) this.run(step);
  }

  /** The kernel closes the sockets of a process that is killed. A machine without power says nothing. */
  end(how: "killed" | "power-off"): void {
    this.alive = false;
    for (const socket of this.sockets) {
      if (how === "killed") socket.close();
      else socket.vanish();
    }
  }
}

/** One end of a connection. Nothing is lost or reordered: while the path is cut, it waits. */
export class Socket implements Stream {
  events: StreamEvents | null = null;
  peer!: Socket;
  /** Set until the first bytes reach a listening arbitrator, which then takes this end. */
  onFirstBytes: (() => void) | null = null;
  #process: Process | null = null;
  /** Null is the end of the stream. */
  #unsent: (Uint8Array | null)[] = [];
  readonly #queue: EventQueue;
  readonly #passes: () => boolean;
  readonly #blocked: Set<Socket>;

  constructor(queue: EventQueue, passes: () => boolean, blocked: Set<Socket>) {
    this.#queue = queue;
    this.#passes = passes;
    this.#blocked = blocked;
  }

  adopt(process: Process, events: (stream: Stream) => StreamEvents): void {
    this.#process = process;
    process.sockets.add(this);
    this.events = events(this);
  }

  send(bytes: Uint8Array | null): void {
    this.#unsent.push(bytes);
    this.flush();
  }

  startTls(): void {
    throw new Error("the simulator has no TLS");
  }

  close(): void {
    if (this.#process?.sockets.delete(this) !== true) return;
    this.events = null;
    // A connection that never came about leaves no trace.
    if (this.peer.onFirstBytes !== null && this.#unsent.length > 0) this.#unsent = [];
    else this.send(null);
  }

  vanish(): void {
    this.#process?.sockets.delete(this);
    this.events = null;
    this.#unsent = [];
  }

  flush(): void {
    if (!this.#passes()) {
      this.#blocked.add(this);
      return;
    }
    this.#blocked.delete(this);
    for (const bytes of this.#unsent.splice(0))
      this.#queue.after(WIRE_MS, () => this.peer.#arrive(bytes));
  }

  #arrive(bytes: Uint8Array | null): void {
    this.onFirstBytes?.();
    this.onFirstBytes = null;
    if (this.events === null) {
      // A reset.
      if (bytes !== null) this.send(null);
      return;
    }
    this.#process!.run(() => {
      const { events } = this;
      if (bytes !== null) return events?.received(bytes);
      this.vanish();
      events?.closed("the connection was closed");
    });
  }
}
