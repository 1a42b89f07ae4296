import { dlopen, FFIType } from "bun:ffi";
import { installed } from "../os/libraries.ts";

const { i32, ptr, u32 } = FFIType;
/** In 100 KB; the smallest needs the least memory and time. */
const BLOCK_SIZE = 1;

let library: ReturnType<typeof open> | undefined;

function open() {
  return dlopen(installed("libbz2.so.1"), {
    BZ2_bzBuffToBuffCompress: { args: [ptr, ptr, ptr, u32, i32, i32, i32], returns: i32 },
  }).symbols;
}

/** For daemons, which start no program for it. Throws when the system's library is missing. */
export function compressBzip2(bytes: Uint8Array): Uint8Array {
  library ??= open();
  // The most that bzip2 can need.
  const packed = new Uint8Array(Math.ceil(bytes.length * 1.01) + 600);
  const length = Uint32Array.of(packed.length);
  const code = library.BZ2_bzBuffToBuffCompress(
    packed,
    length,
    bytes,
    bytes.length,
    BLOCK_SIZE,
    0,
    0,
  );
  if (code !== 0) throw new Error(`libbz2 failed with code ${code}`);
  return packed.subarray(0, length[0]);
}
