import { JSCallback, type Pointer, toArrayBuffer } from "bun:ffi";
import type { Credentials } from "./credentials.ts";
import { frameParts, RemoteFrameReader } from "./frames.ts";
import { allocate, checkTls, gnutls } from "./gnutls.ts";
import type { Stream } from "./stream.ts";
import { certificateFlaw, type Side, trust } from "./tls-trust.ts";

const Flag = { server: 1, client: 2, nonBlocking: 8 } as const;
const TLS_AGAIN = -28;
const TLS_CERTIFICATE_REFUSED = -348;
const EAGAIN = 11;
const SHUT_WRITING = 1;
const record = Buffer.alloc(16 * 1024);

/** A session's bytes from and for the socket. */
interface Pipe {
  session: Pointer;
  received: Uint8Array;
  toSend: Uint8Array[];
}

/** Of the session that is being called: GnuTLS calls back at no other time. */
let pipe: Pipe;
let callbacks: { pull: JSCallback; push: JSCallback } | undefined;

function transport(move: (memory: Uint8Array) => number): JSCallback {
  return new JSCallback(
    (_: Pointer, at: Pointer, size: bigint) =>
      move(new Uint8Array(toArrayBuffer(at, 0, Number(size)))),
    { args: ["ptr", "ptr", "usize"], returns: "i64" },
  );
}

function pull(memory: Uint8Array): number {
  const size = Math.min(memory.length, pipe.received.length);
  memory.set(pipe.received.subarray(0, size));
  pipe.received = pipe.received.subarray(size);
  if (size > 0) return size;
  gnutls().gnutls_transport_set_errno(pipe.session, EAGAIN);
  return -1;
}

function push(memory: Uint8Array): number {
  pipe.toSend.push(memory.slice());
  return memory.length;
}

/** Pacemaker's frames over TLS. */
export class TlsStream implements Stream {
  readonly protocol = "lrmd";
  open = false;
  readonly #tls = gnutls();
  readonly #held = new DisposableStack();
  readonly #frames = new RemoteFrameReader();
  readonly #pipe: Pipe;

  constructor(side: Side, credentials: Credentials) {
    const tls = this.#tls;
    const session = allocate((place) => tls.gnutls_init(place, Flag[side] | Flag.nonBlocking));
    this.#pipe = { session, received: Buffer.alloc(0), toSend: [] };
    callbacks ??= { pull: transport(pull), push: transport(push) };
    tls.gnutls_transport_set_pull_function(session, callbacks.pull.ptr);
    tls.gnutls_transport_set_push_function(session, callbacks.push.ptr);
    try {
      trust(session, side, credentials, this.#held);
    } catch (error) {
      this.end();
      throw error;
    }
  }

  hello(): Buffer {
    this.#handshake();
    return this.#toSend();
  }

  take(bytes: Uint8Array): { reply: Buffer; frames: Buffer[]; ended: boolean } {
    this.#pipe.received = bytes;
    if (!this.open) this.#handshake();
    const frames: Buffer[] = [];
    let ended = false;
    while (this.open && !ended) {
      const size = this.#read((of) => this.#tls.gnutls_record_recv(of, record, record.length));
      if (size === TLS_AGAIN) break;
      ended = checkTls("TLS", size) === 0;
      frames.push(...this.#frames.take(Buffer.from(record.subarray(0, size))));
    }
    return { reply: this.#toSend(), frames, ended };
  }

  seal(content: Uint8Array): Buffer {
    for (let rest of frameParts(content)) {
      while (rest.length > 0) {
        const sent = this.#tls.gnutls_record_send(this.#enter(), rest, rest.length);
        rest = rest.subarray(checkTls("TLS", sent));
      }
    }
    return this.#toSend();
  }

  end(): Buffer {
    if (this.open) this.#tls.gnutls_bye(this.#enter(), SHUT_WRITING);
    this.open = false;
    this.#tls.gnutls_deinit(this.#enter());
    this.#held.dispose();
    return this.#toSend();
  }

  #handshake(): void {
    const code = this.#read(this.#tls.gnutls_handshake);
    if (code === TLS_AGAIN) return;
    if (code < 0) this.#tls.gnutls_alert_send_appropriate(this.#enter(), code);
    const hint =
      code === TLS_CERTIFICATE_REFUSED
        ? certificateFlaw(this.#enter())
        : "compare the keys or certificates of both sides";
    checkTls(`the TLS handshake failed (${hint})`, code);
    this.open = true;
  }

  /** GnuTLS also says "again" after a record that was meant for itself, with more behind it. */
  #read(call: (session: Pointer) => number): number {
    for (;;) {
      const before = this.#pipe.received.length;
      const code = call(this.#enter());
      const left = this.#pipe.received.length;
      if (code !== TLS_AGAIN || left === 0 || left === before) return code;
    }
  }

  #enter(): Pointer {
    pipe = this.#pipe;
    return pipe.session;
  }

  #toSend(): Buffer {
    return Buffer.concat(this.#pipe.toSend.splice(0));
  }
}
