import { expect, test } from "bun:test";
import {
  fencingPlanLines,
  planFencing,
} from "../../../../internal/administration/drill/fencing.ts";
import { planDrill } from "../../../../internal/administration/drill/mod.ts";
import { movePlanLines, planMoves } from "../../../../internal/administration/drill/moves.ts";
import { snapshotOf } from "../../../../internal/administration/work/mod.ts";
import { type Finding, finding } from "../../../../internal/reports/status/mod.ts";
import {
  meta,
  type Paper,
  pairs,
  paperCluster,
  promotableService,
  service,
  TIME,
} from "../../../harness/paper-cluster.ts";

const at = (id: string, node: string, score: string) =>
  `<rsc_location id="${id}-${node}" rsc="${id}" node="${node}" score="${score}"/>`;
const beside = (id: string, other: string, more = 'score="INFINITY"') =>
  `<rsc_colocation id="${id}-${other}" rsc="${id}" with-rsc="${other}" ${more}/>`;

function plan(paper: Paper, ...names: string[]) {
  const planned = planMoves(
    paperCluster({ defaults: "resource-stickiness=1", ...paper }),
    TIME,
    names,
  );
  return planned.ok
    ? movePlanLines(planned.value)
        .filter((line) => line.startsWith(" "))
        .map((line) => line.trim())
    : planned.error;
}

test("a service visits each node that may get it, with what must follow it, and comes back", () => {
  const resources = `<group id="web">${service("ip")}${service("proxy")}</group>${service("log")}`;
  const constraints = at("web", "node2", "50") + beside("log", "web");
  expect(plan({ resources, constraints })).toEqual([
    "1. web from node2 to node1, with log",
    "2. web from node1 to node3, with log",
    "3. web from node3 to node2, with log",
  ]);
  expect(
    plan({ resources, constraints: constraints + at("web", "node1", "-INFINITY") }, "proxy"),
  ).toEqual([
    "1. web from node2 to node3, with log",
    "2. web from node3 to node2, with log",
    "web to node1: it may not run there (location constraint 'web-node1'); see 'pcs resource explain web'",
  ]);
  expect(plan({ resources }, "wbe")).toStartWith("there is no service 'wbe'");
});

test("no move is planned that would stop another service", () => {
  const constraints =
    at("a", "node1", "5") +
    at("b", "node2", "-INFINITY") +
    beside("b", "a", 'score="INFINITY" influence="false"');
  expect(plan({ resources: service("a") + service("b"), constraints }, "a")).toEqual([
    "1. a from node1 to node3, with b",
    "2. a from node3 to node1, with b",
    "a to node2: b would stop",
  ]);
});

test("an infinite preference does not keep a service from moving", () => {
  const paper = {
    resources: service("a"),
    constraints: at("a", "node1", "INFINITY"),
    defaults: "resource-stickiness=INFINITY",
  };
  expect(plan(paper)).toEqual([
    "1. a from node1 to node2",
    "2. a from node2 to node3",
    "3. a from node3 to node1",
  ]);
});

test("in an opt-in cluster, a service goes only where it is allowed", () => {
  const properties = "stonith-enabled=false symmetric-cluster=false";
  expect(
    plan({
      resources: service("a"),
      constraints: at("a", "node1", "5") + at("a", "node2", "0"),
      properties,
    }),
  ).toEqual([
    "1. a from node1 to node2",
    "2. a from node2 to node1",
    expect.stringMatching(/^a to node3: /),
  ]);
});

test("what is unmanaged, stopped or cloned is named and left alone", () => {
  const resources = `${service("a", meta("is-managed=false"))}${service("b", meta("target-role=Stopped"))}<clone id="c-clone">${service("c")}</clone>`;
  expect(plan({ resources })).toEqual([
    "c-clone: clones without an address, and bundles, are not moved; --fence tests them",
    "a: it is unmanaged",
    "b: it is not running",
  ]);
});

test("a replica without a promotion score is not promoted, also not by way of its address", () => {
  const scores = ["master-db=10", "master-db=5", "other=1"];
  const paper = () => {
    const left = [...scores];
    return {
      resources: `${service("vip")}<clone id="db-clone">${meta("promotable=true")}${promotableService("db")}</clone>`,
      constraints: beside("vip", "db-clone", 'score="INFINITY" with-rsc-role="Promoted"'),
      node: () => pairs("instance_attributes", left.shift()!),
    };
  };
  expect(plan(paper()).slice(0, 3)).toEqual([
    "1. db-clone (promoted) from node1 to node2, with vip",
    "2. db-clone (promoted) from node2 to node1, with vip",
    expect.stringMatching(/^db-clone .promoted. to node3: /),
  ]);
  expect(plan(paper(), "vip")).toEqual([
    expect.stringMatching(/^1. vip from node1 to node2, with db-clone/),
    expect.stringMatching(/^2. vip from node2 to node1/),
    expect.stringMatching(/^vip to node3: /),
  ]);
});

