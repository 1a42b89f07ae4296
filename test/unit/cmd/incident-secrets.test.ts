import { describe, expect, test } from "bun:test";
import { parametersDigest } from "../../../internal/engine/controller/digest.ts";
import { schedule } from "../../../internal/engine/scheduler/mod.ts";
import { lineWithoutSecrets } from "../../../internal/foundations/secrets/mod.ts";
import { parseXml } from "../../../internal/foundations/xml/mod.ts";
import { Secrets } from "../../../internal/operations/incident/secrets.ts";

const SECRET = "hunter2-of-the-device";
const NOW_MS = 1_700_000_000_000;
const nvpair = (name: string, value: string): string =>
  `<nvpair id="db-${name}" name="${name}" value="${value}"/>`;

/** A service that runs since it was started with `given`; its monitor was given the same. */
function cib(given: Record<string, string>, configured = given): string {
  const pairs = Object.entries(configured).map(([name, value]) => nvpair(name, value));
  const attributes = (intervalMs: number): string => {
    const all = intervalMs === 0 ? given : { ...given, CRM_meta_timeout: "20000" };
    return `op-digest="${parametersDigest(all, intervalMs)}" interval="${intervalMs}"`;
  };
  const restart =
    'op-force-restart=" server " ' +
    `op-restart-digest="${parametersDigest({ server: given["server"] ?? "" }, 0)}"`;
  const op = (operation: string, intervalMs: number, call: number, more = ""): string =>
    `<lrm_rsc_op id="db_${intervalMs === 0 ? "last_0" : `${operation}_${intervalMs}`}" ` +
    `operation="${operation}" operation_key="db_${operation}_${intervalMs}" rc-code="0" op-status="0" ` +
    `call-id="${call}" crm_feature_set="3.20.0" ${attributes(intervalMs)} ${more} ` +
    'transition-key="1:1:0:11111111-1111-1111-1111-111111111111" ' +
    'transition-magic="0:0;1:1:0:11111111-1111-1111-1111-111111111111"/>';
  return (
    '<cib crm_feature_set="3.20.0" validate-with="pacemaker-4.0" epoch="1" num_updates="0" ' +
    'admin_epoch="0" have-quorum="1"><configuration><crm_config><cluster_property_set id="o">' +
    '<nvpair id="o-s" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>' +
    '<nodes><node id="1" uname="node1"/></nodes><resources>' +
    '<primitive id="db" class="ocf" provider="pacemaker" type="Dummy">' +
    `<instance_attributes id="db-ia">${pairs.join("")}</instance_attributes>` +
    '<operations><op id="db-mon" name="monitor" interval="10s" timeout="20s"/></operations>' +
    "</primitive></resources><constraints/></configuration><status>" +
    '<node_state id="1" uname="node1" in_ccm="1" crmd="1" join="member" expected="member"><lrm id="1">' +
    '<lrm_resources><lrm_resource id="db" class="ocf" provider="pacemaker" type="Dummy">' +
    `${op("start", 0, 2, restart)}${op("monitor", 10_000, 3)}` +
    "</lrm_resource></lrm_resources></lrm></node_state></status></cib>"
  );
}

async function withoutSecrets(xml: string, nowMs: number): Promise<string> {
  return (await new Secrets(async () => null).cib(xml, nowMs))!;
}

function actions(xml: string): string[] {
  const parsed = parseXml(xml);
  if (!parsed.ok) throw new Error(parsed.error.message);
  const { graph } = schedule(parsed.value, { nowMs: NOW_MS });
  return graph.descendants("rsc_op").map((op) => op.get("operation_key") ?? "");
}

describe("an incident file", () => {
  test("has no secrets, and other values", async () => {
    const xml = cib({ passwd: SECRET, api_token: SECRET, server: "10.0.0.1" });
    expect(await withoutSecrets(`<cib><!-- ${SECRET} --></cib>`, NOW_MS)).not.toContain(SECRET);
    expect(await withoutSecrets(xml, NOW_MS)).not.toContain(SECRET);
    expect(await withoutSecrets(xml, NOW_MS)).toContain("10.0.0.1");
    expect(lineWithoutSecrets(`login password=${SECRET} ok`)).not.toContain(SECRET);
  });

  test("does not show a restart because values were hidden", async () => {
    const xml = cib({ passwd: SECRET, api_token: SECRET, server: "10.0.0.1" });
    expect(actions(xml)).toEqual([]);
    expect(actions(xml.replaceAll(SECRET, "**removed**"))).not.toEqual([]);
    expect(actions(await withoutSecrets(xml, NOW_MS))).toEqual([]);
  });

  test("still shows what a changed private parameter brought about", async () => {
    const open = { server: "10.0.0.1" };
    const secure = `op-secure-params=" passwd " op-secure-digest="${parametersDigest(open, 0)}"`;
    const xml = cib({ ...open, passwd: SECRET }, { ...open, passwd: "another" }).replace(
      "op-force-restart",
      `${secure} $&`,
    );
    expect(actions(xml)).toContain("db_reload-agent_0");
    expect(actions(await withoutSecrets(xml, NOW_MS))).toEqual(actions(xml));
  });

  test("still shows the restart of a definition that had changed", async () => {
    const given = { passwd: SECRET, api_token: SECRET, server: "10.0.0.1" };
    for (const change of [{ server: "10.0.0.2" }, { api_token: "another" }]) {
      const xml = cib(given, { ...given, ...change });
      expect(actions(xml)).not.toEqual([]);
      expect(actions(await withoutSecrets(xml, NOW_MS))).toEqual(actions(xml));
    }
  });
});

