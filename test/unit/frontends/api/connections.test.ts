/** pcsd's server and client over real sockets, on loopback. */
import { afterEach, describe, expect, spyOn, test } from "bun:test";
import { once } from "node:events";
import { type AddressInfo, connect, createServer, Server, type Socket } from "node:net";
import { connect as connectTls, createSecureContext, TLSSocket } from "node:tls";
import { Connection } from "../../../../internal/command-support/pcsd/connections.ts";
import { HttpServer } from "../../../../internal/command-support/pcsd/http-server.ts";
import {
  listenForScrapes,
  listenOnNetwork,
} from "../../../../internal/command-support/pcsd/listeners.ts";
import { readSettings } from "../../../../internal/command-support/pcsd/settings.ts";
import { Limits } from "../../../../internal/foundations/base/mod.ts";
import { pcsdApp } from "../../../../internal/frontends/api/mod.ts";
import { makeCertificate } from "../../../../internal/host/pcsd/certificate.ts";
import { callPcsd } from "../../../../internal/host/pcsd/pcsd-client.ts";
import { madeUpMachine } from "../../../harness/pcsd-world.ts";

const addr = "127.0.0.1";
const PATIENT_MS = 600_000;
const { certificate: cert, key } = await makeCertificate("test", Date.now());
const app = pcsdApp(madeUpMachine().world, false);
const pcsd = (request: Request) => app.fetch(request, {});

let cleanUp: (() => unknown)[] = [];
afterEach(() => {
  for (const close of cleanUp) close();
  cleanUp = [];
});

async function listen(accept: (socket: Socket) => void): Promise<number> {
  const server = createServer((socket) => {
    cleanUp.push(() => socket.destroy());
    accept(socket.on("error", () => {}));
  });
  cleanUp.push(() => server.close());
  await once(server.listen(0, addr), "listening");
  return (server.address() as AddressInfo).port;
}

function plain(clientMs: number, handle: typeof pcsd = pcsd): Promise<number> {
  const http = new HttpServer(handle, clientMs);
  let count = 0;
  return listen((socket) => http.accept(socket, count++ === 0 ? "first" : "others"));
}

async function secure(
  handle: typeof pcsd,
  variables: Record<string, string> = {},
  clientMs = PATIENT_MS,
) {
  const http = new HttpServer(handle, clientMs);
  const secureContext = createSecureContext({ ...readSettings(variables).tls, cert, key });
  const port = await listen((socket) =>
    http.accept(new TLSSocket(socket, { isServer: true, secureContext }), ""),
  );
  return { addr, port };
}

/** All that the server says until it hangs up. */
function heard(socket: Socket, sent: string): Promise<string> {
  let text = "";
  socket
    .on("data", (chunk) => (text += chunk))
    .on("error", () => {})
    .write(sent);
  return new Promise((resolve) => socket.on("close", () => resolve(text)));
}

const LOGIN = "POST /remote/auth HTTP/1.1\r\nHost: x\r\n";

