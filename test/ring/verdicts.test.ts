/** The recorded exit codes of Corosync's -t; verdicts/compare.ts asks the real one again. */
import { afterAll, expect, test } from "bun:test";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { judgeFile } from "../../internal/host/ring-daemon/verdict.ts";
import { GENERATIONS, readEdits, writeCase } from "./verdicts/corpus.ts";

const folder = mkdtempSync(join(tmpdir(), "muster-verdicts-"));
afterAll(() => rmSync(folder, { recursive: true }));

test.each(Object.keys(GENERATIONS))(
  "%s",
  async (name) => {
    const column = Object.keys(GENERATIONS).indexOf(name);
    for (const { edit, codes, difference } of readEdits()) {
      if (difference !== undefined) continue;
      const verdict = await judgeFile(writeCase(folder, GENERATIONS[name]!, edit));
      expect([edit, verdict?.exitCode ?? 0]).toEqual([edit, codes[column]!]);
    }
  },
  600_000,
);