describe("no digest lets a password be guessed", () => {
  const given = { passwd: SECRET, server: "10.0.0.1" };
  const digest = parametersDigest(given, 0);
  const unfenced =
    '<transient_attributes id="1"><instance_attributes id="s"><nvpair id="s-d" ' +
    `name="#digests-all" value="gone:fence_scsi:${digest},"/></instance_attributes></transient_attributes>`;

  test.each([
    ["another parameter was changed", cib(given, { ...given, server: "10.0.0.2" })],
    ["the password was changed", cib(given, { ...given, passwd: "another" })],
    ["the password was taken out", cib(given, { server: "10.0.0.1" })],
    ["the resource was deleted", cib(given).replace(/<primitive.*<\/primitive>/, "")],
    ["the node was removed", cib(given).replace('<node id="1" uname="node1"/>', "")],
    ["a device that unfenced is gone", cib({}).replace("<lrm ", `${unfenced}$&`)],
  ])("%s", async (_, xml) => {
    const cleaned = await withoutSecrets(xml, NOW_MS);
    expect(xml).toContain(digest);
    expect(cleaned).not.toContain(digest);
    expect(cleaned).not.toContain(
      parametersDigest({ ...given, CRM_meta_timeout: "20000" }, 10_000),
    );
    expect(actions(cleaned)).toEqual(actions(xml));
  });

  test("the schema is unknown", async () => {
    const xml = cib(given).replace("pacemaker-4.0", "pacemaker-99.0");
    expect(await withoutSecrets(xml, NOW_MS)).not.toContain(digest);
  });
});

describe("kinds of secrets", () => {
  test.each([
    "apikey",
    "passphrase",
    "db_pass",
    "pwd",
    "bindpw",
    "accessKey",
    "client_cert",
    "psk",
    "erlang_cookie",
  ])("the parameter %s", async (name) => {
    expect(await withoutSecrets(cib({ [name]: SECRET }), NOW_MS)).not.toContain(SECRET);
  });

  test.each([
    "prog --password=@@",
    "prog --api-key @@ -v",
    "prog --passphrase 'a b @@'",
    "PGPASSWORD=@@ psql",
    "mysql -p@@",
    "scott/@@@db",
    "ipmitool -P @@",
    "redis-cli -a @@",
    "curl -u me:@@",
    "postgres://me:@@@db/x",
    "curl -H 'Authorization: Basic @@'",
    "rw,username=a,pass=@@",
    "{'apiKey': '@@'}",
    "Setting apikey[node1]: (unset) -> @@",
  ])("within a text: %s", async (form) => {
    const command = form.replace("@@", SECRET);
    const cleaned = await withoutSecrets(cib({ command, server: "a" }), NOW_MS);
    expect(cleaned + lineWithoutSecrets(command)).not.toContain(SECRET);
    expect(actions(cleaned)).toEqual([]);
  });

  test.each([
    "sshd -p 22",
    "mkdir -p /a",
    "link_mode: passive",
    "Initiating start operation passdb:0_start_0 on a",
  ])("not: %s", (line) => {
    expect(lineWithoutSecrets(line)).toBe(line);
  });

  test.each(['private="1">', '><shortdesc>The password</shortdesc><content type="string"/>'])(
    "what the agent says, in logs too: %s",
    async (says) => {
      const secrets = new Secrets(
        async () => `<resource-agent><parameter name="word" ${says}</parameter></resource-agent>`,
      );
      expect(await secrets.cib(cib({ word: SECRET }), NOW_MS)).not.toContain(SECRET);
      expect(secrets.line(`cannot log in with '${SECRET}'`)).not.toContain(SECRET);
      expect([...secrets.kinds]).toEqual(["parameters that agents call private"]);
    },
  );
});

