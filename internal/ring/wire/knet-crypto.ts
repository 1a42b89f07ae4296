import {
  type Cipheriv,
  createCipheriv,
  createDecipheriv,
  createHmac,
  createSecretKey,
  type Decipheriv,
  type KeyObject,
  timingSafeEqual,
} from "node:crypto";
import type { CryptoOverhead } from "./knet.ts";

export interface KnetKey {
  cipher: "none" | "aes128" | "aes192" | "aes256";
  hash: "none" | "md5" | "sha1" | "sha256" | "sha384" | "sha512";
  /** The authkey file's content, 128 to 4096 bytes. */
  secret: Uint8Array;
}

const KEY_BYTES = { none: 0, aes128: 16, aes192: 24, aes256: 32 } as const;
const HASH_BYTES = { none: 0, md5: 16, sha1: 20, sha256: 32, sha384: 48, sha512: 64 } as const;
const BLOCK = 16;

/**
 * Encrypts and authenticates packets as libknet does: salt, AES-CBC, HMAC over both.
 *
 * A new cipher object costs more than a small packet does, so one chain of blocks runs through all
 * packets. As in TLS 1.1 (RFC 4346, 6.2.3.2), each packet begins with a random block, whose ciphertext is
 * the salt of the rest. The receiver discards what it makes of that block.
 */
export class KnetCrypto {
  readonly overhead: CryptoOverhead | null;
  readonly #key: KnetKey;
  /** Null without a cipher. Both must only ever be given whole blocks. */
  readonly #aes: { encrypt: Cipheriv; decrypt: Decipheriv } | null = null;
  readonly #salt: (bytes: number) => Uint8Array;
  /** Null: packets travel as they are. */
  readonly #mac: KeyObject | null;

  constructor(key: KnetKey, salt: (bytes: number) => Uint8Array) {
    this.#key = key;
    this.#salt = salt;
    this.#mac = key.hash === "none" ? null : createSecretKey(key.secret);
    const encrypts = key.cipher !== "none";
    if (encrypts) {
      const algorithm = `aes-${KEY_BYTES[key.cipher] * 8}-cbc`;
      const cipherKey = key.secret.slice(0, KEY_BYTES[key.cipher]);
      const start = new Uint8Array(BLOCK);
      this.#aes = {
        encrypt: createCipheriv(algorithm, cipherKey, start).setAutoPadding(false),
        decrypt: createDecipheriv(algorithm, cipherKey, start).setAutoPadding(false),
      };
    }
    this.overhead =
      key.hash === "none"
        ? null
        : {
            salt: encrypts ? BLOCK : 0,
            block: encrypts ? BLOCK : 0,
            hash: HASH_BYTES[key.hash],
          };
  }

  sameAs(other: KnetCrypto): boolean {
    const [a, b] = [this.#key, other.#key];
    const same = a.cipher === b.cipher && a.hash === b.hash;
    return same && Buffer.compare(a.secret, b.secret) === 0;
  }

  /** 32 bits that tell this key from others, and are never 0. */
  get fingerprint(): number {
    const { cipher, hash, secret } = this.#key;
    return createHmac("sha256", secret).update(`${cipher} ${hash}`).digest().readUInt32LE() || 1;
  }

  seal(plain: Uint8Array): Uint8Array {
    if (this.#mac === null) return plain;
    const sealed = new Uint8Array(this.sealedSize(plain.length));
    let at = 0;
    for (const part of this.sealParts([plain])) {
      sealed.set(part, at);
      at += part.length;
    }
    return sealed;
  }

  /** Bytes that `plain` bytes become. */
  sealedSize(plain: number): number {
    const o = this.overhead;
    if (o === null) return plain;
    const body = o.block === 0 ? plain : plain + o.block - (plain % o.block);
    return o.salt + body + o.hash;
  }

  /** Seals the concatenation of `plain`; the caller joins the chunks in its own buffer. */
  sealParts(plain: readonly Uint8Array[]): Uint8Array[] {
    if (this.#mac === null) return [...plain];
    const body = this.#aes === null ? plain : [this.#aes.encrypt.update(this.#inBlocks(plain))];
    return [...body, this.#digest(this.#mac, body)];
  }

  /** A random block, the parts, and padding by PKCS #7. */
  #inBlocks(plain: readonly Uint8Array[]): Uint8Array {
    const length = plain.reduce((sum, part) => sum + part.length, 0);
    const padding = BLOCK - (length % BLOCK);
    const blocks = new Uint8Array(BLOCK + length + padding);
    blocks.set(this.#salt(BLOCK));
    let at = BLOCK;
    for (const part of plain) {
      blocks.set(part, at);
      at += part.length;
    }
    return blocks.fill(padding, at);
  }

  /** The plaintext; null when the packet was not made with this key. */
  open(packet: Uint8Array): Uint8Array | null {
    if (this.#mac === null) return packet;
    const end = packet.length - HASH_BYTES[this.#key.hash];
    if (end <= 0) return null;
    const body = packet.subarray(0, end);
    if (!timingSafeEqual(this.#digest(this.#mac, [body]), packet.subarray(end))) return null;
    if (this.#aes === null) return body;
    if (end < 2 * BLOCK || end % BLOCK !== 0) return null;
    const plain = this.#aes.decrypt.update(body);
    const padding = plain[plain.length - 1]!;
    if (padding === 0 || padding > BLOCK) return null;
    for (let i = 2; i <= padding; i += 1) if (plain[plain.length - i] !== padding) return null;
    return plain.subarray(BLOCK, plain.length - padding);
  }

  #digest(secret: KeyObject, parts: readonly Uint8Array[]): Uint8Array {
    const mac = createHmac(this.#key.hash, secret);
    for (const part of parts) mac.update(part);
    return mac.digest();
  }
}
