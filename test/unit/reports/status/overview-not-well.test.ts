/** Every service is up, and yet the first screen must not say that all is well. */

import { describe, expect, test } from "bun:test";
import { whatIf } from "../../../../internal/administration/pcs/mod.ts";
import { unpackStatus } from "../../../../internal/engine/scheduler/mod.ts";
import { statesOf } from "../../../../internal/foundations/cib/mod.ts";
import { HIDDEN } from "../../../../internal/foundations/secrets/mod.ts";
import { Element } from "../../../../internal/foundations/xml/mod.ts";
import type { ClusterCopy } from "../../../../internal/reports/forecast/mod.ts";
import { setPair } from "../../../../internal/reports/forecast/pairs.ts";
import { factsOf, judge, type Ring } from "../../../../internal/reports/status/mod.ts";
import { SURVIVES } from "../../../../internal/ring/qdevice/mod.ts";
import { madeUpFacts } from "../../../harness/overview.ts";
import {
  meta,
  type Paper,
  pairs,
  paperCluster,
  promotableService,
  service,
  TIME,
} from "../../../harness/paper-cluster.ts";

const DEVICE = '<primitive id="f" class="stonith" type="fence_test"/>';
const PING = `<primitive id="p" class="ocf" provider="pacemaker" type="ping">${pairs("instance_attributes", "host_list=x multiplier=10")}</primitive>`;
const clone = (settings: string, inner = service("a")): string =>
  `<clone id="k">${meta(settings)}${inner}</clone>`;
const ban = (id: string, node: string): string =>
  `<rsc_location id="l" rsc="${id}" node="${node}" score="-INFINITY"/>`;

function kinds(resources: string, more: Partial<Paper> = {}): string {
  const cib = paperCluster({ ...more, resources: resources + DEVICE, properties: "" });
  const { health, findings } = judge(factsOf(unpackStatus(cib, TIME), "node1"));
  return [health, ...findings.map(({ kind }) => kind)].join(" ");
}

function record({ cib }: ClusterCopy, node: string, id: string, operation: string): Element {
  const history = statesOf(cib, node)[0]!
    .descendants("lrm_resource")
    .find((each) => each.id === id)!;
  return history.append(
    new Element("lrm_rsc_op", {
      id: `${id}_${operation}_0`,
      operation,
      "call-id": "999",
      "transition-key": "1:999:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx",
      "rc-code": "0",
      "op-status": "0",
      interval: "0",
      "last-rc-change": String(TIME.nowMs / 1000 + 1),
    }),
  );
}

test.each([
  ["critical multiply-active", "a", "b", `<group id="g">${service("a")}${service("b")}</group>`],
  ["critical multiply-active", "a:0", "k", clone("globally-unique=true clone-max=2")],
  ["warning surplus-instances", "a", "k", clone("clone-max=1")],
])("%s: %s is found on another node while %s is unmanaged", (told, id, unmanaged, resources) => {
  const event = (copy: ClusterCopy): void => {
    setPair(copy.cib.byId(unmanaged)!, "meta_attributes", "is-managed", "false");
    record(copy, "node3", id, "start");
    copy.settle();
  };
  expect(kinds(resources, { event })).toBe(`${told} unmanaged`);
});

test.each([1, 2])("a live migration is no second copy, after step %d", (steps) => {
  const event = (copy: ClusterCopy): void => {
    const done = [record(copy, "node1", "a", "migrate_to")];
    if (steps > 1) done.push(record(copy, "node3", "a", "migrate_from"));
    for (const each of done) each.set("migrate_source", "node1").set("migrate_target", "node3");
  };
  expect(kinds(service("a", meta("allow-migrate=true")), { event })).toBe("ok");
});

test("a node on standby is not empty until its resources have stopped", () => {
  const event = (copy: ClusterCopy): void => copy.setAttribute("node1", "standby", "on");
  expect(kinds(clone(""), { event })).toBe("warning standby-active standby-until-reboot");
});

test("nothing moves off a node that shuts down in maintenance", () => {
  const event = (copy: ClusterCopy): void => {
    copy.setAttribute("node1", "maintenance", "true");
    copy.stopNode("node1");
  };
  expect(kinds(service("a"), { event })).toBe("warning leaving-in-maintenance leaving");
});

