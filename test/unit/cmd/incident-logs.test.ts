import { afterAll, expect, spyOn, test } from "bun:test";
import * as fs from "node:fs";
import { mkdtempSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { logLines } from "../../../internal/operations/incident/logs.ts";

const folder = mkdtempSync(join(tmpdir(), "muster-logs-"));
afterAll(() => rmSync(folder, { recursive: true }));

const oldestFirst = {
  "a.log-20261201.zst": Bun.zstdCompressSync("one\n"),
  "a.log.3.gz": "damaged",
  "a.log.2.gz": Bun.gzipSync("two\nthree\n"),
  "a.log.1": "four\n",
  "a.log.mine": "not a log\n",
  "a.log": "five\n",
};
for (const [i, [name, content]] of Object.entries(oldestFirst).entries()) {
  writeFileSync(join(folder, name), content);
  utimesSync(join(folder, name), i, i);
}

test("rotated logs are read in their order; a damaged one is named", async () => {
  const leftOut: string[] = [];
  expect((await logLines(join(folder, "a.log"), leftOut)).join(" ")).toBe(
    "one two three four five",
  );
  expect(leftOut).toEqual(["the parts of a.log.3.gz that cannot be read"]);
});

test("the newest whole lines that there is room for", async () => {
  expect(await logLines(join(folder, "a.log"), [], 18)).toEqual(["three", "four", "five"]);
});

test("a log on a full disk is not taken for whole", async () => {
  const full = Object.assign(fs.statfsSync(folder), { blocks: 100, bavail: 0 });
  const statfs = spyOn(fs, "statfsSync").mockReturnValue(full);
  const leftOut: string[] = [];
  await logLines(join(folder, "a.log"), leftOut, 18).finally(() => statfs.mockRestore());
  expect(leftOut).toEqual(["the newest lines of a.log may be missing: its disk is full"]);
});