describe("the server", () => {
  test.each([
    "",
    LOGIN,
    `${LOGIN}Content-Length: 9\r\n\r\nuser`,
    `${LOGIN}Transfer-Encoding: chunked\r\n\r\n1\r\na\r\n`,
  ])("hangs up on a request that is never ended: %j", async (begun) => {
    expect(await heard(connect(await plain(50), addr), begun)).toBe("");
  });

  test("and on a handshake that is never ended", async () => {
    const { port } = await secure(pcsd, {}, 50);
    expect(await heard(connect(port, addr), "\x16\x03")).toBe("");
  });

  test("gives a client pcsdClientMs, and a second for each pcsdSlowestBytesPerSecond", async () => {
    const granted = spyOn(Connection.prototype, "closeIn").mockReturnValue();
    const clock = spyOn(performance, "now").mockReturnValue(0);
    cleanUp.push(
      () => granted.mockRestore(),
      () => clock.mockRestore(),
    );
    const http = new HttpServer(async (request) => new Response((await request.text()).repeat(2)));
    const port = await listen((socket) => http.accept(socket, ""));
    const body = "x".repeat(3 * Limits.pcsdSlowestBytesPerSecond);
    await heard(connect(port, addr), `${LOGIN}Content-Length: ${body.length}\r\n\r\n${body}`);
    const extraMs = granted.mock.calls.map(([ms]) => ms - Limits.pcsdClientMs);
    expect([extraMs[0], ...extraMs.slice(-2)]).toEqual([0, 3000, 6000]);
  });

  test("answers again on a connection that asks to be kept alive", async () => {
    const { port } = await secure(async (request) => new Response(`<${await request.text()}>`));
    const socket = connectTls({ host: addr, port, rejectUnauthorized: false });
    for (let count = 10; count < 40; count++) {
      socket.write(
        `PUT / HTTP/1.1\r\nHost: x\r\nConnection: keep-alive\r\nContent-Length: 2\r\n\r\n${count}`,
      );
      let text = "";
      while (!text.endsWith(">")) text += await once(socket, "data");
      expect(text).toEndWith(`<${count}>`);
    }
  });

  describe("events", () => {
    const headers = { "content-type": "text/event-stream" };
    const ASK = "GET / HTTP/1.1\r\nHost: x\r\n\r\n";

    test("arrive as they are made, until the client leaves", async () => {
      const ended = Promise.withResolvers<void>();
      const events = new ReadableStream({
        start: (stream) => stream.enqueue(Buffer.from("data: 1\n\n")),
        cancel: () => ended.resolve(),
      });
      const { port } = await secure(() => new Response(events, { headers }));
      const socket = connectTls({ host: addr, port, rejectUnauthorized: false });
      socket.on("data", (chunk) => chunk.includes("data: 1") && socket.destroy());
      expect(await heard(socket, ASK)).toContain("data: 1");
      await ended.promise;
    });

    test("do not pile up for a client that reads none", async () => {
      const ended = Promise.withResolvers<void>();
      let megabytes = 0;
      const events = new ReadableStream({
        pull(stream) {
          megabytes += 1 / 64;
          if (megabytes > 200) ended.resolve();
          else stream.enqueue(new Uint8Array(16 * 1024));
        },
        cancel: () => ended.resolve(),
      });
      const port = await plain(1_500, () => new Response(events, { headers }));
      connect(port, addr)
        .on("error", () => {})
        .pause()
        .write(ASK);
      await ended.promise;
      expect(megabytes).toBeLessThan(200);
    });
  });

  test("takes its own time to answer", async () => {
    const port = await plain(1_500, () => Bun.sleep(1_600).then(() => new Response("late")));
    expect(await heard(connect(port, addr), `${LOGIN}\r\n`)).toEndWith("late");
  });

  test("tells a client that is still sending that its body is too large", async () => {
    const answer = await callPcsd({ destinations: [await secure(pcsd)] }, "remote/auth", {
      username: "x".repeat(2_000_000),
    });
    expect(answer.ok || answer.failure.message).toContain("413");
    const chunked = `${LOGIN}Transfer-Encoding: chunked\r\n\r\n100000\r\n${"x".repeat(0x100000)}\r\n0\r\n\r\n`;
    expect(await heard(connect(await plain(PATIENT_MS), addr), chunked)).toContain(" 413 ");
  });

  test("heads: just below the limit and far above it", async () => {
    const port = await plain(PATIENT_MS);
    const send = (bytes: number) =>
      heard(connect(port, addr), `${LOGIN}X: ${"x".repeat(bytes)}\r\n\r\n`);
    expect(await send(Limits.pcsdHeadBytes - 100)).toContain(" 200 ");
    expect(await send(Limits.pcsdHeadBytes * 10)).not.toContain(" 200 ");
  });

  test("who opens too many connections loses their own oldest", async () => {
    const port = await plain(PATIENT_MS);
    const excess = 300;
    const clients: [Socket, Promise<string>][] = [];
    for (let i = 0; i < Limits.pcsdConnections + excess; i++) {
      const socket = connect(port, addr);
      clients.push([socket, heard(socket, LOGIN)]);
      await once(socket, "connect");
    }
    expect(await clients[excess]![1]).toBe("");
    for (const [socket, answer] of [clients[0]!, clients[excess + 1]!]) {
      socket.write("\r\n");
      expect(await answer).toContain(" 200 ");
    }
  });
});

