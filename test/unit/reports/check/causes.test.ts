/** One finding for each cause, and acknowledgements that cover only their cause. */
import { expect, test } from "bun:test";
import type { Element } from "../../../../internal/foundations/xml/mod.ts";
import { checkFailures, clusterOf } from "../../../../internal/reports/check/mod.ts";
import {
  type ClusterCopy,
  setNodePair,
  setPair,
} from "../../../../internal/reports/forecast/mod.ts";
import {
  acknowledgedIn,
  judge,
  setAcknowledgement,
} from "../../../../internal/reports/status/mod.ts";
import { madeUpFacts } from "../../../harness/overview.ts";
import { meta, type Paper, paperCluster, service, TIME } from "../../../harness/paper-cluster.ts";
import { ban, xml } from "./cases.ts";

const DEVICE = '<primitive id="f" class="stonith" type="fence_test"/>';
const SHOP = `<group id="shop">${service("a")}${service("b")}</group>`;
const AFTER_DISK = '<rsc_order id="o" first="disk" then="shop"/>';
const DISABLED = service("disk", meta("target-role=Stopped"));
const FIRST = '<rsc_location id="first" rsc="shop" node="node1" score="1"/>';

const cibOf = ({ resources, ...more }: Paper) =>
  paperCluster({ properties: "", ...more, resources: resources + DEVICE });
function judged(cib: Element) {
  const cluster = clusterOf({ cib, conf: null, options: TIME });
  return judge(cluster.state, checkFailures(cluster).findings);
}
const lines = (cib: Element) =>
  judged(cib).findings.map(({ severity, id, text }) => `${severity} ${id}: ${text}`);
const bans = (id: string, ...nodes: number[]) => nodes.map((n) => ban(id, `node${n}`)).join("");
function acknowledge(cib: Element, id: string): void {
  const present = judged(cib).findings.filter((each) => each.id === id);
  expect(present).toHaveLength(1);
  setAcknowledgement(cib, id, "", present);
}
const givesUp = (id: string) => (copy: ClusterCopy) => {
  for (const n of [1, 2, 3]) copy.setAttribute(`node${n}`, `fail-count-${id}#start_0`, "INFINITY");
  copy.settle();
};

test.each<[Paper, string]>([
  [
    { resources: SHOP.replace(">", `>${service("disk")}`), event: givesUp("disk") },
    "given-up:disk: disk is not running after a failure, which keeps a and b down",
  ],
  [
    { resources: SHOP + DISABLED, constraints: AFTER_DISK },
    "not-running:a: disk is disabled, which keeps a and b down",
  ],
  [
    {
      resources: SHOP + service("disk"),
      constraints: `${bans("disk", 1, 2, 3)}<rsc_colocation id="c" rsc="shop" with-rsc="disk" score="INFINITY"/>`,
    },
    "not-running:disk: disk is not running, which keeps a and b down",
  ],
  [
    { resources: SHOP, constraints: '<rsc_order id="o" first="b" then="a"/>' },
    "not-running:a: a is not running, which keeps b down",
  ],
])("one critical finding (%#)", (paper, line) => {
  expect(lines(cibOf(paper))).toEqual([`critical ${line}`]);
});

test("a partition without quorum is one finding, with a subject also for a file", () => {
  const event = (copy: ClusterCopy) => {
    for (const node of ["node2", "node3"]) copy.confirmDown(node);
    copy.settle();
  };
  expect(
    lines(cibOf({ resources: SHOP, event })).filter((line) => line.startsWith("critical")),
  ).toEqual([
    expect.stringMatching(
      /^critical no-quorum: The cluster has no quorum\. So this node cannot run a\b.* does$/,
    ),
  ]);
});

test("resources that are down for reasons of their own keep their findings", () => {
  const cib = cibOf({
    resources: SHOP + service("disk"),
    constraints: bans("shop", 1, 2, 3) + AFTER_DISK.replace("/>", ' kind="Optional"/>'),
    event: givesUp("disk"),
  });
  expect(judged(cib).findings.map(({ id }) => id)).toEqual(["given-up:disk", "not-running:a"]);
});

const onShop = (name: string, value: string) => (cib: Element) =>
  setPair(cib.byId("shop")!, "meta_attributes", name, value);

test.each<[string, (cib: Element) => void]>([
  ["resource-maintenance:a", onShop("maintenance", "true")],
  ["unmanaged:a", onShop("is-managed", "false")],
  [
    "maintenance:node1",
    (cib) => setNodePair(cib, "node1", "instance_attributes", "maintenance", "on"),
  ],
  [
    "maintenance-mode",
    (cib) =>
      setPair(
        cib.descendants("crm_config")[0]!,
        "cluster_property_set",
        "maintenance-mode",
        "true",
      ),
  ],
])("%s is one warning, whether or not the service has failed", (id, begin) => {
  const running = cibOf({ resources: SHOP, constraints: FIRST });
  const failed = cibOf({
    resources: SHOP,
    constraints: FIRST,
    event: (copy) => copy.failResource(copy.settle().resourcesById.get("b")!),
  });
  for (const cib of [running, failed]) begin(cib);
  for (const { findings, assessment } of [running, failed].map(judged)) {
    expect(findings.map((each) => each.id)).toEqual([id]);
    expect(assessment.overall).toBe("warning");
  }
  expect(judged(failed).findings[0]!.text).toEndWith("with b out of service");
});

