/** The server for Corosync's libraries, behind a real ring. test/lab/ring/libraries tries it with the real ones. */
import { afterAll, afterEach, beforeAll, expect, test } from "bun:test";
import { existsSync, readFileSync, truncateSync } from "node:fs";
import { constants } from "node:os";
import { Limits } from "../../internal/foundations/base/mod.ts";
import { eventually, LibqbClient, named, request } from "../harness/libqb-client.ts";
import { type RecordingClient, Rings } from "./rings.ts";

const [OK, ACCESS, NOT_EXIST] = [1, 11, 12];
const [CHANGE, MESSAGE, RING, PART] = [4, 5, 13, 17];
const PREFIX = `muster-test-${process.pid}-`;
const rings = new Rings({ net: 166, count: 1 });
const clients: LibqbClient[] = [];
let engine: RecordingClient;

beforeAll(async () => {
  rings.start(1, { MUSTER_LIBRARY_PREFIX: PREFIX });
  engine = await rings.connect(1, "g");
});
afterEach(() => {
  for (const client of clients.splice(0)) client.close();
});
afterAll(() => rings.stopAll());

async function connect(service: string) {
  clients.push(await LibqbClient.connect(PREFIX + service));
  return clients.at(-1)!;
}

const join = (group: string, pid: number, flags = 0) =>
  request(0, 168, { ...named(group), 152: pid, 160: flags });
const multicast = (text: string) => request(2, 40 + text.length, { 32: text.length, 40: text });
const words = (event: Buffer | undefined, ...offsets: number[]) =>
  offsets.map((at) => event!.readUInt32LE(at));
const logged = (text: string) => eventually(() => rings.log(1).includes(text));

async function member(group: string, pid: number) {
  const client = await connect("cpg");
  expect(await client.code(join(group, pid))).toBe(OK);
  expect(words(await client.event(), 0, 168)).toEqual([CHANGE, 1]);
  return client;
}

function servers() {
  const { pid } = rings.processes.get(1)!;
  return readFileSync(`/proc/${pid}/task/${pid}/children`, "utf8").split(" ").filter(Boolean);
}

test("the server starts only for the first client", async () => {
  expect(servers()).toEqual([]);
  expect(words(await (await connect("cfg")).call(request(6)), 16, 24)).toEqual([OK, 1]);
  expect(servers()).toHaveLength(1);
});

test("a member hears its joining, the ring, its messages and its leaving, and may join again", async () => {
  const group = "dlm:\xff\0";
  const client = await connect("cpg");
  expect(await client.code(join(group, 77, 1))).toBe(OK);
  const joined = await client.event();
  expect(joined.toString("latin1", 32, 32 + joined.readUInt32LE(24))).toBe(group);
  expect(words(joined, 0, 160, 168, 176, 208, 216, 224)).toEqual([CHANGE, 1, 1, 0, 1, 77, 1]);
  expect(words(await client.event(), 0, 40, 44)).toEqual([RING, 1, 1]);
  expect(rings.tool(1, "corosync-cpgtool", "-n")).toContain("dlm:\\xFF\\x00\n");
  await client.send(multicast("last words"));
  expect(await client.code(request(1, 160))).toBe(OK);
  const message = await client.event();
  expect(words(message, 0, 160, 168, 176)).toEqual([MESSAGE, 10, 1, 77]);
  expect(message.toString("latin1", 184)).toBe("last words");
  expect(words(await client.event(), 0, 160, 176, 192, 200)).toEqual([CHANGE, 0, 1, 77, 2]);
  expect(await client.code(join(group, 77))).toBe(OK);
});

test("a message of more than 1 MiB arrives in its parts", async () => {
  const client = await member("large", 1);
  const size = 1_047_552;
  for (const [kind, letter] of [[1, "a"] as const, [3, "z"] as const]) {
    const fields = { 32: 2 * size, 40: size, 48: kind, 56: letter.repeat(size) };
    expect(await client.code(request(12, 56 + size, fields))).toBe(OK);
    const part = await client.event();
    expect(words(part, 0, 160, 168, 176, 184, 192)).toEqual([PART, 2 * size, size, 1, 1, kind]);
    expect(part.subarray(200).equals(Buffer.alloc(size, letter))).toBe(true);
  }
});