test("connections that waited for their turn are answered, beside those that hang up", async () => {
  const free = createServer();
  await once(free.listen(0, addr), "listening");
  const { port } = free.address() as AddressInfo;
  await once(free.close(), "close");
  using opened = new DisposableStack();
  const settings = readSettings({ PCSD_BIND_ADDR: addr, PCSD_PORT: String(port) });
  const context = createSecureContext({ cert, key });
  await listenOnNetwork(madeUpMachine().world, settings, () => context, opened);
  const answers = Array.from({ length: 20 }, () => {
    const healthCheck = connect(port, addr, () => healthCheck.resetAndDestroy());
    return heard(connectTls({ host: addr, port, rejectUnauthorized: false }), `${LOGIN}\r\n`);
  });
  for (const answer of await Promise.all(answers)) expect(answer).toContain(" 200 ");
});

describe("settings", () => {
  test.each([
    ["PCSD_PORT", ""],
    ["PCSD_PORT", "0"],
    ["PCSD_PORT", "0x50"],
    ["PCSD_PORT", "65536"],
    ["PCSD_SSL_CIPHERS", "junk"],
    ["PCSD_SSL_OPTIONS", "OP_JUNK"],
    ["PCSD_SSL_OPTIONS", "OP_NO_TLSv1_2,OP_NO_TLSv1_3"],
  ])("%s=%s is refused by name", (name, value) => {
    expect(() => readSettings({ [name]: value })).toThrow(name);
  });

  test("what distributions suggest is accepted", () => {
    const PCSD_SSL_OPTIONS = "OP_NO_COMPRESSION,OP_NO_SSLv3, OP_NO_TLSv1_1,OP_NO_RENEGOTIATION,";
    expect(
      readSettings({ PCSD_SSL_OPTIONS, PCSD_SSL_CIPHERS: "DEFAULT:!RC4:!3DES:@STRENGTH" }).warnings,
    ).toEqual([]);
    expect(readSettings({ PCSD_SSL_CIPHERS: "PROFILE=SYSTEM" }).warnings).toHaveLength(1);
    expect(readSettings({ PCSD_SSL_CIPHERS: "PROFILE=SYSTEM:!3DES" }).tls.ciphers).toBe(
      "DEFAULT:!3DES",
    );
  });

  test.each([
    ["", ["0.0.0.0"]],
    ["0.0.0.0,::", ["0.0.0.0"]],
    ["127.0.0.1, 127.0.0.2", ["127.0.0.1", "127.0.0.2"]],
  ])("without IPv6, PCSD_BIND_ADDR=%p listens on %p", async (PCSD_BIND_ADDR, hosts) => {
    using _ = spyOn(Bun, "listen").mockImplementation(() => {
      throw new Error("EAFNOSUPPORT");
    });
    using bind = spyOn(Server.prototype, "listen").mockImplementation(function (this: Server) {
      queueMicrotask(() => this.emit("listening"));
      return this;
    });
    using opened = new DisposableStack();
    const settings = readSettings({ PCSD_BIND_ADDR });
    await listenOnNetwork(madeUpMachine().world, settings, createSecureContext, opened);
    expect(bind.mock.calls.map(([where]) => where.host)).toEqual([...hosts]);
  });

  test("ciphers and versions are heeded", async () => {
    const cipherWith = async (variables: Record<string, string>): Promise<string> => {
      const { port } = await secure(pcsd, variables);
      const socket = connectTls({
        host: addr,
        port,
        rejectUnauthorized: false,
        maxVersion: "TLSv1.2",
      }).on("error", () => {});
      return once(socket, "secureConnect").then(
        () => socket.getCipher().name,
        () => "none",
      );
    };
    const name = "ECDHE-RSA-CHACHA20-POLY1305";
    expect(await cipherWith({ PCSD_SSL_CIPHERS: name })).toBe(name);
    expect(await cipherWith({ PCSD_SSL_OPTIONS: "OP_NO_TLSv1_2" })).toBe("none");
  });
});

