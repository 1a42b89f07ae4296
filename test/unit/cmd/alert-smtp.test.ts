/** `muster alert test --smtp`, against real mail servers on the loopback address. */
import { afterAll, expect, test } from "bun:test";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { generate } from "selfsigned";
import { SMTPServer, type SMTPServerOptions } from "smtp-server";
import { mailServer } from "../../../internal/engine/node/mod.ts";
import { musterBinary } from "../../harness/sandbox-fixture.ts";

const PASSWORD = "ein p@ss:wört#";
const root = mkdtempSync(join(tmpdir(), "muster-smtp-"));
afterAll(() => rmSync(root, { recursive: true }));
const { private: key, cert } = await generate([{ name: "commonName", value: "mail" }], {
  algorithm: "sha256",
  extensions: [
    { name: "basicConstraints", cA: true },
    { name: "subjectAltName", altNames: [{ type: 7, ip: "127.0.0.1" }] },
  ],
});
const ca = join(root, "ca.pem");
writeFileSync(ca, cert);
mkdirSync(join(root, "etc/muster"), { recursive: true });

async function tried(
  settings: SMTPServerOptions,
  words: string[],
  password = PASSWORD,
  scheme = "",
  host = "127.0.0.1",
) {
  // As an editor on Windows saves it.
  writeFileSync(join(root, "etc/muster/smtp-password"), `\uFEFF${password}\r\n`);
  const logins: unknown[] = [];
  const mails: { from: unknown; isTls: boolean; user: unknown; text: string }[] = [];
  const server = new SMTPServer({
    key,
    cert,
    authOptional: true,
    disableReverseLookup: true,
    closeTimeout: 100,
    onAuth(login, _, done) {
      logins.push(login.password);
      if (login.password === PASSWORD) done(null, { user: login.username });
      else done(new Error(`${login.password} is wrong`));
    },
    async onData(stream, { secure, user, envelope: { mailFrom } }, done) {
      const text = Buffer.concat(await Array.fromAsync(stream)).toString();
      mails.push({ from: mailFrom ? mailFrom.address : null, isTls: secure, user, text });
      done(null);
    },
    ...settings,
  }).on("error", () => undefined);
  await new Promise<void>((listening) => server.listen({ port: 0, host: "127.0.0.1" }, listening));
  const smtp = `${scheme}${host}:${(server.server!.address() as AddressInfo).port}`;
  const child = Bun.spawn(
    [musterBinary, "alert", "test", "ops@example.test", "--smtp", smtp, ...words],
    { env: { MUSTER_ROOT: root }, stderr: "pipe" },
  );
  const said = (await child.stdout.text()) + (await child.stderr.text());
  const code = await child.exited;
  server.close();
  return { code, said, mails, logins };
}

const LOGIN = ["--smtp-user", "cluster@example.test"];
const LIMIT_MS = 60_000;

test.each([
  ["STARTTLS", {}, ""],
  ["TLS from the start", { secure: true }, "smtps://"],
])(
  "a mail goes out with a password and %s",
  async (_, settings, scheme) => {
    const { code, said, mails } = await tried(settings, [...LOGIN, "--ca", ca], PASSWORD, scheme);
    expect(said).toMatch(/^Gave a test message for ops@example.test to 127.0.0.1:\d+\. Only/);
    expect([code, mails]).toMatchObject([0, [{ from: LOGIN[1], user: LOGIN[1], isTls: true }]]);
    for (const header of ["Subject: .*test message", "Date: ", "Message-ID: ", "Auto-Submitted: "])
      expect(mails[0]!.text).toMatch(new RegExp(`^${header}`, "m"));
  },
  LIMIT_MS,
);

test.each([
  [{}, true],
  [{ disabledCommands: ["STARTTLS"] }, false],
])(
  "a relay without a login gets the mail, by TLS if it can (%#)",
  async (settings, isTls) => {
    const { code, mails } = await tried(settings, ["--from", "shop@example.test"]);
    expect([code, mails]).toMatchObject([0, [{ from: "shop@example.test", isTls }]]);
  },
  LIMIT_MS,
);