test.each([
  ["0", "warning ping-fails"],
  ["5", "warning ping-fails"],
  ["10", "ok"],
])("a ping score of %s out of 10: %s", (score, told) => {
  const event = (copy: ClusterCopy): void => copy.setAttribute("node2", "pingd", score);
  expect(kinds(clone("", PING), { event })).toBe(told);
});

test.each([
  ["critical invalid", `<bundle id="k"><podman image="i"/>${service("a")}</bundle>`],
  ["critical invalid", `<group id="g">${service("a")}<primitive id="b" template="a"/></group>`],
  ["ok", clone("clone-max=0")],
  ["ok", `<bundle id="k"><podman image="i"/><network control-port="1"/>${service("a")}</bundle>`],
])("only what the scheduler ignores is invalid (%#): %s", (told, resources) => {
  expect(kinds(resources)).toBe(told);
});

test("a clone with two instances to a node misses two", () => {
  const resources = clone("globally-unique=true clone-max=6 clone-node-max=2");
  expect(kinds(resources, { constraints: ban("k", "node3") })).toBe("ok instances-stopped");
});

test("a node that is offline fences nobody", () => {
  const event = (copy: ClusterCopy): void => copy.confirmDown("node3");
  expect(kinds("", { constraints: ban("f", "node2"), event })).toBe("warning offline unfenceable");
});

function ringWith(total: number): Ring {
  const spread = { medianMs: 0, p99Ms: 0, maxMs: 0 };
  return {
    id: "1.1",
    nodeId: 1,
    quorate: true,
    votes: { expected: 3, highestExpected: 3, total, needed: 2 },
    flags: [],
    members: [
      { nodeId: 1, name: "node1", votes: 2 },
      { nodeId: 0, name: "Qdevice", votes: total - 2 },
    ],
    links: [],
    timing: { tokenRotation: spread, lateness: spread },
  };
}

test.each([
  [2, "warning"],
  [3, "ok"],
])("all nodes are there, with %d of 3 votes: %s", (total, health) => {
  const ring = ringWith(total);
  expect<string>(judge({ ...madeUpFacts(), ring }).health).toBe(health);
});

test.each([
  [SURVIVES.either, []],
  [SURVIVES.arbitrator, ["votes-missing"]],
])("the quorum device votes for this node. %s %j", (survives, found) => {
  const ring = { ...ringWith(3), device: { connected: true, casts: true, survives } };
  const { findings } = judge({ ...madeUpFacts(), ring });
  expect<readonly string[]>(findings.map(({ kind }) => kind)).toEqual(found);
});

test("a device that has failed to start may still fence", () => {
  const event = (copy: ClusterCopy): void => {
    for (const node of ["node2", "node3"])
      copy.setAttribute(node, "fail-count-f#start_0", "INFINITY");
  };
  expect(kinds("", { event })).toBe("warning failed-before");
});

test.each([
  [true, "yes"],
  [false, "no"],
])("twice the timeout of a watchdog, with have-watchdog=%p, fences: %s", (fed, fenceable) => {
  const properties = `stonith-watchdog-timeout=-1 have-watchdog=${fed}`;
  const cib = paperCluster({ resources: "", properties });
  expect(factsOf(unpackStatus(cib, TIME), "node1").fencing.targets[0]).toMatchObject({ fenceable });
});

test.each([
  [true, "2Node", "warning"],
  [true, "AutoTieBreaker", "ok"],
  [false, "2Node", "ok"],
])("have-watchdog=%p with the quorum's flag %s: %s", (fed, flag, health) => {
  const cib = paperCluster({ resources: DEVICE, properties: `have-watchdog=${fed}` });
  const facts = factsOf(unpackStatus(cib, TIME), "node1");
  expect<string>(judge({ ...facts, ring: { ...ringWith(3), flags: [flag] } }).health).toBe(health);
});