describe("the client", () => {
  const echo = async (request: Request) =>
    new Response(`${request.headers.get("cookie")} ${await request.text()}`);
  async function bystander() {
    const seen = { addr, port: 0, visits: 0 };
    seen.port = await listen((socket) => {
      seen.visits += 1;
      socket.destroy();
    });
    return seen;
  }

  test("follows no redirect", async () => {
    const other = await bystander();
    const node = await secure(() => Response.redirect(`http://${addr}:${other.port}/`, 307));
    const answer = await callPcsd({ destinations: [node] }, "remote/auth", { password: "p" });
    expect([answer.ok || answer.failure.message, other.visits]).toEqual(["HTTP error: 307", 0]);
  });

  test("goes on past addresses that are silent or hang up, and names its caller", async () => {
    const destinations = [
      { addr, port: await listen(() => {}) },
      await bystander(),
      await secure(echo),
    ];
    const answer = await callPcsd(
      { destinations, token: "t", caller: { user: "ann", groups: "a b" } },
      "x",
      { a: "1" },
      6_000,
    );
    expect(answer).toEqual({ ok: true, body: "CIB_user=ann;CIB_user_groups=YSBi;token=t a=1" });
  });

  test("tells a node that is still at work from one that never took the request", async () => {
    const busy = await secure(() => new Promise<Response>(() => {}));
    const silent = { addr, port: await listen(() => {}) };
    const layers = [busy, silent].map(async (node) => {
      const answer = await callPcsd({ destinations: [node] }, "x", {}, 3_000);
      return answer.ok || answer.failure.layer;
    });
    expect(await Promise.all(layers)).toEqual(["timeout", "silent"]);
  });

  test("gives up an answer without end, and does not ask again elsewhere", async () => {
    const block = new Uint8Array(1 << 20);
    const endless = () =>
      new Response(new ReadableStream({ pull: (stream) => stream.enqueue(block) }));
    const node = Bun.serve({ hostname: addr, port: 0, tls: { cert, key }, fetch: endless });
    cleanUp.push(() => node.stop(true));
    const other = await bystander();
    const answer = await callPcsd({ destinations: [{ addr, port: node.port! }, other] }, "x");
    expect([answer.ok || answer.failure.message, other.visits]).toEqual([
      expect.stringContaining("larger than"),
      0,
    ]);
  });

  test("asks no proxy", async () => {
    const proxy = await bystander();
    const target = JSON.stringify({ destinations: [await secure(echo)] });
    const client = import.meta.resolve("../../../../internal/host/pcsd/pcsd-client.ts");
    const script = `console.log((await (await import("${client}")).callPcsd(${target}, "x")).ok)`;
    const url = `http://${addr}:${proxy.port}`;
    const child = Bun.spawn([process.execPath, "-e", script], {
      env: { HTTPS_PROXY: url, http_proxy: url, NODE_USE_ENV_PROXY: "1" },
    });
    expect([await child.stdout.text(), proxy.visits]).toEqual(["true\n", 0]);
  });
});

test("the metrics take their port once it is free", async () => {
  const exporter = createServer();
  await once(exporter.listen(0, addr), "listening");
  const { port } = exporter.address() as AddressInfo;
  const { world, logged } = madeUpMachine();
  using opened = new DisposableStack();
  const settings = readSettings({ PCSD_METRICS_ADDR: addr, PCSD_METRICS_PORT: String(port) });
  await listenForScrapes(world, settings, opened, 5);
  await Bun.sleep(50);
  exporter.close();
  while (logged.length < 2) await Bun.sleep(5);
  expect(logged).toEqual([expect.stringContaining("not served"), expect.stringContaining("now")]);
  expect((await fetch(`http://${addr}:${port}/other`)).status).toBe(404);
});
