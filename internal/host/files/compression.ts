/** Saved scheduler inputs are compressed: ours by zstd, the original's by bzip2. People use gzip too. */
import { Limits } from "../../foundations/base/mod.ts";

const GZIP_MAGIC = "\x1f\x8b";
const ZSTD_MAGIC = "\x28\xb5\x2f\xfd";

/** The content of compressed bytes; others as they are. Throws when they are damaged or hold too much. */
export function decompressed(bytes: Buffer): Buffer {
  const magic = bytes.toString("latin1", 0, 4);
  if (magic.startsWith("BZh")) return bzip2("-d", bytes);
  if (magic !== ZSTD_MAGIC && !magic.startsWith(GZIP_MAGIC)) return bytes;
  // Loaded late: it would slow the start of every tool.
  const zlib = process.getBuiltinModule("node:zlib");
  const unpack = magic === ZSTD_MAGIC ? zlib.zstdDecompressSync : zlib.gunzipSync;
  return unpack(bytes, { maxOutputLength: Limits.xmlBytes });
}

/** The bytes for a file, compressed where its name says so. */
export function compressedFor(path: string, text: string): Buffer {
  const bytes = Buffer.from(text);
  if (path.endsWith(".bz2")) return bzip2("-z", bytes);
  return path.endsWith(".zst") ? Bun.zstdCompressSync(bytes) : bytes;
}

function bzip2(direction: "-d" | "-z", stdin: Buffer): Buffer {
  if (Bun.which("bzip2") === null) throw new Error("it needs the program bzip2, install that");
  const run = Bun.spawnSync(["bzip2", "-c", direction], { stdin, maxBuffer: Limits.xmlBytes });
  if (run.exitCode !== 0) throw new Error("its bzip2 data is damaged or too large");
  return run.stdout;
}
