import type { Socket } from "node:net";
import { Limits, largestGroup } from "../../foundations/base/mod.ts";

/** One client's connection, which is closed when the client keeps us waiting. */
export class Connection {
  /** The client's address; on the Unix socket, its user. */
  readonly source: string;
  readonly socket: Socket;
  /** Since the last answer. */
  requests = 0;
  #timer: Timer | undefined;

  constructor(socket: Socket, source: string) {
    this.socket = socket;
    this.source = source;
    socket.on("error", () => socket.destroy());
    socket.on("close", () => clearTimeout(this.#timer));
  }

  get waitsForClient(): boolean {
    return this.#timer !== undefined;
  }

  closeIn(ms: number): void {
    clearTimeout(this.#timer);
    if (!this.socket.destroyed)
      this.#timer = setTimeout(() => this.socket.destroy(), Math.max(1, ms));
  }

  /** It is our turn: a node that stops moves its services first, which takes as long as they take. */
  keepOpen(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
  }
}

/** All connections of a server. Whoever opens too many loses their own, and keeps nobody out. */
export class Connections {
  readonly #all = new Map<Socket, Connection>();

  add(connection: Connection): void {
    this.#all.set(connection.socket, connection);
    connection.socket.on("close", () => this.#all.delete(connection.socket));
    if (this.#all.size <= Limits.pcsdConnections) return;
    const idle = [...this.#all.values()].filter((each) => each.waitsForClient);
    const [oldest = connection] = largestGroup(idle, (each) => each.source);
    this.#all.delete(oldest.socket);
    oldest.socket.destroy();
  }

  of(socket: Socket): Connection | undefined {
    return this.#all.get(socket);
  }

  closeAll(): void {
    for (const socket of this.#all.keys()) socket.destroy();
  }
}
