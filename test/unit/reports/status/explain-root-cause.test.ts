import { expect, test } from "bun:test";
import { schedule } from "../../../../internal/engine/scheduler/mod.ts";
import { Element } from "../../../../internal/foundations/xml/mod.ts";
import { explainResource, explanationText } from "../../../../internal/reports/explain/mod.ts";
import type { ClusterCopy } from "../../../../internal/reports/forecast/mod.ts";
import {
  meta,
  type Paper,
  paperCluster,
  promotableService,
  service,
  TIME,
  withRemote,
} from "../../../harness/paper-cluster.ts";

function explained(paper: Paper, id: string, node: string | null = null) {
  const { working } = schedule(paperCluster(paper), { ...TIME, explain: true, rules: "muster" });
  return explainResource(working, id, node);
}

/** Records a failed operation as the node would, with its fail count. */
function fail(copy: ClusterCopy, id: string, n: number, task: string, rc: number, status = 0) {
  const history = copy.cib.byId(String(n), "node_state")!.byId(id, "lrm_resource")!;
  const last = history.byId(`${id}_last_0`)!;
  for (const entry of history.elements()) if (entry !== last) entry.remove();
  const expected = task === "monitor" ? 7 : 0;
  last
    .set("operation", task)
    .set("operation_key", `${id}_${task}_0`)
    .set("transition-key", `1:1:${expected}:x`);
  last
    .set("rc-code", String(rc))
    .set("op-status", String(status))
    .set("exit-reason", "port 80 is taken");
  history.append(last.clone().set("id", `${id}_last_failure_0`));
  if (task !== "monitor") copy.setAttribute(`node${n}`, `fail-count-${id}#${task}_0`, "INFINITY");
}

const together = (a: string, b: string, more = "") =>
  `<rsc_colocation id="${a}-with-${b}" rsc="${a}" with-rsc="${b}" score="INFINITY" ${more}/>`;
const after = (a: string, b: string) =>
  `<rsc_order id="${a}-after-${b}" first="${b}" then="${a}"/>`;
const services = (ids: string) =>
  ids
    .split(" ")
    .map((id) => service(id))
    .join("");

test.each(["vip", "files", "m6"])("%s names the last member of its group, which failed", (id) => {
  const [one] = explained(
    {
      resources: `<group id="site">${services("vip files m3 m4 m5 m6 http")}</group>`,
      constraints: '<rsc_location id="l" rsc="site" node="node1" score="50"/>',
      event: (copy) => {
        fail(copy, "http", 1, "start", 1);
        copy.settle();
      },
    },
    id,
    "node1",
  );
  expect(one?.nodes[0]?.why_not).toStartWith(
    "'http' may not run here: its start failed here (Error occurred: port 80 is taken)",
  );
  expect(one?.nodes[0]?.why_not).toEndWith(`${id} is in group 'site' with 'http'`);
  expect(one?.summary).toContain("'http' may not run here");
  expect(one?.nodes[0]?.to_change.join()).toContain("pcs resource cleanup http node=node1");
});

test.each([
  ["colocations", together, "a must be with 'b' (constraint 'a-with-b')"],
  ["orders", after, "a waits for 'b' to start (constraint 'a-after-b')"],
])("a chain of %s is followed to the disabled resource", (_, link, last) => {
  const [one] = explained(
    {
      resources: services("a b c") + service("d", meta("target-role=Stopped")),
      constraints: link("a", "b") + link("b", "c") + link("c", "d"),
    },
    "a",
  );
  expect(one?.why).toStartWith(
    `'d' cannot start: target-role is Stopped; 'b' depends on 'd' through 'c'; ${last}`,
  );
});

test("an order leads to each node's reason when the first resource has no node", () => {
  const [one] = explained(
    {
      resources: services("a b"),
      constraints: after("a", "b"),
      event: (copy) => {
        for (const n of [1, 2]) fail(copy, "b", n, "start", 1);
        copy.setAttribute("node3", "standby", "on");
        copy.settle();
      },
    },
    "a",
  );
  expect(one?.why).toMatch(
    /^'b' can run on no node \(node1, node2: its start failed here \(Error occurred: port 80 is taken\).*node3: the node is in standby\)/,
  );
});

test("a restart names the failure at the start of the chain", () => {
  const [one] = explained(
    {
      resources: services("a b c"),
      constraints: after("a", "b") + after("b", "c"),
      event: (copy) => copy.failResource(copy.settle().resourcesById.get("c")!),
    },
    "a",
  );
  expect(one?.why).toMatch(
    /^'c' has failed on node\d \(monitor: Not running\); 'b' depends on 'c'; a is ordered after 'b'$/,
  );
});

test.each([
  [0, 'its agent ocf:test:svc answered the probe with "Not installed: port 80 is taken"'],
  [7, "its agent ocf:test:svc is not installed"],
])("a probe that finds nothing installed (status %d) names the agent", (status, why) => {
  const all = explained(
    {
      resources: service("a"),
      event: (copy) => {
        for (const n of [1, 2, 3]) fail(copy, "a", n, "monitor", 5, status);
      },
    },
    "a",
  );
  expect(all[0]?.why).toBe(`${why}, on every node`);
  expect(all.flatMap(explanationText).join()).not.toContain("_last_");
});

