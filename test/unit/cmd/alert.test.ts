/** The messages of the built-in alert, and how they are delivered. */

import { expect, test } from "bun:test";
import { say } from "../../../internal/foundations/messages/mod.ts";
import { deliver, recipientText } from "../../../internal/operations/alert/deliver.ts";
import { mailOf, type Report, reasonsOf } from "../../../internal/reports/alert/mod.ts";
import { finding } from "../../../internal/reports/status/mod.ts";
import { withSentences } from "../../../internal/reports/timeline/mod.ts";
import { paperCluster, service, TIME } from "../../harness/paper-cluster.ts";
import { toolShell } from "../../harness/tool-shell.ts";
import { lostFields } from "../../upgrade/json-fields.ts";

const ODD = '"}, $(id) <!channel> ``` \n.\nBcc: other@example.com\r\n~! ls \x1b[2J größer';

function report(cause: string): Report {
  const absences = [
    { service: "web", fromMs: 0, toMs: 12_000, before: "node3", after: "node2", times: 1 },
  ];
  const incidents = [
    withSentences({
      atMs: 0,
      absences,
      messages: { cause: say("verbatim", { text: cause }), events: [], remedy: [] },
    }),
  ];
  return {
    kind: "incident",
    cluster: "shop",
    node: "node1",
    health: "ok",
    assessment: { overall: "ok", services: "ok", redundancy: "ok", visibility: "ok" },
    worse: [],
    over: [],
    findings: [],
    incidents,
    offset: 3600,
  };
}

test("a mail names the cause and the outage", () => {
  const { whole } = mailOf(report("node3 crashed"), "root");
  expect(whole).toContain(
    "\nSubject: [shop] node3 crashed; web was down for 12.0 s (node3 -> node2)\n",
  );
  expect(whole).toContain(
    "\n\nWhen:   1970-01-01 01:00:00 UTC+01:00\nCause:  node3 crashed\nOutage: web was down",
  );
});

test("a mail about a banned service names the ban, and how to lift it", () => {
  const constraints = ["node1", "node2", "node3"]
    .map(
      (node) =>
        `<rsc_location id="cli-ban-web-on-${node}" rsc="web" role="Started" node="${node}" score="-INFINITY"/>`,
    )
    .join("");
  const worse = [finding("not-running", "web")];
  const reasons = reasonsOf(worse, paperCluster({ resources: service("web"), constraints }), TIME);
  const { body } = mailOf(
    { ...report(""), kind: "problem", incidents: [], worse, reasons },
    "root",
  );
  expect(body).toMatch(
    /^Why: +web is stopped .*node1: location constraint 'cli-ban-web-on-node1'/m,
  );
  expect(body).toMatch(/^To do: .*'pcs resource clear web node1'/m);
});

test("a reason does not give a password that a rule goes by", () => {
  const cib = paperCluster({
    resources: service("web"),
    constraints: `<rsc_location id="p" rsc="web"><rule id="r" score="-INFINITY">
      <expression id="e" attribute="db_password" operation="ne" value="other"/></rule></rsc_location>`,
    event: (copy) => copy.setAttribute("node1", "db_password", "hunter2"),
  });
  const reasons = JSON.stringify(reasonsOf([finding("not-running", "web")], cib, TIME));
  expect([reasons.includes("db_password"), reasons.includes("hunter2")]).toEqual([true, false]);
});

test("an agent's text stays text in a mail", () => {
  const { whole, subject, body } = mailOf(report(ODD), "root");
  const head = whole.slice(0, whole.indexOf("\n\n"));
  expect(head.match(/^\S+/gm)).toEqual([
    "To:",
    "Subject:",
    "Auto-Submitted:",
    "MIME-Version:",
    "Content-Type:",
    "Content-Transfer-Encoding:",
  ]);
  const words = [...head.matchAll(/=\?utf-8\?B\?(.*?)\?=/g)];
  expect(words.map(([, word]) => Buffer.from(word!, "base64").toString()).join("")).toBe(subject);
  expect(body.match(/^\S+/gm)).toEqual(["When:", "Cause:", "Outage:", "Now:", "Sent"]);
  expect([whole.includes("\r"), whole.includes("\x1b")]).toEqual([false, false]);
});

/** Delivers to a local server that answers with status 200 and this text. */
async function posted(path: string, message: Report, answer = "{}", options = {}) {
  let body = "null";
  using server = Bun.serve({
    hostname: "127.0.0.1",
    port: 0,
    async fetch(request) {
      body = await request.text();
      return new Response(answer);
    },
  });
  const sent = await deliver(message, server.url.origin + path, options);
  return { sent, body: JSON.parse(body) };
}

