import { randomUUID } from "node:crypto";
import { existsSync } from "node:fs";
import type { ExecutorOptions } from "../../engine/executor/mod.ts";
import {
  Complaints,
  Remoted,
  type RemotedEffect,
  type RemotedEvent,
  type RemotedOptions,
} from "../../engine/node/mod.ts";
import { Limits } from "../../foundations/base/mod.ts";
import type { Log } from "../../foundations/ports/mod.ts";
import type { AgentHost } from "../agents/agent-host.ts";
import { LocalEffects } from "../engine/local-effects.ts";
import { listenLocal } from "../engine/local-server.ts";
import { clock, now } from "../os/clock.ts";
import { underRoot } from "../os/mod.ts";
import { WatcherLink } from "../sbd/mod.ts";
import type { Credentials } from "./credentials.ts";
import { greetsSealed, SealedStream } from "./sealed-stream.ts";
import { type RemoteHandler, RemoteSocket } from "./socket.ts";
import type { Stream } from "./stream.ts";
import { TlsStream } from "./tls-stream.ts";

/** Time for the last frames to leave before the process ends. */
const LEAVE_MS = 100;

export interface RemotedHostOptions {
  host: string;
  port: number;
  /** Read for each connection: a new key needs no restart. */
  credentials: () => Credentials;
  engineSocket: string;
  log: Log;
  agents: AgentHost;
  executor: ExecutorOptions;
  /** Absent where SBD does not run. */
  watcher?: RemotedOptions["watcher"];
  ready: () => void;
}

/** Runs a remote node on this machine. Throws when it cannot listen. */
export class RemotedHost {
  readonly exited: Promise<number>;
  readonly #options: RemotedHostOptions;
  readonly #remoted: Remoted;
  readonly #peers = new Map<number, RemoteSocket>();
  readonly #watcherLink: WatcherLink;
  readonly #local: LocalEffects;
  readonly #watchHealth: ReturnType<NonNullable<AgentHost["watchHealth"]>> | undefined;
  readonly #listener: { stop(): void };
  #resolve: (code: number) => void = () => {};
  readonly #endings = new Complaints((line) => this.#options.log.write("info", line));
  #counter = 0;
  #ended = false;

  constructor(options: RemotedHostOptions) {
    this.#options = options;
    this.exited = new Promise((resolve) => {
      this.#resolve = resolve;
    });
    this.#remoted = new Remoted({
      ...options.executor,
      startedAt: now(),
      uuid: randomUUID,
      watcher: options.watcher,
      mayHaveGuests: () => existsSync(underRoot("/run/libvirt")),
    });
    this.#watcherLink = new WatcherLink(options.log);
    this.#local = new LocalEffects(options.log, options.agents, (event) => this.#step(event));
    options.agents.watchUnits?.((news) => this.#step(news));
    this.#watchHealth = options.agents.watchHealth?.((id, report) =>
      this.#step({ type: "health-sample", id, report }),
    );
    const { host, port, credentials } = options;
    this.#listener = RemoteSocket.listen(
      { host, port },
      (first) => serverStream(first, credentials()),
      (socket, from) => this.#connected(socket, from),
    );
    this.#local.server = listenLocal(options.engineSocket, {
      request: (id, command, body, peer) =>
        this.#step({ type: "request", id, command, body, peer }),
      requestGone: (id) => this.#step({ type: "request-gone", id }),
      watch: (id, what, peer) => this.#step({ type: "watch", id, what, peer }),
      watchGone: (id) => this.#step({ type: "watch-gone", id }),
      backlog: () => this.#remoted.backlog(now()),
      forwards: true,
    });
    this.#step({ type: "start" });
    options.ready();
  }

  /** Orderly stop, as for SIGTERM. */
  stop(): void {
    this.#step({ type: "stop" });
  }

  #connected(socket: () => RemoteSocket, from: string): RemoteHandler {
    this.#counter += 1;
    const peer = this.#counter;
    return {
      opened: (protocol) => {
        if (this.#peers.size >= Limits.remotePeers) {
          this.#endings.tell(`Refused ${from}: too many connections`, clock.monotonicMs());
          return socket().close();
        }
        this.#peers.set(peer, socket());
        this.#step({ type: "opened", peer, protocol });
      },
      frame: (content: Buffer) =>
        this.#step({ type: "message", peer, payload: content.toString("utf8") }),
      closed: (reason: string) => {
        const known = this.#peers.delete(peer);
        this.#endings.tell(`A connection from ${from} ended: ${reason}`, clock.monotonicMs());
        if (known) this.#step({ type: "closed", peer });
      },
    };
  }

  #step(event: RemotedEvent): void {
    if (this.#ended) return;
    for (const effect of this.#remoted.step(event, now())) this.#do(effect);
  }

  #do(effect: RemotedEffect): void {
    switch (effect.type) {
      case "send":
        this.#peers.get(effect.peer)?.send(Buffer.from(effect.payload));
        return;
      case "close":
        this.#peers.get(effect.peer)?.close();
        this.#peers.delete(effect.peer);
        return;
      case "sbd-report":
        this.#watcherLink.report(effect.report, effect.ageMs);
        return;
      case "health-watch":
        this.#watchHealth?.(effect.id, effect.watch);
        return;
      case "exit":
        this.#end(effect.code);
        return;
      default:
        this.#local.do(effect);
        return;
    }
  }

  #end(code: number): void {
    this.#ended = true;
    this.#local.close();
    this.#listener.stop();
    for (const socket of this.#peers.values()) socket.close();
    clock.timer(LEAVE_MS, () => this.#resolve(code));
  }
}

function serverStream(first: Uint8Array, credentials: Credentials): Stream {
  const sealed = greetsSealed(first) && "key" in credentials;
  return sealed
    ? new SealedStream("server", credentials.key)
    : new TlsStream("server", credentials);
}
