/** The events of libcpg. */
import type { GroupChange, GroupMember, RingMembers } from "../../ring/totem/mod.ts";
import { CpgFn, getU16, getU32, putGroupName, putU32 } from "../../ring/wire/mod.ts";
import { listAt, message, putHeader, ringAt } from "./messages.ts";

const Event = { change: 4, message: 5, ring: 13, part: 17 } as const;
/** Node, pid and reason. */
export const ADDRESS_BYTES = 24;

export function addressesAt(
  at: number,
  members: readonly (GroupMember & { reason?: number })[],
): Record<number, number> {
  const values = members.flatMap(({ nodeId, pid, reason = 0 }) => [nodeId, pid, reason]);
  return listAt(at, values, 8);
}

export function changeEvent({ group, members, joined, left }: GroupChange): Buffer {
  const all = [...members, ...left, ...joined];
  const event = message(Event.change, 184 + ADDRESS_BYTES * all.length, {
    ...listAt(160, [members.length, joined.length, left.length], 8),
    ...addressesAt(184, all),
  });
  putGroupName(event, 24, group);
  return event;
}

export function ringEvent({ ring, members }: RingMembers): Buffer {
  const fields = { ...ringAt(24, ring), ...listAt(40, [members.length, ...members]) };
  return message(Event.ring, 48 + 4 * members.length, fields);
}

/**
 * Turns a message from the wire, or a part of one, into its event. Both have the payload at the same
 * offset, so this is done in place.
 */
export function rewriteAsEvent(bytes: Uint8Array, from: number): void {
  const isPart = getU16(bytes, 0) === CpgFn.partialMcast;
  const length = getU32(bytes, 152);
  const fields = isPart
    ? [length, getU32(bytes, 160), from, getU32(bytes, 168), getU32(bytes, 176)]
    : [length, from, getU32(bytes, 160)];
  bytes.copyWithin(24, 16, 152);
  putHeader(bytes, isPart ? Event.part : Event.message, bytes.length);
  for (let index = 0; index < fields.length; index += 1)
    putU32(bytes, 160 + 8 * index, fields[index]!);
}
