/** What a broken client, peer or network makes of what was right. Never a lie that is well-formed. */
import type { LocalCommand, LocalRequest } from "../../../internal/engine/node/mod.ts";
import {
  encodeJoin,
  MCAST_HEADER_SIZE,
  PacketType,
  packetType,
} from "../../../internal/ring/wire/mod.ts";
import type { SeededRandom } from "./random.ts";

const node = "nobody";
const resource = "nothing";

/** Requests that do no harm, should what was done to them go unnoticed. */
const REQUESTS: { [K in LocalCommand]?: LocalRequest<K> } = {
  cib: { operation: "delete", scope: "resources", xpath: "//nothing", input: "<nothing/>" },
  attributeUpdate: {
    name: "odd",
    value: "1",
    node: "node1",
    kind: "both",
    dampenMs: 0,
    setId: "s",
  },
  attributeQuery: { name: "odd", node, allNodes: false },
  attributeClearFailures: { resource, operation: "monitor", intervalMs: 1, node },
  historyDelete: { node: "node1", resource },
  resourceFail: { node, resource, class: "ocf", provider: "pacemaker", type: "Dummy" },
  reprobe: { node },
  waitIdle: { timeoutMs: 1_000 },
  controllerStatus: { node: "node1" },
  removeNode: { node, nodeId: 99 },
  fence: { node, action: "off", timeoutS: 1, delayS: 0, toleranceS: 0, client: "odd" },
  fenceConfirm: { node },
  fenceHistory: { node },
  fenceHistoryCleanup: { node },
  fenceDevices: { target: node },
  fenceDeviceAction: { device: resource, action: "monitor", target: node, timeoutS: 1 },
};

/** Before a group message's text: version, number, chunk and chunks. */
const CHUNK_HEADER_BYTES = 13;
/** Where a join has its ring's number. */
const JOIN_RING_AT = 25;

/** The value with one part of it, however deep, of another type. */
function mistyped(value: unknown, random: SeededRandom, top = true): unknown {
  if (typeof value !== "object" || value === null)
    return random.pick<unknown>([{}, [[]], { toString: 1 }]);
  const keys = Object.keys(value);
  if (keys.length === 0 || (!top && random.between(0, 3) === 0)) return random.pick([7, "odd"]);
  const key = random.pick(keys);
  const part = mistyped((value as Record<string, unknown>)[key], random, false);
  return Object.assign(structuredClone(value), { [key]: part });
}

export function malformedRequest(random: SeededRandom): [LocalCommand, unknown] {
  const command = random.pick(Object.keys(REQUESTS) as LocalCommand[]);
  return [command, mistyped(REQUESTS[command], random)];
}

/** From a message that an engine sent to its group. */
export function malformedMessage(payload: Uint8Array, random: SeededRandom): Uint8Array {
  if (random.between(0, 4) === 0) return payload.slice(0, random.between(0, payload.length - 1));
  const text = new TextDecoder().decode(payload.subarray(CHUNK_HEADER_BYTES));
  const body = new TextEncoder().encode(JSON.stringify(mistyped(JSON.parse(text), random)));
  return Buffer.concat([payload.subarray(0, CHUNK_HEADER_BYTES), body]);
}

/** From a packet of the ring: cut short, noise in its place, or a join for a ring beyond reason. */
export function malformedPacket(
  packet: Uint8Array,
  from: number,
  random: SeededRandom,
): Uint8Array {
  const way = random.between(0, 19);
  if (way === 0) return absurdJoin(from, random);
  if (way < 5) return Uint8Array.from(packet, () => random.between(0, 255));
  // A multicast does not say how long it is: one that lacks only some of its content is well-formed.
  const whole = packetType(packet) === PacketType.mcast ? MCAST_HEADER_SIZE : packet.length;
  return packet.slice(0, random.between(0, whole - 1));
}

function absurdJoin(from: number, random: SeededRandom): Uint8Array {
  const join = encodeJoin({ nodeId: from, from, procs: [from], failed: [], ringSeq: 0 });
  const number = random.pick([2n ** 53n, 2n ** 63n, 2n ** 64n - 1n]);
  new DataView(join.buffer, join.byteOffset).setBigUint64(JOIN_RING_AT, number, true);
  return join;
}
