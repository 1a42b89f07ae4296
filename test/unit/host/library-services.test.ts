/** The services for Corosync's libraries: rights, the order of events, and consent to a shutdown. */
import { expect, test } from "bun:test";
import { Limits } from "../../../internal/foundations/base/mod.ts";
import { named, request } from "../../harness/libqb-client.ts";
import { libraryServices } from "../../harness/library-services.ts";

const [OK, TRY_AGAIN, NO_MEMORY, BUSY, ACCESS, NOT_EXIST, INTERRUPT] = [1, 6, 8, 10, 11, 12, 16];
const words = (event: Buffer | undefined, ...offsets: number[]) =>
  offsets.map((at) => event!.readUInt32LE(at));
const me = { nodeId: 1, pid: 7, group: "g", reason: 1 };
const join = request(0, 168, { ...named("g"), 152: 7 });
const change = (joined: (typeof me)[], left: (typeof me)[] = []) => ({
  type: "group" as const,
  group: "g",
  members: [],
  joined,
  left,
});

test.each([
  ["cmap", request(0, 300, { ...named("my.number"), 280: 4, 288: 6 })],
  ["cmap", request(1, 288, named("my.number"))],
  ["cmap", request(3, 288, named("my.number"))],
  ["votequorum", request(1, 24, { 16: 3 })],
  ["votequorum", request(2, 24, { 16: 3, 20: 1 })],
  ...[2, 3, 7, 8].map((id): [string, Buffer] => ["cfg", request(id, 288, { 16: 2 })]),
])("who may only read changes nothing: %s %#", async (service, bytes) => {
  const { open, told } = libraryServices();
  expect([await open(service, "read").code(bytes), told.length]).toEqual([ACCESS, 0]);
  expect([await open(service).code(bytes), told.length]).toEqual([OK, 1]);
});

test("who may only read does not see the ring's key", async () => {
  const { open } = libraryServices();
  const get = request(2, 288, named("totem.key"));
  const reader = open("cmap", "read");
  expect([await reader.code(get), await open("cmap").code(get)]).toEqual([NOT_EXIST, OK]);
  await reader.call(request(4, 280, named("totem.")));
  expect(await reader.code(request(5, 24, { 16: 1 }))).toBe(27);
});

test("libraryHandles", async () => {
  const client = libraryServices().open("cmap");
  for (let i = 0; i < Limits.libraryHandles; i++)
    expect(await client.code(request(4, 280))).toBe(OK);
  expect(await client.code(request(4, 280))).toBe(NO_MEMORY);
});

test("a process cannot join again until its leaving has been delivered", async () => {
  const { open, services } = libraryServices();
  const [first, second] = [open("cpg"), open("cpg")];
  await first.call(join);
  first.close();
  services.take(change([me]));
  expect(await second.code(join)).toBe(TRY_AGAIN);
  services.take(change([], [me]));
  expect([await second.code(join), first.events, second.events]).toEqual([OK, [], []]);
});

test("a message in parts is broken off when the group changes", async () => {
  const { open, services } = libraryServices();
  const client = open("cpg");
  const part = (kind: number) => client.code(request(12, 60, { 32: 8, 40: 4, 48: kind }));
  await client.call(join);
  services.take(change([me]));
  await part(1);
  services.take(change([{ ...me, nodeId: 2 }]));
  expect([await part(3), await part(1), await part(3)]).toEqual([INTERRUPT, OK, OK]);
  await expect(part(3)).rejects.toThrow("does not fit");
});

test("libquorum names a new ring only after its nodes, and tells an early loss for the old one", async () => {
  const { open, services } = libraryServices();
  const nodes = (seq: number, members: number[], left: number[] = []) =>
    services.take({ type: "nodes", ring: { rep: 1, seq }, members, joined: [], left });
  const votes = (seq: number, quorate: boolean) =>
    services.take({
      type: "votes",
      status: { ring: { rep: 1, seq }, quorate },
      nodes: [],
    } as never);
  nodes(5, [1, 2, 3]);
  votes(5, true);
  const client = open("quorum");
  await client.call(request(4, 24, { 16: 1 }));
  await client.call(request(1, 24, { 16: 4 }));
  votes(5, true);
  votes(9, false);
  nodes(9, [1], [2, 3]);
  votes(9, false);
  const [early, list, counted, ...rest] = client.events;
  expect(words(early, 0, 24, 40, 48)).toEqual([6, 0, 5, 3]);
  expect(words(list, 0, 32, 40, 56, 60, 64, 68)).toEqual([7, 9, 1, 2, 1, 2, 3]);
  expect([words(counted, 0, 24, 40, 48), rest]).toEqual([[6, 0, 9, 1], []]);
});

test.each([
  ["agrees", 0, OK],
  ["objects", 0, BUSY],
  ["is silent", 0, BUSY],
  ["ends", 0, OK],
  ["objects", 1, OK],
])("a tracker %s at a shutdown with the flags %d", async (does, flags, code) => {
  const { open, told, timers } = libraryServices();
  const tracker = open("cfg");
  await tracker.call(request(10));
  const outcome = open("cfg").code(request(3, 24, { 16: flags }));
  expect(words(tracker.events[0], 0, 24)).toEqual([10, flags]);
  if (does === "is silent") timers[0]!();
  else if (does === "ends") tracker.close();
  else await tracker.call(request(4, 24, { 16: Number(does === "agrees") }));
  expect(await outcome).toBe(code);
  expect(told).toEqual(code === OK ? [{ op: "shutdown", force: flags === 1 }] : []);
});
