/** Run on the lab's network: `bun strangers.ts ADDRESS KEYFILE` bothers a remote node's port. */
import { readFileSync } from "node:fs";
import { RemoteSocket } from "../../../../internal/host/remote/socket.ts";
import { TlsStream } from "../../../../internal/host/remote/tls-stream.ts";

const [host, keyFile] = process.argv.slice(2) as [string, string];
const port = 3121;
const key = readFileSync(keyFile);
const plain = () => Bun.connect({ hostname: host, port, socket: { data() {} } });

function withKey(key: Uint8Array, ...messages: string[]): void {
  const socket = RemoteSocket.connect({ host, port }, new TlsStream("client", { key }), {
    opened() {
      for (const message of messages) socket.send(Buffer.from(message));
    },
    frame() {},
    closed() {},
  });
}

const hello = new TlsStream("client", { key }).hello();
(await plain()).write("GET / HTTP/1.0\r\n\r\n");
(await plain()).write(hello.toReversed());
(await plain()).end(hello.subarray(0, 40));
withKey(Buffer.from("a wrong key"));
withKey(key);
withKey(key, "<cut", '<a lrmd_op="lrmd_rsc_unregister" lrmd_rsc_id="node5-s0"/>');
const slow = await plain();
for (const byte of hello.subarray(0, 12)) {
  slow.write(Uint8Array.of(byte));
  await Bun.sleep(1_000);
}
await Promise.allSettled(Array.from({ length: 200 }, plain));
await Bun.sleep(12_000);
process.exit(0);