test.each([
  ["without TLS", { disabledCommands: ["STARTTLS"], allowInsecureAuth: true }, /STARTTLS/],
  ["with an unknown certificate", {}, /certificate/],
])(
  "a server %s never sees the password",
  async (_, settings, reason) => {
    const { code, said, mails, logins } = await tried(settings, LOGIN);
    expect([code, mails, logins]).toEqual([1, [], []]);
    expect(said).toMatch(reason);
  },
  LIMIT_MS,
);

test(
  "a name in /etc/hosts is found, and the certificate has to be for that name",
  async () => {
    expect((await tried({}, [], PASSWORD, "", "localhost")).mails).toHaveLength(1);
    const { said, logins } = await tried({}, [...LOGIN, "--ca", ca], PASSWORD, "", "localhost");
    expect([said, logins]).toEqual([expect.stringContaining("altnames"), []]);
  },
  LIMIT_MS,
);

test(
  "a refusal has the server's reason and the next step, but not the password",
  async () => {
    const wrong = await tried({}, [...LOGIN, "--ca", ca], "mistyped");
    expect(wrong.said).toMatch(/535 .* is wrong.*check the option smtp-user/);
    expect([wrong.code, wrong.said.includes("mistyped")]).toEqual([1, false]);
    expect((await tried({}, LOGIN, "")).said).toContain("write it into /etc/muster/smtp-password");
    const onRcptTo = (_: object, __: object, done: (error: Error) => void) =>
      done(new Error("no relay"));
    expect((await tried({ onRcptTo }, [])).said).toMatch(/550 no relay.*check the recipient/);
  },
  LIMIT_MS,
);

test(
  "a relay whose TLS is out of order gets the mail, but no password",
  async () => {
    const lines: string[] = [];
    const answers: Record<string, string> = {
      EHLO: "250-relay\r\n250 STARTTLS",
      STAR: "454 TLS not available",
      DATA: "354 go on",
    };
    const relay = createServer((socket) => {
      let isInMail = false;
      socket.on("error", () => undefined).write("220 relay\r\n");
      createInterface(socket).on("line", (line) => {
        lines.push(line);
        if (isInMail && line !== ".") return;
        isInMail = line === "DATA";
        socket.write(`${answers[line.slice(0, 4)] ?? "250 ok"}\r\n`);
      });
    });
    await new Promise<void>((listening) => relay.listen(0, "127.0.0.1", listening));
    const smtp = `127.0.0.1:${(relay.address() as AddressInfo).port}`;
    const send = (...words: string[]) =>
      Bun.spawn([musterBinary, "alert", "test", "ops@example.test", "--smtp", smtp, ...words], {
        env: { MUSTER_ROOT: root },
        stderr: "ignore",
      }).exited;
    writeFileSync(join(root, "etc/muster/smtp-password"), PASSWORD);
    const codes = [await send(), await send(...LOGIN)];
    relay.close();
    expect([codes, lines.filter((line) => /^(DATA|AUTH)/.test(line))]).toEqual([[0, 1], ["DATA"]]);
  },
  LIMIT_MS,
);

test.each([
  [{ smtp: "mail.example.com" }, "mail.example.com 25 false"],
  [{ smtp: " smtp://mail.example.com/ ", "smtp-user": "a" }, "mail.example.com 587 false"],
  [{ smtp: "mail.example.com:465" }, "mail.example.com 465 true"],
  [{ smtp: "SMTPS://[2001:db8::1]" }, "2001:db8::1 465 true"],
  [{ smtp: "smtp://a:secret@mail.example.com" }, "refused"],
  [{ smtp: "mail.example.com:70000" }, "refused"],
])("the option %j means %s", (options, meant) => {
  const server = mailServer(options);
  expect(server.ok ? Object.values(server.value!).join(" ") : "refused").toBe(meant);
});
