/** The ring's log reaches further than the engine's, which alone tells of services. */
import { expect, test } from "bun:test";
import { operation, records, type Said, timeline } from "./records.ts";

const formed = (s: number): Said => [s, "[TOTEM ] A new membership (1.5) was formed."];
const started = (s: number): Said => operation(s, "db_start_0", "node1");
const remarks = (...said: Said[]): string => timeline(records("node1", said)).remarks.join("\n");

test("with PCMK_logfile=none, no outage is no all-clear", () => {
  expect(remarks(formed(0))).toContain("node1 has no pacemaker.log");
});

test("a log that begins after the other records is named", () => {
  expect(remarks(formed(0), started(310))).toContain("log reaches back only to 2027-01-01 00:05");
});

test("a whole log needs no remark", () => {
  expect(remarks(formed(0), started(10), formed(11))).toBe("");
});

test("one node's log is enough", () => {
  const whole = records("node2", [started(0), started(310)]);
  const told = timeline(records("node1", [formed(0), started(310)]), whole);
  expect(told.remarks.join()).not.toContain("reaches back only");
});
