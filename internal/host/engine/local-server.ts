import { chmodSync, chownSync, mkdirSync, rmSync } from "node:fs";
import { dirname } from "node:path";
import type { LocalAnswer, WatchLine } from "../../engine/node/mod.ts";
import { Limits, largestGroup } from "../../foundations/base/mod.ts";
import { idOf, lookUpAccount } from "../os/accounts.ts";
import { peerOf } from "../sockets/peer.ts";
import { Connection, type Listener, type LocalHandler } from "./local-connection.ts";
import { chunk } from "./local-http.ts";
import { Turns } from "./local-turns.ts";

const ALIVE_INTERVAL_MS = 15_000;
const SOCKET_MODE = 0o660;
const NOBODY = { uid: 65_534, pid: 0 };

export interface LocalServer {
  answer(id: number, answer: LocalAnswer): void;
  line(id: number, line: WatchLine): void;
  close(): void;
}

/**
 * Listens for the tools. One request at a time on a connection; HTTP as small as it gets, since
 * who asks is only told by the socket itself (SO_PEERCRED), which no ready-made server shows.
 * Throws when the path cannot be listened on.
 */
export function listenLocal(path: string, handler: LocalHandler): LocalServer {
  const clients = new Clients(handler);
  mkdirSync(dirname(path), { recursive: true });
  rmSync(path, { force: true });
  const umask = process.umask(0o777 & ~SOCKET_MODE);
  const listener = Bun.listen<Connection>({
    unix: path,
    socket: {
      open: (socket) => clients.open(socket),
      data: (socket, bytes) => socket.data.received(bytes),
      drain: (socket) => socket.data.flush(),
      close: (socket) => clients.close(socket.data),
      error: (socket) => socket.terminate(),
    },
  });
  process.umask(umask);
  giveToGroup(path);
  const alive = setInterval(() => {
    for (const each of clients.byId.values()) {
      if (each.state === "watching") each.write(chunk({ type: "alive" }));
    }
  }, ALIVE_INTERVAL_MS);
  return {
    answer: (id, answer) => clients.byId.get(id)?.answer(answer),
    line: (id, line) => clients.byId.get(id)?.write(chunk(line)),
    close() {
      clearInterval(alive);
      listener.stop(true);
      rmSync(path, { force: true });
    },
  };
}

/** The connections. When there is no room, the client that takes most of it loses one. */
class Clients implements Listener {
  readonly byId = new Map<number, Connection>();
  readonly handler: LocalHandler;
  readonly turns = new Turns(() => this.handler.backlog?.() ?? 0);
  readonly #bufferedByUid = new Map<number, number>();
  #counter = 0;

  constructor(handler: LocalHandler) {
    this.handler = handler;
  }

  open(socket: Bun.Socket<Connection>): void {
    if (this.byId.size >= Limits.localConnections) this.#makeRoom();
    const from = peerOf((socket as unknown as { fd: number }).fd) ?? NOBODY;
    this.#counter += 1;
    const connection = new Connection(this.#counter, socket, from, this);
    socket.data = connection;
    this.byId.set(connection.id, connection);
    if (from.uid === 0) return connection.identified({ user: "root" });
    // The engine's own user may do everything, as root may.
    if (from.uid === process.geteuid?.()) return connection.identified({ user: "hacluster" });
    socket.pause();
    void lookUpAccount(from.uid).then((account) => {
      connection.identified(account);
      socket.resume();
    });
  }

  close(connection: Connection): void {
    this.byId.delete(connection.id);
    connection.close();
  }

  buffers({ uid }: Connection, bytes: number): void {
    const held = (this.#bufferedByUid.get(uid) ?? 0) + bytes;
    this.#bufferedByUid.set(uid, held);
    if (bytes <= 0 || held <= Limits.localBufferedBytes) return;
    const own = [...this.byId.values()].filter((each) => each.uid === uid);
    this.close(own.reduce((a, b) => (b.bufferedBytes > a.bufferedBytes ? b : a)));
  }

  /** Of equals the newest, so that what has long been watching or waiting stays. */
  #makeRoom(): void {
    const ofUser = largestGroup([...this.byId.values()].reverse(), (each) => each.uid);
    const ofProcess = largestGroup(ofUser, (each) => each.peer.pid);
    this.close(ofProcess.findLast((each) => each.state === "idle") ?? ofProcess[0]!);
  }
}

/** Members of group haclient may use the tools; only root can give the socket to them. */
function giveToGroup(path: string): void {
  chmodSync(path, SOCKET_MODE);
  const gid = process.geteuid?.() === 0 ? idOf("group", "haclient") : null;
  try {
    if (gid !== null) chownSync(path, 0, gid);
  } catch (error) {
    // In a container without CAP_CHOWN the socket stays root's.
    if ((error as NodeJS.ErrnoException).code !== "EPERM") throw error;
  }
}
