import { expect, test } from "bun:test";
import { visiblePart, withinLimit } from "../../../cmd/look/timeline.ts";
import { Limits } from "../../../internal/foundations/base/mod.ts";
import { Element } from "../../../internal/foundations/xml/mod.ts";
import type { Timeline } from "../../../internal/reports/status/mod.ts";
import { eventsOf } from "../../../internal/reports/timeline/events.ts";
import type { Facts } from "../../../internal/reports/timeline/facts.ts";
import { eventOfLine } from "../../../internal/reports/timeline/old-logs.ts";

const MOST = Limits.pcsdTimelineEvents;

/** Events are oldest first, outages newest first. */
function timelineOf(length: number): Timeline {
  const times = Array.from({ length }, (_, i) => i + 1);
  const outage = { cause: "", absences: [], response: [], remedy: [] };
  return {
    events: times.map((atMs) => ({ atMs, node: "node1", kind: "node", text: "" })),
    outages: times.toReversed().map((atMs) => ({ atMs, ...outage })),
    remarks: ["Earlier"],
  };
}

test("pcsdTimelineEvents: at the limit all is shown", () => {
  expect(withinLimit(timelineOf(MOST))).toEqual(timelineOf(MOST));
});

test.each([MOST + 1, MOST * 10])("pcsdTimelineEvents: of %d the newest stay", (count) => {
  const { events, outages, remarks } = withinLimit(timelineOf(count));
  expect([events.length, events.at(-1)?.atMs]).toEqual([MOST, count]);
  expect([outages.length, outages[0]?.atMs]).toEqual([MOST, count]);
  expect(remarks).toEqual([
    "Earlier",
    expect.stringContaining(`last ${MOST} events`),
    expect.stringContaining(`${MOST} outages`),
  ]);
});

test("who sees a part of the CIB gets no agent's output, whatever words it has", () => {
  const lines = [
    "Fencing (reboot) of node2 by node1, requested by tool.1, succeeded",
    "fencing-ipmi_monitor (fence_ipmilan) error output [ Executing: ipmitool -P S3cret ]",
    "db_start_0 error output [ joined with password=S3cret ]",
  ].map((text) => ({ atMs: 1, node: "node1", level: "notice", text, event: eventOfLine(text) }));
  const facts: Partial<Facts> = { lines, changes: [], news: [], decisions: [] };
  const whole = { ...timelineOf(0), events: eventsOf(facts as Facts) };
  const { events } = visiblePart(whole, new Element("cib"));
  expect(events.map(({ text }) => text)).toEqual([lines[0]!.text]);
});

test("nor the name of a resource in a line about a node or fencing", () => {
  const lines = [
    "Cluster node node2 will be fenced: payroll failed there",
    "payroll requires fencing but fencing is disabled",
    "Unfencing node node2 because the definition of payroll changed",
    "Fencing (off) of node2 by node1, requested by tool.1, failed: payroll timed out",
    "Lost node2: it has left the corosync membership",
  ].map((text) => ({ atMs: 1, node: "node1", level: "notice", text, event: eventOfLine(text) }));
  const facts: Partial<Facts> = { lines, changes: [], news: [], decisions: [] };
  const whole = { ...timelineOf(0), events: eventsOf(facts as Facts) };
  expect(visiblePart(whole, new Element("cib")).events.map(({ text }) => text)).toEqual([
    "Cluster node node2 will be fenced",
    "Fencing (off) of node2 by node1, requested by tool.1, failed",
    "Lost node2: it has left the corosync membership",
  ]);
});
