/** A cluster on paper without findings, and for each check one change that gives it that finding. */

import {
  parseConf,
  readConfUnresolved,
} from "../../../../internal/foundations/corosync-conf/mod.ts";
import type { Element } from "../../../../internal/foundations/xml/mod.ts";
import { parseXml } from "../../../../internal/foundations/xml/mod.ts";
import {
  checkCluster,
  checkFailures,
  clusterOf,
  type Survey,
  withSurvey,
} from "../../../../internal/reports/check/mod.ts";
import { ClusterCopy } from "../../../../internal/reports/forecast/mod.ts";
import {
  meta,
  pairs,
  paperCluster,
  promotableService,
  service,
  TIME,
} from "../../../harness/paper-cluster.ts";

type Report = Survey["reports"][number];

let sets = 0;
const OTHERS_OUTLET = `<primitive id="outlet" class="stonith" type="fence_apc">${pairs("instance_attributes", "pcmk_host_list=node2,node3")}</primitive>`;

export interface Case {
  nodes?: 2 | 3;
  resources?: string;
  /** The fence device's parameters. */
  fence?: string;
  fenceAgent?: string;
  constraints?: string;
  properties?: string;
  defaults?: string;
  /** What the entry of each node holds. */
  node?: string;
  conf?(text: string): string;
  cib?(cib: Element): void;
  /** What node2 reports differently. */
  report?: Partial<Report>;
  /** What every node reports differently. */
  reports?: Partial<Report>;
  silent?: Survey["silent"][number]["cause"];
}

export function xml(text: string): Element {
  const parsed = parseXml(text);
  if (!parsed.ok) throw new Error(parsed.error.message);
  return parsed.value;
}

function confOf({ nodes = 3, conf = (text) => text }: Case) {
  const list = [1, 2, 3]
    .slice(0, nodes)
    .map(
      (n) =>
        `node {\nname: node${n}\nnodeid: ${n}\nring0_addr: 10.0.0.${n}\nring1_addr: 10.0.1.${n}\n}\n`,
    );
  const tree = parseConf(
    conf(
      "totem {\nversion: 2\ncluster_name: c\ntransport: knet\ncrypto_cipher: aes256\ncrypto_hash: sha256\n}\n" +
        `nodelist {\n${list.join("")}}\nquorum {\nprovider: corosync_votequorum\n${nodes === 2 ? "two_node: 1\n" : ""}}\n`,
    ),
  );
  const read = tree.ok ? readConfUnresolved(tree.value) : tree;
  if (!read.ok) throw new Error(read.error.message);
  return read.value;
}

function reportOf(node: string): Report {
  return {
    node,
    skewMs: 0,
    version: "1.0.0",
    hostname: `${node}.example.com`,
    nowMs: 0,
    tookMs: 0,
    files: { "/etc/corosync/corosync.conf": "a", "/etc/corosync/authkey": "k" },
    addresses: { node1: ["10.0.0.1"] },
    disks: [{ path: "/var/log", freeBytes: 2 ** 33, totalBytes: 2 ** 40 }],
    agents: { "ocf:test:svc": { problem: null, digest: "a" } },
    units: { "pacemaker.service": { enabled: true, after: [] } },
    invalid: [],
    invalidInUse: [],
    unvalidated: [],
    brokenConfigs: [],
    volumes: [],
    devices: [],
    missingAlerts: [],
    sbd: { disks: [], uuids: [], msgwait: null },
    findings: [],
  };
}

export function inputOf(given: Case) {
  const { fence = "pcmk_host_list=node1,node2,node3,far", fenceAgent = "fence_test" } = given;
  const device = service("fence", pairs("instance_attributes", fence)).replace(
    /class="ocf" provider="test" type="svc"/,
    `class="stonith" type="${fenceAgent}"`,
  );
  let cib = paperCluster({
    resources: (given.resources ?? service("web")) + device,
    constraints: given.constraints ?? "",
    properties: given.properties ?? "stonith-enabled=true independent-recovery=true",
    defaults: given.defaults ?? "resource-stickiness=100",
    node: () => given.node?.replaceAll("ID", `u${sets++}`) ?? "",
  });
  cib.first("configuration")!.append(xml('<alerts><alert id="a" path="/bin/true"/></alerts>'));
  if (given.nodes === 2) {
    for (const each of [...cib.descendants("node"), ...cib.descendants("node_state")])
      if (each.id === "3") each.remove();
    const copy = new ClusterCopy(cib, TIME);
    copy.settle();
    cib = copy.cib;
  }
  given.cib?.(cib);
  return { cib, conf: confOf(given), options: TIME };
}

