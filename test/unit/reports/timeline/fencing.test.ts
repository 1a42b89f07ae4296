import { expect, test } from "bun:test";
import { absences, operation, records, type Said, timeline } from "./records.ts";

const TOOL = "stonith_admin.5";
const DC = "pacemaker-controld.9";
const wanted = (s: number, client: string): Said => [s, `${client} wants to reboot b, operation x`];
const ended = (s: number, client: string, how = "succeeded"): Said => [
  s,
  `reboot of b by a for ${client} ${how}`,
];
const decided: Said = [10, "Cluster node b will be fenced: vm failed there"];
const SILENT = "b stopped answering (power, crash or network)";
const ON_REQUEST = `b was fenced at the request of ${TOOL}`;

test.each<[string, Said[], string]>([
  ["by hand", [wanted(10, TOOL), ended(19.2, TOOL)], ON_REQUEST],
  ["with the result first", [wanted(10, TOOL), ended(19, TOOL)], ON_REQUEST],
  ["led by another", [[10, `${TOOL} has c reboot b, operation x`], ended(20, TOOL)], ON_REQUEST],
  ["for a failed stop", [decided, wanted(10, DC), ended(20, DC)], "b was fenced: vm failed there"],
  [
    "by a device that reports a failure",
    [decided, wanted(10, DC), ended(20, DC, "failed")],
    "b stopped answering while it was being fenced: vm failed there",
  ],
  ["in vain, earlier", [wanted(3, TOOL), ended(4, TOOL, "failed"), ended(20, DC)], SILENT],
  ["when it was silent already", [wanted(19, TOOL), ended(20, TOOL)], SILENT],
])("the cause of the loss of a node that is fenced %s", (_, fencing, cause) => {
  const said: Said[] = [
    operation(1, "db_start_0", "b"),
    [13, "[TOTEM ] Token has not been received in 2500 ms"],
    [19.1, "Lost b: node is gone"],
    operation(21, "db_start_0", "a"),
    ...fencing,
  ];
  said.sort((a, b) => a[0] - b[0]);
  const told = timeline(records("a", said));
  expect(told.outages[0]?.cause).toStartWith(cause);
  expect(absences(told)).toEqual(["db 11-21"]);
});

test("a split that healed long ago does not hide the loss of the majority", () => {
  const survivor: Said[] = [
    [100, "Lost b: node is gone"],
    [100, "Quorum lost (1 member)"],
    [130, "Quorum acquired (3 members)"],
    operation(200, "db_start_0", "b"),
    [300, "Lost b: node is gone"],
    [300, "Quorum lost (1 member)"],
    [400, `off of b by a human for ${TOOL} succeeded`],
    operation(410, "db_start_0", "a"),
  ];
  const told = timeline(records("a", survivor), records("b", [[100.1, "Lost a: node is gone"]]));
  expect(told.outages.map(({ cause }) => cause)).toEqual([SILENT]);
  expect(absences(told)).toEqual(["db 300-410"]);
});

test("the fencing for a failed stop is told in the outage of what it stopped elsewhere", () => {
  const said: Said[] = [
    operation(1, "db_start_0", "a"),
    operation(9, "vm_stop_0", "b", "failed: Error occurred"),
    operation(10, "db_stop_0", "a", "began"),
    ended(20, DC),
  ];
  const told = timeline(records("a", said));
  const outage = told.outages.find((each) => each.absences.some(({ service }) => service === "db"));
  expect(outage?.cause).toContain("the stop of vm on b failed");
  expect(outage?.response).toContain("fencing (reboot) of b succeeded");
});
