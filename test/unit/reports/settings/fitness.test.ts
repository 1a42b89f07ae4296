/** What shows that a node can run its settings: links that lead somewhere, rights, tests and starts. */

import { expect, test } from "bun:test";
import * as fs from "node:fs";
import { knownUnit } from "../../../../internal/foundations/cib/mod.ts";
import type { StoredEvent } from "../../../../internal/foundations/events/mod.ts";
import { setAttributes, withDescriptor } from "../../../../internal/host/files/mod.ts";
import { complaintsIn } from "../../../../internal/operations/check/config-tests.ts";
import { aclAt, aclAttributes } from "../../../../internal/operations/sync/acl.ts";
import { summaryOf } from "../../../../internal/reports/settings/content.ts";
import { fitnessOf, lastStarts, unitCommandOf } from "../../../../internal/reports/settings/mod.ts";
import { scratch } from "../../../harness/scratch.ts";
import { pair } from "./machines.ts";
import { sync } from "./syncs.ts";

const at = scratch();
const MAIN = "/etc/shop/shop.conf";

test("a link that would lead nowhere is refused, also by force", async () => {
  const [one, two] = pair(at("."), { [MAIN]: "", "/usr/share/shop/common": "" });
  one.edit({
    "/etc/shop/common": "-> /usr/share/shop/common",
    "/etc/shop/data": "-> /srv/data/a",
    "/etc/shop/enabled": "-> available",
    "/etc/shop/available": "",
    "/etc/shop/module": "-> /usr/share/shop/module",
    "/usr/share/shop/module": "",
  });
  expect((await sync(one, [two], { force: true })).said).toEqual([
    expect.stringContaining("the link /etc/shop/module would lead nowhere"),
  ]);
});

test("an ACL travels and goes, and a folder that differs is named", async () => {
  const [one, two] = pair(at("."), { [MAIN]: "" });
  await sync(one, [two]);
  const acl = "mask::4,other::0,owner::6,owning-group::0,user:54321:4";
  const give = (path: string, text: string) =>
    withDescriptor(fs.openSync(one.at(path), "r"), (fd) =>
      setAttributes(fd, aclAttributes({ mode: 0, user: "", group: "", acl: text })!),
    );
  one.edit({ "/etc/shop/key": "secret" });
  // The temporary folder's file system may have no ACLs.
  const hasAcls = give("/etc/shop/key", acl).length === 0;
  await sync(one, [two]);
  expect(aclAt(two.at("/etc/shop/key"))).toBe(hasAcls ? acl : "");
  give("/etc/shop/key", "");
  await sync(one, [two]);
  expect(aclAt(two.at("/etc/shop/key"))).toBe("");
  fs.chmodSync(one.at("/etc/shop"), 0o710);
  expect(await one.changesOn(two)).toMatchObject({ changes: [], folders: ["/etc/shop"] });
});

const TEST = "/etc/muster/health-checks/shop";

test.each([
  ["exit 0", { ok: true, value: { untried: [] } }],
  ["echo 'error: cannot open /srv/data/a.pem' >&2; exit 1", { ok: true, value: { untried: [{}] } }],
  ["echo 'error: cannot open /etc/shop/in' >&2; exit 1", { ok: true, value: { untried: [{}] } }],
  ["no-such-program", { ok: true, value: { untried: [{}] } }],
  ["echo 'error: cannot open /var/log/shop/a' >&2; exit 1", { ok: false }],
])("on an idle node, a test that runs %j gives %j", async (script, answer) => {
  const tree = { [MAIN]: "", "/etc/shop/in": "-> /srv/data/in", [TEST]: `#!/bin/sh\n${script}` };
  const [, two] = pair(at("."), tree, `settings-test=${TEST}`);
  for (const path of [TEST, "/etc/muster/health-checks"]) fs.chmodSync(two.at(path), 0o755);
  expect(await two.ask({ step: "test" })).toMatchObject(answer);
});