export function inspected(given: Case) {
  const bare = clusterOf(inputOf(given));
  const names = bare.members
    .map(({ name }) => name)
    .filter((name) => !given.silent || name !== "node2");
  const cluster = withSurvey(bare, {
    reports: names.map((node) => ({
      ...reportOf(node),
      ...given.reports,
      ...(node === "node2" && given.report),
    })),
    silent: given.silent ? [{ node: "node2", cause: given.silent, reason: "why" }] : [],
  });
  const { failures, findings } = checkFailures(cluster);
  return { failures, findings: [...findings, ...checkCluster(cluster)] };
}

export const ban = (id: string, node: string) =>
  `<rsc_location id="ban-${id}-${node}" rsc="${id}" node="${node}" score="-INFINITY"/>`;
export const answer = (said: Report["devices"][number]["answer"], target = "node1") => ({
  devices: [{ device: "fence", target, answer: said, reason: "why", tookMs: 100 }],
});
export const disk = (path: string, uuid: string) => ({
  sbd: { disks: [path], uuids: [uuid], msgwait: 10 },
});
export const builtInAlert =
  (value: string, options = "") =>
  (cib: Element) =>
    void cib
      .descendants("alert")[0]!
      .set("path", "muster:incidents")
      .append(
        xml(
          `<recipient id="r" value="${value}">${options && pairs("instance_attributes", options)}</recipient>`,
        ),
      );
/** Fencing by watchdog, with these transient attributes on each node. */
const watchdogs = (attributes: string): Case => ({
  properties: "stonith-enabled=true have-watchdog=true stonith-watchdog-timeout=10",
  cib(cib) {
    for (const state of cib.descendants("node_state"))
      state
        .ensure("transient_attributes")
        .set("id", state.id)
        .append(xml(pairs("instance_attributes", attributes)));
  },
});
const withOp = (text: string, op: string) =>
  text.replace("</operations>", `<op id="extra" ${op}/>$&`);
const promotable = (inner: string) => `<clone id="c">${meta("promotable=true")}${inner}</clone>`;
const unit = service("web").replace(
  'class="ocf" provider="test" type="svc"',
  'class="systemd" type="haproxy"',
);
const remote =
  service("web") + service("far").replace('"test" type="svc"', '"pacemaker" type="remote"');
const capacity = (cpu: number) =>
  `<utilization id="ID"><nvpair id="ID-c" name="cpu" value="${cpu}"/></utilization>`;
const address = service("vip").replace('type="svc"', 'type="IPaddr2"');
const together = (id: string, other: string, more = "") =>
  `<rsc_colocation id="with" rsc="${id}" with-rsc="${other}" score="INFINITY" ${more}/>`;
const ADVISED = {
  advised: {
    "ocf:test:svc": [
      { name: "stop", interval: null, timeout: "5min" },
      { name: "monitor", interval: "30s", timeout: "2min" },
    ],
  },
};
const ONE_LINK = (text: string) => text.replace(/ring1_addr.*\n/g, "");

export const typed = (id: string, type: string, parameters = "") =>
  service(id, parameters && pairs("instance_attributes", parameters)).replace(
    'type="svc"',
    `type="${type}"`,
  );
export const unitResource = (id: string, settings = "") =>
  service(id, settings && meta(settings)).replace(
    'class="ocf" provider="test" type="svc"',
    `class="systemd" type="${id}"`,
  );
