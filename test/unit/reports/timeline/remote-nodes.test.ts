import { expect, test } from "bun:test";
import { type Element, printXml } from "../../../../internal/foundations/xml/mod.ts";
import { setPair } from "../../../../internal/reports/forecast/pairs.ts";
import { timelineFactsOf } from "../../../../internal/reports/timeline/mod.ts";
import { newsBetween, type Snapshot } from "../../../../internal/reports/timeline/snapshot.ts";
import { paperCluster, withRemote } from "../../../harness/paper-cluster.ts";
import { absences, BEGIN_MS, NOW_MS, operation, records, type Said, timeline } from "./records.ts";

const CALCULATED: Said = [2, "Calculated transition 1, saving inputs in /x/pe-input-1.zst"];

function replayed(cib: Element, said: Said[] = []) {
  const inputs = [{ file: "pe-input-1.zst", savedMs: BEGIN_MS, xml: printXml(cib) }];
  const part = records("node1", [operation(1, "a_start_0", "far"), CALCULATED, ...said]);
  return timelineFactsOf([{ ...part, inputs }], NOW_MS).decisions[0]!;
}

test("the loss of a remote node is one outage, from when it fell silent", () => {
  const told = timeline(
    records("a", [
      operation(1, "far_start_0", "a"),
      operation(2, "db_start_0", "far"),
      [30, "Lost connection to remote node far: it kept silent for 15 s"],
      operation(31, "far_monitor_10000", "a", "failed: Error occurred"),
      [32, "reboot of far by a for pacemaker-controld.9 succeeded"],
      operation(33, "db_start_0", "a"),
    ]),
  );
  expect(absences(told)).toEqual(["db 15-33", "far 15-"]);
  expect(told.outages).toHaveLength(1);
  expect(told.outages[0]?.remedy[0]).toEndWith("'systemctl start pacemaker_remote' there");
});

test("an action is logged for the node that drives the remote one, and is no difference", () => {
  const paper = withRemote();
  paper.constraints += '<rsc_location id="m" rsc="far" node="node2" score="100"/>';
  const cib = paperCluster(paper);
  setPair(cib.descendants("primitive")[0]!, "meta_attributes", "target-role", "Stopped");
  const decision = replayed(cib, [
    [3, "Initiating stop operation a_stop_0 on node2"],
    [4, "Transition 1 (Complete=1): Complete"],
  ]);
  expect(decision).toMatchObject({ strange: [], absent: [] });
});

test("a replay decides as the DC does: a fenced remote node is not fenced again", () => {
  const cib = paperCluster({ ...withRemote(), event: (copy) => copy.confirmDown("far") });
  setPair(cib.descendants("primitive")[2]!, "meta_attributes", "migration-threshold", "1");
  expect(replayed(cib).summary.join()).toMatch(/^(?!.*Fence).*Stop +far/);
});

test("a remote node says that its own files cannot tell", () => {
  const { remarks } = timeline(records("far", [[1, "node1 drives this node as far"]]));
  expect(remarks.join()).toContain("run this on a cluster node");
});

test("the attributes that a dead guest loses are no cleanup", () => {
  const guests = new Map([["vm", "guest"]]);
  const after: Snapshot = {
    active: [],
    online: [],
    stopped: [],
    quorate: true,
    overPromoted: [],
    guests,
    attributes: new Map(),
    tickets: new Map(),
  };
  const attributes = new Map([["guest", new Map([["fail-count-db#monitor_1000", "1"]])]]);
  expect(newsBetween({ ...after, attributes }, after)).toEqual([]);
});

test("a remote node that was shut down is not started by pcs", () => {
  const part = records("node1", [
    operation(1, "a_start_0", "far"),
    [10, "Node far asks to shut down"],
    operation(11, "a_stop_0", "far"),
  ]);
  const { outages } = timeline({ ...part, cib: printXml(paperCluster(withRemote())) });
  expect(outages[0]?.remedy[0]).toEndWith("'systemctl start pacemaker_remote' there");
});
