import { describe, expect, test } from "bun:test";
import { deflateSync, zstdCompressSync } from "node:zlib";
import {
  checkCompression,
  unpack,
} from "../../../../internal/host/ring-daemon/transport/knet-compression.ts";

const ZLIB = 1;
const ZSTD = 7;
const LZ4 = 3;

describe("packets that stock nodes compress", () => {
  const packet = new Uint8Array(4_000).map((_, at) => at % 251);

  test("zlib and zstd come back as they were", () => {
    expect(new Uint8Array(unpack(ZLIB, deflateSync(packet))!)).toEqual(packet);
    expect(new Uint8Array(unpack(ZSTD, zstdCompressSync(packet))!)).toEqual(packet);
  });

  test("what is damaged, too long or of another kind is dropped", () => {
    const bomb = new Uint8Array(8 << 20);
    expect(unpack(ZLIB, packet)).toBeNull();
    expect(unpack(ZSTD, packet)).toBeNull();
    expect(unpack(LZ4, packet)).toBeNull();
    expect(unpack(ZLIB, deflateSync(bomb))).toBeNull();
    expect(unpack(ZSTD, zstdCompressSync(bomb))).toBeNull();
  });
});

test.each([
  ["lz4", 2, "T3JpbmcEAP91UGdyaW5n"],
  ["lzo2", 4, "BXJpbmdyaW5nIABUHAAAAnJpbmdyaW5ncmluZ3JpbmdyaW5nEQAA"],
  [
    "lzma",
    5,
    "/Td6WFoAAATm1rRGAgAhARAAAACocI6G4AGPAAxdADkaSh9Cpo8buHcAAADcVHS8mdd3vwABKJADAAAAeNsZ67HEZ/sCAAAAAARZWg==",
  ],
  ["bzip2", 6, "QlpoOTFBWSZTWY50az0AAMeBgAChEAAgADDNNApUenyLEWIsRcLuSKcKEhHOjWeg"],
])("%s is read by the system's library", (model, number, base64) => {
  try {
    checkCompression(model);
  } catch (error) {
    return console.log(`SKIPPED: ${error}`);
  }
  const packed = Buffer.from(base64, "base64");
  expect(Buffer.from(unpack(number, packed)!).toString()).toBe("ring".repeat(100));
  expect(unpack(number, packed.subarray(0, -3))).toBeNull();
});
