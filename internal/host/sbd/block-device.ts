import { dlopen, FFIType, ptr } from "bun:ffi";
import { closeSync, constants, fstatSync, openSync, readSync, statSync, writeSync } from "node:fs";
import type { OpenMode, SectorRequest } from "../../engine/sbd/mod.ts";
import { err, ok, type Result } from "../../foundations/base/mod.ts";
import { errnoOf, errnoText, rootPrefix, underRoot } from "../os/mod.ts";

const BLKSSZGET = 0x1268;
const FILE_SECTOR = 512;
/** Direct I/O needs a buffer that begins at a multiple of the sector size. */
const ALIGNMENT = 4096;

const { O_DIRECT, O_EXCL, O_RDONLY, O_RDWR, O_SYNC } = constants;
const FLAGS: Record<OpenMode, number> = {
  read: O_RDONLY,
  write: O_RDWR | O_SYNC,
  create: O_RDWR | O_SYNC | O_EXCL,
};
const FAILED = { open: "cannot be opened", read: "cannot be read", write: "cannot be written" };

const libc = dlopen("libc.so.6", {
  ioctl: { args: [FFIType.i32, FFIType.u64, FFIType.ptr], returns: FFIType.i32 },
}).symbols;

/**
 * Sectors of a shared disk, past the page cache. Every call may hang for as long as the disk does.
 * Under MUSTER_ROOT a regular file serves as a disk too.
 */
export class BlockDevice {
  readonly #path: string;
  #fd: number | null = null;
  #sectorSize = FILE_SECTOR;

  constructor(path: string) {
    this.#path = underRoot(path);
  }

  perform(request: SectorRequest): Result<Uint8Array> {
    try {
      if (request.type === "open") return this.#open(request.mode);
      if (request.type === "read") return this.#read(request.sector, request.count);
      return this.#write(request.sector, request.bytes);
    } catch (error) {
      const code = errnoOf(error);
      if (code === "EBUSY") return err("is in use, by a file system, LVM or multipath for example");
      const reason = code === "EIO" ? "Input/output error" : errnoText(code);
      return err(`${FAILED[request.type]}: ${reason ?? (error as Error).message}`);
    }
  }

  #open(mode: OpenMode): Result<Uint8Array> {
    const before = this.#fd;
    this.#fd = null;
    if (before !== null) closeSync(before);
    // Asked before it is opened: opening a watchdog device by mistake would arm it.
    const kind = statSync(this.#path);
    if (!kind.isBlockDevice() && !(kind.isFile() && rootPrefix() !== ""))
      return err("is not a block device");
    this.#fd = openSync(this.#path, FLAGS[mode] | (kind.isFile() ? 0 : O_DIRECT));
    const size = new Int32Array([FILE_SECTOR]);
    if (fstatSync(this.#fd).isBlockDevice()) libc.ioctl(this.#fd, BLKSSZGET, ptr(size));
    this.#sectorSize = size[0]!;
    return this.#read(0, 1);
  }

  #read(sector: number, count: number): Result<Uint8Array> {
    const bytes = aligned(count * this.#sectorSize);
    const read = readSync(this.#fd ?? -1, bytes, 0, bytes.length, sector * this.#sectorSize);
    if (read === bytes.length) return ok(bytes);
    return err(`is too small or was detached: it ends before sector ${sector + count - 1}`);
  }

  #write(sector: number, content: Uint8Array): Result<Uint8Array> {
    const bytes = aligned(content.length);
    bytes.set(content);
    const written = writeSync(this.#fd ?? -1, bytes, 0, bytes.length, sector * this.#sectorSize);
    return written === bytes.length
      ? ok(new Uint8Array(0))
      : err("accepted only a part of a write");
  }
}

function aligned(length: number): Uint8Array {
  const memory = new Uint8Array(length + ALIGNMENT);
  const offset = (ALIGNMENT - (Number(ptr(memory)) % ALIGNMENT)) % ALIGNMENT;
  return memory.subarray(offset, offset + length);
}
