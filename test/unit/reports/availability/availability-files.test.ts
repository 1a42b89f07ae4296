/** A node's files of availability, when its clock has been wrong. */
import { afterAll, expect, test } from "bun:test";
import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import {
  addToMonths,
  lanesIn,
  readMonths,
} from "../../../../internal/operations/availability/files.ts";
import type { Span } from "../../../../internal/reports/availability/mod.ts";

const [root, earlier] = [mkdtempSync(`${tmpdir()}/muster-test-`), process.env["MUSTER_ROOT"]];
afterAll(() => rmSync(root, { recursive: true }));

const NOW_MS = Date.UTC(2027, 5, 15);
const [HOUR_MS, YEAR_MS] = [3_600_000, 365 * 86_400_000];

function add(state: Span["state"], fromMs: number, toMs: number): void {
  addToMonths(new Map([["service shop", [{ state, fromMs, toMs }]]]), toMs);
}

test("a clock that was ahead neither erases the year nor vouches for the future", () => {
  mkdirSync(`${root}/var/lib/pacemaker`, { recursive: true });
  process.env["MUSTER_ROOT"] = root;
  try {
    add("serving", NOW_MS - YEAR_MS, NOW_MS + 2 * HOUR_MS);
    add("unknown", NOW_MS, NOW_MS + 3 * YEAR_MS);
    add("serving", NOW_MS - HOUR_MS, NOW_MS);
    add("unknown", NOW_MS, NOW_MS + HOUR_MS);
    const months = readMonths({ fromMs: 0, toMs: NOW_MS });
    expect(months.size).toBe(12);
    expect(lanesIn(months.values()).get("service shop")!.at(-1)).toMatchObject({
      state: "unknown",
      fromMs: NOW_MS,
    });
  } finally {
    if (earlier === undefined) delete process.env["MUSTER_ROOT"];
    else process.env["MUSTER_ROOT"] = earlier;
  }
});
