/** The library server as a process: it admits clients, and serves them in turns. */
import { writeFileSync } from "node:fs";
import { constants } from "node:os";
import type { Socket, SocketHandler } from "bun";
import { Limits } from "../../foundations/base/mod.ts";
import { leaveRealTime } from "../daemon/mod.ts";
import {
  Channel,
  endSilentlyAtBusError,
  GREETING_BYTES,
  refusal,
  removeLeftovers,
} from "../libqb/mod.ts";
import { clock, Paths, underRoot } from "../os/mod.ts";
import {
  type Admitted,
  FIRST_LIBRARY_FD,
  LIBRARY_SERVICES,
  type LibraryNews,
  type LibraryService,
  type RingRight,
  rightOf,
} from "../ring-daemon/mod.ts";
import { peerGroups, peerOf } from "../sockets/mod.ts";
import { Connection, LARGEST_QUEUE_BYTES } from "./connection.ts";
import { RingConnection } from "./ring-connection.ts";
import { Services } from "./services.ts";

/** It inherits the ring's real-time priority, with which a bulk sender would starve the engine. */
const NICE = -10;
/** Without a client for this long, the server ends. The ring starts another when one comes. */
const IDLE_MS = 30_000;
const GREETING_S = 10;
const SMALL_QUEUE_BYTES = 64 * 1024;
/** What one client may send before the next has its turn. */
const TURN_BYTES = 64 * 1024;
const WARNINGS_PER_SECOND = 10;
/**
 * This process and the ring both preempt a client, so a burst would reach the ring one message at a time.
 * When a message follows the last one this closely, we wait for more. A timer cannot be that short.
 */
const BURST_GAP_MS = 0.2;
const BURST_WAIT_MS = 0.25;
const NEVER_SET = new Int32Array(new SharedArrayBuffer(4));

/** A connected socket, admitted or not. */
interface Caller {
  readonly socket: Socket<Caller>;
  readonly service: LibraryService;
  readonly peer: { pid: number; uid: number; gid: number };
  readonly right: RingRight | null;
  greetingBytes: number;
  /** When its last request was carried out, if that was a message to a group. */
  sentMs: number;
  connection: Connection | null;
}

/** Resolves when the server has ended: to null, or to what went wrong. */
export function runLibraryServer(): Promise<string | null> {
  leaveRealTime(NICE);
  // Started through /proc/self/exe, it would be "exe" in top.
  writeFileSync("/proc/self/comm", "corosync-ipc");
  endSilentlyAtBusError();
  removeLeftovers();
  return new Promise((resolve) => {
    const server = new LibraryServer(resolve);
    for (const signal of ["SIGTERM", "SIGINT"]) process.on(signal, () => server.end(null));
  });
}

class LibraryServer {
  readonly #ended: (failure: string | null) => void;
  readonly #ring: RingConnection;
  readonly #services: Services;
  readonly #callers = new Set<Caller>();
  /** Who has requests or events that wait, in the order of their turns. */
  readonly #due = new Set<Caller>();
  #admitted: Admitted = { clusterUid: null, clientGid: null, uid: [], gid: [] };
  #isListening = false;
  #isRoundPlanned = false;
  #idleTimer: ReturnType<typeof setTimeout> | undefined;
  #warnings = { second: 0, count: 0 };

