import type { NodeEvent } from "../../engine/node/mod.ts";
import { type Credentials, readCredentials } from "./credentials.ts";
import { NoGnuTls } from "./gnutls.ts";
import { SealedStream } from "./sealed-stream.ts";
import { HUNG_UP, RemoteSocket } from "./socket.ts";
import type { Stream } from "./stream.ts";
import { TlsStream } from "./tls-stream.ts";

type RemoteEvent = Extract<NodeEvent, { type: "remote" }>["event"];

interface Attempt {
  link: string;
  to: { host: string; port: number };
  tell(event: RemoteEvent): void;
}

/** Connections of this node to the daemons of remote nodes, by link. */
export class RemoteConnections {
  readonly #settings: Record<string, string | undefined>;
  readonly #sockets = new Map<string, RemoteSocket>();

  constructor(settings: Record<string, string | undefined>) {
    this.#settings = settings;
  }

  connect(link: string, to: Attempt["to"], tell: Attempt["tell"]): void {
    try {
      this.#try({ link, to, tell }, readCredentials(this.#settings));
    } catch (error) {
      queueMicrotask(() => tell({ type: "closed", reason: (error as Error).message }));
    }
  }

  /** A daemon of version 0.1.0 hangs up on TLS: it is then greeted in its own way, with the same key. */
  #try(attempt: Attempt, credentials: Credentials): void {
    const fail = (reason: string): void => attempt.tell({ type: "closed", reason });
    const fallBack = (reason: string): void => {
      if (!("key" in credentials)) return queueMicrotask(() => fail(reason));
      this.#open(attempt, new SealedStream("client", credentials.key), () => fail(reason));
    };
    try {
      this.#open(attempt, new TlsStream("client", credentials), (reason) =>
        reason === HUNG_UP ? fallBack(`${reason} (compare the keys of both sides)`) : fail(reason),
      );
    } catch (error) {
      if (!(error instanceof NoGnuTls)) throw error;
      fallBack(error.message);
    }
  }

  #open({ link, to, tell }: Attempt, stream: Stream, refused: (reason: string) => void): void {
    let opened = false;
    const socket = RemoteSocket.connect(to, stream, {
      opened(protocol) {
        opened = true;
        tell({ type: "opened", protocol });
      },
      frame: (content) => tell({ type: "message", payload: content.toString("utf8") }),
      closed: (reason) => {
        this.#sockets.delete(link);
        if (opened) tell({ type: "closed", reason });
        else refused(reason);
      },
    });
    this.#sockets.set(link, socket);
  }

  send(link: string, payload: string): void {
    this.#sockets.get(link)?.send(Buffer.from(payload));
  }

  close(link: string, discards = false): void {
    const socket = this.#sockets.get(link);
    if (discards) socket?.reset();
    else socket?.close();
    this.#sockets.delete(link);
  }

  closeAll(): void {
    for (const link of Array.from(this.#sockets.keys())) this.close(link);
  }
}
