import { expect, test } from "bun:test";
import { readFileSync } from "node:fs";
import { connect } from "node:net";
import { Limits } from "../../../internal/foundations/base/mod.ts";
import { RemoteSocket } from "../../../internal/host/remote/socket.ts";
import { TlsStream } from "../../../internal/host/remote/tls-stream.ts";

test("silent strangers are bounded and keep nobody out; a peer that does not read is cut off", async () => {
  const [host, key] = ["127.0.0.1", Buffer.alloc(32, 1)];
  let open = 0;
  const listener = RemoteSocket.listen(
    { host, port: 0 },
    () => new TlsStream("server", { key }),
    () => {
      open += 1;
      return { opened() {}, frame() {}, closed: () => open-- };
    },
  );
  const { port } = listener;
  const silent: Bun.Socket[] = [];
  for (let i = 0; i < Limits.remoteStrangers * 3; i++) {
    silent.push(await Bun.connect({ hostname: host, port, socket: { data() {} } }));
  }
  const { promise, resolve, reject } = Promise.withResolvers<void>();
  const peer = RemoteSocket.connect({ host, port }, new TlsStream("client", { key }), {
    opened: () => resolve(),
    frame() {},
    closed: reject,
  });
  await promise;
  expect(open).toBeLessThanOrEqual(Limits.remoteStrangers);

  const frame = Buffer.alloc(Limits.remoteUnreadBytes / 128);
  for (let i = 0; i < 127; i++) peer.send(frame);
  expect(peer.open).toBe(true);
  for (let i = 0; i < 1000; i++) peer.send(frame);
  expect(peer.open).toBe(false);
  for (const socket of silent) socket.terminate();
  listener.stop();
});

test("a crowd from one address ends no handshake from another", async () => {
  const [host, ended] = ["127.0.0.1", [] as string[]];
  let arrived = 0;
  const listener = RemoteSocket.listen(
    { host, port: 0 },
    () => new TlsStream("server", { key: Buffer.alloc(32, 1) }),
    (_, from) => {
      arrived += 1;
      const closed = (why: string) => why.includes("too many") && ended.push(from);
      return { opened() {}, frame() {}, closed };
    },
  );
  const dial = (localAddress: string) =>
    connect({ host, port: listener.port, localAddress }).on("error", () => {});
  const sockets = [dial("127.0.0.2")];
  while (arrived < sockets.length) await Bun.sleep(1);
  for (let i = 0; i < Limits.remoteStrangers * 2; i++) sockets.push(dial(host));
  while (arrived < sockets.length) await Bun.sleep(1);
  for (const socket of sockets) socket.destroy();
  listener.stop();
  expect([...new Set(ended)]).toEqual([host]);
});

test("neither end has the kernel probe an idle connection", async () => {
  const [host, key] = ["127.0.0.1", Buffer.alloc(32, 1)];
  const quiet = { opened() {}, frame() {}, closed() {} };
  const listener = RemoteSocket.listen(
    { host, port: 0 },
    () => new TlsStream("server", { key }),
    () => quiet,
  );
  const { port } = listener;
  const { promise, resolve: opened } = Promise.withResolvers<unknown>();
  const peer = RemoteSocket.connect({ host, port }, new TlsStream("client", { key }), {
    ...quiet,
    opened,
  });
  await promise;
  // The timer of each established end: 00 none, 01 retransmission, 02 keepalive.
  const ends = new RegExp(
    `:${port.toString(16).padStart(4, "0")} (?:\\S+ )?01 \\S+ (\\d\\d):`,
    "gi",
  );
  const timers = () =>
    [...readFileSync("/proc/net/tcp", "utf8").matchAll(ends)].map(([, timer]) => timer);
  while (timers().includes("01")) await Bun.sleep(10);
  expect(new Set(timers())).toEqual(new Set(["00"]));
  peer.close();
  listener.stop();
});
