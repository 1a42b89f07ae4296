import { Limits } from "../../../foundations/base/mod.ts";
import { DaemonSession } from "./lrmd/daemon-session.ts";
import type { Registry } from "./lrmd/registry.ts";
import { type FromRemote, readToRemote, type ToRemote, withinFrame } from "./messages.ts";
import { type RemoteProtocol, type Session, sealedSession } from "./session.ts";

export type PeerEffect =
  | { type: "send"; peer: number; payload: string }
  | { type: "close"; peer: number };

export interface DaemonPeersOptions {
  registry: Registry;
  uuid(): string;
  uptimeS(): number;
  emit(effect: PeerEffect): void;
  after(delayMs: number, due: () => void): void;
  deliver(peer: number, message: ToRemote): void;
  drop(why: string): void;
  watchdogExpected(timeout: string): void;
}

/** The connections to a remote node's daemon, one of which drives it. */
export class DaemonPeers {
  readonly #options: DaemonPeersOptions;
  readonly #sessions = new Map<number, Session<FromRemote>>();
  /** The cluster node that said hello last. */
  driver: number | null = null;
  /** Pacemaker monitors a migrated connection until its stop, which may come minutes later. */
  #predecessor: number | null = null;

  constructor(options: DaemonPeersOptions) {
    this.#options = options;
  }

  get drivenByPacemaker(): boolean {
    return this.#driving()?.stock === true;
  }

  opened(peer: number, protocol: RemoteProtocol): void {
    const options = this.#options;
    const ends = {
      ...options,
      id: options.uuid(),
      write: (text: string) => options.emit({ type: "send", peer, payload: withinFrame(text) }),
      deliver: (message: ToRemote) => options.deliver(peer, message),
      driver: () => this.#driverSeenBy(peer),
      stillOperates: () => this.stillOperates(peer),
    };
    const sealed = protocol === "sealed";
    this.#sessions.set(peer, sealed ? sealedSession(readToRemote, ends) : new DaemonSession(ends));
    this.#closeLater(peer);
  }

  receive(peer: number, payload: string): void {
    try {
      this.#sessions.get(peer)?.receive(payload);
    } catch (error) {
      this.#options.drop(String(error));
    }
  }

  closed(peer: number): void {
    this.#sessions.delete(peer);
  }

  /** Pacemaker's controller wants to hear of its successor, and to hang up itself. */
  handTo(peer: number): void {
    const [before, session] = [this.driver, this.#driving()];
    this.driver = peer;
    if (before === null) return;
    if (session instanceof DaemonSession && session.stock) {
      session.replaced();
      if (this.#predecessor !== null && this.#predecessor !== peer) this.close(this.#predecessor);
      this.#predecessor = before;
    } else this.close(before);
  }

  /** Pacemaker has the former driver finish what migrates to or from this node along with the connection. */
  stillOperates(peer: number): boolean {
    return peer === this.#predecessor && this.drivenByPacemaker;
  }

  tell(message: FromRemote): void {
    this.#driving()?.send(message);
  }

  #driving(): Session<FromRemote> | undefined {
    return this.driver === null ? undefined : this.#sessions.get(this.driver);
  }

  #driverSeenBy(peer: number): "this" | "another" | "none" {
    if (this.driver === null) return "none";
    return this.driver === peer ? "this" : "another";
  }

  #closeLater(peer: number): void {
    this.#options.after(Limits.remoteBystanderMs, () => {
      if (peer !== this.driver && peer !== this.#predecessor) this.close(peer);
    });
  }

  close(peer: number): void {
    if (this.#sessions.delete(peer)) this.#options.emit({ type: "close", peer });
  }
}
