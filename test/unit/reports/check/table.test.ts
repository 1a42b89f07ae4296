/** Each check finds its case, and nothing in a cluster that is in order. */
import { expect, test } from "bun:test";
import {
  BROKER_CHECKS,
  CHECKS,
  STORAGE_CHECKS,
  TAKE_OVER_CHECKS,
} from "../../../../internal/reports/check/mod.ts";
import { FINDINGS, judge } from "../../../../internal/reports/status/mod.ts";
import { madeUpFacts } from "../../../harness/overview.ts";
import { meta, pairs, promotableService, service } from "../../../harness/paper-cluster.ts";
import {
  answer,
  ban,
  builtInAlert,
  CASES,
  type Case,
  disk,
  exited,
  inspected,
  mailServer,
  typed,
  unitResource,
  xml,
} from "./cases.ts";

test.each(CASES.map(([kind, given, fix = ""]) => [kind, given, fix] as const))(
  "finds %s (%#)",
  (kind, given, fix) => {
    const found = inspected(given).findings.find((each) => each.kind === kind);
    expect(found?.fix).toContain(fix);
    expect(found?.fix).not.toContain("pcs constraint");
  },
);

const missing = { agents: { "ocf:test:svc": { problem: "is not installed", digest: "" } } };
const vip = service("vip").replace('type="svc"', 'type="IPaddr2"');
const db = service("db").replace('type="svc"', 'type="db"');

test.each<[string, Case]>([
  ["three nodes", {}],
  [
    "a pair with a delay",
    { nodes: 2, fence: "pcmk_host_list=node1,node2 pcmk_delay_base=node1:10s" },
  ],
  [
    "a webhook, on nodes without mail",
    { cib: builtInAlert("https://example.com/key"), reports: { canMail: false } },
  ],
  [
    "mail by a server outside, from nodes without mail",
    { cib: builtInAlert("ops@example.com", "smtp=192.0.2.25"), reports: { canMail: false } },
  ],
  [
    "mail by a server outside, from a cluster that runs another",
    { ...mailServer, cib: builtInAlert("ops@example.com", "smtp=192.0.2.25") },
  ],
  [
    "a unit that has exited, with a health check",
    { resources: unitResource("stack", "health-check=http://localhost/"), reports: exited },
  ],
  ["a device that says on", { reports: answer("on") }],
  [
    "an agent that is missing where it is banned",
    { constraints: ban("web", "node2"), report: missing },
  ],
  [
    "an agent that is missing where its primary is banned",
    {
      resources: service("web") + db,
      constraints: `${ban("db", "node2").replace("/>", ' resource-discovery="never"/>')}<rsc_colocation id="c" rsc="web" with-rsc="db" score="INFINITY"/>`,
      report: missing,
    },
  ],
  [
    "an address in its service's group",
    { resources: `<group id="g">${vip}${service("web")}</group>` },
  ],
  [
    "an order through a third resource",
    {
      resources: vip + db + service("web"),
      constraints:
        '<rsc_colocation id="c" rsc="web" with-rsc="vip" score="INFINITY"/>' +
        '<rsc_order id="o" first="vip" then="db"/><rsc_order id="p" first="db" then="web"/>',
    },
  ],
  [
    "maintenance mode, which the overview reports",
    {
      cib: (cib) =>
        void cib
          .descendants("cluster_property_set")[0]!
          .append(xml('<nvpair id="m" name="maintenance-mode" value="true"/>')),
    },
  ],
  ["one SBD disk under two names", { reports: disk("/dev/a", "1"), report: disk("/dev/b", "1") }],
  ["a clone", { resources: `<clone id="c">${service("web")}</clone>`, defaults: "" }],
  [
    "a unique clone with one instance for each node",
    {
      resources: `<clone id="c">${meta("globally-unique=true clone-node-max=1")}${service("web")}</clone>`,
    },
  ],
  [
    "GFS2 on DRBD with several primaries, beside a volume that promotes itself",
    {
      resources:
        `<clone id="c">${meta("promotable=true promoted-max=3 notify=true interleave=true")}${promotableService("mirror").replace('type="svc">', `type="drbd">${pairs("instance_attributes", "drbd_resource=web")}`)}</clone>` +
        `<clone id="p">${meta("interleave=true")}${typed("pages", "Filesystem", "device=/dev/drbd1 directory=/a fstype=gfs2")}</clone>` +
        typed("mail", "Filesystem", "device=/dev/drbd/by-res/mail/0 directory=/b"),
      constraints:
        '<rsc_colocation id="with" rsc="p" with-rsc="c" with-rsc-role="Promoted" score="INFINITY"/>' +
        '<rsc_order id="o" first="c" first-action="promote" then="p" then-action="start"/>',
    },
  ],
  ["a stickiness of 0 that somebody chose", { defaults: "resource-stickiness=0" }],
  [
    "a node with a further address of its own",
    { report: { addresses: { node1: ["10.0.0.1", "fe80::1"] } } },
  ],
])("finds nothing in %s", (_name, given) => {
  expect(inspected(given).findings.map(({ id }) => id)).toEqual([]);
});