describe("a device that switches nothing off", () => {
  const device = (id: string, agent: string, settings = ""): string =>
    `<primitive id="${id}" class="stonith" type="${agent}">${meta(settings)}</primitive>`;

  test.each([
    ["fence_kdump", "Started", ["w", "p"], true],
    ["fence_kdump", "Stopped", ["w", "p"], false],
    ["fence_kdump", "Started", ["w"], false],
    ["fence_kdump", "Started", [], true],
    ["fence_kdump", "Stopped", [], false],
    ["fence_heuristics_ping", "Started", ["w,p"], true],
    ["fence_heuristics_ping", "Started", ["w"], false],
  ])("%s, a power switch that is %s, levels %j: %p", async (agent, role, levels, fenceable) => {
    const resources =
      service("a") + device("w", agent) + device("p", "fence_test", `target-role=${role}`);
    const cib = paperCluster({ resources, properties: "" });
    const topology = cib.first("configuration")!.append(new Element("fencing-topology"));
    for (const [i, devices] of levels.entries()) {
      const level = { id: `l${i}`, index: String(i + 1), target: "node1", devices };
      topology.append(new Element("fencing-level", level));
    }
    const { health } = judge(factsOf(unpackStatus(cib, TIME), "node1"));
    expect(health).toBe(fenceable ? "ok" : "warning");
    const forecast = await whatIf(cib, { kind: "node-dies", node: "node1" }, TIME);
    const outage = forecast.ok && forecast.value.outages.find(({ resource }) => resource === "a");
    expect(outage).toMatchObject({ to: fenceable ? expect.any(String) : null });
  });
});

test.each([
  ["false", true, "warning unwatched"],
  ["false", false, "warning unmanaged"],
  ["true", true, "ok"],
])("a monitor with enabled=%s, managed: %p", (enabled, managed, told) => {
  const event = ({ cib }: ClusterCopy): void => {
    cib.byId("a-monitor")!.set("enabled", enabled);
    setPair(cib.byId("a")!, "meta_attributes", "is-managed", String(managed));
  };
  expect(kinds(service("a"), { event })).toBe(told);
});

test.each([
  ["nothing", (): void => {}, "critical unclean"],
  [
    "no quorum",
    ({ cib }: ClusterCopy): void => void cib.set("have-quorum", "0"),
    "critical no-quorum unclean-spared",
  ],
  [
    "maintenance mode",
    ({ cib }: ClusterCopy): void =>
      void setPair(
        cib.descendants("crm_config")[0]!,
        "cluster_property_set",
        "maintenance-mode",
        "true",
      ),
    "critical unclean-spared maintenance-mode",
  ],
])("what holds back the fencing of a lost node: %s", (_, hinder, told) => {
  const event = (copy: ClusterCopy): void => {
    copy.loseNode("node3");
    hinder(copy);
  };
  expect(kinds(service("a"), { event })).toBe(told);
});

test.each([
  [0, "", "ok"],
  [1, "", "ok"],
  [2, "", "ok"],
  [2, "node2 node3", "ok promotions-missing"],
  [1, "node1 node2 node3", "critical not-promoted"],
])("promoted-max=%d, and no promotion on %j: %s", (most, banned, told) => {
  const constraints = (banned.match(/\S+/g) ?? [])
    .map((n) => `<rsc_location id="${n}-l" rsc="k" role="Promoted" node="${n}" score="-INFINITY"/>`)
    .join("");
  const node = (): string => pairs("instance_attributes", "master-a=10");
  const resources = clone(`promotable=true promoted-max=${most}`, promotableService("a"));
  expect(kinds(resources, { constraints, node })).toBe(told);
});

test("stop-all-resources is named once, in the place of each resource", () => {
  const resources = service("a") + service("b") + DEVICE;
  const cib = paperCluster({ resources, properties: "stop-all-resources=true" });
  expect(judge(factsOf(unpackStatus(cib, TIME), "node1")).findings).toMatchObject([
    { severity: "critical", command: ["property", "set", "stop-all-resources=false"] },
  ]);
});

test.each([
  ["", "warning role-unwatched"],
  ['role="Promoted" enabled="false"', "warning role-unwatched"],
  ['role="Promoted"', "ok"],
])("a monitor without a role does not watch the promoted instance; a second: %p", (more, told) => {
  const second = `<op id="m" name="monitor" interval="9s" ${more}/></operations>`;
  const resources = clone("promotable=true", service("a").replace("</operations>", second));
  const node = (): string => pairs("instance_attributes", "master-a=10");
  expect(kinds(resources, { node })).toBe(told);
});

test("a password in a node attribute is masked", () => {
  const cib = paperCluster({
    resources: service("a"),
    event(copy) {
      copy.setAttribute("node1", "ipmi_password", "hunter2");
      copy.setAttribute("node1", "master-valkey", "7");
    },
  });
  const [node] = factsOf(unpackStatus(cib, TIME), "node1").nodes;
  expect(node!.attributes).toEqual({ ipmi_password: HIDDEN, "master-valkey": "7" });
});