test("a default that makes resources unmanaged is named, unless they are unmanaged anyway", () => {
  const cib = cibOf({ resources: SHOP + service("disk", meta("is-managed=false")) });
  const defaults = cib.first("configuration")!.ensure("rsc_defaults");
  setPair(defaults, "meta_attributes", "is-managed", "false");
  defaults.first("meta_attributes")!.set("id", "all");
  expect(judged(cib).findings.map(({ text, fix }) => [text, fix])).toEqual([
    ["a, b and f are unmanaged", "pcs resource defaults set update all meta is-managed="],
    ["disk is unmanaged, with disk out of service", ""],
  ]);
});

test("maintenance does not excuse a managed resource that is down because of it", () => {
  const disk = service("disk", meta("is-managed=false"));
  expect(lines(cibOf({ resources: SHOP + disk, constraints: AFTER_DISK }))).toEqual([
    "critical not-running:a: a is not running, which keeps b down",
    "warning unmanaged:disk: disk is unmanaged, with disk out of service",
  ]);
});

test("an acknowledgement ends when the finding gets another resource or another cause", () => {
  const pinned = (constraints: string) =>
    cibOf({ resources: SHOP + service("web").replace("svc", "other"), constraints });
  const cib = pinned(bans("shop", 2, 3));
  acknowledge(cib, "no-failover:node1");
  const later = (constraints: string) => {
    const changed = pinned(constraints);
    changed.descendants("crm_config")[0]!.replaceWith(cib.descendants("crm_config")[0]!.clone());
    return judged(changed).findings.map(({ id }) => id);
  };
  expect(later(bans("shop", 2, 3))).toEqual([]);
  expect(later(bans("shop", 2, 3) + bans("web", 2, 3))).toEqual(["no-failover:node1"]);
  expect(later(bans("shop", 2, 3).replaceAll("ban-", "other-"))).toEqual(["no-failover:node1"]);
});

test("an acknowledgement covers what its finding holds down, and leaves nothing behind", () => {
  const cib = cibOf({ resources: SHOP + DISABLED, constraints: AFTER_DISK });
  const sets = () => cib.descendants("cluster_property_set").length;
  const before = sets();
  acknowledge(cib, "not-running:a");
  expect(lines(cib)).toEqual([]);
  setAcknowledgement(cib, "not-running:a", null);
  expect([lines(cib).length, sets()]).toEqual([1, before]);
});

test.each([
  [["not-running:a", "not-running:b"], "ok"],
  [["not-running"], "ok"],
  [["not-running:a"], "critical"],
])("the acknowledgements %p of 0.4.0 give the same verdict", (ids, verdict) => {
  const cib = cibOf({ resources: SHOP + DISABLED, constraints: AFTER_DISK });
  const stored = ids.map(
    (id, at) => `<nvpair id="k${at}" name="muster-acknowledged:${id}" value=""/>`,
  );
  cib
    .descendants("crm_config")[0]!
    .append(
      xml(
        `<cluster_property_set id="muster-acknowledged">${stored.join("")}</cluster_property_set>`,
      ),
    );
  expect<string>(judged(cib).verdict).toBe(verdict);
});

test.each([
  [false, ["fencing-failed-before:node1"]],
  [true, []],
])("a fencing that ended without success, cancelled: %p", (cancelled, ids) => {
  const facts = madeUpFacts();
  const ended = {
    id: "1",
    target: "node1",
    action: "reboot",
    client: "",
    origin: "",
    delegate: null,
  };
  facts.fencing.history = [
    { ...ended, state: "failed", completedMs: 1, exitReason: "why", cancelled },
  ];
  expect<readonly string[]>(judge(facts).findings.map(({ id }) => id)).toEqual(ids);
});

test("an acknowledged absence of a node does not hide its next loss", () => {
  const facts = madeUpFacts();
  facts.nodes[0]!.state = "offline";
  const cib = cibOf({ resources: SHOP });
  const ids = () => judge({ ...facts, ...acknowledgedIn(cib) }).findings.map(({ id }) => id);
  for (const id of ["first", "second"]) {
    const fencing = { id, target: "node1", action: "reboot", client: "", origin: "" };
    setAcknowledgement(cib, "offline:node1", "", judge(facts).findings);
    expect(ids()).not.toContain("offline:node1");
    facts.fencing.history.unshift({
      ...fencing,
      delegate: null,
      state: "success",
      completedMs: 1,
      exitReason: null,
    });
    expect(ids()).toContain("offline:node1");
  }
});
