/** One connection of a node to the arbitrator: the handshake, then messages in both directions. */
import type { DeviceSettings } from "../../foundations/corosync-conf/mod.ts";
import type { Cancel, Clock } from "../../foundations/ports/mod.ts";
import {
  encodeMessage,
  listsOption,
  type Message,
  MessageReader,
  type ProtocolError,
  SUPPORTED,
} from "./protocol.ts";
import type { RingId, Stream, StreamEvents } from "./types.ts";

/** The common name in the certificate of every arbitrator. */
export const ARBITRATOR_NAME = "Qnetd Server";

export interface ConnectionPorts {
  clock: Clock;
  /** Opens a stream. What is sent before it is open waits; no event comes before this returns. */
  dial(settings: DeviceSettings, events: StreamEvents): Stream;
}

export interface ConnectionEvents {
  /** The arbitrator has accepted this node, which asked for that at `askedMs`. */
  joined(askedMs: number): void;
  message(message: Message): void;
  /** Not called after {@link Connection.close}. */
  lost(reason: string, refusal?: ProtocolError): void;
}

export class Connection {
  tls = false;
  readonly #settings: DeviceSettings;
  readonly #node: { nodeId: number; ring: RingId };
  readonly #clock: Clock;
  readonly #events: ConnectionEvents;
  readonly #stream: Stream;
  readonly #reader = new MessageReader();
  readonly #cancelDeadline: Cancel;
  #phase: "preinit" | "securing" | "init" | "joined" | "closed" = "preinit";
  #seq = 0;
  #askedMs = 0;

  constructor(
    settings: DeviceSettings,
    node: { nodeId: number; ring: RingId },
    ports: ConnectionPorts,
    events: ConnectionEvents,
  ) {
    this.#settings = settings;
    this.#node = node;
    this.#clock = ports.clock;
    this.#events = events;
    this.#cancelDeadline = ports.clock.timer(settings.connectTimeoutMs, () =>
      this.#fail(`no answer within ${settings.connectTimeoutMs} ms`),
    );
    this.#stream = ports.dial(settings, {
      received: (bytes) => this.#received(bytes),
      secured: (peerName) => this.#secured(peerName),
      closed: (reason) => this.#closed(reason),
    });
    this.request({ type: "preinit", clusterName: settings.clusterName });
  }

  get hasJoined(): boolean {
    return this.#phase === "joined";
  }

  /** Sends a message under the next sequence number, which is returned. */
  request({ type, ...options }: Message): number {
    this.#seq = (this.#seq + 1) >>> 0;
    this.send({ type, seq: this.#seq, ...options });
    return this.#seq;
  }

  send(message: Message): void {
    if (this.#phase !== "closed") this.#stream.send(encodeMessage(message));
  }

  close(): void {
    this.#phase = "closed";
    this.#cancelDeadline();
    this.#stream.close();
  }

  #fail(reason: string, refusal?: ProtocolError): void {
    if (this.#phase === "closed") return;
    this.close();
    this.#events.lost(reason, refusal);
  }

  /** With TLS 1.3 a client hears only after its handshake, and without a cause, that it was refused. */
  #closed(reason: string): void {
    const hint = "; the arbitrator may have refused the certificate of this cluster, see its log";
    this.#fail(this.tls && this.#phase === "init" ? reason + hint : reason);
  }

  #received(bytes: Uint8Array): void {
    this.#reader.add(bytes);
    while (this.#phase !== "closed") {
      const message = this.#reader.next();
      if (message === null) return;
      if (message.ok) this.#handle(message.value);
      else this.#fail(`it does not speak the protocol of corosync-qnetd (${message.error})`);
    }
  }

  #handle(message: Message): void {
    const { type, error = "no error" } = message;
    if (error !== "no error") this.#fail(`it refuses this node: ${error}`, error);
    else if (this.#phase === "joined") this.#events.message(message);
    else if (this.#phase === "preinit" && type === "preinit-reply") this.#chooseTls(message);
    else if (this.#phase === "init" && type === "init-reply") this.#join(message);
    else this.#fail(`it sent the unexpected message ${type}`);
  }

  #chooseTls({ tls: theirs = "off" }: Message): void {
    const ours = this.#settings.tls;
    if (ours !== "off" && theirs !== "off") {
      this.request({ type: "starttls" });
      this.#phase = "securing";
      this.#stream.startTls(this.#reader.takeUnread());
    } else if (ours === "required") this.#fail("it offers no TLS, and 'tls' is 'required' here");
    else if (theirs === "required") this.#fail("it requires TLS, and 'tls' is 'off' here");
    else this.#init();
  }

  #secured(peerName: string | null): void {
    if (peerName !== ARBITRATOR_NAME) {
      this.#fail("its certificate is not that of the arbitrator that this node was set up for");
      return;
    }
    this.tls = true;
    this.#init();
  }

  #init(): void {
    const { algorithm, heartbeatMs, tieBreaker } = this.#settings;
    const { nodeId, ring } = this.#node;
    const { messages, options } = SUPPORTED;
    this.#phase = "init";
    this.#askedMs = this.#clock.monotonicMs();
    this.request({
      type: "init",
      messages,
      options,
      nodeId,
      algorithm,
      heartbeatMs,
      tieBreaker,
      ring,
    });
  }

  #join({ options = [] }: Message): void {
    const { heuristics, keepActive } = this.#settings;
    if (heuristics !== null && !listsOption(options, "heuristics")) {
      this.#fail("it does not support heuristics");
      return;
    }
    this.#phase = "joined";
    this.#cancelDeadline();
    if (listsOption(options, "keepActive")) this.request({ type: "set-option", keepActive });
    this.#events.joined(this.#askedMs);
  }
}
