/** The server's end of its connection with the ring. It always reads, so the ring never waits for a client. */
import type { Socket } from "bun";
import { getU32 } from "../../ring/wire/mod.ts";
import {
  askRing,
  FrameKind,
  FrameReader,
  frameHeader,
  jsonBody,
  jsonFrame,
  type RingAnswer,
  type RingOp,
  type RingReply,
  type RingRequest,
} from "../clients/mod.ts";
import type { LibraryNews, LibraryOrder } from "../ring-daemon/mod.ts";
import { SocketQueue } from "../sockets/mod.ts";
import type { RingAccess } from "./service.ts";

/** With more than this waiting for the ring, the senders' requests stay in their shared memory. */
const FULL_BYTES = 256 * 1024;
/** A reload waits for the other nodes. */
const ANSWER_MS = 60_000;

export interface RingEvents {
  news(news: LibraryNews): void;
  message(from: number, message: Uint8Array): void;
  /** All that had arrived has been handed out, or the ring has taken bytes. */
  progressed(): void;
  /** `refusal` is null when the ring has simply ended. */
  closed(refusal: string | null): void;
}

export class RingConnection implements RingAccess {
  nodeId = 0;
  readonly #path: string;
  readonly #events: RingEvents;
  readonly #queue = new SocketQueue();
  readonly #reader = new FrameReader();
  #socket: Socket | null = null;

  constructor(path: string, events: RingEvents) {
    this.#path = path;
    this.#events = events;
    this.order({ type: "attach" });
    Bun.connect({
      unix: path,
      socket: {
        binaryType: "uint8array",
        open: (socket) => {
          this.#socket = socket;
          this.flush();
        },
        data: (_, chunk) => this.#received(chunk),
        drain: () => events.progressed(),
        close: () => events.closed(null),
        error: (_, error) => events.closed(error.stack ?? error.message),
      },
    }).catch((error: Error) => events.closed(`cannot connect to ${path}: ${error.message}`));
  }

  get isFull(): boolean {
    return this.#queue.waiting > FULL_BYTES;
  }

  order(order: LibraryOrder): void {
    this.#queue.push(jsonFrame(FrameKind.libraryOrder, order));
  }

  multicast(head: Uint8Array, payload: Uint8Array): void {
    this.#queue.push(frameHeader(FrameKind.libraryMulticast, head.length + payload.length));
    this.#queue.push(head);
    this.#queue.push(payload);
  }

  /** On a connection of its own, so that it does not wait behind the messages. */
  ask<Op extends RingOp>(op: Op, request: RingRequest<Op>): Promise<RingAnswer<RingReply<Op>>> {
    return askRing(this.#path, op, request, ANSWER_MS);
  }

  flush(): void {
    if (this.#socket !== null) this.#queue.flush(this.#socket);
  }

  #received(chunk: Uint8Array): void {
    const isSane = this.#reader.feed(chunk, (kind, body) => {
      if (kind === FrameKind.libraryMessage)
        this.#events.message(getU32(body, 0), body.subarray(4));
      else if (kind === FrameKind.libraryNews) this.#take(jsonBody(body) as LibraryNews);
      else if (kind === FrameKind.refused)
        this.#events.closed((jsonBody(body) as { reason: string }).reason);
      return true;
    });
    if (isSane) this.#events.progressed();
    else this.#events.closed("corosync sent a malformed frame");
  }

  #take(news: LibraryNews): void {
    if (news.type === "admission") this.nodeId = news.nodeId;
    this.#events.news(news);
  }
}
