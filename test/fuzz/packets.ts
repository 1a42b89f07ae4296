/** What comes from the ring's network. */
import assert from "node:assert";
import { Groups, RingStack } from "../../internal/ring/totem/mod.ts";
import * as wire from "../../internal/ring/wire/mod.ts";
import { SIM_SETTINGS } from "../simulator/world/ring/world.ts";
import type { Target } from "./mutator.ts";

const nothing = (): void => {};
const payload = Buffer.alloc(40, "payload");
const member = { group: "group", pid: 7 };
const mcast = (body: Buffer): Buffer =>
  Buffer.concat([wire.cpgMcastHead("group", 7, body.length, 1), body]);

const SERVICE_MESSAGES: [Uint8Array, (bytes: Uint8Array) => unknown][] = [
  [wire.encodeProcChange("join", member, 1), wire.decodeProcChange],
  [wire.encodeProcChange("leave", member, 2), wire.decodeProcChange],
  [wire.encodeJoinList([member, { group: "other", pid: 8 }]), wire.decodeJoinList],
  [wire.encodeDownList(3, [2]), wire.decodeServiceHeader],
  [mcast(payload), wire.decodeCpgMcast],
  ...[1, 2, 3].map((part): [Uint8Array, typeof wire.decodeCpgPartial] => [
    wire.encodeCpgPartial({ ...member, payload, total: 120, part }, 1),
    wire.decodeCpgPartial,
  ]),
  [wire.encodeKillNode(2, "reason"), wire.decodeKillNode],
  [wire.encodeCryptoReconfig(1), wire.decodeCryptoReconfig],
  [wire.encodeConfigVersion(5n), wire.decodeConfigVersion],
  [wire.encodeNodeInfo({ nodeId: 1, votes: 1, expectedVotes: 3, flags: 1 }), wire.decodeNodeInfo],
  [wire.encodeReconfigure({ nodeId: 1, value: 2, param: 1 }), wire.decodeReconfigure],
];

/** Three members with their groups, on a network that hands each packet to `carry`. */
class Ring {
  readonly #ids = [1, 2, 3];
  readonly #flying: [to: number, packet: Uint8Array][] = [];
  readonly stacks = this.#ids.map((id) => this.#stack(id));
  #nowMs = 0;

  constructor() {
    for (const { totem } of this.stacks) totem.start(0);
  }

  get formed(): boolean {
    return this.stacks.every((stack) => stack.synchronizedNow && stack.totem.members.length === 3);
  }

  run(steps: number, carry = (packet: Uint8Array): Uint8Array[] => [packet]): void {
    for (let step = 0; step < steps; step++) {
      const next = this.#flying.shift();
      const due =
        next === undefined ? Math.min(...this.stacks.map(({ totem }) => totem.nextTick)) : 0;
      this.#nowMs = Math.max(this.#nowMs + 0.1, due);
      for (const packet of next === undefined ? [] : carry(next[1])) {
        this.stacks[next![0] - 1]?.totem.packet(packet, this.#nowMs);
      }
      for (const stack of this.stacks) {
        if (stack.totem.nextTick <= this.#nowMs) stack.totem.tick(this.#nowMs);
        stack.flush(this.#nowMs);
      }
    }
  }

  #stack(me: number): RingStack {
    const unicast = (to: number, packet: Uint8Array): void =>
      void this.#flying.push([to, new Uint8Array(packet)]);
    const groups = new Groups(me, {
      send: (message) => stack.send(message),
      changed: nothing,
      message: nothing,
    });
    const stack: RingStack = new RingStack({
      me,
      ringSeq: 1,
      settings: SIM_SETTINGS,
      synchronized: [groups],
      plain: [],
      effects: {
        unicast,
        broadcast: (packet) => {
          for (const id of this.#ids) if (id !== me) unicast(id, packet);
        },
        loopback: (packet) => unicast(me, packet),
        storeRingSeq: nothing,
        log: nothing,
        ringChanged: nothing,
        synchronized: nothing,
      },
    });
    return stack;
  }
}

/** The ring's own packets, changed on their way, in whatever state it is. */
const totem: Target = (change) => {
  const ring = new Ring();
  ring.run(change.between(0, 200));
  for (const stack of ring.stacks) stack.send(mcast(Buffer.alloc(change.between(0, 5_000))));
  const share = change.pick([0.01, 0.05, 0.3]);
  ring.run(300, (packet) => {
    if (!change.chance(share)) return [packet];
    return change.chance(0.5) ? [change.bytes(packet)] : [change.bytes(packet), packet];
  });
  ring.run(200);
  return ring.formed;
};

/** Messages of services, well packed and badly made. */
const cpg: Target = (change) => {
  const ring = new Ring();
  let taken = false;
  for (let i = 0; i < 20; i++) {
    const [valid, decode] = change.pick(SERVICE_MESSAGES);
    const message = change.chance(0.3) ? valid : change.bytes(valid);
    taken = wire.decodeServiceHeader(message) !== null && decode(message) !== null;
    ring.stacks[0]!.send(message);
  }
  ring.run(400);
  assert(ring.stacks[0]!.queuedBytes === 0, "the messages were not sent");
  return taken;
};

const KNET_PACKETS = [
  ...[1, 2, 3].map((fragment) =>
    Buffer.concat([
      wire.encodeKnetDataHeader({
        node: 2,
        seq: 1,
        compressed: 0,
        broadcast: true,
        fragments: 3,
        fragment,
      }),
      payload,
    ]),
  ),
  wire.encodeKnetPing({ node: 2, link: 0, time: 5n, seq: 1, timed: true }),
  wire.encodePmtud(2, 0, 1400, 100),
];

const knet: Target = (change) => {
  const receiver = new wire.KnetReceiver(2, new wire.Assemblies());
  let whole = false;
  for (const valid of [...KNET_PACKETS, ...KNET_PACKETS]) {
    const packet = change.chance(0.5) ? valid : change.bytes(valid);
    if (wire.knetType(packet) === null) continue;
    if ((wire.decodeKnetPing(packet) ?? wire.decodePmtud(packet)) !== null)
      wire.knetAnswer(packet, 1);
    const data = wire.decodeKnetData(packet);
    if (data !== null && receiver.take(data) !== null) whole = true;
  }
  return whole;
};

const knetSealed: Target = (change) => {
  const key = {
    cipher: change.pick(["aes128", "aes256"] as const),
    hash: "sha256",
    secret: Buffer.alloc(256, 1),
  } as const;
  const crypto = new wire.KnetCrypto(key, (length) => new Uint8Array(length));
  const receiver = new wire.BulkReceiver();
  const unit = { node: 2, unit: 1, room: 60, runPieces: 1 };
  const pieces = wire.cutBulk([crypto.seal(payload)], unit, (length) => new Uint8Array(length));
  return [...pieces, ...pieces].some((valid) => {
    const piece = wire.decodeBulk(change.chance(0.5) ? valid : change.bytes(valid), 0);
    const sealed = piece === null ? null : receiver.take(piece, 0);
    const opened = sealed === null ? null : crypto.open(sealed);
    assert(opened === null || payload.equals(opened), "a changed packet passed");
    return opened !== null;
  });
};

export const packetTargets = { totem, cpg, knet, "knet-sealed": knetSealed };
