import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { Socket } from "node:net";
import { Limits } from "../../foundations/base/mod.ts";
import { Connection, Connections } from "./connections.ts";

type Handler = (request: Request, source: string) => Response | Promise<Response>;

/** Requests that do not wait for the last answer get none; so many are overlooked before we hang up. */
const OVERLOOKED_REQUESTS = 8;
/** A client that is refused while it sends has this long to notice: a reset would lose the answer. */
const LINGER_MS = 2_000;

/**
 * HTTP on sockets that others accept, one request at a time. `Bun.serve` would tell neither who is
 * at a Unix socket nor how many connections there are, and has no deadline for a slow sender.
 */
export class HttpServer {
  readonly #connections = new Connections();
  readonly #http = createServer({ maxHeaderSize: Limits.pcsdHeadBytes });
  readonly #handle: Handler;
  readonly #clientMs: number;

  constructor(handle: Handler, clientMs: number = Limits.pcsdClientMs) {
    this.#handle = handle;
    this.#clientMs = clientMs;
    this.#http.on("request", (incoming, outgoing) => {
      const { socket } = incoming;
      const connection = this.#connections.of(socket);
      if (connection === undefined || ++connection.requests > OVERLOOKED_REQUESTS) socket.destroy();
      else if (connection.requests === 1) {
        this.#exchange(connection, incoming, outgoing).catch(() => socket.destroy());
      }
    });
  }

  accept(socket: Socket, source: string): void {
    const connection = new Connection(socket, source);
    connection.closeIn(this.#clientMs);
    this.#connections.add(connection);
    this.#http.emit("connection", socket);
  }

  close(): void {
    this.#connections.closeAll();
  }

  #timeFor(bytes: number): number {
    return this.#clientMs + (1000 * bytes) / Limits.pcsdSlowestBytesPerSecond;
  }

  async #exchange(
    connection: Connection,
    incoming: IncomingMessage,
    outgoing: ServerResponse,
  ): Promise<void> {
    connection.keepOpen();
    const hasBody = incoming.method !== "GET" && incoming.method !== "HEAD";
    const request = toRequest(incoming, hasBody ? this.#body(connection, incoming) : null);
    const response =
      request === null
        ? new Response("Bad Request", { status: 400 })
        : await this.#handle(request, connection.source);
    const headers = { "content-type": "text/plain", ...response.headers.toJSON() };
    if (response.body !== null && headers["content-type"].startsWith("text/event-stream")) {
      outgoing.writeHead(response.status, { ...headers, connection: "close" }).flushHeaders();
      return this.#stream(connection, response.body, outgoing);
    }
    const bytes = await response.bytes();
    const allRead = incoming.complete || !hasBody;
    const again = allRead && connection.requests === 1 && asksToKeepAlive(incoming);
    outgoing.writeHead(response.status, {
      ...headers,
      "content-length": bytes.length,
      connection: again ? "keep-alive" : "close",
    });
    if (allRead) {
      connection.closeIn(this.#timeFor(bytes.length));
      // Not before the answer has left: answers that nobody reads must not pile up.
      outgoing.end(bytes, () => {
        if (again && connection.requests === 1) connection.requests = 0;
      });
      return;
    }
    connection.closeIn(LINGER_MS);
    outgoing.write(bytes);
    incoming.on("end", () => outgoing.end()).resume();
  }

  /** An answer without end. Its source is cancelled when the client leaves or stops reading. */
  async #stream(
    connection: Connection,
    events: ReadableStream<Uint8Array>,
    outgoing: ServerResponse,
  ): Promise<void> {
    const { socket } = connection;
    const reader = events.getReader();
    const cancel = (): void => void reader.cancel().catch(() => {});
    if (socket.destroyed) return cancel();
    socket.on("close", cancel);
    for (let next = await reader.read(); !next.done; next = await reader.read()) {
      const { value } = next;
      connection.closeIn(this.#timeFor(value.length));
      await new Promise((sent) => outgoing.write(value, sent));
      connection.keepOpen();
    }
    connection.closeIn(this.#clientMs);
    outgoing.end();
  }

  /** Read only as far as the handler asks for it. */
  #body(connection: Connection, incoming: IncomingMessage): ReadableStream<Uint8Array> {
    const chunks = incoming.iterator({ destroyOnReturn: false });
    const begun = performance.now();
    let bytes = 0;
    const pull = async (stream: ReadableStreamDefaultController<Uint8Array>): Promise<void> => {
      connection.closeIn(begun + this.#timeFor(bytes) - performance.now());
      const { done, value } = await chunks.next();
      connection.keepOpen();
      if (done) return stream.close();
      bytes += value.length;
      stream.enqueue(value);
    };
    const cancel = async (): Promise<void> => void (await chunks.return?.());
    return new ReadableStream({ pull, cancel }, { highWaterMark: 0 });
  }
}

/** Browsers do; a handshake for each of their requests would cost more than the answer. */
function asksToKeepAlive(incoming: IncomingMessage): boolean {
  return incoming.headers.connection?.toLowerCase() === "keep-alive";
}

/** Null: a method, path or header that a Request cannot hold. */
function toRequest(incoming: IncomingMessage, body: ReadableStream | null): Request | null {
  try {
    const headers = Object.entries(incoming.headers).map(([name, value]): [string, string] => [
      name,
      String(value),
    ]);
    const url = new URL(incoming.url ?? "", "http://pcsd");
    return new Request(`http://pcsd${url.pathname}${url.search}`, {
      method: incoming.method ?? "",
      headers,
      body,
    });
  } catch {
    return null;
  }
}
