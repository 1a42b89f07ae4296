/** Pacemaker's remote protocol: TLS, frames, and the messages of both ends with those of the proxy. */
import assert from "node:assert";
import type { LocalCommand } from "../../internal/engine/node/mod.ts";
import { NOT_CONNECTED } from "../../internal/engine/node/tools/asked.ts";
import { parseXml, printXml } from "../../internal/foundations/xml/mod.ts";
import { frameParts, RemoteFrameReader } from "../../internal/host/remote/frames.ts";
import { StreamError } from "../../internal/host/remote/stream.ts";
import { TlsStream } from "../../internal/host/remote/tls-stream.ts";
import { Wire } from "../harness/remote-wire.ts";
import { REQUESTS } from "./engine.ts";
import { refusing, type Target } from "./mutator.ts";

const content = Buffer.from("<a/>");

const frames: Target = (change) =>
  refusing(StreamError, () => {
    const bytes = change.bytes(Buffer.concat([...frameParts(content), ...frameParts(content)]));
    const [whole, reader] = [new RemoteFrameReader().take(bytes), new RemoteFrameReader()];
    assert.deepEqual(
      [...change.pieces(bytes)].flatMap((piece) => reader.take(piece)),
      whole,
    );
    return whole.length === 2;
  });

const tls: Target = (change) => {
  const key = Buffer.from("key");
  const [client, server] = [new TlsStream("client", { key }), new TlsStream("server", { key })];
  const maybe = (bytes: Buffer): Buffer => (change.chance(0.2) ? change.bytes(bytes) : bytes);
  const taken = refusing(StreamError, () => {
    const { reply } = client.take(maybe(server.take(maybe(client.hello())).reply));
    if (!client.open) return false;
    const { frames } = server.take(maybe(Buffer.concat([reply, client.seal(content)])));
    assert(
      frames.every((frame) => frame.equals(content)),
      "a changed frame passed",
    );
    return frames.length > 0;
  });
  client.end();
  server.end();
  return taken;
};

const messages: Target = async (change) => {
  const wire: Wire = new Wire({ request: (id) => wire.links.answer(id, NOT_CONNECTED) });
  wire.stock = change.chance(0.7);
  wire.alter = (payload) => {
    const parsed = parseXml(payload);
    assert(parsed.ok, `we wrote what is no XML: ${payload.slice(0, 500)}`);
    if (change.chance(0.9)) return payload;
    return change.chance(0.8) ? printXml(change.tree(parsed.value)) : change.text(payload);
  };
  await wire.start();
  wire.order("monitor", "1:1:0:u", 1_000);
  wire.order("stop", "2:1:0:u");
  for (let id = 0; id < 4; id++) {
    const [command, body] = change.pick(REQUESTS) as [LocalCommand, object];
    wire.toRemote({ type: "request", id, command, body, peer: { user: "root", pid: 1 } });
  }
  wire.toRemote({ type: "stop" });
  await wire.settle();
  const logged = [...wire.logged, ...wire.effects.map((each) => JSON.stringify(each))].join("\n");
  assert.doesNotMatch(logged, /cluster: \w*Error/);
  return !logged.includes("Dropped");
};

export const remoteTargets = { "lrmd-frames": frames, "lrmd-tls": tls, "lrmd-messages": messages };
