/**
 * The files in `releases/` were saved by those releases, in a sandbox of three nodes: web was moved to
 * node3, disabled and enabled, and moved again; then node3 lost power, and at last web's monitor failed (not in 0.3.0).
 * Only the sandbox's path was changed in them.
 */
import { expect, test } from "bun:test";
import { replay } from "../../../../cmd/incident/replay.ts";
import { readIncident } from "../../../../internal/operations/incident/file.ts";
import { timelineFactsOf, timelineOf } from "../../../../internal/reports/timeline/mod.ts";
import { records, type Said, timeline } from "./records.ts";

const RELEASES = ["0.1.0", "0.2.0"];
const incidentOf = (release: string) =>
  readIncident(`${import.meta.dir}/releases/${release}.incident`);

test.each(RELEASES)("an incident file of %s gives each outage with its cause", async (release) => {
  const { timeline: told, same } = replay(await incidentOf(release));
  expect(same).toBe(true);
  const outages = told.outages.toReversed();
  expect(outages.map(({ cause }) => cause.split(";")[0])).toEqual([
    "root on node1 moved web to node3",
    "root on node1 disabled web",
    "root on node1 moved web to node3",
    "node3 stopped answering (power, crash or network)",
    "the monitor of web on node2 (every 2s) failed: Not running",
  ]);
  expect(outages.flatMap(({ absences }) => absences.map(({ after }) => after)).join()).toBe(
    "node3,node2,node3,node2,node2",
  );
  expect(outages[3]!.response).toContain("fencing (reboot) of node3 succeeded");
});

test.each(RELEASES)("the logs of %s alone give the same outages", async (release) => {
  const { parts, savedMs } = await incidentOf(release);
  const logs = parts.map((part) => ({ ...part, cib: null, history: [], inputs: [] }));
  const { outages } = timelineOf(timelineFactsOf(logs, savedMs));
  const times = outages.flatMap(({ absences }) => absences.map((each) => each.times));
  expect(times.reduce((sum, each) => sum + each)).toBe(5);
  expect(outages[0]!.cause).toStartWith("the monitor of web on node2");
  expect(outages[1]!.cause).toStartWith("node3 stopped answering");
});

test("a node of 0.2.0 and a newer one tell of one loss and one fencing, in the newer words", () => {
  const loss = "Lost c: it has left the corosync membership";
  const fencing = "Fencing (reboot) of c by a, requested by tool.1, succeeded";
  const older = records("a", [
    [5, "Lost c: node is gone"],
    [6, "reboot of c by a for tool.1 succeeded"],
  ]);
  const start = "pacemakerd started on node b (id 2)";
  const said: Said[] = [
    [1, start],
    [5, loss],
    [6, fencing],
  ];
  const { events, remarks } = timeline(older, records("b", said, { aheadS: 30 }));
  expect(events.map(({ text }) => text)).toEqual([start, loss, loss, fencing]);
  expect(remarks.join()).toContain("The clock of b was 30s ahead");
});

test("a decision that was made again before its first action is told once", async () => {
  const { events } = replay(await incidentOf("0.2.0")).timeline;
  expect(events.filter(({ text }) => text.startsWith("decided: Recover web"))).toHaveLength(1);
});

test("an incident file of 0.3.0 gives the outages that that release found in it", async () => {
  const { timeline: told, same } = replay(await incidentOf("0.3.0"));
  expect(same).toBe(true);
  expect(told.outages.map(({ cause }) => cause)).toEqual([
    "node3 joined the cluster",
    "node3 stopped answering (its fence device reported it as powered off); declared lost after 0.60 s",
    "root on node1 moved web to node3",
    "root on node1 disabled web",
    "root on node1 moved web to node3",
  ]);
});
