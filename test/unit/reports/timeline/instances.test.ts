/** A clone is away when its last instance is gone, so all of them must be known. */

import { expect, test } from "bun:test";
import { otherInstances } from "../../../../internal/engine/node/group/shared-events.ts";
import { statesOf } from "../../../../internal/foundations/cib/mod.ts";
import { recorded } from "../../../../internal/foundations/events/mod.ts";
import { paperCluster, service } from "../../../harness/paper-cluster.ts";
import { absences, operation, records, type Said, timeline } from "./records.ts";

const started = (...nodes: string[]): Said[] =>
  nodes.map((node) => operation(1, "c_start_0", node));
const stopped = (...nodes: string[]): Said[] =>
  nodes.map((node) => operation(80, "c_stop_0", node));
const told = (...said: Said[]): string[] => absences(timeline(records("node3", said)));

/** node3 boots into a cluster without `lost`. */
function back(...lost: string[]): Said[] {
  const cib = paperCluster({
    resources: `<clone id="c-clone">${service("c")}</clone>${service("web")}`,
    event: (copy) => {
      for (const node of lost) copy.loseNode(node);
    },
  });
  return [
    [50, "Engine of node node3 (3) started"],
    [50, "Quorum acquired (3 members)"],
    ...instanceLines(cib, "node3").map((text): Said => [51, text]),
    operation(55, "c_start_0", "node3"),
  ];
}

const instanceLines = (...given: Parameters<typeof otherInstances>) =>
  otherInstances(...given).map((event) => recorded(event).message);

test("an instance that ended while the node was out hides no later outage", () => {
  const before = [...started("node1", "node2", "node3"), operation(10, "c_stop_0", "node3")];
  expect(told(...before, ...back("node2"), ...stopped("node1", "node3"))).toEqual(["c 80-"]);
  expect(told(...before, ...back("node1", "node2"), ...stopped("node3"))).toEqual(["c 80-"]);
});

test("instances that began while the node was out keep the clone alive", () => {
  const before = operation(1, "web_start_0", "node1");
  expect(told(before, ...back(), ...stopped("node3"))).toEqual([]);
  expect(told(...back(), ...stopped("node3"))).toEqual([]);
});

test("the promoted role is learnt too", () => {
  const found: Said = [51, "Other instances of c: node1 (promoted), node2"];
  const said = [...started("node1", "node2"), operation(2, "c_promote_0", "node2"), found];
  expect(told(...said, ...stopped("node1"))).toEqual(["c (promoted) 80-"]);
});

test("what ran on a node that stays away after a power cut is still missed", () => {
  const before = [...started("node2"), operation(2, "c_promote_0", "node2")];
  const fenced: Said = [53, "reboot of node2 by node1 for pacemaker-controld.9 succeeded"];
  const said = [...before, ...back("node2").toSpliced(-1, 0, fenced)];
  expect(told(...said)).toEqual(["c (promoted) 50-"]);
});

test("a probe that is under way has found no instance", () => {
  const cib = paperCluster({ resources: `<clone id="c-clone">${service("c")}</clone>` });
  const last = statesOf(cib, "node2")[0]!.byId("c_last_0")!;
  last.set("operation", "monitor").set("op-status", "-1").set("rc-code", "193");
  expect(instanceLines(cib, "node3")).toEqual(["Other instances of c: node1"]);
});

test("a node runs a unique clone until its last instance there is gone", () => {
  const both = ["u:0", "u:1"].map((id) => operation(1, `${id}_start_0`, "node1"));
  const stop = (s: number, id: string): Said[] => [
    operation(s, `${id}_stop_0`, "node1", "began"),
    operation(s + 1, `${id}_stop_0`, "node1"),
  ];
  expect(told(...both, ...stop(10, "u:1"))).toEqual([]);
  expect(told(...both, ...stop(10, "u:1"), ...stop(20, "u:0"))).toEqual(["u 20-"]);
  const again = [[5, "Lost node1: node is gone"] as Said, operation(9, "u:1_start_0", "node1")];
  expect(told(...both, ...again, ...stop(20, "u:1"))).toEqual(["u 20-", "u 5-9"]);
});
