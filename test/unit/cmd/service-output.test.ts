import { expect, test } from "bun:test";
import { parseJournal } from "../../../internal/operations/service-output/journal.ts";
import { agentLines } from "../../../internal/operations/service-output/own.ts";
import { datedLines } from "../../../internal/operations/service-output/program.ts";
import type { PrintedLine } from "../../../internal/reports/status/mod.ts";

const shown = (lines: PrintedLine[]): string[] => lines.map(({ atMs, text }) => `${atMs} ${text}`);

test("a failure has the journal's late lines, but not those of the restart", () => {
  const entry = (ms: number, MESSAGE: unknown, MESSAGE_ID?: string): string =>
    JSON.stringify({ __CURSOR: `c${ms}`, __REALTIME_TIMESTAMP: `${ms}000`, MESSAGE, MESSAGE_ID });
  const starting = "7d4958e842da4a758f6c1cdc7b36dcc5";
  const json = [
    entry(40, "ready"),
    entry(30, "Starting", starting),
    entry(21, [110, 111]),
    entry(10, "Starting", starting),
  ];
  expect(shown(parseJournal(json.join("\n"), 20))).toEqual(["10 Starting", "21 no"]);
});

test("a program's lines are dated by the marks since the last rotation", () => {
  const bytes = Buffer.from("é\nfatal\nready\n");
  const marks = [
    { size: 900, changedMs: 1, markedMs: 2 },
    { size: 3, changedMs: 10, markedMs: 15 },
    { size: 9, changedMs: 20, markedMs: 25 },
    { size: 15, changedMs: 30, markedMs: 30 },
  ];
  expect(shown(datedLines(bytes, 0, marks, 99))).toEqual(["10 é", "20 fatal", "30 ready"]);
  expect(shown(datedLines(bytes, 0, marks, 22))).toEqual(["10 é", "20 fatal"]);
  expect(shown(datedLines(bytes.subarray(5), 5, marks, 99))).toEqual(["30 ready"]);
});

test("an agent's lines are not mixed with those of a resource with a longer name", () => {
  const log = ["db_start_0", "db_ip_start_0", "db:1_migrate_to_0"].map((key, atMs) => ({
    atMs,
    text: `${key} error output [ no ]`,
  }));
  expect(shown(agentLines(log, "db"))).toEqual(["0 no", "2 no"]);
});