  constructor(ended: (failure: string | null) => void) {
    this.#ended = ended;
    this.#ring = new RingConnection(underRoot(Paths.ringSocket), {
      news: (news) => this.#take(news),
      message: (from, message) => this.#services.cpg.deliver(from, message),
      progressed: () => this.#round(),
      closed: (failure) => this.end(failure),
    });
    this.#services = new Services(this.#ring, clock);
  }

  end(failure: string | null): void {
    for (const caller of this.#callers) this.#close(caller);
    this.#ended(failure);
  }

  #take(news: LibraryNews): void {
    // Not the group haclient, as with Corosync: whoever is admitted here can end this process.
    if (news.type === "admission") this.#admitted = { ...news.admitted, clientGid: null };
    this.#services.take(news);
    if (!this.#isListening && this.#services.quorum.isKnown) this.#listen();
  }

  #listen(): void {
    this.#isListening = true;
    for (const [index, service] of LIBRARY_SERVICES.entries()) {
      const socket: SocketHandler<Caller> = {
        open: (opened) => this.#opened(opened, service),
        data: ({ data }, chunk) => this.#received(data, chunk.length),
        drain: ({ data }) => this.#wake(data),
        timeout: ({ data }) => this.#drop(data, "it has not completed the handshake"),
        close: ({ data }) => this.#hungUp(data),
        error: ({ data }, error) => this.#drop(data, error.message),
      };
      // The runtime takes a listening descriptor, although its types do not say so.
      Bun.listen({ fd: FIRST_LIBRARY_FD + index, socket } as never);
    }
    this.#watchIdleness();
  }

  #watchIdleness(): void {
    clearTimeout(this.#idleTimer);
    if (this.#callers.size === 0) this.#idleTimer = setTimeout(() => this.end(null), IDLE_MS);
  }

  #opened(socket: Socket<Caller>, service: LibraryService): void {
    const fd = (socket as unknown as { fd: number }).fd;
    const peer = peerOf(fd) ?? { pid: 0, uid: -1, gid: -1 };
    const right = rightOf(peer.uid, [peer.gid, ...peerGroups(fd)], this.#admitted);
    socket.data = {
      socket,
      service,
      peer,
      right,
      greetingBytes: 0,
      sentMs: -Infinity,
      connection: null,
    };
    // A caller that will be refused waits here for its answer, and must not cost others their place.
    const rivals = [...this.#callers].filter(
      (other) => (other.right === null) === (right === null),
    );
    const places = right === "manage" ? Limits.libraryClients : Limits.libraryClients / 2;
    this.#callers.add(socket.data);
    this.#watchIdleness();
    if (rivals.length < places) socket.timeout(GREETING_S);
    else this.#refuse(socket.data, constants.errno.EMFILE, "there are too many connections");
  }

  #received(caller: Caller, bytes: number): void {
    if (caller.connection !== null) {
      if (clock.monotonicMs() - caller.sentMs < BURST_GAP_MS)
        Atomics.wait(NEVER_SET, 0, 0, BURST_WAIT_MS);
      this.#due.add(caller);
      this.#round();
      caller.sentMs = caller.connection.hasJustSent ? clock.monotonicMs() : -Infinity;
      return;
    }
    caller.greetingBytes += bytes;
    if (caller.greetingBytes >= GREETING_BYTES && this.#callers.has(caller)) this.#welcome(caller);
  }

  #welcome(caller: Caller): void {
    const { socket, service, peer, right } = caller;
    if (right === null) {
      const reason = `user ${peer.uid} is not root, and no uidgid section names it`;
      return this.#refuse(caller, constants.errno.EACCES, reason);
    }
    let channel: Channel;
    try {
      const size = service === "cpg" ? LARGEST_QUEUE_BYTES : SMALL_QUEUE_BYTES;
      channel = new Channel(service, size, peer);
    } catch (error) {
      return this.#refuse(caller, constants.errno.ENOMEM, (error as Error).message);
    }
    caller.connection = new Connection(this.#services[service], right, channel, {
      write: (bytes) => socket.write(bytes),
      wake: () => this.#wake(caller),
      drop: (reason) => this.#drop(caller, reason),
    });
    socket.timeout(0);
    socket.write(channel.welcome());
  }

  #wake(caller: Caller): void {
    if (caller.connection === null || !this.#callers.has(caller)) return;
    this.#due.add(caller);
    this.#planRound();
  }

  #planRound(): void {
    if (this.#isRoundPlanned) return;
    this.#isRoundPlanned = true;
    setImmediate(() => {
      this.#isRoundPlanned = false;
      this.#round();
    });
  }

  /** One turn for each client that has work. While the ring is full, senders hear "try again". */
  #round(): void {
    // A copy: who has more to send goes to the end, for the next round.
    const turns = [...this.#due];
    for (const caller of turns) {
      const connection = caller.connection!;
      if (caller.service !== "cpg" || !this.#ring.isFull) {
        const hasMore = connection.serve(TURN_BYTES);
        this.#due.delete(caller);
        if (hasMore) this.#due.add(caller);
      }
      connection.flush();
    }
    this.#ring.flush();
    if (this.#due.size > 0 && !this.#ring.isFull) this.#planRound();
  }

  /** What the client sent before it ended still counts. */
  #hungUp(caller: Caller): void {
    if (this.#callers.has(caller)) caller.connection?.serve(LARGEST_QUEUE_BYTES);
    this.#close(caller);
  }

  #refuse(caller: Caller, errno: number, reason: string): void {
    this.#warn(`Refused a client of lib${caller.service} (pid ${caller.peer.pid}): ${reason}`);
    caller.socket.write(refusal(errno));
    this.#close(caller);
  }

  #drop(caller: Caller, reason: string): void {
    if (!this.#callers.has(caller)) return;
    this.#warn(`Disconnected a client of lib${caller.service} (pid ${caller.peer.pid}): ${reason}`);
    this.#close(caller);
  }

  #close(caller: Caller): void {
    if (!this.#callers.delete(caller)) return;
    this.#due.delete(caller);
    caller.connection?.close();
    caller.socket.close();
    this.#planRound();
    this.#watchIdleness();
  }

  /** Into the ring's log. */
  #warn(text: string): void {
    const second = Math.floor(clock.monotonicMs() / 1000);
    if (second !== this.#warnings.second) this.#warnings = { second, count: 0 };
    this.#warnings.count += 1;
    if (this.#warnings.count > WARNINGS_PER_SECOND || this.#ring.isFull) return;
    this.#ring.order({ type: "warn", text: text.slice(0, 500) });
  }
}
