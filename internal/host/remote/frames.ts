/** Pacemaker's frames: a header of 40 bytes in the sender's byte order, the text, a zero byte. */
import { Limits } from "../../foundations/base/mod.ts";
import { bzip2, type Decompressor } from "../files/decompressors.ts";
import { StreamError } from "./stream.ts";

const MAGIC = 0xbadadbbd;
const HEADER_BYTES = 40;
const At = { version: 4, total: 24, offset: 28, compressed: 32, size: 36 } as const;

/** Header and payload apart: Pacemaker's reader stalls unless each has TLS records of its own. */
export function frameParts(content: Uint8Array): [Buffer, Buffer] {
  const payload = Buffer.concat([content], content.length + 1);
  const header = Buffer.alloc(HEADER_BYTES);
  header.writeUInt32LE(MAGIC);
  header.writeUInt32LE(1, At.version);
  header.writeUInt32LE(HEADER_BYTES + payload.length, At.total);
  header.writeUInt32LE(HEADER_BYTES, At.offset);
  header.writeUInt32LE(payload.length, At.size);
  return [header, payload];
}

interface Payload {
  sentBytes: number;
  plainBytes: number;
  compressed: boolean;
}

function readHeader(header: Buffer): Payload {
  const little = header.readUInt32LE() === MAGIC;
  const field = (at: number) => (little ? header.readUInt32LE(at) : header.readUInt32BE(at));
  if (field(0) !== MAGIC) throw new StreamError("the peer does not speak Pacemaker's protocol");
  const plainBytes = field(At.size);
  const sentBytes = field(At.compressed) || plainBytes;
  const fits = field(At.offset) === HEADER_BYTES && field(At.total) === HEADER_BYTES + sentBytes;
  if (plainBytes === 0 || !fits)
    throw new StreamError("the sizes in a frame's header do not agree");
  return { sentBytes, plainBytes, compressed: field(At.compressed) !== 0 };
}

function isTooLarge({ sentBytes, plainBytes }: Payload): boolean {
  return Math.max(sentBytes, plainBytes) - 1 > Limits.remoteFrameBytes;
}

let decompress: Decompressor | undefined;

function unpack(sent: Buffer, { compressed, plainBytes }: Payload): Buffer {
  if (!compressed || sent.length === 0) return sent;
  try {
    decompress ??= bzip2();
  } catch {
    throw new StreamError("a frame is compressed: install libbz2");
  }
  return Buffer.from(decompress(sent, plainBytes) ?? []);
}

/**
 * Finds the frames in a stream. One that is too large or cannot be unpacked comes out empty: a tool
 * on the other side can cause it, and must not end the connection.
 */
export class RemoteFrameReader {
  /** Null while a header is read. */
  #payload: Payload | null = null;
  #missing = HEADER_BYTES;
  #pieces: Buffer[] = [];

  /** Keeps `bytes`. */
  take(bytes: Buffer): Buffer[] {
    const frames: Buffer[] = [];
    for (let at = 0; at < bytes.length; ) {
      const piece = bytes.subarray(at, at + this.#missing);
      at += piece.length;
      this.#missing -= piece.length;
      if (this.#payload === null || !isTooLarge(this.#payload)) this.#pieces.push(piece);
      if (this.#missing > 0) break;
      const whole = Buffer.concat(this.#pieces.splice(0));
      if (this.#payload === null) {
        this.#payload = readHeader(whole);
        this.#missing = this.#payload.sentBytes;
      } else {
        frames.push(unpack(whole, this.#payload).subarray(0, -1));
        this.#missing = HEADER_BYTES;
        this.#payload = null;
      }
    }
    return frames;
  }
}
