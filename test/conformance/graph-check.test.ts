/** The recorded inputs are the most varied that we have: by muster's rules, none may give an unsafe graph. */
import { expect, test } from "bun:test";
import { join } from "node:path";
import { schedule } from "../../internal/engine/scheduler/mod.ts";
import { cibOfCase, readCases } from "./corpus.ts";

const shared = process.env["MUSTER_SHARED"];
if (shared === undefined)
  console.warn("SKIPPED: the graph check over the corpus needs MUSTER_SHARED");

test.skipIf(shared === undefined)(
  "no graph has a violation",
  () => {
    const folder = join(shared ?? "", "conformance", "scheduler");
    const found = readCases(folder).flatMap((item) => {
      const cib = cibOfCase(folder, item);
      const nowMs = Number(cib.get("execution-date") ?? 1_800_000_000) * 1000;
      const result = schedule(cib, { nowMs, rules: "muster", sanitized: true });
      return result.violations().map(({ text }) => `${item.name}: ${text}`);
    });
    expect(found).toEqual([]);
  },
  300_000,
);
