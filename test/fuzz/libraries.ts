/** The requests of Corosync's libraries. */
import assert from "node:assert";
import { MalformedRequest } from "../../internal/host/corosync-ipc/messages.ts";
import { decodeCpgMcast, decodeCpgPartial } from "../../internal/ring/wire/mod.ts";
import { named, request } from "../harness/libqb-client.ts";
import { libraryServices } from "../harness/library-services.ts";
import type { Target } from "./mutator.ts";

const key = named("my.number");
const SESSIONS: Record<string, Buffer[]> = {
  cpg: [
    request(0, 168, { ...named("g"), 152: 7, 160: 1 }),
    request(2, 45, { 32: 5, 40: "hello" }),
    request(12, 60, { 32: 8, 40: 4, 48: 1 }),
    request(12, 60, { 32: 8, 40: 4, 48: 3 }),
    request(3, 152, named("g")),
    request(5, 160, { ...named("g"), 152: 2 }),
    ...[6, 7].map((id) => request(id, 24, { 16: 1 })),
    ...[4, 1, 8].map((id) => request(id)),
  ],
  quorum: [request(4, 24, { 16: 1 }), request(1, 24, { 16: 2 }), request(0), request(2)],
  votequorum: [0, 1, 2, 3, 4, 6].map((id) => request(id, 32, { 16: 1, 24: 2 })),
  cmap: [
    request(7, 296, { ...key, 280: 15 }),
    request(0, 300, { ...key, 280: 4, 288: 6, 296: 8 }),
    ...[2, 3, 1, 4].map((id) => request(id, 288, { ...key, 280: 4 })),
    ...[5, 6, 8, 9].map((id) => request(id, 24, { 16: 1 })),
  ],
  cfg: [
    request(2, 288, { 16: 2, 24: 2, 26: "no" }),
    ...[10, 3, 4, 5, 6, 7, 8, 9, 11].map((id) => request(id, 32, { 16: 1, 24: 1 })),
  ],
};

const libraries: Target = async (change) => {
  const { open, told } = libraryServices();
  const [service, requests] = change.pick(Object.entries(SESSIONS));
  const client = open(service);
  try {
    for (const valid of requests) {
      const reply = await client.call(change.chance(0.3) ? change.bytes(valid) : valid);
      assert(reply === null || reply.readUInt32LE(8) === reply.length, "a reply has a wrong size");
    }
    return true;
  } catch (error) {
    if (error instanceof MalformedRequest) return false;
    throw error;
  } finally {
    client.close();
    for (const sent of told.filter((one) => one instanceof Uint8Array)) {
      const message = sent[0] === 3 ? decodeCpgMcast(sent) : decodeCpgPartial(sent);
      assert(message !== null, "a malformed message went to the ring");
    }
  }
};

export const libraryTargets = { libraries };
