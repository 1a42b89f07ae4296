import { expect, test } from "bun:test";
import { createCipheriv, createDecipheriv, createHmac, randomBytes } from "node:crypto";
import { KnetCrypto } from "../../../../internal/ring/wire/mod.ts";

const secret = randomBytes(256);
const key = secret.subarray(0, 32);
const LENGTHS = [1, 15, 16, 17, 1400, 32, 65000, 5];

const signature = (body: Uint8Array) => createHmac("sha256", secret).update(body).digest();
const ours = () => new KnetCrypto({ cipher: "aes256", hash: "sha256", secret }, randomBytes);

test("every packet opens by itself, as libknet opens it", () => {
  const crypto = ours();
  for (const length of LENGTHS) {
    const plain = randomBytes(length);
    const packet = Buffer.concat(crypto.sealParts([plain.subarray(0, 3), plain.subarray(3)]));
    expect(packet.length).toBe(crypto.sealedSize(length));
    expect(packet.subarray(-32)).toEqual(signature(packet.subarray(0, -32)));
    const aes = createDecipheriv("aes-256-cbc", key, packet.subarray(0, 16));
    expect(Buffer.concat([aes.update(packet.subarray(16, -32)), aes.final()])).toEqual(plain);
  }
});

test("a packet of libknet opens whatever came before it", () => {
  const crypto = ours();
  for (const length of LENGTHS) {
    const cutShort = randomBytes(40);
    expect(crypto.open(Buffer.concat([cutShort, signature(cutShort)]))).toBeNull();
    const [salt, plain] = [randomBytes(16), randomBytes(length)];
    const aes = createCipheriv("aes-256-cbc", key, salt);
    const body = Buffer.concat([salt, aes.update(plain), aes.final()]);
    expect(crypto.open(Buffer.concat([body, signature(body)]))).toEqual(plain);
  }
});

test("two nodes with one key do not encrypt a packet alike", () => {
  const plain = randomBytes(64);
  expect(ours().seal(plain)).not.toEqual(ours().seal(plain));
});
