import { expect, test } from "bun:test";
import { Limits } from "../../../internal/base/mod.ts";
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
