/** `muster check --take-over` on the files of a node, and the commands of pcs that repeat it. */
import { describe, expect, test } from "bun:test";
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import type { PcsEnvironment } from "../../../../internal/administration/pcs/mod.ts";
import { machineFacts } from "../../../../internal/command-support/pcs/machine.ts";
import { ok, type Result } from "../../../../internal/foundations/base/mod.ts";
import { parseConf } from "../../../../internal/foundations/corosync-conf/mod.ts";
import { type Element, parseXml } from "../../../../internal/foundations/xml/mod.ts";
import { runChecks, TAKE_OVER_CHECKS } from "../../../../internal/reports/check/mod.ts";
import {
  CIB,
  COROSYNC,
  COROSYNC_DEVICE,
  pcsInWorld,
  votesText,
} from "../../../harness/pcs-world.ts";
import { musterBinary } from "../../../harness/sandbox-fixture.ts";

type Files = Record<string, string>;

const CONF = "/etc/corosync/corosync.conf";
const CIB_FILE = "/var/lib/pacemaker/cib/cib.xml";
const ONE_LINK = COROSYNC.replace(/.*ring1_addr.*\n/g, "");
const NO_NODE_LIST =
  "totem {\nversion: 2\ninterface {\nbindnetaddr: 10.0.0.0\n}\n}\n" +
  "quorum {\nprovider: corosync_votequorum\nexpected_votes: 3\n}\n";
const CLEAN = { [CONF]: COROSYNC, [CIB_FILE]: CIB };

const resource = (xml: string) => ({ [CIB_FILE]: CIB.replace("</resources>", `${xml}$&`) });
const agent = (name: string, inner = "") => {
  const [cls, ...rest] = name.split(":");
  const provider = rest.length > 1 ? `provider="${rest[0]}"` : "";
  return resource(
    `<primitive id="x" class="${cls}" ${provider} type="${rest.at(-1)}">${inner}</primitive>`,
  );
};
const property = (name: string, value: string) =>
  CIB.replace('<nvpair id="nq"', `<nvpair id="p" name="${name}" value="${value}"/>$&`);
const enabled = (unit: string) => ({ [`/etc/systemd/system/multi-user.target.wants/${unit}`]: "" });
const OCFS2 =
  '<instance_attributes id="i"><nvpair id="t" name="fstype" value="ocfs2"/></instance_attributes>';

function withRoot<T>(files: Files, use: (root: string) => T): T {
  const root = mkdtempSync(join(tmpdir(), "muster-check-"));
  try {
    for (const [path, text] of Object.entries(files)) {
      mkdirSync(dirname(root + path), { recursive: true });
      if (text.startsWith("-> ")) symlinkSync(text.slice(3), root + path);
      else writeFileSync(root + path, text, { mode: 0o755 });
    }
    return use(root);
  } finally {
    rmSync(root, { recursive: true });
  }
}

function idsFound(changed: Files) {
  const files = { ...CLEAN, ...changed };
  const [cib, corosyncConf] = [parseXml(files[CIB_FILE]), parseConf(files[CONF])];
  if (!cib.ok || !corosyncConf.ok) throw new Error("a file of this case cannot be parsed");
  const machine = withRoot(files, (root) => {
    const before = process.env["MUSTER_ROOT"];
    process.env["MUSTER_ROOT"] = root;
    try {
      return machineFacts(cib.value);
    } finally {
      if (before === undefined) delete process.env["MUSTER_ROOT"];
      else process.env["MUSTER_ROOT"] = before;
    }
  });
  const facts = { ...machine, cib: cib.value, corosyncConf: corosyncConf.value, nowSeconds: 0 };
  return [...new Set(runChecks(TAKE_OVER_CHECKS, facts).map(({ kind }): string => kind))];
}

const SBD_PAIR = {
  ...enabled("sbd.service"),
  "/etc/default/sbd": "SBD_DEVICE=/dev/a",
  [CONF]: COROSYNC.replace("corosync_votequorum", "$&\ntwo_node: 1"),
};
const WATCHDOG_PAIR = '<nvpair id="p" name="stonith-watchdog-timeout" value="10"/>';

const pairs = (kind: string, values: Files, rule = "") =>
  `<${kind}_attributes id="s">${rule}${Object.entries(values)
    .map(([name, value]) => `<nvpair id="s-${name}" name="${name}" value="${value}"/>`)
    .join("")}</${kind}_attributes>`;
const device = (values: Files) => agent("stonith:fence_apc", pairs("instance", values));
const meta = (values: Files, rule = "") => agent("systemd:a", pairs("meta", values, rule));
const ruled = (expression: string) =>
  agent("systemd:a", pairs("instance", {}, `<rule id="r">${expression}</rule>`));
