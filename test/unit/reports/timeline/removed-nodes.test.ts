/** The removal of a lost node cancels its fencing, and leaves nothing to start. */
import { expect, test } from "bun:test";
import type { Outage } from "../../../../internal/reports/timeline/types.ts";
import { BEGIN_MS, operation, records, type Said, timeline } from "./records.ts";

const MEMBER = { nodes: '<node id="2" uname="b"/>', resources: "" };
const REMOTE = { nodes: "", resources: '<primitive id="b" provider="pacemaker" type="remote"/>' };
const NONE = { nodes: "", resources: "" };
const LOST: Said = [10, "Lost b: node is gone"];
const FAILED: Said = [12, "reboot of b by a for pacemaker-controld.9 failed"];
const RECOVERED = operation(22, "db_start_0", "a");

/** The second version is made at the 20th second, the third at the 40th. */
function outageOf(versions: (typeof NONE)[], ...said: Said[]): Outage {
  const history = versions.map(({ nodes, resources }, i) => ({
    file: `cib-${i}.raw`,
    savedMs: BEGIN_MS + i * 20_000,
    xml: `<cib epoch="${i}" update-user="ann" update-origin="a"><configuration><nodes>${nodes}</nodes>
      <resources><primitive id="db"/>${resources}</resources></configuration></cib>`,
  }));
  const { outages } = timeline({
    ...records("a", [operation(1, "db_start_0", "b"), ...said]),
    history,
  });
  return outages.find(({ absences }) => absences.some(({ service }) => service === "db"))!;
}

test.each<[string, typeof NONE, Said]>([
  ["member", MEMBER, LOST],
  ["remote node", REMOTE, [10, "Lost connection to remote node b: it kept silent for 1 s"]],
])("a lost %s that is removed unfenced may still run its services", (_, node, lost) => {
  const { response, remedy } = outageOf([node, NONE], lost, FAILED, RECOVERED);
  expect(response.slice(-2)).toEqual([
    "ann on a removed b from the cluster",
    "db was started without a fencing of b",
  ]);
  expect(remedy[0]).toStartWith(
    "b was removed without being fenced, and may still run db: power it off",
  );
  expect(remedy.join()).not.toMatch(/cluster start|systemctl start/);
});

test("no fencing is advised for a removed node while its service is still away", () => {
  const { response, remedy } = outageOf([MEMBER, NONE], LOST, FAILED);
  expect(response.join()).not.toContain("was started");
  expect(remedy[0]).toContain("may still run db");
  expect(remedy.join()).not.toContain("stonith confirm");
});

test("a node that was fenced before its removal is no danger", () => {
  const fenced: Said = [12, "reboot of b by a for pacemaker-controld.9 succeeded"];
  const { response, remedy } = outageOf([MEMBER, NONE], LOST, fenced, RECOVERED);
  expect(remedy[0]).toBe("b was removed from the cluster");
  expect([...response, ...remedy].join()).not.toMatch(/without a fencing|unfenced/);
});

test("a node that was stopped and removed is not to be started", () => {
  const said: Said[] = [[10, "Node b asks to shut down"], operation(11, "db_stop_0", "b")];
  expect(outageOf([MEMBER, NONE], ...said).remedy.join()).not.toContain("cluster start");
  expect(outageOf([MEMBER, NONE, MEMBER], ...said).remedy.join()).toContain("cluster start b");
});
