import {
  admit,
  type LocalAnswer,
  type LocalCommand,
  needsRing,
  type Peer,
} from "../../engine/node/mod.ts";
import { Limits } from "../../foundations/base/mod.ts";
import { HttpReader, type HttpRequest } from "./http-reader.ts";
import { readBody, refusal, response, WATCH_HEAD } from "./local-http.ts";
import type { RingLoad, Turns } from "./local-turns.ts";

export interface LocalHandler {
  request(id: number, command: LocalCommand, body: unknown, peer: Peer): void;
  requestGone(id: number): void;
  watch(id: number, what: unknown, peer: Peer): void;
  watchGone(id: number): void;
  /** The node's messages that are on their way round the ring. */
  backlog?(): number;
  /** Another machine answers: queries wait for the backlog, too. */
  forwards?: boolean;
}

/** What the connections of one socket share. */
export interface Listener {
  handler: LocalHandler;
  turns: Turns;
  /** A connection holds `bytes` more, or less, than before. */
  buffers(connection: Connection, bytes: number): void;
}

/** One tool on the local socket: a request at a time, or a watch. */
export class Connection {
  readonly id: number;
  readonly uid: number;
  /** Without rights until {@link identified}. */
  peer: Peer;
  state: "unknown" | "idle" | "queued" | "asking" | "watching" | "closing" | "closed" = "unknown";
  /** Of requests that are not answered, and answers that are not read. */
  bufferedBytes = 0;
  readonly #socket: Bun.Socket<unknown>;
  readonly #listener: Listener;
  readonly #reader = new HttpReader(Limits.localRequestBytes);
  /** What the kernel did not take yet. */
  readonly #unsent: Buffer[] = [];
  #unsentBytes = 0;
  #askedBytes = 0;
  #job: (() => void) | null = null;
  #deadline: ReturnType<typeof setTimeout> | undefined;

  constructor(
    id: number,
    socket: Bun.Socket<unknown>,
    from: { uid: number; pid: number },
    listener: Listener,
  ) {
    this.id = id;
    this.uid = from.uid;
    this.peer = { user: `uid ${from.uid}`, pid: from.pid };
    this.#socket = socket;
    this.#listener = listener;
  }

  identified(account: Omit<Peer, "pid"> | null): void {
    if (this.state !== "unknown") return;
    this.peer = { ...this.peer, ...account };
    this.state = "idle";
    this.#advance();
  }

  received(bytes: Uint8Array): void {
    if (this.state === "closing" || this.state === "closed") return;
    this.#reader.add(bytes);
    this.#count();
    this.#advance();
  }

  /** Takes the next request when it is complete, and the answer to the one before has been read. */
  #advance(): void {
    if (this.state !== "idle" || this.#unsentBytes > 0 || this.#reader.waiting === 0) return;
    const next = this.#reader.next();
    if (next.state === "incomplete") {
      const late = (): void => this.#refuse(408, "the request was not finished in time");
      this.#deadline ??= setTimeout(late, Limits.localRequestMs);
      return;
    }
    clearTimeout(this.#deadline);
    this.#deadline = undefined;
    if (next.state === "refused") return this.#refuse(next.status, next.reason);
    this.#askedBytes = next.request.body.length;
    this.#queue(() => this.#route(next.request), "none");
  }

  #queue(job: () => void, load: RingLoad): void {
    this.state = "queued";
    this.#job = () => {
      this.#job = null;
      this.state = "asking";
      job();
    };
    this.#listener.turns.add(this.peer, this.#job, load);
  }

  #route({ method, path, body: bytes }: HttpRequest): void {
    const command = /^\/v1\/([A-Za-z]+)$/.exec(path)?.[1];
    if (command === undefined || method !== "POST") {
      return this.answer(refusal(`no such command: ${path.slice(0, 80)}`), 404);
    }
    const body = readBody(bytes);
    if (!body.ok) return this.answer(refusal(body.error), 400);
    const { handler } = this.#listener;
    const ask = (): void =>
      command === "watch"
        ? this.#watch(body.value)
        : handler.request(this.id, command as LocalCommand, body.value, this.peer);
    if (handler.forwards === true) this.#queue(ask, "heavy");
    else if (needsRing(command, body.value))
      this.#queue(ask, command === "attributeUpdate" ? "light" : "heavy");
    else ask();
  }

  /** Checked here already: once the stream has begun, there is no way to refuse. */
  #watch(what: unknown): void {
    const admitted = admit("watch", what, this.peer);
    if (!admitted.ok) return this.answer(admitted, 400);
    this.state = "watching";
    this.write(WATCH_HEAD);
    if (this.state === "watching") this.#listener.handler.watch(this.id, what, this.peer);
  }

  answer(answer: LocalAnswer, status = 200): void {
    if (this.state !== "asking") return;
    this.state = "idle";
    this.#askedBytes = 0;
    this.write(response(status, answer));
  }

  #refuse(status: number, reason: string): void {
    this.state = "closing";
    this.write(response(status, refusal(reason)));
  }

  write(bytes: Buffer): void {
    this.#unsent.push(bytes);
    this.#unsentBytes += bytes.length;
    this.flush();
  }

  flush(): void {
    for (let bytes = this.#unsent[0]; bytes !== undefined; bytes = this.#unsent[0]) {
      const count = Math.max(0, this.#socket.write(bytes));
      this.#unsentBytes -= count;
      if (count < bytes.length) {
        this.#unsent[0] = bytes.subarray(count);
        return this.#count();
      }
      this.#unsent.shift();
    }
    this.#count();
    if (this.state === "closing") this.#socket.end();
    // Not at once: the node may be in the middle of the step that gave the answer.
    else if (this.#reader.waiting > 0) queueMicrotask(() => this.#advance());
  }

  #count(): void {
    const before = this.bufferedBytes;
    this.bufferedBytes =
      this.state === "closed" ? 0 : this.#reader.waiting + this.#askedBytes + this.#unsentBytes;
    this.#listener.buffers(this, this.bufferedBytes - before);
  }

  /** Ends it, or takes note that the other side has. */
  close(): void {
    const { state, id } = this;
    if (state === "closed") return;
    this.state = "closed";
    clearTimeout(this.#deadline);
    if (this.#job !== null) this.#listener.turns.remove(this.peer, this.#job);
    this.#count();
    this.#socket.terminate();
    if (state === "watching") this.#listener.handler.watchGone(id);
    else if (state === "asking") this.#listener.handler.requestGone(id);
  }
}