const dated = (spec: string) =>
  ruled(
    `<date_expression id="e" operation="date_spec"><date_spec id="d" ${spec}/></date_expression>`,
  );
const constraint = (xml: string) => ({ [CIB_FILE]: CIB.replace("</constraints>", `${xml}$&`) });
const cron = (line: string) => ({ "/etc/cron.d/job": `0 3 * * * root ${line}` });
const running = (program: string) => ({
  "/proc/7/exe": `-> ${program}`,
  "/proc/7/maps": "7f00-7f01 r-xp 0 08:01 1 /usr/lib/libcib.so.54.0.0\n",
  "/proc/8/exe": "-> /usr/lib/pacemaker/pacemaker-controld",
  "/proc/8/maps": "7f00-7f01 r-xp 0 08:01 1 /usr/lib/libcib.so.54.0.0\n",
});
const ON_RACK = '<expression id="e" attribute="rack" operation="defined"/>';

const CASES: [string, Files][] = [
  ["quorum-device", { [CONF]: COROSYNC_DEVICE.replace("ffsplit", "test") }],
  ["sbd-disk", { "/etc/sysconfig/sbd": 'SBD_DEVICE="/dev/a;/dev/b"\n' }],
  ["sbd-disk", agent("stonith:fence_sbd")],
  ["sbd-disk", agent("stonith:external/sbd")],
  ["sbd-settings", { ...enabled("sbd.service"), "/etc/default/sbd": "SBD_STARTMODE=never" }],
  [
    "sbd-settings",
    { ...SBD_PAIR, [CIB_FILE]: CIB.replace('<nvpair id="nq"', `${WATCHDOG_PAIR}$&`) },
  ],
  ["dlm", agent("ocf:heartbeat:Filesystem", OCFS2)],
  [
    "dlm",
    resource(
      '<template id="y" class="ocf" provider="heartbeat" type="clvm"/><primitive id="x" template="y"/>',
    ),
  ],
  ["dlm-in-use", { "/sys/kernel/dlm/web/id": "" }],
  ["corosync-client", enabled("pve-cluster.service")],
  ["corosync-2-file", { [CONF]: ONE_LINK.replace(": knet", ": udpu\ncrypto_hash: sha1") }],
  ["corosync-2-file", { [CONF]: ONE_LINK.replace(": knet", ": udp\nsecauth: on") }],
  ["corosync-2-file", { [CONF]: COROSYNC.replace(": knet", ": udpu") }],
  ["corosync-2-file", { [CONF]: ONE_LINK.replace(/transport: knet|nodeid: \d/g, "") }],
  ["corosync-2-file", { [CONF]: NO_NODE_LIST }],
  ["corosync-2-file", { [CONF]: NO_NODE_LIST.replace("version: 2", "$&\ntransport: udp") }],
  ["cib-schema", { [CIB_FILE]: CIB.replace("pacemaker-3.9", "pacemaker-next") }],
  ["cib-schema", { [CIB_FILE]: CIB.replace("pacemaker-3.9", "pacemaker-4.1") }],
  ["cib-schema", { [CIB_FILE]: CIB.replace('validate-with="pacemaker-3.9"', "") }],
  ["corosync-conf-refused", { [CONF]: COROSYNC.replace("transport: udp", "transport: sctp") }],
  ["corosync-conf-refused", { [CONF]: COROSYNC.replace("nodeid: 2", "nodeid: 1") }],
  ["fence-plugin", agent("stonith:external/ipmi")],
  ["dropped-by-pacemaker-3", agent("nagios:check_http")],
  ["dropped-by-pacemaker-3", agent("ocf:pacemaker:pingd")],
  ["fence-action", device({ action: "off" })],
  ["fence-action", device({ action: "diag", pcmk_reboot_action: "off" })],
  ["changed-by-pacemaker-3", { [CIB_FILE]: property("remove-after-stop", "true") }],
  ["changed-by-pacemaker-3", meta({ "restart-type": "restart" })],
  ["changed-by-pacemaker-3", meta({ can_fail: "yes" })],
  ["changed-by-pacemaker-3", meta({ role_after_failure: "Stopped" })],
  ["changed-by-pacemaker-3", meta({ "migration-threshold": "-1" })],
  ["changed-by-pacemaker-3", meta({ "clone-node-max": "2" })],
  ["changed-by-pacemaker-3", meta({}, `<rule id="r">${ON_RACK}</rule>`)],
  ["changed-by-pacemaker-3", dated('moon="4"')],
  ["changed-by-pacemaker-3", dated('weekdays="mon-fri"')],
  ["changed-by-pacemaker-3", ruled(ON_RACK.replace("/>", ' value="1"/>'))],
  [
    "changed-by-pacemaker-3",
    constraint('<rsc_order id="x" first="a" then="b" first-instance="1"/>'),
  ],
  [
    "changed-by-pacemaker-3",
    constraint('<rsc_order id="x" first="a" then="b"><lifetime/></rsc_order>'),
  ],
  ["older-variable", { "/etc/sysconfig/pacemaker": "PCMK_shutdown_delay=5s" }],
  ["older-variable", { "/etc/default/pacemaker": "PCMK_panic_action=Off" }],
  ["older-script", cron("crm_mon -1 | grep Masters")],
  ["older-script", cron("cibadmin -Q --host node1")],
  ["older-script", cron("crm_shadow --reset nightly")],
  [
    "older-script",
    { ...agent("ocf:shop:app"), "/usr/lib/ocf/resource.d/shop/app": "echo $HA_mcp" },
  ],
  [
    "older-script",
    {
      [CIB_FILE]: CIB.replace(
        "</configuration>",
        '<alerts><alert id="x" path="/opt/tell"/></alerts>$&',
      ),
      "/opt/tell": "echo $CRM_notify_node",
    },
  ],
  ["suse-agent", agent("ocf:pacemaker:NodeUtilization")],
  ["fips", { "/proc/sys/crypto/fips_enabled": "1\n" }],
  ["corosync-option", { [CONF]: `${COROSYNC}uidgid {\nmore {\nuid: 1\n}\n}\n` }],
  ["corosync-option", { [CONF]: COROSYNC.replace("version: 2", "$&\n: 5") }],
  ["corosync-option", { [CONF]: COROSYNC.replace("version: 2", "$&\nip_dscp: af44") }],
  ["newer-cib", { [CIB_FILE]: CIB.replace("3.20.0", "3.99.0") }],
  ["remote-cib", { [CIB_FILE]: CIB.replace("<cib ", '$&remote-tls-port="1234" ') }],
  ["missing-unit", enabled("corosync-notifyd.service")],
  ["hawk", enabled("hawk-backend.service")],
  ["cockpit", { "/usr/share/cockpit/ha-cluster/manifest.json": "{}" }],
  ["snmp-agent", enabled("pcs_snmp_agent.service")],
  ["pacemaker-client", running("/opt/vendor/watcher")],
  ["log-search", cron("journalctl | grep 'Unexpected result'")],
  ["process-monitoring", { "/etc/nagios/nrpe.d/ha.cfg": "check_procs -C pacemaker-contr" }],
  ["process-monitoring", { "/etc/monit/conf.d/ha": 'check process c matching "crmd"' }],
  ["missing-tool", { "/etc/cron.d/conf": "0 3 * * * root corosync-xmlproc conf.xml" }],
];

