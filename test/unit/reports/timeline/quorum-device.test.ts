/** A pair whose arbitrator is away when a node dies. */
import { expect, test } from "bun:test";
import { operation, records, type Said, timeline } from "./records.ts";

const UNVOTED =
  "node1 lost quorum: too few nodes were left, and the quorum device did not vote for it";
const loss: Said[] = [
  [100, "Lost node2: node is gone"],
  [104, "Quorum lost (1 members): no vote from the quorum device"],
];

test("the missing vote is the cause when the survivor stops its own service", () => {
  const said = [
    operation(5, "web_start_0", "node1"),
    ...loss,
    operation(105, "web_stop_0", "node1"),
  ];
  const [outage] = timeline(records("node1", said)).outages;
  expect(outage?.cause).toEndWith(UNVOTED);
  expect(outage?.response).not.toContain(UNVOTED);
});

test("the missing vote explains why the survivor does not take the lost node's service", () => {
  const [outage] = timeline(
    records("node1", [operation(5, "web_start_0", "node2"), ...loss]),
  ).outages;
  expect(outage?.cause).toStartWith("node2 stopped answering");
  expect(outage?.response).toContain(UNVOTED);
  expect(outage?.remedy.join()).toContain("'journalctl -u corosync-qdevice' on node1");
});