export const mailServer = {
  resources: unitResource("postfix"),
  reports: { mailUnits: ["postfix.service"] },
};
export const exited = {
  units: { "stack.service": { enabled: false, after: [], hasExited: true } },
};
/** The digests of the files in /etc/web. */
export function settings(digests: Record<string, string>, rest = {}, atMs = 1) {
  const files = Object.entries(digests).map(([name, digest]) => [
    `/etc/web/${name}`,
    { digest, modifiedMs: atMs, changedMs: atMs },
  ]);
  const about = {
    scope: { "/etc/web": true },
    leftOut: [],
    isTooMany: false,
    foldersChangedMs: atMs,
  };
  return { settings: { web: { files: Object.fromEntries(files), ...about, ...rest } } };
}
const mount = typed("fs", "Filesystem", "device=/dev/sdb directory=/data fstype=xfs");
const database = typed("db", "mysql", "datadir=/data/db config=/etc/my.cnf");
const drbd = promotable(promotableService("web").replace('type="svc"', 'type="drbd"'));
const redis = drbd.replace('provider="test" type="drbd"', 'provider="heartbeat" type="redis"');
const order = (first: string, later: string) =>
  `<rsc_order id="o" first="${first}" then="${later}"/>`;
const clone = (id: string, inner = service(id)) => `<clone id="${id}-clone">${inner}</clone>`;
const has = (key: string, usual: string, odd: string | null): Case => ({
  resources: `<group id="g">${mount}${database}</group>`,
  reports: { needs: { [key]: usual } },
  report: { needs: { [key]: odd } },
});

