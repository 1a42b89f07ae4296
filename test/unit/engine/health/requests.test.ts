/** The checks as the host makes them, against real servers and programs. */
import { afterAll, describe, expect, test } from "bun:test";
import { chmodSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { generate } from "selfsigned";
import { printReport } from "../../../../internal/engine/health/mod.ts";
import { sharedBits } from "../../../../internal/foundations/base/mod.ts";
import { CHECK_FOLDER, parseCheckTarget } from "../../../../internal/foundations/cib/mod.ts";
import { HealthWatcher } from "../../../../internal/host/health/mod.ts";
import { ownAddresses } from "../../../../internal/host/sockets/own-addresses.ts";
import { isOwnRequest } from "../../../../internal/operations/service-output/own-requests.ts";

/** The first result that is no mere doubt. */
function resultOf(
  text: string,
  timeoutMs = 2_000,
  more = {},
  addresses: string[] = [],
): Promise<string> {
  const target = parseCheckTarget(text);
  if (!target.ok) throw new Error(target.error);
  const { promise, resolve } = Promise.withResolvers<string>();
  const watcher = new HealthWatcher(
    (_, report) => report.state === "doubtful" || resolve(printReport(report)),
  );
  watcher.set(1, {
    kind: "service",
    resource: "shop",
    target: { ...target.value, ...more },
    timeoutMs,
    intervalMs: 1_000,
    isFollowed: false,
    restart: null,
    addresses,
  });
  return promise.finally(() => watcher.close());
}

describe.concurrent("a server", () => {
  test.each([
    ["HTTP/1.1 200 OK\r\n\r\n", "passing"],
    ["HTTP/1.0 302 Found\r\nLocation: /elsewhere\r\n\r\n", "passing"],
    ["HTTP/1.1 103 Early Hints\r\n\r\nHTTP/1.1 503 Busy\r\n\r\n", "failing miss=status detail=503"],
    ["", "failing miss=silent"],
  ])("that answers %j", async (answer, expected) => {
    using server = Bun.listen({
      hostname: "127.0.0.1",
      port: 0,
      socket: { data: (socket) => void socket.write(answer) },
    });
    expect(await resultOf(`http://localhost:${server.port}/`)).toBe(expected);
    expect(await resultOf(`tcp://localhost:${server.port}`)).toBe("passing");
  });

  test.each([
    ["Content-Length: 5\r\n\r\nwhole", "passing"],
    ["Content-Length: 9\r\n\r\nhalf", "failing miss=broken-off"],
    ["Transfer-Encoding: chunked\r\n\r\n2\r\nok\r\n0\r\n\r\n", "passing"],
    ["Transfer-Encoding: chunked\r\n\r\n2\r\nok\r\n", "failing miss=broken-off"],
    ["Server: half", "failing miss=broken-off"],
  ])("that closes after %j", async (rest, expected) => {
    using server = Bun.listen({
      hostname: "127.0.0.1",
      port: 0,
      socket: { data: (socket) => void socket.end(`HTTP/1.1 200 OK\r\n${rest}`) },
    });
    expect(await resultOf(`http://localhost:${server.port}/`)).toStartWith(expected);
  });

  test.each([
    ["greeting=220", "220 ready\r\n", {}, "passing"],
    ["expect=*%20OK", "* OK ready\r\n", {}, "passing"],
    ["greeting=220", "", {}, "failing miss=silent"],
    ["greeting=220", "421 busy\r\n", {}, "failing miss=unexpected"],
    ["send=PING&expect=+PONG", "", { "PING\r\n": "+PONG\r\n" }, "passing"],
    ["send=PING&expect=+PONG", "", { "PING\r\n": "-LOADING\r\n" }, "failing miss=unexpected"],
    ["greeting=220&send=QUIT&expect=221", "220 a\r\n", { "QUIT\r\n": "221 bye\r\n" }, "passing"],
    ["greeting=OK&send=NOOP&expect=OK", "+OK\r\n", {}, "failing miss=silent"],
    ["send=%C0%00&expect=%d0%00", "", { "\xc0\x00": "\xd0\x00" }, "passing"],
  ])(
    "that is asked %s, greets with %j and knows %j",
    async (query, greeting, answers, expected) => {
      const known: Record<string, string> = answers;
      using server = Bun.listen({
        hostname: "127.0.0.1",
        port: 0,
        socket: {
          open: (socket) => void socket.write(greeting),
          data: (socket, asked) =>
            void socket.write(Buffer.from(known[asked.toString("latin1")] ?? "", "latin1")),
        },
      });
      expect(await resultOf(`tcp://localhost:${server.port}?${query}`, 4_000)).toStartWith(
        expected,
      );
    },
    30_000,
  );

  test("that pauses in its answer has the whole timeout", async () => {
    using server = Bun.listen({
      hostname: "127.0.0.1",
      port: 0,
      socket: {
        data(socket) {
          socket.write("HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\n");
          setTimeout(() => socket.end("ok"), 4_500);
        },
      },
    });
    expect(await resultOf(`http://localhost:${server.port}/`, 15_000)).toBe("passing");
  }, 60_000);

  test("that wants a login for one host", async () => {
    using server = Bun.serve({
      hostname: "127.0.0.1",
      port: 0,
      fetch: ({ headers }) =>
        new Response("", { status: headers.get("host") === "shop.example" ? 401 : 404 }),
    });
    const ask = (more: object) => resultOf(`http://127.0.0.1:${server.port}/`, 2_000, more);
    expect(await ask({ statuses: [401] })).toBe("failing miss=status detail=404");
    expect(await ask({ hostHeader: "shop.example" })).toBe("failing miss=status detail=401");
    expect(await ask({ hostHeader: "shop.example", statuses: [401] })).toBe("passing");
  });

  // The machine's own IPv4 address stands for a floating one.
  const own = ownAddresses().find((each) => /^(?!127\.)[\d.]+$/.test(each));
  test.skipIf(own === undefined).each([
    ["127.0.0.1", "localhost", "passing miss=not-on-address"],
    ["127.0.0.1", "127.0.0.1", "passing"],
    ["0.0.0.0", "localhost", "passing"],
  ])("that listens on %s, asked as %s", async (hostname, host, expected) => {
    using server = Bun.listen({ hostname, port: 0, socket: { data() {} } });
    const result = await resultOf(`tcp://${host}:${server.port}`, 2_000, {}, [own!]);
    expect(result.split(" detail")[0]).toBe(expected);
  });

  test("that floods the connection is cut off", async () => {
    using server = Bun.listen({
      hostname: "127.0.0.1",
      port: 0,
      socket: { data: (socket) => void socket.write("x".repeat(1e6)) },
    });
    expect(await resultOf(`http://localhost:${server.port}/`)).toStartWith("failing miss=no-http");
  });

  test("that has ended", async () => {
    const server = Bun.listen({ hostname: "127.0.0.7", port: 0, socket: { data() {} } });
    const { port } = server;
    server.stop();
    expect(await resultOf(`tcp://127.0.0.7:${port}`)).toBe(`failing miss=refused detail=${port}`);
  });

  test("with TLS and a virtual host is asked on this machine", async () => {
    const { private: key, cert } = await generate();
    const asked = new Set<string>();
    using server = Bun.serve({
      hostname: "127.0.0.1",
      port: 0,
      tls: { key, cert },
      fetch: ({ url }) => new Response(`${asked.add(url).size}`),
    });
    const url = `https://shop.localhost:${server.port}/health?deep=1`;
    expect(await resultOf(url, 20_000)).toBe("passing");
    expect([...asked]).toEqual([url]);
  });
});

describe("a program", () => {
  const root = mkdtempSync(join(tmpdir(), "muster-health-"));
  mkdirSync(join(root, CHECK_FOLDER), { recursive: true, mode: 0o755 });
  afterAll(() => rmSync(root, { recursive: true }));
  const path = `${CHECK_FOLDER}/shop`;

  test.each([
    ['test "$1" = shop', 0o755, "passing"],
    ["echo secret; exit 3", 0o755, "failing miss=exit detail=3"],
    ["sleep 60", 0o755, "failing miss=silent"],
    ["no-such-command", 0o755, `unknown miss=bad-program detail=${path}`],
    ["true", 0o644, `unknown miss=bad-program detail=${path}`],
    ["true", 0o757, `unknown miss=bad-program detail=${path}`],
  ])("%s, with mode %d", async (line, mode, expected) => {
    writeFileSync(join(root, path), `#!/bin/sh\n${line}\n`);
    chmodSync(join(root, path), mode);
    const before = process.env["MUSTER_ROOT"];
    process.env["MUSTER_ROOT"] = root;
    const result = await resultOf(path);
    if (before === undefined) delete process.env["MUSTER_ROOT"];
    else process.env["MUSTER_ROOT"] = before;
    expect(result).toBe(expected);
  });
});

test.each([
  ["localhost:80", "is not understood"],
  ["/bin/true", "cannot be run"],
  [`${CHECK_FOLDER}/../x`, "cannot be run"],
  ["tcp://localhost", "names no port"],
  ["tcp://localhost:25?expct=220", "after the ?, write"],
  ["tcp://localhost:6379?send=PING", "put the check in quotes"],
  ["tcp://localhost:143?greeting=* OK", "write %20"],
  ["http://me:secret@localhost/", "cannot hold a user or password"],
])("%s is refused", (text, why) => {
  expect(parseCheckTarget(text)).toEqual({ ok: false, error: expect.stringContaining(why) });
});

test.each([
  ['127.0.0.1 - - [02/Jan/2027 10:00:00] "GET /health HTTP/1.1" 200 -', true],
  ['10.0.0.1 - - "GET /health HTTP/1.1" 200 3 "-" "muster-health-check"', true],
  ['192.0.2.7 - - [02/Jan/2027 10:00:00] "GET /health HTTP/1.1" 200 -', false],
  ['127.0.0.1 - - [02/Jan/2027 10:00:00] "GET /report HTTP/1.1" 500 -', false],
])("the line %s is of the check: %p", (line, expected) => {
  expect(isOwnRequest(line, { type: "http", host: "localhost", port: 80, path: "/health" })).toBe(
    expected,
  );
});

test.each([
  ["192.0.2.1", "192.0.2.129", 24],
  ["2001:db8::1", "2001:DB8:0:1::1", 63],
  ["::", "::", 128],
  ["192.0.2.1", "2001:db8::1", 0],
  ["node1", "node1", 0],
])("%s and %s share %d bits", (one, other, bits) => {
  expect(sharedBits(one, other)).toBe(bits);
});
