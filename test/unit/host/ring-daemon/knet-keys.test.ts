import { expect, test } from "bun:test";
import { KnetKeys } from "../../../../internal/host/ring-daemon/transport/knet-keys.ts";
import {
  encodeKnetDataHeader,
  KNET_DATA_HEADER,
  KnetCrypto,
} from "../../../../internal/ring/wire/mod.ts";

function key(cipher: "none" | "aes256"): KnetCrypto {
  const secret = new Uint8Array(128).fill(7);
  return new KnetCrypto({ cipher, hash: "sha256", secret }, (bytes) => new Uint8Array(bytes));
}

function packet(count: number): Uint8Array {
  const header = { node: 1, seq: 1, compressed: 0, broadcast: true, fragments: 1, fragment: 0 };
  const bytes = Buffer.alloc(KNET_DATA_HEADER + 64 - (KNET_DATA_HEADER % 16));
  bytes.set(encodeKnetDataHeader(header));
  bytes.writeUInt32LE(count, bytes.length - 4);
  return new Uint8Array(bytes);
}

test("while a cipher waits to be switched on, a packet that it opens by chance is not lost", () => {
  const [running, next] = [key("none"), key("aes256")];
  const keys = new KnetKeys(running);
  keys.prepare(next);
  const all = Array.from({ length: 1_000 }, (_, count) => packet(count));
  const mistaken = all.filter((plain) => next.open(running.seal(plain)) !== null);
  expect(mistaken).not.toEqual([]);
  expect(mistaken.map((plain) => keys.open(running.seal(plain)))).toEqual(mistaken);
});
