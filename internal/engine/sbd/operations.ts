/** What can be done on one SBD disk. Only {@link create} writes to a disk without a valid header. */
import {
  decodeHeader,
  decodeMail,
  decodeSlot,
  encodeHeader,
  encodeMail,
  encodeSlot,
  type Header,
  type Mail,
  type Message,
  mailboxSector,
  SLOTS,
  sameName,
  slotSector,
  type Timeouts,
} from "./format.ts";
import { DiskFailure, type DiskProgram } from "./program.ts";

export interface Slot {
  index: number;
  owner: string;
  mail: Mail;
}

const PING_POLL_MS = 200;

export function* open(mode: "read" | "write"): DiskProgram<Header> {
  return validHeader(yield { type: "open", mode });
}

export function validHeader(sector: Uint8Array): Header {
  const header = decodeHeader(sector);
  if (header.ok) return header.value;
  throw new DiskFailure(
    `${header.error}. Check the path; to erase this device and use it for SBD, run ` +
      "'pcs stonith sbd device setup' or 'sbd create'",
  );
}

/** Erases all slots. The header is written last, so a failure leaves no half-made SBD disk. */
export function* create(timeouts: Timeouts, uuid: string): DiskProgram<void> {
  const sectorSize = (yield { type: "open", mode: "create" }).length;
  const last = mailboxSector(SLOTS - 1);
  // A device that is too small fails here, before anything on it is lost.
  yield { type: "read", sector: last, count: 1 };
  yield { type: "write", sector: 0, bytes: new Uint8Array((last + 1) * sectorSize) };
  const bytes = encodeHeader({ slots: SLOTS, sectorSize, timeouts, uuid });
  yield { type: "write", sector: 0, bytes };
}

/** The slots that are in use. */
export function* readSlots({ slots, sectorSize }: Header): DiskProgram<Slot[]> {
  const bytes = yield { type: "read", sector: slotSector(0), count: 2 * slots };
  const used: Slot[] = [];
  for (let index = 0; index < slots; index++) {
    const slot = decodeSlotPair(bytes.subarray(2 * index * sectorSize), index, sectorSize);
    if (slot !== null) used.push(slot);
  }
  return used;
}

/** Null if the slot is free. */
export function* readSlot({ sectorSize }: Header, index: number): DiskProgram<Slot | null> {
  const bytes = yield { type: "read", sector: slotSector(index), count: 2 };
  return decodeSlotPair(bytes, index, sectorSize);
}

function decodeSlotPair(bytes: Uint8Array, index: number, sectorSize: number): Slot | null {
  const owner = decodeSlot(bytes);
  return owner === null ? null : { index, owner, mail: decodeMail(bytes.subarray(sectorSize)) };
}

/**
 * Finds the node's slot, or takes a free one. Two nodes may take the same slot at once: the one that
 * was overwritten misses its name after the wait, and takes the next.
 */
export function* allocate(
  header: Header,
  node: string,
  onClaim?: (index: number) => void,
): DiskProgram<number> {
  for (let attempt = 0; attempt <= header.slots; attempt++) {
    const used = yield* readSlots(header);
    const own = used.find(({ owner }) => sameName(owner, node));
    if (own !== undefined) return own.index;
    const gap = used.findIndex(({ index }, at) => index !== at);
    const free = gap < 0 ? used.length : gap;
    if (free === header.slots)
      throw new DiskFailure("has no free slot: initialize it again with 'sbd create'");
    onClaim?.(free);
    yield { type: "write", sector: slotSector(free), bytes: encodeSlot(node, header.sectorSize) };
    yield { type: "wait", ms: header.timeouts.allocate * 1000 };
  }
  throw new DiskFailure("does not return the data that was written to it");
}

export function* writeMail(
  { sectorSize }: Header,
  slot: number,
  message: Message,
  sender: string,
): DiskProgram<void> {
  const bytes = encodeMail(message, sender, sectorSize);
  yield { type: "write", sector: mailboxSector(slot), bytes };
}

/** Puts a message into a node's mailbox. */
export function* send(
  node: string,
  message: Message,
  sender: string,
): DiskProgram<{ header: Header; slot: number }> {
  const header = yield* open("write");
  const slot = (yield* readSlots(header)).find(({ owner }) => sameName(owner, node));
  if (slot === undefined) {
    throw new DiskFailure(
      `has no slot for ${node}. A node takes its slot when sbd first starts there; ` +
        "'sbd list' shows the names",
    );
  }
  yield* writeMail(header, slot.index, message, sender);
  return { header, slot: slot.index };
}

/** True if the node's watcher wiped a test message within msgwait. */
export function* ping(node: string, sender: string): DiskProgram<boolean> {
  const { header, slot } = yield* send(node, "test", sender);
  for (let waitedMs = 0; waitedMs < header.timeouts.msgwait * 1000; waitedMs += PING_POLL_MS) {
    yield { type: "wait", ms: PING_POLL_MS };
    if ((yield* readSlot(header, slot))?.mail.message !== "test") return true;
  }
  return false;
}
