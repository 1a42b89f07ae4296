/** Packets that stock nodes compress. We send uncompressed ones, which every node takes. */
import { inflateSync, zstdDecompressSync } from "node:zlib";
import { bzip2, type Decompressor, lz4, lzma, lzo2 } from "../../files/mod.ts";

/** A totem packet is no longer, whatever the sender claims. */
const UNPACKED_MAX = 128 * 1024;

/** In the order of libknet's numbers, from 1. */
const LOADERS: Record<string, () => Decompressor> = {
  zlib: () => (packed, maxOutputLength) => inflateSync(packed, { maxOutputLength }),
  lz4,
  lz4hc: lz4,
  lzo2,
  lzma,
  bzip2,
  zstd: () => (packed, maxOutputLength) => zstdDecompressSync(packed, { maxOutputLength }),
};
export const COMPRESSION_MODELS: readonly string[] = Object.keys(LOADERS);

const loaded = new Map<string, Decompressor>();

function decompressor(model: string): Decompressor {
  if (!COMPRESSION_MODELS.includes(model)) throw new Error("there is no such model");
  if (!loaded.has(model)) loaded.set(model, LOADERS[model]!());
  return loaded.get(model)!;
}

/** Those whose library is on this machine. */
export function availableModels(): string[] {
  return COMPRESSION_MODELS.filter((model) => {
    try {
      decompressor(model);
      return true;
    } catch {
      return false;
    }
  });
}

/** Throws when packets of this model could not be read: every large one would be lost here. */
export function checkCompression(model: string): void {
  try {
    if (model !== "none") decompressor(model);
  } catch (error) {
    throw new Error(
      `knet_compression_model ${model} is not supported (${(error as Error).message}); install its library, use zlib or zstd, or remove the option`,
    );
  }
}

/** The packet as it was before compression; null when it cannot be had. */
export function unpack(model: number, payload: Uint8Array): Uint8Array | null {
  try {
    return decompressor(COMPRESSION_MODELS[model - 1] ?? "")(payload, UNPACKED_MAX);
  } catch {
    return null;
  }
}
