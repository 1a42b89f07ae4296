import { expect, test } from "bun:test";
import { operation, records, type Said, timeline } from "./records.ts";

const begun = operation(1, "db_start_0", "b");
const failover: Said[] = [
  begun,
  [10, "Lost b: node is gone"],
  [12, "reboot of b by a for pacemaker-controld.9 succeeded"],
  operation(13, "db_start_0", "a"),
];
const booted: Said[] = [begun, [30, "Engine of node b (2) started"]];
const alone: Said[] = [[31, "Designated Controller is b"]];
const quorate: Said = [31, "Quorum acquired (1 members)"];
const joined: Said = [50, "Quorum acquired (3 members)"];
const led: Said = [50, "Designated Controller is a"];
const [BACK, OUT] = ["nothing urgent for b: it was back 40.0 s later", "if b is still offline"];

test.each<[string, Said[], Said[], string]>([
  ["boots and is still cut off", [], alone, OUT],
  ["boots and has quorum by itself", [], [quorate, ...alone], OUT],
  ["meets only others without quorum", [], [[50, "Designated Controller is c"]], OUT],
  ["joins later", [], [...alone, joined], BACK],
  ["has quorum by itself, then joins", [], [quorate, ...alone, led], BACK],
  ["is joined by the others", [[50, "Designated Controller is b"]], [quorate, ...alone], BACK],
  ["is lost again with nothing on it", [[90, "Lost b: node is gone"]], [joined], OUT],
])("a fenced node that %s", (_, ofA, ofB, remedy) => {
  const { outages } = timeline(
    records("a", [...failover, ...ofA]),
    records("b", [...booted, ...ofB]),
  );
  expect(outages[0]?.remedy[0]).toStartWith(remedy);
});

test("nobody is told to switch off a node that has come back", () => {
  const unfenced: Said[] = [
    begun,
    [10, "Lost b: node is gone"],
    [12, "reboot of b by a for pacemaker-controld.9 failed: Timed out"],
  ];
  const remedy = (ofB: Said[]): string =>
    timeline(records("a", unfenced), records("b", [...booted, ...ofB])).outages[0]!.remedy.join();
  expect(remedy(alone)).toContain("stonith confirm");
  expect(remedy([joined])).not.toContain("stonith confirm");
});

test("by its own files, a node is out until it has quorum", () => {
  const remarks = (said: Said[]): string =>
    timeline(records("b", [operation(0, "web_start_0", "a"), ...booted, ...said])).remarks.join();
  expect(remarks(alone)).toContain("b has no quorum");
  expect(remarks(alone)).not.toContain("until");
  expect(remarks([...alone, joined])).toContain("until 2027-01-01 00:00:40");
});
