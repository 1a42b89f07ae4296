/**
 * The layout of an SBD disk, shared with the original sbd. Each record fills one sector: the header
 * in sector 0, then for each slot the name of its owner and its mailbox. Numbers are big endian.
 */
import { err, ok, type Result } from "../../foundations/base/mod.ts";

export const SLOTS = 255;
/** Bytes of a node's name, without the NUL that ends it. */
export const LONGEST_NAME = 63;

/** The messages, in the order of their codes. */
export const MESSAGES = ["clear", "test", "reset", "off", "exit", "crashdump"] as const;
export type Message = (typeof MESSAGES)[number];
/** A poison pill: a message that makes its receiver's machine go down at once. */
export type Pill = Extract<Message, "reset" | "off" | "crashdump">;

/** In seconds. */
export interface Timeouts {
  watchdog: number;
  allocate: number;
  loop: number;
  msgwait: number;
}

export interface Header {
  slots: number;
  sectorSize: number;
  timeouts: Timeouts;
  /** Null on disks of format 2.0. */
  uuid: string | null;
}

export interface Mail {
  /** Null for a code that is not known. */
  message: Message | null;
  sender: string;
}

const MAGIC = "SBD_SBD_";
const VERSION = 2;
const TIMEOUT_ORDER = ["watchdog", "allocate", "loop", "msgwait"] as const;
const Offset = { version: 8, slots: 9, sectorSize: 12, timeouts: 16, minor: 32, uuid: 33 } as const;
const UUID_BYTES = 16;

export function slotSector(slot: number): number {
  return 1 + 2 * slot;
}

export function mailboxSector(slot: number): number {
  return 2 + 2 * slot;
}

export function isPill(message: Message | null): message is Pill {
  return message === "reset" || message === "off" || message === "crashdump";
}

export function sameName(a: string, b: string): boolean {
  return a.toLowerCase() === b.toLowerCase();
}

export function encodeHeader({ slots, sectorSize, timeouts, uuid }: Header): Uint8Array {
  const sector = Buffer.alloc(sectorSize);
  sector.write(MAGIC);
  sector[Offset.version] = VERSION;
  sector[Offset.slots] = slots;
  sector.writeUInt32BE(sectorSize, Offset.sectorSize);
  for (const [at, name] of TIMEOUT_ORDER.entries())
    sector.writeUInt32BE(timeouts[name], Offset.timeouts + 4 * at);
  if (uuid === null) return sector;
  sector[Offset.minor] = 1;
  sector.write(uuid.replaceAll("-", ""), Offset.uuid, "hex");
  return sector;
}

/** `bytes` is the whole first sector. The error completes a sentence that begins with the device. */
export function decodeHeader(bytes: Uint8Array): Result<Header> {
  const sector = Buffer.from(bytes);
  if (sector.toString("latin1", 0, MAGIC.length) !== MAGIC) return err("has no SBD header");
  const version = sector[Offset.version];
  if (version !== VERSION) return err(`has an SBD header of the unknown version ${version}`);
  const sectorSize = sector.readUInt32BE(Offset.sectorSize);
  if (sectorSize !== sector.length)
    return err(`has sectors of ${sector.length} bytes, but its SBD header says ${sectorSize}`);
  const timeouts = { watchdog: 0, allocate: 0, loop: 0, msgwait: 0 };
  for (const [at, name] of TIMEOUT_ORDER.entries())
    timeouts[name] = sector.readUInt32BE(Offset.timeouts + 4 * at);
  const slots = sector[Offset.slots]!;
  if (slots === 0) return err("has a damaged SBD header (no slots)");
  if (timeouts.watchdog === 0) return err("has a damaged SBD header (no watchdog timeout)");
  const hex = sector.toString("hex", Offset.uuid, Offset.uuid + UUID_BYTES);
  const uuid = hex.replace(/^(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-");
  return ok({ slots, sectorSize, timeouts, uuid: sector[Offset.minor] === 0 ? null : uuid });
}

export function encodeSlot(owner: string, sectorSize: number): Uint8Array {
  return encodeRecord(1, owner, sectorSize);
}

/** The owner's name; null for a free slot. */
export function decodeSlot(sector: Uint8Array): string | null {
  return sector[0] === 0 ? null : nameIn(sector);
}

export function encodeMail(message: Message, sender: string, sectorSize: number): Uint8Array {
  return encodeRecord(MESSAGES.indexOf(message), sender, sectorSize);
}

export function decodeMail(sector: Uint8Array): Mail {
  return { message: MESSAGES[sector[0]!] ?? null, sender: nameIn(sector) };
}

function encodeRecord(code: number, name: string, sectorSize: number): Uint8Array {
  const sector = Buffer.alloc(sectorSize);
  sector[0] = code;
  sector.write(name, 1, LONGEST_NAME);
  return sector;
}

function nameIn(sector: Uint8Array): string {
  const field = Buffer.from(sector.subarray(1, 2 + LONGEST_NAME));
  const end = field.indexOf(0);
  return field.toString("utf8", 0, end < 0 ? field.length : end);
}