test.each(CASES)("finds %s (%#)", (id, files) => {
  expect(idsFound(files)).toEqual([id]);
});

test("a pair without a quorum provider counts as two_node for its watchdogs", () => {
  const files = {
    ...SBD_PAIR,
    [CONF]: COROSYNC.replace(/provider.*/, ""),
    [CIB_FILE]: CIB.replace('<nvpair id="nq"', `${WATCHDOG_PAIR}$&`),
  };
  expect(idsFound(files)).toContain("sbd-settings");
});

test("every check has a case", () => {
  for (const { id } of TAKE_OVER_CHECKS) expect(CASES.map(([each]) => each)).toContain(id);
});

test.each([
  ["a plain cluster", {}],
  ["action=reboot", device({ action: "reboot" })],
  ["an action that was overridden", device({ action: "off", pcmk_reboot_action: "off" })],
  ["a dropped option with its default", meta({ "restart-type": "ignore" })],
  ["an explicitly anonymous clone", meta({ "clone-node-max": "2", "globally-unique": "false" })],
  ["a parameter for some nodes", ruled(ON_RACK)],
  ["a script for both names of a role", cron("crm_mon -1 | grep -E 'Master|Promoted'")],
  ["an option of another program", cron("crm_resource --list-raw | grep -x web")],
  ["a kernel without FIPS mode", { "/proc/sys/crypto/fips_enabled": "0\n" }],
  ["ip_dscp", { [CONF]: COROSYNC.replace("version: 2", "$&\nip_dscp: af41") }],
  ["udpu without encryption", { [CONF]: ONE_LINK.replace(": knet", ": udpu") }],
  ["a CIB that is not validated", { [CIB_FILE]: CIB.replace("pacemaker-3.9", "none") }],
  ["sbd without disks", { "/etc/default/sbd": '#SBD_DEVICE="/dev/a"\nSBD_WATCHDOG_DEV=/dev/w' }],
  ["a pair that fences through an SBD disk", { ...SBD_PAIR, ...agent("stonith:external/sbd") }],
  ["a comment", { "/etc/zabbix/a.conf": "# crmd\nproc.num[pacemakerd]" }],
  ["the scheduler's folder", { "/etc/cron.d/tidy": "find /var/lib/pacemaker/pengine -delete" }],
  ["an own unit", { ...enabled("crm_mon.service"), "/etc/systemd/system/crm_mon.service": "" }],
])("%s is no finding", (_, files) => {
  expect(idsFound(files)).toEqual([]);
});