test("pgsql is switched over only if it is named, and then with a warning", () => {
  const paper = {
    resources: `${service("vip")}<clone id="db-clone">${meta("promotable=true")}${promotableService("db").replace("svc", "pgsql")}</clone>`,
    constraints: beside("vip", "db-clone", 'score="INFINITY" with-rsc-role="Promoted"'),
    node: () => pairs("instance_attributes", "master-db=10"),
  };
  expect([plan(paper)].flat().filter((line) => /^\d/.test(line))).toEqual([]);
  const named = planMoves(paperCluster(paper), TIME, ["db"]);
  expect(named.ok && movePlanLines(named.value).join("\n")).toMatch(
    /1\. db-clone.*\nWarning: .*copy the data to that node again/s,
  );
});

function fencing(node: string, more: Partial<Paper> = {}, checked: Finding[] = []) {
  const device = `<primitive id="fence" class="stonith" type="fence_x">${pairs("instance_attributes", "pcmk_host_list=node1,node2,node3")}</primitive>`;
  const cib = paperCluster({
    properties: "stonith-enabled=true",
    resources: device + service("a") + service("b"),
    constraints:
      at("a", "node3", "50") +
      at("a", "node1", "20") +
      at("b", "node1", "-INFINITY") +
      at("b", "node2", "-INFINITY"),
    ...more,
  });
  const now = { ...snapshotOf(cib, TIME, "node1"), checked };
  const planned = planDrill(now, { names: [], fence: node });
  return planned.ok ? fencingPlanLines(planFencing(now, node)).slice(1) : planned.error;
}

test("the plan of a fencing names what moves and what stays down", () => {
  expect(fencing("node3")).toEqual([
    "  a moves from node3 to node1",
    "  b STAYS DOWN until node3 is back",
  ]);
});

test("a fencing is refused of this node, without fencing, and if it would cost the quorum", () => {
  expect(fencing("node1")).toStartWith("a node cannot watch its own fencing");
  expect(fencing("node3", { properties: "stonith-enabled=false" })).toStartWith(
    "fencing is turned off",
  );
  const event: Paper["event"] = (copy) => {
    copy.stopNode("node2");
    copy.settle();
  };
  expect(fencing("node3", { event })).toStartWith(
    "the cluster would not survive the loss of node3",
  );
});

test("a fencing is refused if the device seems to switch another machine", () => {
  const wrongPlug = {
    ...finding("unclean", "node3"),
    messages: undefined,
    kind: "fence-plug-off" as const,
    text: "Wrong plug",
  };
  expect(fencing("node3", {}, [wrongPlug])).toStartWith("Wrong plug");
  expect(fencing("node2", {}, [wrongPlug])).toBeArray();
});

test.each([
  ["stonith-action=off", "pcmk_host_list=node3", true],
  ["", "pcmk_host_list=node3 pcmk_reboot_action=off", true],
  ["", "pcmk_host_list=node3", false],
])("with '%s' and a device with %s, the fenced node stays off: %p", (property, settings, off) => {
  const lines = fencing("node3", {
    properties: `stonith-enabled=true ${property}`,
    resources: `<primitive id="fence" class="stonith" type="fence_x">${pairs("instance_attributes", settings)}</primitive>`,
    constraints: "",
  });
  expect(lines.includes("  node3 STAYS OFF until you power it on")).toBe(off);
});

test("the plan names the nodes that cannot take a service now", () => {
  const event: Paper["event"] = (copy) => {
    copy.confirmDown("node2");
    copy.setAttribute("node3", "standby", "on");
  };
  expect(plan({ resources: service("web"), event })).toEqual([
    "moves to node2: it is offline",
    "moves to node3: it is in standby",
  ]);
});

test("the name of a service on all nodes drills its address, and a live migration is called that", () => {
  const resources = `<clone id="c-clone">${service("c")}</clone>${service("ip").replace("svc", "IPaddr2")}${service("vm", meta("allow-migrate=true"))}`;
  const paper = { resources, constraints: beside("ip", "c-clone") };
  expect(plan(paper, "c")).toEqual(
    Array(3).fill(expect.stringMatching(/^\d. ip from node\d to node\d$/)),
  );
  const planned = planMoves(paperCluster({ defaults: "resource-stickiness=1", ...paper }), TIME, [
    "vm",
  ]);
  const lines = planned.ok ? movePlanLines(planned.value) : [];
  expect(lines.slice(0, 2)).toEqual([
    "The drill makes these moves:",
    expect.stringContaining("by live migration"),
  ]);
});
