import type { Socket } from "node:net";
import { FairQueue, Limits } from "../../foundations/base/mod.ts";

/**
 * Lets new connections in one at a time, their addresses in turn. A TLS handshake takes milliseconds
 * of the event loop: a burst of them from one address must not stand before everybody else.
 */
export class Arrivals {
  readonly #waiting = new FairQueue<Socket>();
  readonly #letIn: (socket: Socket) => void;
  #count = 0;
  #busy = false;

  constructor(letIn: (socket: Socket) => void) {
    this.#letIn = letIn;
  }

  /** The socket must be paused, or its first bytes are lost. */
  add(socket: Socket): void {
    const client = { user: socket.remoteAddress ?? "", pid: 0 };
    const { all, address } = Limits.pcsdArrivals;
    const full = this.#count >= all || this.#waiting.waiting(client) >= address;
    if (full) return void socket.destroy();
    this.#count += 1;
    this.#waiting.add(client, socket);
    if (!this.#busy) this.#next();
  }

  #next(): void {
    const socket = this.#waiting.take();
    this.#busy = socket !== undefined;
    if (socket === undefined) return;
    this.#count -= 1;
    setImmediate(() => this.#next());
    if (!socket.destroyed) this.#letIn(socket);
  }
}