describe("the command", () => {
  const check = (files: Files, ...words: string[]) =>
    withRoot({ ...CLEAN, ...files }, (root) => {
      const done = Bun.spawnSync([musterBinary, "check", "--take-over", ...words], {
        env: { ...process.env, MUSTER_ROOT: root },
      });
      return { code: done.exitCode, text: `${done.stdout}${done.stderr}` };
    });

  test.each([
    agent("ocf:pacemaker:controld"),
    agent("ocf:heartbeat:lvmlockd"),
    agent("ocf:heartbeat:Filesystem", OCFS2.replace("ocfs2", "gfs2")),
    enabled("dlm.service"),
  ])("DLM, lvmlockd and GFS2 are no finding (%#)", (files) => {
    expect(idsFound(files)).toEqual([]);
  });

  test("DLM's lockspaces under muster's own ring are no finding", () => {
    expect(idsFound({ "/sys/kernel/dlm/web/id": "", "/run/muster/ring.sock": "" })).toEqual([]);
  });

  test("ends as a monitoring plugin does, and puts critical findings first", () => {
    expect(check({}, "--quiet")).toEqual({ code: 0, text: "" });
    const warned = check(enabled("crm_mon.service"), "--json");
    expect([warned.code, JSON.parse(warned.text).verdict]).toEqual([1, "warning"]);
    const both = check({ ...enabled("crm_mon.service"), ...agent("stonith:external/ipmi") });
    expect(both.code).toBe(2);
    expect(both.text).toMatch(/^CRITICAL fence-plugin\n {2}Found: {2}Resource x .*WARNING/s);
    const broken = check({ [CIB_FILE]: "<cib>" });
    expect([broken.code, broken.text]).toEqual([3, expect.stringContaining(CIB_FILE)]);
  });
});

describe("pcs", () => {
  const withCib =
    (cib: string) =>
    (env: PcsEnvironment): PcsEnvironment => ({
      ...env,
      cib: { ...env.cib, read: async () => parseXml(cib) as Result<Element, never> },
      systemFile: async (path) => (path === CIB_FILE ? ok(cib) : env.systemFile(path)),
      service: async () => ({ running: true, enabled: true, known: true }),
      tool: async (argv, stdin) => {
        const said = (stdout: string) => ({ code: 0, stdout, stderr: "" });
        if (argv[0] === "crm_node") return said("node1\n");
        if (argv[0] !== "corosync-quorumtool") return env.tool(argv, stdin);
        return said(`Expected votes: 2\nFlags: 2Node Quorate\n${votesText(true, 1, 1, 2)}`);
      },
    });
  const ocfs2 = agent("ocf:heartbeat:Filesystem", OCFS2)[CIB_FILE].replace(
    '<nvpair id="nq"',
    '<nvpair id="mm" name="maintenance-mode" value="true"/>$&',
  );

  test.each([
    "cluster start",
    "cluster start --all",
    "cluster verify",
    "property set maintenance-mode=false --dry-run",
  ])("%s repeats the check", async (line) => {
    const { stderr } = await pcsInWorld(line, false, withCib(ocfs2));
    expect(stderr).toMatch(/^Warning: Resource x mounts a file system of type ocfs2\. .*\[dlm\]$/m);
  });

  const watched = withCib(property("have-watchdog", "true"));

  test.each(["cluster stop", "cluster stop --corosync", "cluster stop node1"])(
    "%s is refused if the other node would be reset",
    async (line) => {
      expect(await pcsInWorld(line, false, watched)).toMatchObject({
        code: 1,
        changes: [],
        stderr: expect.stringContaining("Error: node2 would be reset by its watchdog"),
      });
      expect((await pcsInWorld(`${line} --force`, false, watched)).code).toBe(0);
      expect((await pcsInWorld(line, false, withCib(CIB))).code).toBe(0);
    },
  );

  test.each(["cluster stop --all", "cluster stop --pacemaker"])(
    "%s resets nobody",
    async (line) => {
      expect((await pcsInWorld(line, false, watched)).code).toBe(0);
    },
  );
});

test("Pacemaker's own daemons are not named as users of its libraries", () => {
  expect(idsFound(running("/usr/sbin/sbd"))).toEqual([]);
});
