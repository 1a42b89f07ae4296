/** The limits of the ring's socket that need no ring: each is reached, and then passed by far. */
import { afterEach, beforeEach, expect, mock, spyOn, test } from "bun:test";
import { mkdtempSync, rmSync } from "node:fs";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Limits } from "../../../../internal/foundations/base/mod.ts";
import {
  FrameKind,
  frameHeader,
  jsonFrame,
} from "../../../../internal/host/clients/ring-frames.ts";
import { RING_MESSAGE_MAX } from "../../../../internal/host/engine/ring-client.ts";
import {
  type Client,
  type ClientEvents,
  ClientServer,
} from "../../../../internal/host/ring-daemon/clients.ts";
import * as rights from "../../../../internal/host/ring-daemon/rights.ts";
import { Reconfiguration } from "../../../../internal/ring/member/reconfiguration.ts";

let folder: string;
let events: ClientEvents;
let server: ClientServer;
let cleanUp: (() => unknown)[];
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "ring-limits-"));
  cleanUp = [];
  events = {
    join: () => true,
    multicast() {},
    left() {},
    request() {},
    library: () => null,
    mayRead: () => true,
    batchDone() {},
    log() {},
  };
  server = new ClientServer(events);
  server.listen(join(folder, "ring.sock"), server.admitted);
});
afterEach(() => {
  mock.restore();
  for (const close of cleanUp) close();
  server.close();
  rmSync(folder, { recursive: true });
});

async function until(holds: () => boolean): Promise<void> {
  while (!holds()) await new Promise(setImmediate);
}

/** Connects as a user with this right. `client` is the newest that the server has let in. */
async function enter(
  right: rights.RingRight,
): Promise<{ client: Client; say(kind: number, times?: number): void }> {
  const judged = spyOn(rights, "rightOf").mockClear().mockReturnValue(right);
  const socket = connect(join(folder, "ring.sock")).on("error", () => {});
  cleanUp.push(() => socket.destroy());
  await until(() => judged.mock.calls.length > 0);
  return {
    client: [...server.all].at(-1)!,
    say: (kind, times = 1) =>
      socket.write(Buffer.concat(Array(times).fill(jsonFrame(kind, { group: "g" })))),
  };
}

test("ringClients: readers get half", async () => {
  for (let i = 0; i < Limits.ringClients; i++) await enter("read");
  expect(server.all.size).toBe(Limits.ringClients / 2);
  for (let i = 0; i < Limits.ringClients; i++) await enter("manage");
  expect(server.all.size).toBe(Limits.ringClients);
});

test.each(["read", "manage"] as const)("ringUnreadBytes: %s", async (right) => {
  const { client } = await enter(right);
  const most = new Uint8Array(Limits.ringUnreadBytes[right]);
  for (const stays of [true, false]) {
    server.send(client, most);
    server.flush();
    expect(server.all.has(client)).toBe(stays);
  }
});

test("ringReaderMs", async () => {
  let nowMs = 0;
  spyOn(performance, "now").mockImplementation(() => nowMs);
  const served = async (right: rights.RingRight, takesMs: number): Promise<boolean> => {
    const { client, say } = await enter(right);
    let done = false;
    events.request = () => {
      nowMs += takesMs;
      done = true;
    };
    say(FrameKind.request);
    await until(() => done || !server.all.has(client));
    return done;
  };
  expect(await served("read", Limits.ringReaderMs - 1)).toBe(true);
  expect(await served("read", Limits.ringReaderMs * 5)).toBe(true);
  expect(await served("read", 0)).toBe(false);
  expect(await served("manage", 1000)).toBe(true);
  expect(await served("read", 0)).toBe(true);
});

test("room on a full ring goes to the engine before a reader who connected earlier", async () => {
  const [reader, engine] = [await enter("read"), await enter("manage")];
  let room = 0;
  events.mayRead = () => room > 0;
  events.multicast = () => room--;
  reader.client.group = "g";
  reader.say(FrameKind.multicast, 100);
  engine.say(FrameKind.join);
  await until(() => reader.client.paused && engine.client.paused);
  room = 10;
  server.resume();
  expect([engine.client.paused, reader.client.paused, room]).toEqual([false, true, 0]);
});

test("ringReloads", async () => {
  const send = mock();
  const reloads = new Reconfiguration({ nodeId: 1, stack: { send } } as never, {} as never);
  const asked = Array.from(
    { length: Limits.ringReloads * 10 },
    () => new Promise((resolve) => reloads.everywhere(resolve)),
  );
  expect(send).toHaveBeenCalledTimes(Limits.ringReloads);
  expect(await asked.at(-1)).toEqual({ ok: false, error: "too many reloads are already waiting" });
});

test("a reader cannot have room kept for more than a message", async () => {
  const begins = async (bytes: number) =>
    (await enter("read")).client.reader.feed(frameHeader(FrameKind.multicast, bytes), () => true);
  expect(await begins(RING_MESSAGE_MAX)).toBe(true);
  expect(await begins(RING_MESSAGE_MAX * 3)).toBe(false);
});
