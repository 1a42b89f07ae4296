/**
 * One admitted client. Its messages are in shared memory, and its socket only wakes the other side:
 * one byte for each request, and one back for each event.
 */
import { Limits } from "../../foundations/base/mod.ts";
import type { Channel } from "../libqb/mod.ts";
import type { RingRight } from "../ring-daemon/mod.ts";
import { handle, type LibraryClient, type Service, type Session } from "./service.ts";

/** libcpg sends up to 1 MiB in one piece. */
export const LARGEST_QUEUE_BYTES = 17 * 64 * 1024;
const requestBuffer = Buffer.alloc(LARGEST_QUEUE_BYTES);
const WAKE_UP_BYTES = new Uint8Array(64 * 1024);
/** Nothing tells when a client has made room for more events, so we try again, ever less often. */
const RetryMs = { first: 1, longest: 100 } as const;

export interface ConnectionHost {
  /** Writes to the client's socket, and returns how much it took. */
  write(bytes: Uint8Array): number;
  /** This connection has work: {@link Connection.serve} and {@link Connection.flush} are due. */
  wake(): void;
  /** Closes the connection, with a line in the log. */
  drop(reason: string): void;
}

export class Connection implements LibraryClient {
  readonly right: RingRight;
  /** Its last request was a message to a group, the only one for which it does not wait. */
  hasJustSent = false;
  readonly #channel: Channel;
  readonly #host: ConnectionHost;
  readonly #session: Session;
  #isOpen = true;
  #awaitsReply = false;
  /** Events that are in shared memory, and that the client has not been woken for. */
  #unannounced = 0;
  /** Events that did not fit into shared memory, from {@link #firstWaiting} on. */
  #waiting: Uint8Array[] = [];
  #firstWaiting = 0;
  #waitingBytes = 0;
  #retryMs: number = RetryMs.first;
  #retry: ReturnType<typeof setTimeout> | null = null;

  constructor(service: Service, right: RingRight, channel: Channel, host: ConnectionHost) {
    this.right = right;
    this.#channel = channel;
    this.#host = host;
    this.#session = service.open(this);
  }

  /** Carries out requests of about `bytes` in all. True when more may be waiting. */
  serve(bytes: number): boolean {
    try {
      for (let left = bytes; left > 0; ) {
        if (!this.#isOpen || this.#awaitsReply) return false;
        const request = this.#channel.requests.take(requestBuffer);
        if (request === null) return false;
        left -= request.length;
        const reply = handle(this.#session, request);
        this.hasJustSent = reply === null;
        if (reply instanceof Promise) this.#replyLater(reply);
        else if (reply !== null) this.#reply(reply);
      }
      return true;
    } catch (error) {
      this.#host.drop((error as Error).message);
      return false;
    }
  }

  #replyLater(reply: Promise<Buffer>): void {
    this.#awaitsReply = true;
    reply.then(
      (bytes) => {
        this.#awaitsReply = false;
        this.#reply(bytes);
        if (this.#isOpen) this.#host.wake();
      },
      (error: Error) => this.#host.drop(error.message),
    );
  }

  /** Events that the request has caused come first: a client may look for them right after the reply. */
  #reply(bytes: Buffer): void {
    this.flush();
    if (this.#isOpen && !this.#channel.replies.put(bytes))
      this.#host.drop("it does not read its replies");
  }

  event(message: Uint8Array): void {
    if (!this.#isOpen) return;
    const isFirstNews = this.#unannounced === 0;
    if (this.#waitingBytes === 0 && this.#channel.events.put(message)) this.#unannounced += 1;
    else {
      this.#waiting.push(new Uint8Array(message));
      this.#waitingBytes += message.length;
    }
    if (isFirstNews || this.#waitingBytes > 0) this.#host.wake();
  }

  /** Passes on the events that wait, and wakes the client. */
  flush(): void {
    if (!this.#isOpen) return;
    if (this.#waitingBytes > 0) this.#moveWaiting();
    if (this.#waitingBytes > Limits.libraryUnreadBytes) {
      this.#host.drop(`it has left more than ${Limits.libraryUnreadBytes >> 20} MiB unread`);
    } else if (this.#unannounced > 0) {
      const written = this.#host.write(WAKE_UP_BYTES.subarray(0, this.#unannounced));
      this.#unannounced -= Math.max(0, written);
    }
  }

  #moveWaiting(): void {
    while (this.#waitingBytes > 0) {
      const message = this.#waiting[this.#firstWaiting]!;
      if (!this.#channel.events.put(message)) break;
      this.#firstWaiting += 1;
      this.#waitingBytes -= message.length;
      this.#unannounced += 1;
      this.#retryMs = RetryMs.first;
    }
    if (2 * this.#firstWaiting > this.#waiting.length) {
      this.#waiting = this.#waiting.slice(this.#firstWaiting);
      this.#firstWaiting = 0;
    }
    if (this.#waitingBytes === 0 || this.#retry !== null) return;
    this.#retry = setTimeout(() => {
      this.#retry = null;
      if (this.#isOpen) this.#host.wake();
    }, this.#retryMs);
    this.#retryMs = Math.min(2 * this.#retryMs, RetryMs.longest);
  }

  close(): void {
    if (!this.#isOpen) return;
    this.#isOpen = false;
    this.#waiting = [];
    this.#session.closed();
    this.#channel.close();
  }
}
