/** The transport to remote nodes: TLS, frames, and the way back to version 0.1.0. */
import { afterAll, expect, setDefaultTimeout, test } from "bun:test";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { generate } from "selfsigned";
import { Limits } from "../../../internal/foundations/base/mod.ts";
import type { Credentials } from "../../../internal/host/remote/credentials.ts";
import { frameParts, RemoteFrameReader } from "../../../internal/host/remote/frames.ts";
import { RemoteConnections } from "../../../internal/host/remote/remote-connections.ts";
import { SealedStream } from "../../../internal/host/remote/sealed-stream.ts";
import { RemoteSocket } from "../../../internal/host/remote/socket.ts";
import { StreamError } from "../../../internal/host/remote/stream.ts";
import { TlsStream } from "../../../internal/host/remote/tls-stream.ts";

setDefaultTimeout(120_000);

const folder = mkdtempSync(join(tmpdir(), "remote-tls-"));
afterAll(() => rmSync(folder, { recursive: true }));
const key = Buffer.alloc(4096, "key\0\n");
const TEXT = "ä".repeat(20_000);

function file(name: string, content: string | Buffer): string {
  writeFileSync(join(folder, name), content);
  return join(folder, name);
}

/** What the server reads, when the bytes come one by one. */
function carried(ofClient: Credentials, ofServer: Credentials): string[] {
  const [client, server] = [new TlsStream("client", ofClient), new TlsStream("server", ofServer)];
  for (let said = client.hello(); said.length > 0; )
    said = client.take(server.take(said).reply).reply;
  const sealed = client.seal(Buffer.from(TEXT));
  return [...sealed].flatMap((byte) => server.take(Uint8Array.of(byte)).frames).map(String);
}

test("the same key carries frames, also with TLS 1.2; another does not", () => {
  expect(carried({ key }, { key })).toEqual([TEXT]);
  expect(carried({ key, priorities: "NORMAL:-VERS-TLS1.3" }, { key })).toEqual([TEXT]);
  expect(() => carried({ key }, { key: key.subarray(1) })).toThrow("compare the keys");
  expect(() => carried({ key, priorities: "odd" }, { key })).toThrow("PCMK_tls_priorities");
});

test("with certificates each side checks the other's", async () => {
  const make = async (value: string, dates = {}) => {
    const made = await generate([{ name: "commonName", value }], {
      keyType: "ec",
      algorithm: "sha256",
      ...dates,
    });
    const certificate = file(`${value}.crt`, made.cert);
    const privateKey = file(`${value}.key`, made.private);
    return { certificate, privateKey, authority: join(folder, "ours.crt"), revoked: undefined };
  };
  const [ours, foreign] = [await make("ours"), await make("foreign")];
  expect(carried(ours, ours)).toEqual([TEXT]);
  expect(() => carried(foreign, ours)).toThrow(StreamError);
  expect(() => carried(ours, foreign)).toThrow(StreamError);
  expect(() => carried({ key }, ours)).toThrow(StreamError);
  expect(() => carried(ours, foreign)).toThrow("certificate is from another authority");
  const old = await make("ours", { notBeforeDate: new Date(1e12), notAfterDate: new Date(1.1e12) });
  expect(() => carried(old, old)).toThrow("certificate has expired");
});

test("a frame of the other byte order is read, and one that is too large is passed over", () => {
  const [header, payload] = frameParts(Buffer.from("<a/>"));
  const reader = new RemoteFrameReader();
  const parts = [
    ...frameParts(Buffer.alloc(Limits.remoteFrameBytes + 1)),
    header.swap32(),
    payload,
  ];
  expect(parts.flatMap((part) => reader.take(part)).map(String)).toEqual(["", "<a/>"]);
});

/** `<a/>` and a zero byte. */
const BZIP2 = Buffer.from(
  "QlpoOTFBWSZTWdFlYdoAAAFZAEAAAACABSAAIAAhhoGaA1NxdyRThQkNFlYdoA==",
  "base64",
);

function compressedFrame(packed: Buffer, size: number): Buffer {
  const [header] = frameParts(packed.subarray(1));
  header.writeUInt32LE(packed.length, 32);
  header.writeUInt32LE(size, 36);
  return Buffer.concat([header, packed]);
}

test("a compressed frame is read, up to the size that it claims and the limit", () => {
  const reader = new RemoteFrameReader();
  const read = (packed: Buffer, size: number) =>
    reader.take(compressedFrame(packed, size)).map(String);
  expect(read(BZIP2, Limits.remoteFrameBytes + 2)).toEqual([""]);
  expect(read(BZIP2, 3)).toEqual([""]);
  expect(read(BZIP2.subarray(0, 20), 5)).toEqual([""]);
  expect(read(BZIP2, 5)).toEqual(["<a/>"]);
});

test.each([
  ["lrmd", () => new TlsStream("server", { key })],
  ["sealed", () => new SealedStream("server", key)],
])("a daemon that speaks only %s is reached", async (protocol, stream) => {
  const host = "127.0.0.1";
  const idle = { opened() {}, frame() {}, closed() {} };
  const daemon = RemoteSocket.listen({ host, port: 0 }, stream, () => idle);
  const connections = new RemoteConnections({ PCMK_authkey_location: file("authkey", key) });
  const event = await new Promise((tell) =>
    connections.connect("r", { host, port: daemon.port }, tell),
  );
  connections.closeAll();
  daemon.stop();
  expect(event).toEqual({ type: "opened", protocol });
});