test.each([
  ["command", "/opt/db/serve admin @@ --port 5432"],
  ["command", "sh -c 'login admin @@'"],
  ["command", "X=@@ serve"],
  ["cmdline_options", "@@"],
  ["extra_opts", "-x@@"],
  ["check", "/opt/db/ping --as=@@"],
  ["url", "https://hooks.example/services/T1/@@"],
])("a secret that no name gives away: %s=%s", async (name, form) => {
  const secrets = new Secrets(async () => null);
  const value = form.replace("@@", SECRET);
  const cleaned = (await secrets.cib(cib({ [name]: value, server: "a" }), NOW_MS))!;
  expect(cleaned + secrets.line(`serve: cannot run ${value}`)).not.toContain(SECRET);
  expect(actions(cleaned)).toEqual([]);
});

test("program, options, paths and ports stay; so do our own words in the log", async () => {
  const secrets = new Secrets(async () => null);
  const cleaned = await secrets.cib(cib({ command: "db -c /etc/db --port=54 started" }), NOW_MS);
  expect(cleaned).toContain("db -c /etc/db --port=54 **removed**");
  const line = "Dec 25 03:25:18.926 a muster-engine [1] notice: Engine of node a (1) started";
  expect(secrets.line(line)).toBe(line);
});

test("a parameter named like a promotion score is still a password", async () => {
  expect(await withoutSecrets(cib({ "master-password": SECRET }), NOW_MS)).not.toContain(SECRET);
});

test.each(["key", "masterkey", "pin", "pw", "hexadecimal_kg"])(
  "the value of %s is removed from logs, too",
  async (name) => {
    const secrets = new Secrets(async () => null);
    await secrets.cib(cib({ [name]: SECRET, user: "postgres" }), NOW_MS);
    expect(secrets.line(`postgres rejects ${SECRET}`)).toBe("postgres rejects **removed**");
  },
);

test.each(["\\n", "\\r", "\\x07", "\\x1b[1;31m", "\\u2028"])(
  "a password is found behind %s, as the log writes it out",
  async (control) => {
    const secrets = new Secrets(async () => null);
    await secrets.cib(cib({ password: SECRET }), NOW_MS);
    expect(secrets.line(`bad${control}${SECRET}`)).toBe(`bad${control}**removed**`);
  },
);

test("a secret of several lines is found line by line", async () => {
  const secrets = new Secrets(async () => null);
  await secrets.cib(cib({ key: `first-line&#10;${SECRET}` }), NOW_MS);
  expect(secrets.line(`bad ${SECRET}`)).toBe("bad **removed**");
});

test.each(["auth", "user_pin", "login_code"])(
  "%s is removed from logs if its agent calls it private; a user's name stays",
  async (name) => {
    const parameters = [name, "user"].map((each) => `<parameter name="${each}" private="1"/>`);
    const secrets = new Secrets(async () => `<parameters>${parameters.join("")}</parameters>`);
    await secrets.cib(cib({ [name]: SECRET, user: "postgres" }), NOW_MS);
    expect(secrets.line(`postgres rejects ${SECRET}`)).toBe("postgres rejects **removed**");
  },
);

test("of a web hook that gets alerts only the host stays, however short its token", async () => {
  const secrets = new Secrets(async () => null);
  const url = "https://hooks.example/services/T0/B0/hunter2";
  const alerts = `<alerts><alert id="al" path="/a"><recipient id="r" value="${url}"/></alert></alerts>`;
  const cleaned = await secrets.cib(cib({}).replace("</configuration>", `${alerts}$&`), NOW_MS);
  expect(cleaned).toContain("https://hooks.example/**removed**");
  expect(cleaned + secrets.line(`cannot post to ${url}`)).not.toContain("hunter2");
});

test.each([
  "https://hunter2@hooks.example/1",
  "https://hunter2:@hooks.example",
  "https://hunter2:x-oauth-basic@hooks.example/1",
])("nor does a token in the user's place: %s", async (url) => {
  const secrets = new Secrets(async () => null);
  const alerts = `<alerts><alert id="al" path="/a"><recipient id="r" value="${url}"/></alert></alerts>`;
  const cleaned = await secrets.cib(cib({}).replace("</configuration>", `${alerts}$&`), NOW_MS);
  expect(cleaned).toContain("https://**removed**@hooks.example");
  expect(cleaned + secrets.line(`cannot post to ${url}`)).not.toContain("hunter2");
});

test.each(["", ":", ":x"])("a long token in the user's place goes from any address: %p", (rest) => {
  const line = (text: string) => new Secrets(async () => null).line(text);
  expect(line(`fetch https://0123456789abcdef${rest}@git.example/a`)).not.toContain("0123");
  expect(line("fetch https://a-rather-long-host-name:80/a")).toContain("a-rather-long-host-name");
});