/** The kind, the change, and what the command that fixes it contains. */
export const CASES: [kind: string, given: Case, fix?: string][] = [
  ["data-stays-behind", { report: { localData: { web: ["/var/lib/web"] } } }],
  [
    "data-without-fencing",
    { properties: "stonith-enabled=false stateless=true", resources: mount },
  ],
  [
    "enabled-at-boot",
    {
      resources: unit,
      report: {
        units: { "haproxy.service": { enabled: true, after: [], source: "/etc/a.container" } },
      },
    },
    "systemctl daemon-reload",
  ],
  [
    "no-failover",
    { constraints: ban("web", "node2") + ban("web", "node3") },
    "pcs resource explain web",
  ],
  [
    "no-failover",
    { constraints: ban("web", "node2") + ban("web", "node3").replace("ban-web", "cli-ban-web-on") },
    "pcs resource clear web node3",
  ],
  ["no-failover", { nodes: 2, conf: (text) => text.replace("two_node: 1", "") }],
  ["no-failover", { reports: answer("failed") }],
  [
    "no-failover",
    {
      constraints: `${ban("web", "node3")}<rsc_location id="l" rsc="web" node="node1" score="1"/>`,
      report: { invalid: [{ resource: "web", reason: "why" }] },
    },
  ],
  [
    "needless-restart",
    { resources: clone("a") + clone("b"), constraints: order("a-clone", "b-clone") },
    "b-clone interleave=true",
  ],
  [
    "cold-start-fails",
    {
      resources: service("web") + service("a", meta("target-role=Stopped")),
      cib: (cib) =>
        void cib
          .descendants("constraints")[0]!
          .append(xml(order("a", "web")).set("symmetrical", "false")),
    },
  ],
  [
    "failure-is-final",
    { defaults: "migration-threshold=1", constraints: ban("web", "node2") + ban("web", "node3") },
  ],
  ["address-loopback", { conf: (text) => text.replace("10.0.0.2", "127.0.1.1") }],
  ["paf-at-boot", { resources: typed("db", "pgsqlms") }, "cluster disable"],
  [
    "recovery-waits",
    { resources: service("web") + service("mail"), properties: "stonith-enabled=true" },
  ],
  ["failures-never-expire", { defaults: "migration-threshold=3" }],
  ["storage-elsewhere", { resources: mount + database }],
  ["storage-elsewhere", { resources: mount + service("web"), constraints: order("fs", "web") }],
  ["storage-too-late", { resources: `<group id="g">${database}${mount}</group>` }],
  [
    "order-misses-promotion",
    {
      resources: drbd + mount,
      constraints: together("fs", "c", 'with-rsc-role="Promoted"') + order("c", "fs"),
    },
  ],
  [
    "not-promotable",
    {
      resources: clone("a") + mount,
      constraints: together("fs", "a-clone", 'with-rsc-role="Promoted"'),
    },
  ],
  ["probed-needlessly", { resources: database, constraints: ban("db", "node3") }],
  [
    "fence-plug-shared",
    { fenceAgent: "fence_ipmilan", fence: "ip=192.0.2.1 pcmk_host_list=node1,node2" },
  ],
  ["fence-plug-shared", { fence: "pcmk_host_map=node1:1;node2:2;node3:2" }],
  ["address-of-node", { resources: typed("ip", "IPaddr2", "ip=10.0.0.2") }],
  [
    "configured-twice",
    { resources: mount + typed("other", "Filesystem", "device=/dev/sdb directory=/other") },
  ],
  ["clone-not-shareable", { resources: clone("fs", mount) }],
  ["redis-promotes-stale", { resources: redis }, "wait_last_known_master=true"],
  ["redis-restarts-in-place", { resources: redis }, "migration-threshold=1"],
  ["no-notify", { resources: drbd }, "notify=true"],
  [
    "node-list-differs",
    {
      resources: promotable(
        typed("db", "galera", "wsrep_cluster_address=gcomm://node1,node2,node3.example.com"),
      ),
    },
  ],
  [
    "missing-on-node",
    {
      ...has("path /etc/my.cnf", "", null),
      constraints: '<rsc_location id="l" rsc="g" node="node1" score="9"/>',
    },
  ],
  ["user-id-differs", has("user mysql", "27:27", "998:27")],
  [
    "service-file-differs",
    { reports: settings({ a: "1" }), report: settings({ a: "2" }) },
    "muster sync web",
  ],
  ["settings-not-synced", { silent: "unreachable", reports: { missedBySync: { web: ["node2"] } } }],
  ["settings-untried", { report: settings({ a: "1" }, { isUntried: true }) }, "muster drill web"],
  [
    "host-key-differs",
    { reports: settings({}, { hostKey: "1" }), report: settings({}, { hostKey: "2" }) },
  ],
  [
    "certificate-expires",
    { report: settings({}, { certificates: [{ path: "/a.pem", fromMs: 0, toMs: 1 }] }) },
  ],
  ["settings-not-compared", { report: settings({}, { leftOut: ["/etc/web/large"] }) }],
  ["set-up-at-boot", { report: { rivals: [{ resource: "web", file: "/etc/fstab" }] } }],
  [
    "split-runs-twice",
    { nodes: 2, conf: ONE_LINK, properties: "stonith-enabled=false" },
    "stonith-enabled=true",
  ],
  [
    "single-point-of-failure",
    { constraints: '<rsc_colocation id="x" rsc="web" with-rsc="fence" score="INFINITY"/>' },
  ],
  [
    "agent-missing",
    { report: { agents: { "ocf:test:svc": { problem: "is not installed", digest: "" } } } },
    "refresh web",
  ],
  [
    "agent-missing",
    {
      cib: (cib) => void cib.descendants("node_state")[1]!.byId("web_last_0")!.set("rc-code", "5"),
    },
  ],
  ["agent-differs", { report: { agents: { "ocf:test:svc": { problem: null, digest: "b" } } } }],
  ["validation-fails", { report: { invalid: [{ resource: "web", reason: "why" }] } }],
  [
    "service-config-broken",
    { report: { brokenConfigs: [{ resource: "web", file: "/a", reason: "why" }] } },
  ],
  [
    "volume-space",
    { report: { volumes: [{ resource: "web", path: "/a", freeBytes: 0, totalBytes: 2 ** 30 }] } },
  ],
  ["fence-device-dummy", { fenceAgent: "fence_dummy" }],
  [
    "fence-method-cycle",
    { fence: "pcmk_host_list=node1,node2,node3 method=cycle" },
    "method=onoff",
  ],
  [
    "stop-timeout-short",
    { resources: withOp(service("web"), 'name="stop" interval="0" timeout="2s" on-fail="fence"') },
    "op stop interval=0 on-fail=fence timeout=60s",
  ],
  ["address-alone", { resources: service("web") + address }],
  [
    "colocation-without-order",
    { resources: service("web") + address, constraints: together("web", "vip") },
  ],
  [
    "clone-follows-one",
    {
      resources: `<clone id="c">${service("web")}</clone>${address}`,
      constraints: together("c", "vip"),
    },
  ],
  [
    "colocation-misses-role",
    {
      resources: promotable(promotableService("web")) + address,
      constraints: together("vip", "c", 'rsc-role="Promoted"'),
    },
  ],
  [
    "role-never-settles",
    {
      resources: promotable(promotableService("web")) + address,
      node: '<instance_attributes id="ID"><nvpair id="ID-s" name="master-web" value="1000"/></instance_attributes>',
      constraints: `${together("vip", "c")}<rsc_colocation id="standby" rsc="vip" with-rsc="c" with-rsc-role="Unpromoted" score="1000"/>`,
    },
    "pcs resource meta vip resource-stickiness=0",
  ],
  ["not-validated", { report: { unvalidated: ["web"] } }],
  [
    "enabled-at-boot",
    { resources: unit, report: { units: { "haproxy.service": { enabled: true, after: [] } } } },
    "systemctl disable haproxy.service",
  ],
  [
    "timer-repeats",
    {
      resources: unit.replace('type="haproxy"', 'type="billing.timer"'),
      report: {
        units: { "billing.timer": { enabled: false, after: [], runsAtStart: "OnBootSec" } },
      },
    },
    "systemctl edit --full billing.timer",
  ],
  [
    "started-by-unit",
    {
      resources: unit,
      report: {
        units: {
          "haproxy.service": {
            enabled: false,
            after: [],
            starters: [{ unit: "shop.service", by: "Wants", resourceUnit: null }],
          },
        },
      },
    },
    "systemctl edit --full shop.service",
  ],
  [
    "capacity",
    {
      resources: service("web", pairs("utilization", "cpu=4")),
      node: capacity(2),
      properties: "placement-strategy=balanced",
    },
  ],
  [
    "utilization-ignored",
    { resources: service("web", pairs("utilization", "cpu=1")), node: capacity(2) },
    "placement-strategy=",
  ],
  ["fence-device-fails", { report: answer("failed") }],
  ["fence-plug-unknown", { report: answer("unknown") }],
  ["fence-device-slow", { reports: answer("late") }, "--timeout"],
  ["fence-plug-off", { report: answer("off") }],
  [
    "fence-timeout",
    { fence: "pcmk_host_list=node1,node2,node3 delay=70" },
    "pcmk_reboot_timeout=130s",
  ],
  [
    "fence-device-dies-with-node",
    { fenceAgent: "fence_virsh", fence: "pcmk_host_list=node1", resources: OTHERS_OUTLET },
  ],
  ["pair-without-delay", { nodes: 2 }, "pcs stonith update fence pcmk_delay_base=node1:10s"],
  ["node-silent", { silent: "unreachable" }],
  [
    "node-silent",
    { report: { daemons: [{ unit: "pacemaker", version: null, domain: null }] } },
    "systemctl enable --now pcsd",
  ],
  ["node-slow", { silent: "slow" }],
  ["node-unauthorized", { silent: "unauthorized" }, "pcs host auth node2"],
  [
    "node-reinstalled",
    {
      report: { files: { "/etc/corosync/corosync.conf": null } },
      cib: (cib) =>
        cib
          .first("status")!
          .child("node_state", "2")!
          .set("crmd", "offline")
          .set("in_ccm", "false")
          .set("join", "down")
          .set("expected", "down"),
    },
    "muster node restore node2 --start",
  ],
  ["node-older", { silent: "older" }],
  ["version-differs", { report: { version: "1.1.0" } }],
  [
    "daemon-outdated",
    { report: { daemons: [{ unit: "pcsd", version: "0.2.0", domain: "cluster_t" }] } },
  ],
  [
    "selinux-domain",
    { report: { daemons: [{ unit: "corosync", version: null, domain: "initrc_t" }] } },
    "selinux-module install",
  ],
  ["address-needs-dns", { report: { dnsNames: ["node1"] } }],
  [
    "conf-differs",
    { report: { files: { "/etc/corosync/corosync.conf": "b" } } },
    "pcs cluster sync",
  ],
  ["key-differs", { report: { files: { "/etc/corosync/authkey": "other" } } }],
  ["key-differs", { report: { files: { "/etc/corosync/authkey": null } } }],
  ["sbd-differs", { report: disk("/dev/a", "1") }],
  ["sbd-differs", { reports: disk("/dev/a", "1"), report: disk("/dev/a", "2") }],
  ["clock-differs", { report: { skewMs: -60_000 } }],
  ["address-differs", { report: { addresses: { node1: ["127.0.1.1"] } } }],
  ["hostname-differs", { report: { hostname: "localhost" } }, "set-hostname node2"],
  [
    "not-at-boot",
    { report: { units: { "pacemaker.service": { enabled: false, after: [] } } } },
    "pcs cluster enable node2",
  ],
  ["one-link", { conf: ONE_LINK }],
  [
    "disk-space",
    { report: { disks: [{ path: "/var/log", freeBytes: 2 ** 20, totalBytes: 2 ** 34 }] } },
  ],
  ["no-stickiness", { defaults: "" }, "resource-stickiness=100"],
  [
    "no-monitor",
    { resources: service("web").replace(/<op .*?>/, "") },
    "pcs resource describe ocf:test:svc",
  ],
  [
    "no-monitor",
    { resources: service("web").replace(/<op .*?>/, ""), report: ADVISED },
    "pcs resource op add web monitor interval=30s timeout=2min",
  ],
  [
    "stop-timeout-short",
    { resources: withOp(service("web"), 'name="stop" interval="0" timeout="2s"'), report: ADVISED },
    "timeout=300s",
  ],
  [
    "no-promoted-monitor",
    {
      resources: promotable(
        service("web").replace('interval="10s"', 'interval="60s" timeout="90s"'),
      ),
    },
    "interval=61s timeout=90s role=Promoted",
  ],
  ["no-promoted-monitor", { resources: promotable(service("web")) }, "interval=11s role=Promoted"],
  [
    "timeout-tight",
    { cib: (cib) => void cib.byId("web_last_0")!.set("exec-time", "18000") },
    "op start timeout=54s",
  ],
  [
    "watchdog-does-not-fire",
    watchdogs("#watchdog-lease=9000 #watchdog-proof=failed"),
    "--prove-watchdog",
  ],
  [
    "watchdog-wait-short",
    watchdogs("#watchdog-lease=9000 #watchdog-proof=10000"),
    "stonith-watchdog-timeout=16",
  ],
  ["watchdog-unproven", watchdogs("#watchdog-lease=9000"), "--prove-watchdog"],
  [
    "watchdog-resets-node",
    {
      ...watchdogs("#watchdog-lease=9000 #watchdog-proof=5000"),
      defaults: "resource-stickiness=1 allow-migrate=true",
    },
  ],
  [
    "watchdog-in-virtual-machine",
    {
      ...watchdogs("#watchdog-lease=9000 #watchdog-proof=5000"),
      fenceAgent: "fence_watchdog",
      report: { isVirtual: true },
    },
  ],
  [
    "watchdog-unit-leaves-processes",
    {
      ...watchdogs("#watchdog-lease=9000 #watchdog-proof=5000"),
      resources: unit,
      report: {
        units: { "haproxy.service": { enabled: false, after: [], sparesProcesses: true } },
      },
    },
    "systemctl edit haproxy.service",
  ],
  ["watchdog-without-lease", watchdogs("#watchdog-proof=5000"), "watchdog-lease=true"],
  [
    "watchdog-waits-for-arbitrator",
    {
      ...watchdogs("#watchdog-lease=9000 #watchdog-proof=5000"),
      nodes: 2,
      conf: (text) =>
        text.replace("two_node: 1", "device {\nmodel: net\nvotes: 1\nnet {\nhost: third\n}\n}"),
    },
    "sync_timeout=4600",
  ],
  ["no-alert", { cib: (cib) => void cib.descendants("alerts")[0]!.remove() }, "pcs alert create"],
  ["alert-agent-missing", { report: { missingAlerts: ["/bin/true"] } }],
  ["alert-recipient", { cib: builtInAlert("hooks.example.com/key") }],
  ["alert-cannot-mail", { cib: builtInAlert("root"), report: { canMail: false } }, "alert test"],
  ["alert-recipient", { cib: builtInAlert("ops@example.com", "smtp=https://mail.example.com") }],
  ["alert-needs-service", { ...mailServer, cib: builtInAlert("root") }],
  ["alert-needs-service", { ...mailServer, cib: builtInAlert("root", "smtp=127.0.0.1") }],
  [
    "alert-needs-service",
    {
      resources: typed("vip", "IPaddr2", "ip=10.0.0.25"),
      cib: builtInAlert("ops@example.com", "smtp=mail.example.com"),
      reports: { mailAddresses: ["10.0.0.25"] },
    },
  ],
  ["unit-unwatched", { resources: unitResource("stack"), reports: exited }],
  ["quorum-ignored", { properties: "no-quorum-policy=ignore" }, "no-quorum-policy=stop"],
  ["likely-mistake", { defaults: "resource-stickiness=1 migration-treshold=3" }],
  [
    "configuration-error",
    {
      constraints:
        '<rsc_ticket id="t" rsc="web" ticket=""/><rsc_order id="o" first="web" then="nothing"/>',
    },
  ],
  [
    "starts-without-fencing",
    { resources: service("web", meta("requires=quorum")) },
    "requires=fencing",
  ],
  [
    "starts-without-fencing",
    {
      resources: service(
        "front",
        pairs("instance_attributes", "ip=192.0.2.1") + meta("requires=quorum"),
      ).replace('"svc"', '"IPaddr2"'),
    },
    "requires=fencing",
  ],
  [
    "data-with-short-token",
    {
      resources: service("web").replace('"svc"', '"Filesystem"'),
      conf: (text) => text.replace("version: 2", "$&\ntoken: 1000"),
    },
    "token=3000",
  ],
  [
    "address-waits-for-fencing",
    {
      ...watchdogs("#watchdog-lease=9000 #watchdog-proof=5000"),
      resources:
        `<clone id="c">${service("web")}</clone>` +
        service(
          "front",
          pairs("instance_attributes", "ip=192.0.2.1") + meta("follow-network=true"),
        ).replace('"svc"', '"IPaddr2"'),
      constraints: '<rsc_colocation id="near" rsc="front" with-rsc="c" score="INFINITY"/>',
    },
    "requires=quorum",
  ],
  ["fence-disks-only", { fenceAgent: "fence_scsi" }],
  [
    "quick-detection",
    { conf: (text) => text.replace("version: 2", "$&\nmuster_quick_detection: yes") },
  ],
  [
    "failure-expires-early",
    {
      resources: withOp(
        service("web", meta("failure-timeout=30s")),
        'name="start" interval="0" timeout="90s"',
      ),
    },
  ],
  [
    "unit-after-cluster",
    {
      resources: unit,
      report: { units: { "haproxy.service": { enabled: false, after: ["multi-user.target"] } } },
    },
  ],
  [
    "long-start-delay",
    { resources: withOp(service("web"), 'name="monitor" interval="20s" start-delay="2min"') },
  ],
  [
    "on-fail-default",
    {
      resources: remote,
      cib: (cib) =>
        void cib
          .first("configuration")!
          .append(xml(`<op_defaults>${meta("on-fail=block")}</op_defaults>`)),
    },
  ],
  [
    "demote-stops-clone",
    {
      resources: promotable(
        withOp(promotableService("web"), 'name="demote" interval="0" on-fail="stop"'),
      ),
    },
  ],
  ["no-startup-probes", { properties: "enable-startup-probes=false" }],
  [
    "tie-breaker-without-waiting",
    {
      nodes: 2,
      conf: (text) =>
        text.replace("two_node: 1", "auto_tie_breaker: 1\nauto_tie_breaker_node: 2 1"),
    },
  ],
  ["ring-without-key", { conf: (text) => text.replace(/crypto_.*\n/g, "") }],
  [
    "connection-pinned",
    { resources: remote, constraints: ban("far", "node1") + ban("far", "node2") },
  ],
  ["remote-freeze", { resources: remote, properties: "no-quorum-policy=freeze" }],
  [
    "single-replica",
    {
      resources: `<bundle id="b"><podman image="i"/><network control-port="3121"/>${service("web")}</bundle>`,
    },
  ],
  ["sbd-ignores-quorum", { fenceAgent: "fence_sbd", properties: "no-quorum-policy=ignore" }],
];
