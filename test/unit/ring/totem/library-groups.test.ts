/** What programs that use libcpg and libquorum hear of a new ring, and that the engine's messages pass theirs. */
import { expect, test } from "bun:test";
import { NodeList } from "../../../../internal/ring/member/services.ts";
import { Assembler } from "../../../../internal/ring/totem/assembler.ts";
import { Groups } from "../../../../internal/ring/totem/mod.ts";
import { Packer } from "../../../../internal/ring/totem/packer.ts";
import {
  CpgFn,
  decodeJoinList,
  decodePg,
  encodeJoinList,
  MCAST_HEADER_SIZE,
  splitGroup,
} from "../../../../internal/ring/wire/mod.ts";

/** Node 1, whose process 10 is in the group. */
function node() {
  const [sent, heard, engineHeard]: [Uint8Array[], string[], unknown[]] = [[], [], []];
  const groups = new Groups(1, {
    send: (message) => sent.push(message),
    changed: (change) => engineHeard.push(change),
    message() {},
  });
  const text = (list: { pid: number; reason?: number }[]) =>
    list.map((m) => [m.pid, m.reason].filter(Boolean).join(":")).join(" ");
  groups.library.listener = {
    changed: ({ members, left, joined }) => heard.push([members, left, joined].map(text).join("/")),
    ringChanged: ({ members }) => heard.push(`ring ${members}`),
    message() {},
  };
  const deliverOwn = () => {
    for (const message of sent.splice(0)) groups.deliver(message[0]!, 1, message);
  };
  /** `lists`: the pids of each other node; a pid begins with its node's id. */
  const newRing = (transitional: number[], ...lists: number[][]) => {
    const members = [1, ...lists.map((pids) => Math.floor(pids[0]! / 10))];
    groups.syncInit({ ring: { rep: 1, seq: 1 }, members, transitional });
    const own = groups.syncMessages().filter((message) => message[0] === CpgFn.joinList);
    for (const message of own) groups.deliver(CpgFn.joinList, 1, message);
    for (const [index, pids] of lists.entries()) {
      const list = encodeJoinList(pids.map((pid) => ({ pid, group: "g\0" })));
      groups.deliver(CpgFn.joinList, members[index + 1]!, list);
    }
    groups.syncActivate();
    return own.flatMap((message) => decodeJoinList(message)!.map(({ pid }) => pid));
  };
  groups.library.join("g\0", 10);
  deliverOwn();
  return { groups, heard, engineHeard, deliverOwn, newRing };
}

test("a new ring: first the lost, then the new, then each vanished process, then the ring", () => {
  const { heard, engineHeard, newRing } = node();
  newRing([1], [20, 21, 22], [30], [40]);
  heard.length = engineHeard.length = 0;
  newRing([1, 2], [21], [40], [50, 51]);
  expect(heard).toEqual([
    "10 20 21 22/30:3 40:3/",
    "10 20 21 22 40 50 51//51:4 50:4 40:4",
    "10 21 22 40 50 51/20:5/",
    "10 21 40 50 51/22:5/",
    "ring 1,2,4,5",
  ]);
  expect(engineHeard).toHaveLength(1);
});

test("a join or leave that waits for the token is not in the join list, and is heard afterwards", () => {
  const { groups, heard, deliverOwn, newRing } = node();
  groups.library.join("g\0", 11);
  groups.library.leave("g\0", 10, false);
  heard.length = 0;
  expect(newRing([1])).toEqual([10]);
  deliverOwn();
  expect(heard).toEqual(["ring 1", "10 11//11:1", "11/10:2/"]);
  expect(newRing([1])).toEqual([11]);
});

test("a node that left and came back within one change is in both lists", () => {
  const list = new NodeList(() => {});
  for (const transitional of [[1], [1, 3]]) {
    list.syncInit({ ring: { rep: 1, seq: 1 }, members: [1, 2, 3], transitional });
    list.syncActivate();
  }
  expect(list.last).toMatchObject({ left: [2], joined: [2] });
});

test("a message passes all background messages but the one that is begun", () => {
  const [packer, assembler, order] = [new Packer(), new Assembler(), [] as number[]];
  const next = () => {
    const packet = packer.nextPacket(1000)!.subarray(MCAST_HEADER_SIZE);
    assembler.take(1, packet, (message) => order.push(splitGroup(message)!.body[0]!));
  };
  for (const mark of [1, 2, 3]) packer.push("a", Buffer.alloc(1500, mark), { background: true });
  next();
  packer.push("a", Buffer.alloc(1500, 9));
  while (!packer.empty) next();
  expect([order, packer.bytes, packer.backgroundBytes]).toEqual([[1, 9, 2, 3], 0, 0]);
});

test("beside Corosync, a message that a new ring has cut in two reaches old and new members", () => {
  const [packer, old, corosyncDrops] = [new Packer(), new Assembler(), [] as number[]];
  const heard: number[] = [];
  const take = (packet: Uint8Array) =>
    old.take(1, packet, (message) => heard.push(splitGroup(message)!.body[0]!));
  for (const mark of [1, 2, 3]) packer.push("a", Buffer.alloc(1500, mark));
  take(packer.nextPacket(1000)!.subarray(MCAST_HEADER_SIZE));
  packer.revokeCutMessage();
  // After a wrong continuation, Corosync drops whole packets up to one that is not cut.
  for (let expected = 0, isDropping = false; !packer.empty; ) {
    const packet = packer.nextPacket(1000)!.subarray(MCAST_HEADER_SIZE);
    const { continuation, fragment, items } = decodePg(packet)!;
    isDropping ||= continuation !== expected;
    if (isDropping) corosyncDrops.push(...items.map(({ length }) => length));
    isDropping &&= fragment !== 0;
    expected = fragment;
    take(packet);
  }
  expect([heard, corosyncDrops]).toEqual([[1, 2, 3], [1]]);
});
