/**
 * What the messages of all services share. A request begins with its id at byte 0 and its size at 8,
 * and a reply or event has an error code at 16 besides. Most fields start at a multiple of 8.
 */
import { putU32 } from "../../ring/wire/mod.ts";

/** Corosync's error codes, by the names that follow `CS_ERR_`. */
export const Cs = {
  OK: 1,
  LIBRARY: 2,
  TIMEOUT: 5,
  TRY_AGAIN: 6,
  INVALID_PARAM: 7,
  NO_MEMORY: 8,
  BAD_HANDLE: 9,
  BUSY: 10,
  ACCESS: 11,
  NOT_EXIST: 12,
  NAME_TOO_LONG: 13,
  EXIST: 14,
  INTERRUPT: 16,
  NAME_NOT_FOUND: 17,
  NOT_SUPPORTED: 19,
  FAILED_OPERATION: 21,
  NO_SECTIONS: 27,
} as const;

export const REQUEST_HEADER = 16;
const REPLY_HEADER = 24;

/** No library sends such a request. It costs the client its connection. */
export class MalformedRequest extends Error {
  override name = "MalformedRequest";
}

/** The `length` bytes at `at`. They are overwritten by the next request. */
export function field(request: Buffer, at: number, length: number): Buffer {
  need(request, at + length);
  return request.subarray(at, at + length);
}

export function u32(request: Buffer, at: number): number {
  need(request, at + 4);
  return request.readUInt32LE(at);
}

export function need(request: Buffer, bytes: number): void {
  if (request.length < bytes)
    throw new MalformedRequest(`a request has ${request.length} bytes and needs ${bytes}`);
}

/** The longest key of the map, and the longest reason for which a node is put out. */
export const NAME_ROOM = 256;

/** A reply or an event without error. `fields` are 32-bit numbers, by their offset. */
export function message(id: number, size: number, fields: Record<number, number> = {}): Buffer {
  const bytes = Buffer.alloc(size);
  putHeader(bytes, id, size);
  for (const [at, value] of Object.entries(fields)) putU32(bytes, Number(at), value);
  return bytes;
}

export function putHeader(bytes: Uint8Array, id: number, size: number): void {
  putU32(bytes, 0, id);
  putU32(bytes, 8, size);
  putU32(bytes, 16, Cs.OK);
}

/** A reply that is only an error code. The libraries never look at the id of a reply. */
export function status(code: number = Cs.OK): Buffer {
  return message(0, REPLY_HEADER, { 16: code });
}

/** A reply without error. */
export function reply(size: number, fields: Record<number, number> = {}): Buffer {
  return message(0, size, fields);
}

/** Fields for a list of 32-bit numbers, `step` bytes apart. */
export function listAt(at: number, values: readonly number[], step = 4): Record<number, number> {
  return Object.fromEntries(values.map((value, index) => [at + step * index, value]));
}

export function u64At(at: number, value: number): Record<number, number> {
  return listAt(at, [value % 2 ** 32, Math.floor(value / 2 ** 32)]);
}

/** A ring's id: its representative, and 8 bytes further its sequence number. */
export function ringAt(at: number, ring: { rep: number; seq: number }): Record<number, number> {
  return { [at]: ring.rep, ...u64At(at + 8, ring.seq) };
}