test.each([
  ["/api/webhooks/1/key", "content", 2_000],
  ["/v1/spaces/room/messages?key=k", "text", 4_096],
  ["/robot/send?access_token=k", "text.content", 20_000],
  ["/cgi-bin/webhook/send?key=k", "text.content", 2_048],
  ["/open-apis/bot/v2/hook/k", "content.text", 20_000],
  [
    "/workflows/1/triggers/manual/paths/invoke",
    "attachments.0.content.body.0.inlines.0.text",
    1_000,
  ],
])("%s gets its text in %s, inert and within the service's limit", async (path, field, bytes) => {
  const { sent, body } = await posted(path, {
    ...report(ODD),
    findings: Array(20).fill("故障😀".repeat(150)),
  });
  const text: string = field.split(".").reduce((part, name) => part[name], body);
  expect([sent.ok, body.subject, text.isWellFormed()]).toEqual([true, undefined, true]);
  expect(text).toMatch(/^(```\n)?\[shop\] [^`<]*(```)?$/);
  expect(Buffer.byteLength(text)).toBeLessThanOrEqual(bytes);
  // A card has an element for each line, and this is the first.
  if (!field.startsWith("attachments")) expect(text).toContain("Sent by");
  expect(text).not.toContain("\uFFFD");
});

test.each([
  ["dingtalk", '{"errcode":310000,"errmsg":"keywords not in content"}', "310000: keywords"],
  ["wecom", '{"errcode":93000,"errmsg":"invalid webhook url"}', "93000"],
  ["feishu", '{"code":19024,"msg":"Key Words Not Found"}', "19024"],
  ["feishu", "<html>Please log in", "not the JSON"],
  ["teams", "Webhook message delivery failed with error: 429", "429"],
  ["team", "", "must be one of slack"],
])("format=%s: %s is no delivery, despite status 200", async (format, answer, error) => {
  expect((await posted("/relay", report("x"), answer, { format })).sent).toMatchObject({
    error: expect.stringContaining(error),
  });
});

test("the option proxy carries the request, and a wrong proxy or ca is named", async () => {
  const asked: string[] = [];
  using proxy = Bun.serve({
    hostname: "127.0.0.1",
    port: 0,
    fetch: ({ url }) => new Response(String(asked.push(url))),
  });
  using target = Bun.serve({
    hostname: "127.0.0.1",
    port: 0,
    fetch: () => new Response("", { status: 403 }),
  });
  // In a process of its own, because NO_PROXY of this one may exempt the loopback address.
  const words = [
    process.execPath,
    "cmd/main.ts",
    "alert",
    "test",
    target.url.href,
    "--proxy",
    proxy.url.href,
  ];
  expect(await Bun.spawn(words, { env: { MUSTER_ROOT: "/nonexistent" } }).exited).toBe(0);
  expect(asked).toHaveLength(1);
  for (const name of ["proxy", "ca"])
    expect(
      await deliver(report("x"), `https://${target.url.host}`, { [name]: "/nonexistent" }),
    ).toMatchObject({ error: expect.stringContaining(`the option ${name} `) });
});

test("an agent's text stays text in a webhook", async () => {
  const { text, incidents } = (await posted("/hooks/key", report(ODD))).body;
  expect(incidents[0].cause).toBe(ODD);
  expect(text).toMatch(/^```\n[^`<]*\n```$/);
});

test("only a 2xx answer counts as delivered, and errors do not show the secret part of the address", async () => {
  const seen: (string | null)[] = [];
  using server = Bun.serve({
    hostname: "127.0.0.1",
    port: 0,
    async fetch(request) {
      seen.push(request.headers.get("authorization"), ((await request.json()) as Report).cluster);
      return new Response("", {
        status: Number(request.url.split("/").at(-1)),
        headers: { location: "/200" },
      });
    },
  });
  const address = (status: number) => `http://me:p%40ss@127.0.0.1:${server.port}/KEY/${status}`;
  expect(await deliver(report("x"), address(200))).toEqual({ ok: true, value: null });
  expect(seen).toEqual([`Basic ${btoa("me:p@ss")}`, "shop"]);
  for (const status of [302, 500])
    expect(await deliver(report("x"), address(status))).toEqual({
      ok: false,
      error: `the server answered with HTTP status ${status}`,
    });
  expect(recipientText(address(200))).toBe(`http://127.0.0.1:${server.port}/…`);
});

test.each([
  "-oQ/tmp",
  "a@example.com, b@example.com",
  "root\nBcc: x",
  "|cat",
  "/tmp/file",
  "example.com/hook",
])("%j is refused as a recipient", async (recipient) => {
  expect(await deliver(report("x"), recipient)).toMatchObject({
    error: expect.stringContaining("one mail address"),
  });
});

test("the test command hands a mail to sendmail, and reports its failure", () => {
  const said = toolShell(
    `chmod +x sendmail; PATH=$PWD:$PATH
    muster alert test mailto:ops@example.com; echo $?; head -2 got
    muster alert test full; echo $?; muster alert test; echo $?`,
    {
      sendmail:
        '#!/bin/sh\n{ echo "$*"; cat; } >$HOME/got\n[ $2 != full ] || { echo no space >&2; exit 75; }\n',
    },
  );
  expect(said.replace(/\/\S+\/sendmail/g, "sendmail").split("\n")).toEqual([
    "Gave a test message for mailto:ops@example.com to sendmail. Only the mailbox shows whether it arrives.",
    "0",
    "-i ops@example.com",
    "To: ops@example.com",
    "muster alert: cannot send to full: sendmail failed: no space",
    "1",
    "muster alert: cannot read the recipients: The cluster is not running on this node",
    "1",
    "",
  ]);
}, 120_000);

test("the webhook has every field of 0.3.0", async () => {
  expect(lostFields("webhook", (await posted("/hooks/key", report("x"))).body)).toEqual([]);
});