test("no test is run that another user could have written", async () => {
  const [, two] = pair(at("."), { [TEST]: "#!/bin/sh\nexit 1" }, `settings-test=${TEST}`);
  fs.chmodSync(two.at(TEST), 0o777);
  expect(await two.ask({ step: "test" })).toMatchObject({ ok: true, value: { untried: [{}] } });
});

test("only a start after the last edit counts, and none that has failed soon", async () => {
  const [one] = pair(at("."), { [MAIN]: "a" });
  const files = await one.settings();
  const last = (...steps: [seconds: number, task: string, phase: string][]) => {
    const events = steps.map(([seconds, task, phase]) => ({
      atMs: Date.now() + 1000 * seconds,
      event: { kind: "operation", resource: "shop", node: "node1", task, phase },
    }));
    return lastStarts(events as StoredEvent[], "node1").get("shop");
  };
  const started = (seconds: number, ...more: Parameters<typeof last>) =>
    fitnessOf(
      files,
      {},
      last([seconds, "start", "began"], [20, "start", "ended"], ...more),
      undefined,
    );
  expect(started(-60).isFit).toBe(false);
  expect(started(10, [25, "monitor", "failed"]).isFit).toBe(false);
  const { isFit, trials } = started(10, [900, "monitor", "failed"]);
  expect(isFit).toBe(true);
  for (const [text, stillFits] of [
    ["a\n# a comment", true],
    ["b", false],
  ] as const) {
    one.edit({ [MAIN]: text });
    expect(fitnessOf(await one.settings(), trials, undefined, undefined).isFit).toBe(stillFits);
  }
});

test.each([
  [
    "haproxy",
    `/usr/sbin/haproxy -Ws -f $CONFIG -f \${CFGDIR} -p /run/haproxy.pid $OPTIONS`,
    "haproxy -c -L a -f /etc/h.cfg -f /etc/conf.d",
  ],
  ["haproxy", "/usr/sbin/haproxy", "haproxy -c -f /etc/haproxy/haproxy.cfg"],
  ["named", `/usr/sbin/named -u named -c \${CONFIG}`, "named-checkconf -z /etc/h.cfg"],
  ["nginx", "/usr/sbin/nginx -g daemon on; -c /opt/n.conf", "nginx -t -q -c /opt/n.conf"],
  [
    "php8.4-fpm",
    "/bin/fpm8.4 --nodaemonize --fpm-config /etc/f.conf",
    "/bin/fpm8.4 -t -y /etc/f.conf",
  ],
  [
    "prometheus",
    "/bin/prometheus --config.file=/p.yml",
    "promtool check config --lint=none /p.yml",
  ],
])("the test of %s takes its arguments from '%s'", (name, line, expected) => {
  const definition = `ExecStart={ path=${line.split(" ")[0]} ; argv[]=${line} ; ignore_errors=no }
Environment=CONFIG=/etc/h.cfg CFGDIR=/etc/conf.d "OPTIONS=-L b"`;
  const unit = unitCommandOf(definition, { OPTIONS: "-L a" });
  const { configTest, syncTest } = knownUnit(name);
  const { argv, fileOptions, files } = (configTest ?? syncTest)!;
  expect(argv(unit.value(...fileOptions) ?? files[0]!, unit, {}).join(" ")).toBe(expected);
});

test("Apache's complaint has the path from its second line", () => {
  const lines = [
    "AH00526: Syntax error on line 4 of /etc/a.conf:",
    "DocumentRoot '/srv/html' is not a directory",
  ];
  expect(complaintsIn(lines)).toEqual([lines.join(" ")]);
});

test("what certbot's timer notes in a renewal file is no edit", () => {
  const plain = "[renewalparams]\nauthenticator = webroot\n";
  const noted = (time: string) => `${plain}\n[acme_renewal_info]\nari_retry_after = ${time}\n`;
  const [first, ...others] = [
    plain,
    noted("2027-01-04T10:00:00"),
    noted("2027-01-05T09:00:00"),
  ].map((text) => summaryOf(Buffer.from(text), /(?!)/g));
  expect(others).toEqual([first!, first!]);
});
