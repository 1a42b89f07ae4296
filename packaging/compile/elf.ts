/** The little that the build reads of a 64-bit little-endian ELF executable; see elf(5). */

const E_TYPE = 0x10;
const E_MACHINE = 0x12;
const E_ENTRY = 0x18;
const E_SHOFF = 0x28;
const E_SHNUM = 0x3c;
const SECTION_BYTES = 64;
const SYMBOL_BYTES = 24;
const RELOCATION_BYTES = 24;
const SHT_RELA = 4;
const SHT_DYNSYM = 11;
const ET_EXEC = 2;

export const Machine = { x86_64: 62, aarch64: 183 };

/** The first column of a listing, as objdump prints it. */
export function machineCode(machine: number, listing: string): Buffer {
  const bytes = Buffer.from(listing.replace(/\n +(\w+).*/g, "$1"), "hex");
  return machine === Machine.aarch64 ? bytes.swap32() : bytes;
}

/** Makes the last instruction of `code`, a jump, lead to `distance` bytes from the code's beginning. */
export function setFinalJump(machine: number, code: Buffer, distance: number): Buffer {
  const last = code.length - 4;
  if (machine === Machine.x86_64) {
    code.writeInt32LE(distance - code.length, last);
    return code;
  }
  const words = (distance - last) / 4;
  if (Math.abs(words) >= 2 ** 25) throw new Error("the runtime's entry is too far for a branch");
  code.writeUInt32LE(code.readUInt32LE(last) | (words & (2 ** 26 - 1)), last);
  return code;
}

/** Bytes of the executable: where they are in memory, and where in the file. */
export interface Span {
  address: number;
  offset: number;
  size: number;
}

const u64 = (file: Buffer, at: number): number => Number(file.readBigUInt64LE(at));

export const machineOf = (file: Buffer): number => file.readUInt16LE(E_MACHINE);
export const entryOf = (file: Buffer): number => u64(file, E_ENTRY);

export function setEntry(file: Buffer, address: number): void {
  file.writeBigUInt64LE(BigInt(address), E_ENTRY);
}

function sectionsOf(file: Buffer): (Span & { type: number; link: number })[] {
  return Array.from({ length: file.readUInt16LE(E_SHNUM) }, (_, index) => {
    const at = u64(file, E_SHOFF) + index * SECTION_BYTES;
    return {
      type: file.readUInt32LE(at + 4),
      address: u64(file, at + 16),
      offset: u64(file, at + 24),
      size: u64(file, at + 32),
      link: file.readUInt32LE(at + 40),
    };
  });
}

/** A dynamic symbol's number in its table, and where its entry is in the file. */
function findSymbol(file: Buffer, name: string): { index: number; at: number } | null {
  const sections = sectionsOf(file);
  const symbols = sections.find((section) => section.type === SHT_DYNSYM);
  if (symbols === undefined) return null;
  for (let index = 0; index * SYMBOL_BYTES < symbols.size; index++) {
    const at = symbols.offset + index * SYMBOL_BYTES;
    const nameAt = sections[symbols.link]!.offset + file.readUInt32LE(at);
    if (file.toString("latin1", nameAt, file.indexOf(0, nameAt)) === name) return { index, at };
  }
  return null;
}

export function exportedSymbol(file: Buffer, name: string): Span | null {
  const at = findSymbol(file, name)?.at;
  if (at === undefined) return null;
  const home = sectionsOf(file)[file.readUInt16LE(at + 6)]!;
  const address = u64(file, at + 8);
  return { address, offset: address - home.address + home.offset, size: u64(file, at + 16) };
}

/** Where the loader puts the address of a library's function; null if that is no fixed place. */
export function importSlot(file: Buffer, name: string): number | null {
  if (file.readUInt16LE(E_TYPE) !== ET_EXEC) return null;
  const index = findSymbol(file, name)?.index;
  for (const { offset, size } of sectionsOf(file).filter(({ type }) => type === SHT_RELA)) {
    for (let at = offset; at < offset + size; at += RELOCATION_BYTES) {
      if (file.readUInt32LE(at + 12) === index) return u64(file, at);
    }
  }
  return null;
}
