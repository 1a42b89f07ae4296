import { chmodSync, chownSync, mkdirSync, rmSync } from "node:fs";
import { dirname } from "node:path";
import type { Socket, UnixSocketListener } from "bun";
import { Limits } from "../../foundations/base/mod.ts";
import type { GroupChange, GroupMember } from "../../ring/totem/mod.ts";
import { putU32 } from "../../ring/wire/mod.ts";
import {
  FRAME_HEADER,
  FRAME_MAX,
  FrameKind,
  FrameReader,
  frameHeader,
  jsonBody,
  jsonFrame,
} from "../clients/mod.ts";
import { RING_MESSAGE_MAX } from "../engine/mod.ts";
import { peerGroups, peerOf, SocketQueue } from "../sockets/mod.ts";
import type { Admitted } from "./admitted.ts";
import { JOIN_REQUEST } from "./requests.ts";
import { covers, type RingRight, rightOf, rightToJoin } from "./rights.ts";

/** What an event on a socket costs before it gets here. */
const WAKE_UP_MS = 0.1;
/** The readers' share of time is counted, and one refusal is logged, in each such period. */
const PERIOD_MS = 1000;
/** Node id and pid in front of a message's payload. */
const MESSAGE_SOURCE = 8;

export interface Client {
  readonly pid: number;
  readonly right: RingRight;
  /** The name's bytes, one character for each. */
  group: string | null;
  readonly queue: SocketQueue;
  readonly reader: FrameReader;
  readonly socket: Socket<Client>;
  paused: boolean;
  dirty: boolean;
  /** Called when the connection ends (watchers). */
  onEnd: (() => void)[];
}

export interface ClientEvents {
  join(client: Client): boolean;
  multicast(client: Client, payload: Uint8Array, safe: boolean): void;
  left(client: Client, died: boolean): void;
  request(client: Client, request: unknown): void;
  /** A frame that only the library server sends. Returns why it is refused, or null. */
  library(client: Client, kind: number, body: Uint8Array): string | null;
  /** False while the ring has enough to send: the client is not read then. */
  mayRead(client: Client): boolean;
  /** All frames of one read were taken. */
  batchDone(): void;
  log(text: string): void;
}

/** The Unix socket on which local programs join groups, send, and ask. */
export class ClientServer {
  readonly #events: ClientEvents;
  readonly #clients = new Set<Client>();
  readonly #dirty = new Set<Client>();
  #listener: UnixSocketListener<Client> | null = null;
  admitted: Admitted = { clusterUid: null, clientGid: null, uid: [], gid: [] };
  /** Time spent on what clients asked for. */
  busyMs = 0;
  #period = { endsAt: 0, readerMs: 0, logged: false };

  constructor(events: ClientEvents) {
    this.#events = events;
  }

