import type { Socket, SocketHandler } from "bun";
import type { RemoteProtocol } from "../../engine/node/mod.ts";
import { Limits, largestGroup } from "../../foundations/base/mod.ts";
import { SocketQueue } from "../sockets/socket-queue.ts";
import { type Stream, StreamError } from "./stream.ts";

/** Far more than a handshake with a chain of certificates takes. */
const GREETING_BYTES = 256 * 1024;
/** For the connection and the handshake together; a cluster node tries again. */
const CONNECT_MS = 5_000;
const CLOSED = "the connection was closed";
export const HUNG_UP = "the other side closed the connection without sending anything";

export interface RemoteHandler {
  /** The handshake is done: the peer belongs to the cluster. */
  opened(protocol: RemoteProtocol): void;
  frame(content: Buffer): void;
  /** Last call; also when no connection came about. */
  closed(reason: string): void;
}

interface Address {
  host: string;
  port: number;
}

/** A TCP connection under a {@link Stream}. */
export class RemoteSocket {
  /** A server's is chosen by the peer's first bytes. */
  #stream: Stream | ((first: Buffer) => Stream);
  readonly #handler: RemoteHandler;
  readonly #queue = new SocketQueue();
  readonly #greeting: ReturnType<typeof setTimeout>;
  #socket: Socket<RemoteSocket> | null = null;
  #address = "";
  #heardBytes = 0;
  #phase: "silent" | "greeting" | "open" | "over" = "silent";

  private constructor(stream: Stream | ((first: Buffer) => Stream), handler: RemoteHandler) {
    this.#stream = stream;
    this.#handler = handler;
    this.#greeting = setTimeout(
      () => this.#end(this.#socket === null ? "no answer" : "the handshake took too long"),
      typeof stream === "function" ? Limits.remoteGreetingMs : CONNECT_MS,
    );
  }

  static readonly #events: SocketHandler<RemoteSocket> = {
    data: ({ data: own }, bytes) => own.#guarded(() => own.#data(bytes)),
    drain: (socket) => socket.data.#queue.flush(socket),
    close: ({ data: own }) => own.#end(own.#phase === "silent" ? HUNG_UP : CLOSED),
    error: ({ data: own }, error) => own.#end(error.message),
  };

  static connect(to: Address, stream: Stream, handler: RemoteHandler): RemoteSocket {
    const made = new RemoteSocket(stream, handler);
    const open = (socket: Socket<RemoteSocket>): void => {
      if (made.#phase === "over") return socket.terminate();
      made.#began(socket);
      made.#guarded(() => made.#write(stream.hello()));
    };
    const socket = { ...RemoteSocket.#events, open };
    Bun.connect({ hostname: to.host, port: to.port, data: made, socket }).catch((error: Error) =>
      made.#end(error.message),
    );
    return made;
  }

  /** `connected` gives the handler of each new peer, before it has greeted. Throws if it cannot listen. */
  static listen(
    at: Address,
    stream: (first: Buffer) => Stream,
    connected: (socket: () => RemoteSocket, from: string) => RemoteHandler,
  ): { stop(): void; port: number } {
    let strangers: RemoteSocket[] = [];
    const open = (socket: Socket<RemoteSocket>): void => {
      const handler = connected(() => socket.data, socket.remoteAddress);
      socket.data = new RemoteSocket(stream, handler);
      socket.data.#began(socket);
      strangers = strangers.filter((each) => each.#phase !== "over" && !each.open);
      if (strangers.push(socket.data) <= Limits.remoteStrangers) return;
      const [oldest] = largestGroup(strangers, (each) => each.#address);
      oldest!.#end("too many connections are still in their handshake");
    };
    const socket = { ...RemoteSocket.#events, open };
    return Bun.listen({ hostname: at.host, port: at.port, socket });
  }

  get open(): boolean {
    return this.#phase === "open";
  }

  send(content: Uint8Array): void {
    const stream = this.#stream;
    if (this.open && "seal" in stream) this.#guarded(() => this.#write(stream.seal(content)));
  }

  close(): void {
    if (this.#finish()) this.#socket?.end();
  }

  /** After `close` the kernel goes on sending what the peer has not acknowledged. */
  reset(): void {
    if (this.#finish()) this.#socket?.terminate();
  }

  #began(socket: Socket<RemoteSocket>): void {
    this.#socket = socket;
    this.#address = socket.remoteAddress;
    // No keepalive: its probes end a connection in a cut of ten seconds, which is for the monitor to judge.
    socket.setNoDelay(true);
  }

  #write(bytes: Uint8Array): void {
    this.#queue.push(bytes);
    if (this.#queue.waiting > Limits.remoteUnreadBytes)
      this.#end("the other side does not read the data sent to it");
    else if (this.#socket !== null) this.#queue.flush(this.#socket);
  }

  #data(bytes: Buffer): void {
    if (this.#phase === "over") return;
    if (this.#phase === "silent") this.#phase = "greeting";
    if (typeof this.#stream === "function") this.#stream = this.#stream(bytes);
    const { reply, frames, ended } = this.#stream.take(bytes);
    if (reply !== null) this.#write(reply);
    if (this.#phase === "greeting" && this.#stream.open && !this.#stream.unproven) {
      this.#phase = "open";
      clearTimeout(this.#greeting);
      this.#handler.opened(this.#stream.protocol);
    }
    this.#heardBytes += bytes.length;
    if (!this.open && this.#heardBytes > GREETING_BYTES)
      this.#end("the handshake message is too large");
    for (const frame of frames) if (this.open) this.#handler.frame(frame);
    if (ended === true) this.#end(CLOSED);
  }

  #guarded(work: () => void): void {
    try {
      work();
    } catch (error) {
      if (!(error instanceof StreamError)) throw error;
      this.#end(error.message);
    }
  }

  #end(reason: string): void {
    if (!this.#finish()) return;
    this.#socket?.terminate();
    this.#handler.closed(reason);
  }

  /** False when it was over already. */
  #finish(): boolean {
    if (this.#phase === "over") return false;
    this.#phase = "over";
    clearTimeout(this.#greeting);
    if ("end" in this.#stream) this.#write(this.#stream.end());
    return true;
  }
}
