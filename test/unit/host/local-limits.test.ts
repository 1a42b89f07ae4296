/** The limits of the local socket, and how it shares the engine's time. */
import { afterEach, beforeEach, expect, spyOn, test } from "bun:test";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Limits } from "../../../internal/foundations/base/mod.ts";
import { readBody } from "../../../internal/host/engine/local-http.ts";
import { type LocalServer, listenLocal } from "../../../internal/host/engine/local-server.ts";
import { Turns } from "../../../internal/host/engine/local-turns.ts";
import { accountOf, lookUpAccount, readAccount } from "../../../internal/host/os/accounts.ts";

let folder = "";
let server: LocalServer;
const watching = new Set<number>();

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "local-limits-"));
  watching.clear();
  server = listenLocal(join(folder, "socket"), {
    request: (id) => server.answer(id, { ok: true, value: {} }),
    requestGone() {},
    watch: (id) => watching.add(id),
    watchGone: (id) => watching.delete(id),
  });
});
afterEach(() => {
  server.close();
  rmSync(folder, { recursive: true });
});

const head = (command: string, bytes: number) =>
  `POST /v1/${command} HTTP/1.1\r\nContent-Length: ${bytes}\r\n\r\n`;

/** The first that comes back; the connection stays open. */
function send(text: string): Promise<string> {
  return new Promise((resolve) => {
    void Bun.connect({
      unix: join(folder, "socket"),
      socket: {
        open: (socket) => void socket.write(text),
        data: (_, bytes) => resolve(bytes.toString()),
      },
    });
  });
}

test("localRequestBytes", async () => {
  const body = JSON.stringify("x".repeat(Limits.localRequestBytes - 2));
  const unix = join(folder, "socket");
  expect((await fetch("http://engine/v1/cib", { unix, method: "POST", body })).status).toBe(200);
  expect(await send(head("cib", Limits.localRequestBytes * 100))).toContain("larger than");
});

test("localStructureBytes", () => {
  const nested = (bytes: number) =>
    Buffer.from(`${"[".repeat(bytes / 2)}"\\"[[[["${"]".repeat(bytes / 2)}`);
  expect(readBody(nested(Limits.localStructureBytes - 2)).ok).toBe(true);
  expect(JSON.stringify(readBody(nested(10_000_000)))).toContain("outside of strings");
});

test("localRequestMs", async () => {
  const timers = spyOn(globalThis, "setTimeout");
  const deadline = () => timers.mock.calls.find(([, ms]) => ms === Limits.localRequestMs)?.[0];
  const answer = send(head("info", 2));
  while (deadline() === undefined) await Bun.sleep(1);
  (deadline() as () => void)();
  timers.mockRestore();
  expect(await answer).toContain("not finished in time");
});

test("localConnections: watchers cannot shut others out", async () => {
  for (let i = 1; i <= Limits.localConnections * 3; i++) {
    await send(`${head("watch", 2)}{}`);
    expect(watching.size).toBe(Math.min(i, Limits.localConnections));
  }
  expect(await send(`${head("info", 2)}{}`)).toContain('"ok":true');
});

test("localBufferedBytes: a watcher that does not read is cut off", async () => {
  await send(`${head("watch", 2)}{}`);
  const [id] = watching;
  const line = { type: "cib", xml: "x".repeat(Limits.localBufferedBytes / 256) } as const;
  for (let i = 0; i < 255; i++) server.line(id!, line);
  expect(watching.size).toBe(1);
  for (let i = 0; i < 10_000; i++) server.line(id!, line);
  expect(watching.size).toBe(0);
});

test("a malformed watch is refused", async () => {
  expect(await send(`${head("watch", 9)}{"cib":5}`)).toContain("malformed request: cib");
});

test("localTurnMs: users take turns, then their processes, and the loop comes round between", async () => {
  const turns = new Turns(() => 0);
  const served: string[] = [];
  const add = (user: string, pid: number): void => {
    const job = (): void => {
      Bun.sleepSync(Limits.localTurnMs + 1);
      served.push(`${user}${pid}`);
    };
    turns.add({ user, pid }, job, "none");
  };
  for (let i = 0; i < 10; i++) add("a", 1);
  add("a", 2);
  add("b", 3);
  expect(served).toEqual(["a1"]);
  while (served.length < 12) await Bun.sleep(1);
  expect(served.slice(0, 4)).toEqual(["a1", "a1", "b3", "a2"]);
});

test("pacedBacklog: changes wait for the ring, and queries do not", async () => {
  const clock = spyOn(performance, "now").mockReturnValue(0);
  let [sent, returned, read] = [0, 0, 0];
  const turns = new Turns(() => sent - returned);
  const client = { user: "a", pid: 1 };
  for (let i = 0; i < 100; i++) turns.add(client, () => sent++, "heavy");
  turns.add(client, () => read++, "none");
  clock.mockRestore();
  expect([sent, read]).toEqual([Limits.pacedBacklog, 1]);
  returned = 100;
  while (sent < 100) await Bun.sleep(1);
});

test("loneBacklog: attributes run ahead of the ring only while nobody waits", async () => {
  const clock = spyOn(performance, "now").mockReturnValue(0);
  let [sent, returned] = [0, 0];
  const turns = new Turns(() => sent - returned);
  const update = (user: string) => turns.add({ user, pid: 1 }, () => sent++, "light");
  for (let i = 0; i < 100; i++) update("a");
  expect(sent).toBe(Limits.loneBacklog);
  returned = sent - Limits.pacedBacklog;
  update("b");
  expect(sent).toBe(Limits.loneBacklog);
  clock.mockRestore();
  returned = 101;
  while (sent < 101) await Bun.sleep(1);
});

test("accounts come from the name service", async () => {
  expect((await lookUpAccount(0))?.groups).toContain("root");
  expect(accountOf("root")?.user).toBe("root");
  for (const none of ["0", "+0", "", "--help", "no such user"]) expect(accountOf(none)).toBeNull();
  const line = "uid=7(ann@x.org) gid=9 groups=9,10(domain users),11(ops (east))\n";
  expect(readAccount(line)).toEqual({ user: "ann@x.org", groups: ["domain users", "ops (east)"] });
});
