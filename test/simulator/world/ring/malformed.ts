/** Packets that a ring without a key may get: its own with small changes, and noise behind a header. */
import { HEADER_SIZE, PacketType, putU32 } from "../../../../internal/ring/wire/mod.ts";
import type { SeededRandom } from "../random.ts";

const ODD_WORDS = [0, 1, 2, 3, 77, 384, 16_384, 0x7fffffff, 0x80000000, 0xffffffff];
const ODD_BYTES = [0, 0, 0, 1, 2, 3, 255];
/** Where the sender's node id stands; all later fields are words that follow it. */
const FIRST_WORD = 5;

export function malformed(packet: Uint8Array, r: SeededRandom): Uint8Array {
  const copy = packet.slice();
  const word = FIRST_WORD + 4 * r.between(0, Math.min(20, ((copy.length - FIRST_WORD) >> 2) - 1));
  switch (r.between(0, 4)) {
    case 0:
      return copy.subarray(0, r.between(0, copy.length - 1));
    case 1:
      copy[r.between(0, copy.length - 1)]! ^= 1 << r.between(0, 7);
      return copy;
    case 2:
      putU32(copy, word, r.pick(ODD_WORDS));
      return copy;
    case 3:
      putU32(copy, word, r.uint32());
      return copy;
    default: {
      const noise = Uint8Array.from({ length: r.between(HEADER_SIZE, 400) }, () =>
        r.pick(ODD_BYTES),
      );
      noise.set(copy.subarray(0, HEADER_SIZE));
      noise[3] = r.pick(Object.values(PacketType));
      return noise;
    }
  }
}
