/**
 * The sockets of Corosync's libraries. The ring owns them, so that nobody else can take their names,
 * but never reads them: a client can kill its server by cutting a mapped file short. At the first
 * connection the ring starts the library server (`muster corosync-ipc`), and hands them over.
 */

import type { RingLogLevel } from "../../ring/member/mod.ts";
import { rootPrefix } from "../os/mod.ts";
import {
  hasWaitingConnection,
  listenAbstract,
  refuseWaitingConnections,
  signalConnections,
} from "../sockets/mod.ts";

/** The server finds their sockets in this order, from {@link FIRST_LIBRARY_FD} on. */
export const LIBRARY_SERVICES = ["cpg", "quorum", "votequorum", "cmap", "cfg"] as const;
export type LibraryService = (typeof LIBRARY_SERVICES)[number];
export const FIRST_LIBRARY_FD = 3;

/** The server of the ring before this one may need a moment to end. */
const BIND_TRIES = 20;
const BIND_PAUSE_MS = 500;
/** After a failure. A client that connects again and again must not keep the ring busy with starts. */
const RESTART_PAUSE_MS = 1_000;

export class LibrarySockets {
  readonly #log: (level: RingLogLevel, text: string) => void;
  readonly #fds: number[] = [];
  #serverRuns = false;

  constructor(log: (level: RingLogLevel, text: string) => void) {
    this.#log = log;
  }

  /**
   * The names belong to the network namespace, which the nodes of a sandbox share with the machine.
   * So under MUSTER_ROOT there are no sockets, unless a test gives them a prefix.
   */
  listen(): void {
    const prefix = rootPrefix() === "" ? "" : process.env["MUSTER_LIBRARY_PREFIX"];
    if (prefix !== undefined) this.#bind(prefix, BIND_TRIES);
  }

  #bind(prefix: string, tries: number): void {
    for (const service of LIBRARY_SERVICES.slice(this.#fds.length)) {
      const fd = listenAbstract(prefix + service);
      if (fd === null) {
        if (tries > 1) setTimeout(() => this.#bind(prefix, tries - 1), BIND_PAUSE_MS);
        else this.#giveUp(prefix + service);
        return;
      }
      this.#fds.push(fd);
    }
    process.on("SIGIO", () => this.#startIfNeeded());
    this.#awaitClients();
  }

  #giveUp(name: string): void {
    this.#log(
      "error",
      `Another process has the socket @${name}, so Corosync's libraries cannot reach corosync. ` +
        `Find it with 'ss -xlp | grep @${name}', end it, and restart the cluster on this node.`,
    );
  }

  #awaitClients(): void {
    this.#serverRuns = false;
    for (const fd of this.#fds) signalConnections(fd, true);
    this.#startIfNeeded();
  }

  #startIfNeeded(): void {
    if (this.#serverRuns || !this.#fds.some(hasWaitingConnection)) return;
    this.#serverRuns = true;
    for (const fd of this.#fds) signalConnections(fd, false);
    const script = Bun.main.startsWith("/$bunfs/") ? [] : [Bun.main];
    try {
      // Not by its path: after an upgrade that is another version than this ring.
      const server = Bun.spawn(["/proc/self/exe", ...script, "corosync-ipc"], {
        argv0: "muster",
        stdio: ["ignore", "ignore", "inherit", ...this.#fds],
      });
      void server.exited.then((code) => {
        const how = server.signalCode === null ? `code ${code}` : `signal ${server.signalCode}`;
        if (code === 0) this.#awaitClients();
        else this.#failed(`has ended with ${how}`);
      });
    } catch (error) {
      this.#failed(`cannot be started (${(error as Error).message})`);
    }
  }

  #failed(how: string): void {
    this.#log("error", `The server for Corosync's libraries ${how}. Its clients are disconnected.`);
    for (const fd of this.#fds) refuseWaitingConnections(fd);
    setTimeout(() => this.#awaitClients(), RESTART_PAUSE_MS);
  }
}
