/** The limits of a remote node's port, on loopback. */
import { afterEach, expect, mock, spyOn, test } from "bun:test";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Limits } from "../../../internal/foundations/base/mod.ts";
import type { AgentHost } from "../../../internal/host/agents/agent-host.ts";
import { RemotedHost } from "../../../internal/host/remote/remoted-host.ts";
import { SealedStream } from "../../../internal/host/remote/sealed-stream.ts";
import { RemoteSocket } from "../../../internal/host/remote/socket.ts";
import { TlsStream } from "../../../internal/host/remote/tls-stream.ts";

const [host, key] = ["127.0.0.1", Buffer.alloc(32, 1)];
let cleanUp: () => Promise<void>;
afterEach(() => {
  mock.restore();
  return cleanUp();
});

function start(): { port: number; logged: string[] } {
  const folder = mkdtempSync(join(tmpdir(), "remoted-limits-"));
  const listening = spyOn(RemoteSocket, "listen");
  const logged: string[] = [];
  const remoted = new RemotedHost({
    host,
    port: 0,
    credentials: () => ({ key }),
    engineSocket: join(folder, "engine.sock"),
    log: { write: (_level, line) => void logged.push(line) },
    agents: {} as AgentHost,
    executor: { nodeName: "r1", ocfRoot: folder, runFolder: folder, operationLimit: 1, env: {} },
    ready() {},
  });
  cleanUp = async () => {
    remoted.stop();
    await remoted.exited;
    rmSync(folder, { recursive: true });
  };
  return { port: (listening.mock.results[0]!.value as { port: number }).port, logged };
}

test("remotePeers, also when they come all at once", async () => {
  const { port } = start();
  let closed = 0;
  const peers = Array.from({ length: Limits.remotePeers * 3 }, () =>
    RemoteSocket.connect({ host, port }, new TlsStream("client", { key }), {
      opened() {},
      frame() {},
      closed: () => closed++,
    }),
  );
  const open = (): number => peers.filter((peer) => peer.open).length;
  while (closed < Limits.remotePeers * 2 || closed + open() < peers.length) await Bun.sleep(1);
  expect(open()).toBe(Limits.remotePeers);
});

test("remoteGreetingMs", async () => {
  // What Pacemaker's own daemon allows a busy controller.
  expect(Limits.remoteGreetingMs).toBeGreaterThanOrEqual(10_000);
  const { port, logged } = start();
  const timers = spyOn(globalThis, "setTimeout");
  const deadline = () => timers.mock.calls.find(([, ms]) => ms === Limits.remoteGreetingMs)?.[0];
  const { promise: closed, resolve } = Promise.withResolvers<void>();
  await Bun.connect({ hostname: host, port, socket: { data() {}, close: () => resolve() } });
  while (deadline() === undefined) await Bun.sleep(1);
  (deadline() as () => void)();
  await closed;
  expect(logged).toEqual(["A connection from 127.0.0.1 ended: the handshake took too long"]);
});

test.each([
  ["TLS", () => new TlsStream("client", { key }), '<lrmd_command lrmd_op="lrmd_rsc_poke"/>'],
  [
    "the greeting of 0.1.0",
    () => new SealedStream("client", key),
    JSON.stringify({ kind: "hello", remote: "r1", from: "node1", fresh: true }),
  ],
])("a greeting that is played back keeps nobody out who comes with %s", async (_, stream, text) => {
  const { port, logged } = start();
  const recorded = new SealedStream("client", key).hello();
  for (let i = 0; i < Limits.remotePeers; i++) {
    const { promise: answered, resolve } = Promise.withResolvers<void>();
    const copy = await Bun.connect({ hostname: host, port, socket: { data: () => resolve() } });
    copy.write(recorded);
    await answered;
  }
  const { promise: outcome, resolve } = Promise.withResolvers<string>();
  const peer = RemoteSocket.connect({ host, port }, stream(), {
    opened: () => peer.send(Buffer.from(text)),
    frame: () => resolve("answered"),
    closed: () => resolve(logged.join()),
  });
  expect(await outcome).toBe("answered");
  peer.close();
});
