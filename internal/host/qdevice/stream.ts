/** The TCP connections between corosync-qdevice and corosync-qnetd, which change to TLS on request. */
import { X509Certificate } from "node:crypto";
import { connect, type Socket } from "node:net";
import { Duplex } from "node:stream";
import { connect as connectTls, createSecureContext, TLSSocket } from "node:tls";
import { Limits } from "../../foundations/base/mod.ts";
import type { DeviceSettings } from "../../foundations/corosync-conf/mod.ts";
import type { Stream, StreamEvents } from "../../ring/qdevice/mod.ts";
import { errnoOf } from "../os/mod.ts";
import type { Credentials } from "./certificate-store.ts";

/** How long a closed connection may take to send its last bytes. */
const LINGER_MS = 1_000;
const REASONS: Record<string, string> = {
  // The runtime also reports a host that is off, or has no route, with this code.
  ECONNREFUSED: "connection refused or no route (is the host up, and does corosync-qnetd run?)",
  ECONNRESET: "the connection was reset",
  ENOTFOUND: "the host name is not known",
  EHOSTUNREACH: "no route to the host",
  ENETUNREACH: "no route to the host",
};

/** Starts a TLS handshake over `plain`, and tells `done` the peer's verified name, if it has one. */
type Handshake = (plain: Duplex, done: (peerName: string | null) => void) => TLSSocket;

export class SocketStream implements Stream {
  /** Set by the owner before the next turn of the event loop. */
  events: StreamEvents | null = null;
  readonly #socket: Socket;
  readonly #handshake: Handshake;
  #tls: { socket: TLSSocket; plain: Duplex } | null = null;

  constructor(socket: Socket, handshake: Handshake) {
    this.#socket = socket;
    this.#handshake = handshake;
    socket.setNoDelay(true);
    socket.on("data", (bytes: Buffer) => {
      if (this.#tls === null) this.events?.received(bytes);
      else if (this.events !== null) this.#tls.plain.push(bytes);
    });
    socket.on("error", (error) => this.#end(REASONS[errnoOf(error)] ?? error.message));
    // A turn later, so that TLS first hands over what came before the end.
    socket.on("close", () => setImmediate(() => this.#end("the connection was closed")));
  }

  send(bytes: Uint8Array): void {
    if (this.#socket.writableLength > Limits.qdeviceUnsentBytes)
      queueMicrotask(() => this.#end("the other side does not read the data sent to it"));
    else (this.#tls?.socket ?? this.#socket).write(bytes);
  }

  /** TLS runs over a stream of our own, because its first bytes may have been read already. */
  startTls(unread: Uint8Array): void {
    const plain = new Duplex({
      read() {},
      write: (bytes: Buffer, _, written) => {
        if (this.#socket.writable) this.#socket.write(bytes);
        written();
      },
    });
    try {
      const socket = this.#handshake(plain, (peerName) => this.events?.secured(peerName));
      socket.on("data", (bytes: Buffer) => this.events?.received(bytes));
      socket.on("error", (error) => this.#end(`TLS failed: ${error.message}`));
      socket.on("end", () => this.#end("the connection was closed"));
      this.#tls = { socket, plain };
      if (unread.length > 0) plain.push(Buffer.from(unread));
    } catch (error) {
      queueMicrotask(() => this.#end((error as Error).message));
    }
  }

  close(): void {
    this.events = null;
    const socket = this.#socket;
    setImmediate(() => {
      this.#tls?.socket.destroy();
      if (socket.connecting) socket.destroy();
      else socket.end();
    });
    setTimeout(() => socket.destroy(), LINGER_MS).unref();
  }

  #end(reason: string): void {
    const { events } = this;
    if (events === null) return;
    this.close();
    events.closed(reason);
  }
}

/** The CA's signature is enough, whatever the dates say: a wrong clock must not cost the vote. */
function verifiedName(socket: TLSSocket, ca: string): string | null {
  try {
    const { raw, subject } = socket.getPeerCertificate();
    const isSigned =
      socket.authorized || new X509Certificate(raw).verify(new X509Certificate(ca).publicKey);
    return isSigned && typeof subject.CN === "string" ? subject.CN : null;
  } catch {
    // The peer has sent no certificate, or none that can be read.
    return null;
  }
}

/** `credentials` is asked at each handshake, and throws when there are none. */
export function dialArbitrator(
  { host, port, ipVersion }: DeviceSettings,
  events: StreamEvents,
  credentials: () => Credentials,
): Stream {
  const stream = new SocketStream(connect({ host, port, family: ipVersion }), (plain, done) => {
    const own = credentials();
    const socket: TLSSocket = connectTls(
      // The name in the certificate is not the host's: the protocol checks it.
      {
        socket: plain,
        ...own,
        rejectUnauthorized: false,
        checkServerIdentity: () => undefined,
      },
      () => done(verifiedName(socket, own.ca)),
    );
    return socket;
  });
  stream.events = events;
  return stream;
}

/** The arbitrator's side. A client without a valid certificate is left to the protocol to refuse. */
export function serverHandshake(credentials: Credentials, requestCert: boolean): Handshake {
  const secureContext = createSecureContext(credentials);
  return (plain, done) => {
    const socket = new TLSSocket(plain as Socket, {
      isServer: true,
      secureContext,
      ...credentials,
      requestCert,
      rejectUnauthorized: false,
    });
    return socket.once("secure", () => done(verifiedName(socket, credentials.ca)));
  };
}
