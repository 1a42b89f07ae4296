/** The check finds graphs that are unsafe. Here, safe graphs lose some of their orders. */
import { expect, test } from "bun:test";
import { A, type Action, schedule } from "../../../../internal/engine/scheduler/mod.ts";
import { violationsOf } from "../../../../internal/engine/scheduler/safety/check.ts";
import {
  meta,
  type Paper,
  paperCluster,
  promotableService,
  service,
  TIME,
  withRemote,
} from "../../../harness/paper-cluster.ts";

/** The violations of the graph as it is, and of the graph in which nothing waits for a `task`. */
function violations(paper: Paper, task: string): [string[], string[]] {
  const result = schedule(paperCluster(paper), { ...TIME, rules: "muster" });
  const inputsOf = ({ before }: Action) =>
    before.filter((link) => link.graphed && link.action.task !== task).map((link) => link.action);
  const synapses = result.working.actions
    .filter((action) => action.has(A.addedToGraph))
    .map((action) => ({ action, inputs: inputsOf(action), maintenance: [] }));
  const damaged = violationsOf({ ws: result.working, synapses });
  return [result.violations().map(({ text }) => text), damaged.map(({ text }) => text)];
}

test("a start that does not wait for the stop elsewhere", () => {
  const paper: Paper = {
    resources: service("a"),
    event: (copy) => copy.setAttribute("node1", "standby", "on"),
  };
  expect(violations(paper, "stop")).toEqual([
    [],
    ["a_start_0 node2 can make 2 instances (on node2, node1), and the limit is 1"],
  ]);
});

test("a promotion that does not wait for the demotion", () => {
  const paper: Paper = {
    resources: `<clone id="k">${meta("promotable=true")}${promotableService("db")}</clone>`,
    event: (copy) => {
      copy.setAttribute("node1", "master-db", "5");
      copy.settle();
      copy.setAttribute("node2", "master-db", "50");
    },
  };
  expect(violations(paper, "demote")).toEqual([
    [],
    [expect.stringMatching(/^db_promote_0 node2 can make 2 instances/)],
  ]);
});

test("a start that does not wait for a fencing", () => {
  const paper: Paper = {
    resources: `${service("a")}<primitive id="f" class="stonith" type="fence_test"></primitive>`,
    properties: "stonith-enabled=true",
    event: (copy) => copy.loseNode("node1"),
  };
  const [intact, damaged] = violations(paper, "stonith");
  expect(intact).toEqual([]);
  expect(damaged).toContainEqual(
    expect.stringMatching(/^a_start_0 node. does not wait for the fencing of node1$/),
  );
});

test("a start that does not wait for the probe that ends a doubt", () => {
  const paper: Paper = {
    ...withRemote(),
    event: (copy) => {
      copy.cib.byId("far", "node_state")!.set("leftovers", "a").first("lrm")!.remove();
      copy.cib.byId("l")!.set("node", "node1");
    },
  };
  expect(violations(paper, "monitor")).toEqual([
    [],
    ["a_start_0 node1 can make 2 instances (on node1, far), and the limit is 1"],
  ]);
});

test("orders that contradict each other", () => {
  const constraints =
    '<rsc_order id="o" first="a" then="b"/><rsc_order id="p" first="b" then="a"/>';
  const [found] = violations({ resources: service("a") + service("b"), constraints }, "");
  expect(found).toEqual([
    expect.stringMatching(/^These actions wait for each other: a_start_0 node., b_start_0 node.$/),
  ]);
});
