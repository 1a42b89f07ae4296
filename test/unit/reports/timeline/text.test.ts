import { expect, test } from "bun:test";
import { english, type Message, say } from "../../../../internal/foundations/messages/mod.ts";
import { outageLines } from "../../../../internal/reports/timeline/mod.ts";
import { NOW_MS, operation, records, type Said, timeline } from "./records.ts";

const ALL = ["s1", "s2", "s3", "s4", "s5", "s6", "s7"];

test.each([[["s4", "s5"]], [ALL.slice(1)]])("of many services, %j are seen to be away", (down) => {
  const said: Said[] = [
    ...ALL.map((id) => operation(1, `${id}_start_0`, "b")),
    [10, "Lost b: node is gone"],
    ...ALL.filter((id) => !down.includes(id)).map((id) => operation(13, `${id}_start_0`, "a")),
  ];
  const lines = outageLines(timeline(records("a", said)), NOW_MS);
  const open = lines.filter((line) => line.includes("STILL DOWN")).join();
  expect(ALL.filter((id) => open.includes(id))).toEqual(down);
});

const decided = ALL.map((id) => say("decided", { actions: `Start fs (${id})` }));
const fenced = say("fencing-succeeded", { action: "reboot", node: "b" });

function shown(response: Message[]): string[] {
  const messages = { cause: say("by-time"), response, remedy: [] };
  const outages = [
    {
      atMs: NOW_MS,
      cause: "",
      absences: [],
      response: response.map(english),
      remedy: [],
      messages,
    },
  ];
  const lines = outageLines({ ...timeline(records("a", [])), outages }, NOW_MS);
  return lines
    .slice(
      lines.findIndex((line) => line.includes("Then:")),
      -1,
    )
    .map((line) => line.slice(11));
}

test("a failed start and its reason are not among the lines that are left out", () => {
  const failed = say("failure", { operation: "start of fs on b failed: disk full" });
  expect(shown(decided.toSpliced(4, 0, failed))).toEqual([
    ...[...decided.slice(0, 2), failed].map(english),
    "(4 more)",
    english(decided[6]!),
  ]);
});

test("nor is a fencing", () => {
  expect(shown(decided.toSpliced(4, 0, fenced))).toContain(english(fenced));
});

test("after a failed fencing, its repair is kept rather than the next try", () => {
  const repair = say("change", { author: "root on a", edits: "enabled fence" });
  const failed = say("fencing-failed", { action: "reboot", node: "b", result: say("failed") });
  expect(shown(decided.toSpliced(1, 0, failed, repair, fenced))).toContain(english(repair));
});
