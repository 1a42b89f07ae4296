/** The ring's socket: who may ask what, and its limits. */
import { afterAll, beforeAll, expect, setDefaultTimeout, test } from "bun:test";
import { chmodSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Limits } from "../../internal/foundations/base/mod.ts";
import { askRing } from "../../internal/host/clients/ring-control.ts";
import { FrameKind, FrameReader, jsonFrame } from "../../internal/host/clients/ring-frames.ts";
import { RING_REQUESTS } from "../../internal/host/ring-daemon/requests.ts";
import { Rings } from "./rings.ts";

const LIMIT_MS = 120_000;
const READER = 61_001;
const STRANGER = 61_002;
setDefaultTimeout(2 * LIMIT_MS);

const isRoot = process.getuid?.() === 0;
if (!isRoot) console.log("rights on the ring's socket need root: SKIPPED");

const rings = new Rings({ net: 94, count: 1 });
beforeAll(async () => {
  const files = {
    "etc/corosync/uidgid.d": ["monitor", `uidgid {\nuid: ${READER}\n}\n`],
    "var/lib/corosync": ["ringid_1", Buffer.from([0, 0, 0, 0, 0, 0, 0, 0x80])],
  } as const;
  for (const [folder, [name, content]] of Object.entries(files)) {
    mkdirSync(join(rings.root(1), folder), { recursive: true });
    writeFileSync(join(rings.root(1), folder, name), content);
  }
  chmodSync(rings.dir, 0o755);
  await rings.form();
});
afterAll(() => rings.stopAll());

const request = (body: unknown): Uint8Array => jsonFrame(FrameKind.request, body);
const joining = (group: unknown): Uint8Array => jsonFrame(FrameKind.join, { group });

/** The answer to the last of these frames, which are sent at once, or the refusal before it. */
async function answerTo(frames: Uint8Array[], uid?: number): Promise<string> {
  const { promise, resolve } = Promise.withResolvers<string>();
  const reader = new FrameReader();
  let left = frames.length;
  const take = (kind: number, body: Uint8Array): boolean => {
    left -= 1;
    if (left === 0 || kind === FrameKind.refused) resolve(Buffer.from(body).toString());
    return true;
  };
  if (uid !== undefined) process.seteuid!(uid);
  const connecting = Bun.connect({
    unix: rings.socket(1),
    socket: { data: (_, chunk) => void reader.feed(chunk, take) },
  });
  if (uid !== undefined) process.seteuid!(0);
  const socket = await connecting;
  if (frames.length > 0) socket.write(Buffer.concat(frames));
  return promise.finally(() => socket.end());
}

test("a stored ring number of 2^63 is refused by name", () => {
  expect(rings.log(1)).toContain("ring id 9223372036854775808");
});

test.each([
  [null, "names no operation"],
  [{ op: "constructor" }, "unknown request"],
  [{ op: "votes", nodeId: 1, votes: -1 }, "CS_ERR_INVALID_PARAM"],
  [{ op: "kill", nodeId: "1" }, "CS_ERR_INVALID_PARAM"],
  [{ op: "cmap-set", key: "a.b", type: "u9", value: {} }, "CS_ERR_INVALID_PARAM"],
])("%j is refused", async (body, complaint) => {
  expect(await answerTo([request(body)])).toContain(complaint);
});

test("requests up to each limit are answered, those beyond it refused", async () => {
  const many = (n: number): Promise<string> => answerTo(Array(n).fill(request({ op: "groups" })));
  expect(await many(Limits.ringRequestsAtOnce)).toContain('"ok":true');
  expect(await many(20 * Limits.ringRequestsAtOnce)).toContain("too many");
  const set = (key: string, n: number): Promise<string> =>
    answerTo([request({ op: "cmap-set", key, type: "str", value: "x".repeat(n) })]);
  expect(await set("a.0", Limits.ringValueChars + 1)).toContain("CS_ERR_INVALID_PARAM");
  expect(await set("a.0", Limits.ringRequestBytes)).toContain("a request of more than");
  for (let i = 1; i < Limits.ringUserKeyChars / Limits.ringValueChars; i += 1) {
    expect(await set(`a.${i}`, Limits.ringValueChars)).toContain('"ok":true');
  }
  expect(await set("a.0", Limits.ringValueChars)).toContain("CS_ERR_NO_MEMORY");
  expect((await askRing(rings.socket(1), "cmap", {}, LIMIT_MS)).ok).toBe(true);
});

test.skipIf(!isRoot)("a reader looks and changes nothing; a stranger does neither", async () => {
  expect(await answerTo([request({ op: "quorum" })], READER)).toContain('"quorate":true');
  for (const [op, { right }] of Object.entries(RING_REQUESTS)) {
    if (right === "manage")
      expect(await answerTo([request({ op })], READER)).toContain("CS_ERR_ACCESS");
  }
  // The ring may hang up before the runtime has reported the connection.
  const answer = await answerTo([request({ op: "quorum" })], STRANGER).catch((error) => error.code);
  expect(answer).toMatch(/not permitted|ECONNRESET/);
});

test.skipIf(!isRoot)("a uidgid key admits a user, over a reload, until it is deleted", async () => {
  const key = `uidgid.uid.${STRANGER}`;
  const look = (): Promise<string> =>
    answerTo([request({ op: "quorum" })], STRANGER).catch((error) => error.code);
  await answerTo([request({ op: "cmap-set", key, type: "u8", value: "1" })]);
  expect(await look()).toContain('"quorate":true');
  await answerTo([request({ op: "reload" })]);
  expect(await look()).toContain('"quorate":true');
  await answerTo([request({ op: "cmap-delete", key })]);
  expect(await look()).toMatch(/not permitted|ECONNRESET/);
});

test.skipIf(!isRoot)(
  "a reader joins any group but the engine's, however that is spelt",
  async () => {
    expect(await answerTo([joining("own")], READER)).toContain("clusterName");
    expect(await answerTo([joining("muster")], READER)).toContain("only root and hacluster");
    for (const group of [["muster"], "\ufeffmuster", "muster\0"]) {
      expect(await answerTo([joining(group)], READER)).toContain("a group's name is");
    }
  },
);

test("the signal for Corosync's diagnostic dump does not end the ring", async () => {
  rings.processes.get(1)!.kill("SIGUSR2");
  expect((await askRing(rings.socket(1), "quorum", {}, LIMIT_MS)).ok).toBe(true);
});

test("a ring that carries an engine is shut down only by force", async () => {
  const engine = await rings.connect(1, "muster");
  await engine.until(() => engine.members === "1", LIMIT_MS);
  expect(rings.tool(1, "corosync-cfgtool", "-H")).toContain("Could not shutdown (error = 10)");
  expect((await askRing(rings.socket(1), "quorum", {}, LIMIT_MS)).ok).toBe(true);
  rings.tool(1, "corosync-cfgtool", "-H", "--force");
  expect(await rings.processes.get(1)!.exited).toBe(0);
});