test("a check's findings change the verdict and not the health, until they are acknowledged", () => {
  const { findings } = inspected({ defaults: "" });
  expect(judge(madeUpFacts(), findings)).toMatchObject({ health: "ok", verdict: "warning" });
  const accepted = judge({ ...madeUpFacts(), acknowledged: ["no-stickiness"] }, findings);
  expect(accepted).toMatchObject({ verdict: "ok", findings: [] });
});

test("a user's text stays one word in the commands that findings print", () => {
  const odd = `a b'c"$(echo d);\`echo e\` *`;
  const { findings } = inspected({
    report: { missingAlerts: [odd] },
    cib(cib) {
      const operations = cib.descendants("operations")[0]!;
      for (const op of operations.elements()) if (op.get("name") === "stop") op.remove();
      operations.append(xml('<op id="s" name="stop" interval="0" timeout="1s"/>'));
      operations.byId("s", "op")!.set("description", odd);
    },
  });
  const wordsOf = (kind: string): string[] => {
    const { fix } = findings.find((each) => each.kind === kind)!;
    return Bun.spawnSync(["sh", "-c", `printf '%s\\n' ${fix}`])
      .stdout.toString()
      .split("\n");
  };
  expect(wordsOf("alert-agent-missing")).toEqual(["ls", "-l", odd, ""]);
  expect(wordsOf("stop-timeout-short")).toContain(`description=${odd}`);
});

test("a node that cannot be fenced is not blamed on constraints", () => {
  const { findings } = inspected({
    fence: "pcmk_host_list=node2,node3",
    constraints: '<rsc_location id="first" rsc="web" node="node1" score="1"/>',
  });
  expect(findings[0]).toMatchObject({ id: "no-failover:node1" });
  expect(findings[0]!.next).toStartWith("Give node1 a fence device");
});

const refusal = (reason: string) => [{ resource: "web", reason }];

test.each<[string, Case, string[]]>([
  ["passes where it runs", {}, ["critical computed", "warning observed"]],
  [
    "fails otherwise where it runs",
    { reports: { invalidInUse: refusal("port in use") } },
    ["critical computed", "warning observed"],
  ],
  [
    "fails alike where it runs",
    { reports: { invalidInUse: refusal("no file on node1") } },
    ["notice guessed"],
  ],
  [
    "runs on a node of 0.4.0",
    { reports: { invalidInUse: undefined } },
    ["critical computed", "warning observed"],
  ],
  ["had no time where it runs", { reports: { unvalidated: ["web"] } }, ["notice guessed"]],
])("a validation that %s", (_name, given, expected) => {
  const { findings } = inspected({
    constraints: `${ban("web", "node3")}<rsc_location id="l" rsc="web" node="node1" score="1"/>`,
    report: { invalid: refusal("no file on node2") },
    ...given,
  });
  const told = findings.filter(({ kind }) => kind === "no-failover" || kind === "validation-fails");
  expect(told.map(({ severity, basis }) => `${severity} ${basis}`)).toEqual(expected);
});

test("method=cycle does no harm in a device that switches nothing", () => {
  const { findings } = inspected({ fenceAgent: "fence_heuristics_ping", fence: "method=cycle" });
  expect(findings.map(({ kind }) => kind)).not.toContain("fence-method-cycle");
});

test("a slow device does not count as one that cannot fence", () => {
  expect(inspected({ reports: answer("late") }).findings.map(({ severity }) => severity)).toEqual([
    "warning",
  ]);
});

test("every check has a case, an id of its own, and its line in the manual", () => {
  const ids = Object.values(CHECKS).flatMap((checks) => checks.map(({ id }) => id));
  const tested = [
    ...CASES.map(([kind]) => kind),
    ...[...TAKE_OVER_CHECKS, ...STORAGE_CHECKS, ...BROKER_CHECKS].map(({ id }) => id),
    // older-examples.test.ts has it.
    "older-example",
  ];
  expect(ids.filter((id) => !tested.includes(id))).toEqual([]);
  const all = [...ids, ...Object.keys(FINDINGS)];
  expect(all).toEqual([...new Set(all)]);
});