  listen(path: string, admitted: Admitted): void {
    mkdirSync(dirname(path), { recursive: true });
    rmSync(path, { force: true });
    this.#listener = Bun.listen<Client>({
      unix: path,
      socket: {
        binaryType: "uint8array",
        open: (socket) => this.#timed(() => this.#opened(socket)),
        data: (socket, chunk) => this.#timed(() => this.#received(socket.data, chunk)),
        drain: (socket) => this.#timed(() => socket.data.queue.flush(socket)),
        close: (socket) => this.#closed(socket),
        error: () => {},
      },
    });
    this.admit(admitted);
  }

  /** For connections from now on. Where others than haclient are let in, the file's mode cannot decide. */
  admit(admitted: Admitted): void {
    this.admitted = admitted;
    if (this.#listener === null) return;
    const path = this.#listener.unix;
    chmodSync(path, admitted.uid.length + admitted.gid.length > 0 ? 0o666 : 0o660);
    if (process.getuid?.() === 0 && admitted.clientGid !== null)
      chownSync(path, 0, admitted.clientGid);
  }

  /** Bytes that the slowest client has not taken yet. */
  get mostWaiting(): number {
    let most = 0;
    for (const client of this.#clients) most = Math.max(most, client.queue.waiting);
    return most;
  }

  get all(): ReadonlySet<Client> {
    return this.#clients;
  }

  #timed(handle: () => void): void {
    const begun = performance.now();
    if (begun >= this.#period.endsAt) {
      this.#period = { endsAt: begun + PERIOD_MS, readerMs: 0, logged: false };
    }
    handle();
    this.busyMs += performance.now() - begun + WAKE_UP_MS;
  }

  #opened(socket: Socket<Client>): void {
    const fd = (socket as unknown as { fd: number }).fd;
    const peer = peerOf(fd);
    const right =
      peer === null ? null : rightOf(peer.uid, [peer.gid, ...peerGroups(fd)], this.admitted);
    socket.data = {
      pid: peer?.pid ?? 0,
      right: right ?? "read",
      group: null,
      queue: new SocketQueue(),
      reader: new FrameReader(right === "manage" ? FRAME_MAX : RING_MESSAGE_MAX + FRAME_HEADER),
      socket,
      paused: false,
      dirty: false,
      onEnd: [],
    };
    const places = right === "manage" ? Limits.ringClients : Limits.ringClients / 2;
    if (right === null) this.#refuse(socket.data, "not permitted");
    else if (this.#clients.size >= places) this.#refuse(socket.data, "too many connections");
    else this.#clients.add(socket.data);
  }

  #refuse(client: Client, reason: string): void {
    if (!this.#period.logged)
      this.#events.log(`refused a local client (pid ${client.pid}): ${reason}`);
    this.#period.logged = true;
    client.queue.push(jsonFrame(FrameKind.refused, { reason }));
    client.queue.flush(client.socket);
    this.#closed(client.socket);
    client.socket.close();
  }

  #received(client: Client, chunk: Uint8Array): void {
    if (!this.#clients.has(client)) return;
    let requests = 0;
    let refusal = null as string | null;
    const sane = client.reader.feed(chunk, (kind, body) => {
      if (kind === FrameKind.multicast || kind === FrameKind.multicastSafe) {
        refusal = this.#multicast(client, kind, body);
      } else if (kind === FrameKind.libraryMulticast || kind === FrameKind.libraryOrder) {
        refusal = this.#events.library(client, kind, body);
      } else {
        requests += 1;
        refusal = this.#beyondLimits(client, requests, body) ?? this.#control(client, kind, body);
      }
      return refusal === null && this.#clients.has(client) && this.#events.mayRead(client);
    });
    this.#events.batchDone();
    if (!sane || refusal !== null) {
      this.#refuse(client, refusal ?? "sent data that is not a valid frame");
      return;
    }
    if (!this.#events.mayRead(client) && !client.paused) {
      client.paused = true;
      client.socket.pause();
    }
  }

  /** Here and below: why the client is refused, or null. */
  #multicast(client: Client, kind: number, body: Uint8Array): string | null {
    if (client.group === null) return "sent a message before it joined a group";
    if (body.length > RING_MESSAGE_MAX) return `a message of more than ${RING_MESSAGE_MAX} bytes`;
    this.#events.multicast(client, body, kind === FrameKind.multicastSafe);
    return null;
  }

  #beyondLimits(client: Client, requests: number, body: Uint8Array): string | null {
    if (body.length > Limits.ringRequestBytes)
      return `a request of more than ${Limits.ringRequestBytes} bytes`;
    if (requests > Limits.ringRequestsAtOnce)
      return "corosync refuses the request, because this client has sent too many at once";
    const spent = client.right === "read" && this.#period.readerMs > Limits.ringReaderMs;
    return spent
      ? "corosync refuses the request, because read-only clients send too many; try again in a moment"
      : null;
  }

  #control(client: Client, kind: number, body: Uint8Array): string | null {
    const begun = performance.now();
    try {
      if (kind === FrameKind.join) return this.#join(client, jsonBody(body));
      if (kind === FrameKind.request) this.#events.request(client, jsonBody(body));
      else if (kind !== FrameKind.leave) return `a frame of unknown kind ${kind}`;
      else if (client.group !== null) {
        this.#events.left(client, false);
        client.group = null;
      }
      return null;
    } catch (error) {
      return `bad request: ${(error as Error).name}`;
    } finally {
      if (client.right === "read") this.#period.readerMs += performance.now() - begun;
    }
  }

  #join(client: Client, request: unknown): string | null {
    const group = JOIN_REQUEST.safeParse(request).data?.group;
    if (group === undefined) return "a group's name is 1 to 127 bytes of printable text";
    if (!covers(client.right, rightToJoin(group)))
      return `only root and hacluster may join group ${group}`;
    if (client.group !== null) return "a connection can join only one group";
    client.group = Buffer.from(group).toString("latin1");
    if (this.#events.join(client)) return null;
    client.group = null;
    return "this process is in that group already";
  }

  /** The ring has room again. The engine goes first, or readers who keep sending could take all of it. */
  resume(hasRoom: (client: Client) => boolean = () => true): void {
    let ready: Client[] | undefined;
    for (const client of this.#clients) {
      if (client.paused && hasRoom(client)) ready = [...(ready ?? []), client];
    }
    if (ready === undefined) return;
    this.#resume(ready, "manage");
    this.#resume(ready, "read");
  }

  #resume(ready: Client[], right: RingRight): void {
    for (const client of ready) {
      if (!client.paused || client.right !== right) continue;
      client.paused = false;
      this.#received(client, new Uint8Array(0));
      if (!client.paused) client.socket.resume();
    }
  }

  /** Queues a frame, its payload maybe apart. */
  send(client: Client, frame: Uint8Array, payload?: Uint8Array): void {
    client.queue.push(frame);
    if (payload !== undefined) client.queue.push(payload);
    if (client.dirty) return;
    client.dirty = true;
    this.#dirty.add(client);
  }

  get dirty(): boolean {
    return this.#dirty.size > 0;
  }

  /** Writes what the last step produced. */
  flush(): void {
    if (this.#dirty.size > 0) this.#timed(() => this.#write());
  }

  #write(): void {
    for (const client of this.#dirty) {
      client.dirty = false;
      client.queue.flush(client.socket);
      if (client.queue.waiting > Limits.ringUnreadBytes[client.right]) {
        this.#events.log(`local client pid ${client.pid} reads too slowly; closing its connection`);
        client.socket.terminate();
      }
    }
    this.#dirty.clear();
  }

  #closed(socket: Socket<Client>): void {
    const client = socket.data;
    if (!this.#clients.delete(client)) return;
    this.#dirty.delete(client);
    for (const end of client.onEnd) end();
    if (client.group !== null) this.#events.left(client, true);
  }

  close(): void {
    for (const client of this.#clients) client.socket.end();
    this.#listener?.stop(true);
  }
}

/** What stands in front of the payload of a message. */
export function messageHead(from: GroupMember, payloadBytes: number): Uint8Array {
  const head = new Uint8Array(FRAME_HEADER + MESSAGE_SOURCE);
  head.set(frameHeader(FrameKind.message, MESSAGE_SOURCE + payloadBytes));
  putU32(head, FRAME_HEADER, from.nodeId);
  putU32(head, FRAME_HEADER + 4, from.pid);
  return head;
}

const LEFT_REASONS: Record<number, "leave" | "nodedown" | "procdown"> = {
  2: "leave",
  3: "nodedown",
  5: "procdown",
};

export function membershipFrame(change: GroupChange): Uint8Array {
  const plain = ({ nodeId, pid }: GroupMember) => ({ nodeId, pid });
  return jsonFrame(FrameKind.membership, {
    members: change.members.map(plain),
    joined: change.joined.map(plain),
    left: change.left.map((m) => ({ ...plain(m), reason: LEFT_REASONS[m.reason] ?? "leave" })),
  });
}