function database(scores: (string | null)[], constraints = "", then?: Paper["event"]): Paper {
  return {
    resources: `<clone id="k">${meta("promotable=true")}${promotableService("db")}</clone>${service("ip")}`,
    constraints: together("ip", "k", 'with-rsc-role="Promoted"') + constraints,
    event: (copy) => {
      for (const [i, score] of scores.entries())
        copy.setAttribute(`node${i + 1}`, "master-db", score);
      copy.settle();
      then?.(copy);
    },
  };
}

function remarksOn(paper: Paper, node: string): string {
  return explained(paper, "db", node)
    .find((one) => one.goes_to === node)!
    .remarks.join("\n");
}

test("the promoted instance and a standby tell their ranks and what they are made of", () => {
  const paper = database(
    ["100", "120", null],
    '<rsc_location id="l" rsc="k" node="node1" role="Promoted" score="50"/>',
  );
  const first =
    "150 on node1 (promotion score 100, 50 for location constraint 'l' for role Promoted)";
  expect(remarksOn(paper, "node1")).toContain(
    `because it scores ${first}; the others score 120 on node2`,
  );
  expect(remarksOn(paper, "node2")).toContain(
    "It is not promoted, but could be: it scores 120 on node2",
  );
  expect(remarksOn(paper, "node3")).toContain(
    "It cannot be promoted: its agent has set no promotion score on node3",
  );
});

test("the promoted instance tells that no standby could take over", () => {
  const paper = database(
    ["100", "-INFINITY", "5"],
    '<rsc_location id="l" rsc="k" node="node3" role="Promoted" score="-INFINITY"/>',
  );
  const remarks = remarksOn(paper, "node1");
  expect(remarks).toContain("No other instance could take over the role");
  expect(remarks).toContain("its promotion score on node2 is -INFINITY");
  expect(remarks).toContain("on node3, location constraint 'l' for role Promoted counts -INFINITY");
  expect(explained(paper, "ip", "node2")[0]?.nodes[0]?.why_not).toStartWith(
    "'db' cannot be promoted: its promotion score on node2 is -INFINITY",
  );
});

test("an address without a promoted partner names the agents' scores", () => {
  const [one] = explained(database(["-1", "-1", "-1"]), "ip", "node1");
  expect(one?.nodes[0]?.why_not).toStartWith(
    "'db' cannot be promoted: its promotion score on node1 is -1",
  );
});

test("an address names the blocked instance, not a healthy standby", () => {
  const paper = database(["100", "50", "50"], "", (copy) => {
    fail(copy, "db", 1, "stop", 1);
    for (const entry of copy.cib.byId("db", "lrm_resource")!.elements())
      entry.set("undemoted", "true");
    copy.settle();
  });
  expect(explained(paper, "ip")[0]?.why).toContain(
    "its stop failed on node1 (Error occurred: port 80 is taken)",
  );
});

test("an instance that may still be promoted is named, with the reason", () => {
  const paper = database(["100", "50", "50"], "", (copy) => {
    fail(copy, "db", 1, "stop", 1);
    for (const entry of copy.cib.byId("db", "lrm_resource")!.elements())
      entry.set("was-promoted", "true");
  });
  expect(remarksOn(paper, "node2")).toContain(
    "db may still be promoted on node1: it was promoted, and its stop failed.",
  );
});

test("a standby tells that a blocked instance keeps the role, whatever the ranks", () => {
  const paper = database(["100", "50", "50"], "", (copy) => {
    fail(copy, "db", 1, "stop", 1);
    for (const entry of copy.cib.byId("db", "lrm_resource")!.elements())
      entry.set("undemoted", "true").set("was-promoted", "true");
  });
  expect(remarksOn(paper, "node2")).toBe(
    "It is not promoted: the instance on node1 is blocked and may still be promoted (its demotion failed). That instance counts against promoted-max.",
  );
});

test("a standby tells that an unmanaged instance keeps the role, whatever the ranks", () => {
  const paper = database(["100", "50", "50"], "", (copy) => {
    const attributes = copy.cib.byId("1", "node")!.ensure("instance_attributes").set("id", "n1");
    attributes.append(new Element("nvpair", { id: "n1-m", name: "maintenance", value: "true" }));
  });
  expect(remarksOn(paper, "node2")).toBe(
    "It is not promoted: the instance on node1 is unmanaged and keeps the role. That instance counts against promoted-max.",
  );
});

test("a service that may still run on a remote node is named, with the reason", () => {
  const event: Paper["event"] = ({ cib }) => {
    cib.byId("far", "node_state")!.set("leftovers", "a").first("lrm")!.remove();
  };
  const [one] = explained({ ...withRemote(), event }, "a");
  expect(one?.remarks.join()).toContain(
    "a may still be running on far: it ran there when the node's history was erased",
  );
});
