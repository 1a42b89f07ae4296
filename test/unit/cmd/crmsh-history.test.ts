import { expect, test } from "bun:test";
import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { CrmshHistory } from "../../../cmd/engine/crmsh-history.ts";
import { writeInput } from "../../../internal/host/engine/mod.ts";
import { decompressed } from "../../../internal/host/files/mod.ts";
import { eventOfLine } from "../../../internal/reports/timeline/old-logs.ts";

function journalOf(copy: string | null, hasActions: boolean, ...messages: string[]) {
  const [journal, logged]: [string[], string[]] = [[], []];
  const history = new CrmshHistory((program, text) => journal.push(`${program}: ${text}`));
  const log = history.following({ write: (_, message) => void logged.push(message) });
  history.calculated(7, copy, hasActions);
  for (const message of messages) log.write("notice", message, eventOfLine(message));
  expect(logged).toEqual(messages);
  return journal;
}

const START = "Initiating start operation a_start_0 on node1";
const END = "Transition 7 (Complete=1, Failed=0, Total=3): Stopped (a change)";

test("a transition's beginning, operations and end are logged as Pacemaker's daemons log them", () => {
  expect(journalOf("/p/pe-input-2.bz2", true, START, "Something else", END)).toEqual([
    "pacemaker-schedulerd: Calculated transition 7, saving inputs in /p/pe-input-2.bz2",
    `pacemaker-controld: ${START}`,
    "pacemaker-controld: Transition 7 (Complete=1, Incomplete=2, Source=/p/pe-input-2.bz2): Stopped",
  ]);
});

test("an empty transition ends at once", () => {
  expect(journalOf("/p/pe-input-2.bz2", false).at(-1)).toEndWith("bz2): Complete");
});

test("without crmsh, the journal gets nothing", () => {
  expect(journalOf(null, true, START, END)).toEqual([]);
});

test.skipIf(Bun.which("bzip2") === null)("the copy for crmsh holds the same input", () => {
  const folder = mkdtempSync(join(tmpdir(), "muster-inputs-"));
  const input = { folder, kind: "input", next: 2, text: "<cib/>", nowMs: 5000 } as const;
  try {
    writeInput({ ...input, number: 0 });
    writeInput({ ...input, number: 1, withBzip2Copy: true });
    const files = readdirSync(folder).filter((name) => name.startsWith("pe-input-"));
    expect(files.sort()).toEqual(["pe-input-0.zst", "pe-input-1.bz2", "pe-input-1.zst"]);
    const copy = readFileSync(join(folder, "pe-input-1.bz2"));
    expect(`${copy.subarray(0, 3)} ${decompressed(copy)}`).toBe('BZh <cib execution-date="5"/>');
  } finally {
    rmSync(folder, { recursive: true });
  }
});