test.each(["muster", "\xef\xbb\xbfmuster"])(
  "no client joins the engine's group as %p",
  async (name) => {
    expect(await (await connect("cpg")).code(join(name, 1))).toBe(ACCESS);
  },
);

test("the map is read, and its changes are announced", async () => {
  const client = await connect("cmap");
  const get = (key: string) => client.call(request(2, 288, { ...named(key), 280: 64 }));
  expect((await get("totem.cluster_name")).toString("utf8", 40)).toBe("test\0");
  expect(words(await get("my.key"), 16)).toEqual([NOT_EXIST]);
  expect(await client.code(request(7, 296, { ...named("my."), 280: 15, 288: 42 }))).toBe(OK);
  rings.tool(1, "corosync-cmapctl", "-s", "my.key", "u32", "7");
  expect(words(await client.event(), 24, 296, 320, 336)).toEqual([42, 4, 4, 7]);
  expect(await client.code(request(3, 288, { ...named("my.key"), 280: 2 }))).toBe(OK);
  expect(words(await client.event(), 296, 336, 340)).toEqual([2, 9, 7]);
});

test.each([
  [
    "a request has 40 bytes and needs 140",
    (client: LibqbClient) => client.send(request(2, 40, { 32: 100 })),
  ],
  [
    "its shared memory is damaged",
    (client: LibqbClient) => {
      client.queues[0]!.put(request(4));
      client.queues[0]!.data.fill(0xff);
      return client.send(request(4));
    },
  ],
])("only that client is disconnected when %s", async (reason, spoil) => {
  const group = reason.slice(0, 3);
  const [bad, good] = [await member(group, 1), await member(group, 2)];
  await spoil(bad);
  await bad.disconnected();
  expect(words(await good.event(), 176, 216, 224)).toEqual([1, 1, 5]);
  await logged(`Disconnected a client of libcpg (pid ${process.pid}): ${reason}`);
  expect(existsSync(`${bad.queues[0]!.path}-data`)).toBe(false);
});

test("libraryUnreadBytes: a client that does not read is dropped, and the others go on", async () => {
  const slow = await member("g", 1);
  const bytes = new Uint8Array(1_000_000);
  let heard = 0;
  engine.onMessage = () => (heard += 1);
  const send = async (count: number) => {
    for (const last = heard + count; heard < last; ) {
      const before = heard;
      engine.port.multicast(bytes);
      await engine.until(() => heard > before, 60_000);
    }
  };
  await send(Math.floor(Limits.libraryUnreadBytes / bytes.length));
  expect(await slow.code(request(4))).toBe(OK);
  await send(3);
  await slow.disconnected();
  await logged("it has left more than 64 MiB unread");
  await send(1);
});

test("libraryClients: one more is refused", async () => {
  while (clients.length < Limits.libraryClients) expect((await connect("quorum")).error).toBe(0);
  expect((await connect("quorum")).error).toBe(-constants.errno.EMFILE);
  await logged("there are too many connections");
  expect(await clients[0]!.code(request(0))).toBe(OK);
});

test("a client that cuts its file short ends the server, but not the ring", async () => {
  const client = await member("g", 3);
  const data = `${client.queues[2]!.path}-data`;
  truncateSync(data);
  engine.send("into the missing page");
  await client.disconnected();
  await logged("The server for Corosync's libraries has ended with signal SIGBUS");
  await engine.until(() => JSON.stringify(engine.events.at(-1)).includes('"procdown"'), 60_000);
  await member("g", 3);
  expect(existsSync(data)).toBe(false);
});

test("the clients are told when the ring ends", async () => {
  const client = await connect("quorum");
  await rings.kill(1);
  await client.disconnected();
  await eventually(() => !existsSync(`${client.queues[0]!.path}-data`));
});
