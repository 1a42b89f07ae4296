/** What the last result of the check says after the cluster has changed. */
import { afterAll, expect, test } from "bun:test";
import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import {
  isCurrent,
  keysOf,
  readSaved,
  savedFindings,
  storeCheck,
} from "../../../../internal/command-support/cluster/mod.ts";
import {
  type Facts,
  type Finding,
  finding,
  judge,
} from "../../../../internal/reports/status/mod.ts";
import { madeUpFacts } from "../../../harness/overview.ts";

const root = mkdtempSync(join(tmpdir(), "muster-saved-"));
mkdirSync(join(root, "run/muster"), { recursive: true });
afterAll(() => rmSync(root, { recursive: true }));

const ring = { flags: [], members: [], links: [], votes: { total: 1, expected: 1 } } as never;
const BEFORE: Facts = { ...madeUpFacts(), cibVersion: "0.1.0", ring };
const CHANGED = { ...BEFORE, cibVersion: "0.2.0" };
const found = (kind: Finding["kind"], more: Partial<Finding>): Finding => ({
  ...finding("link-down", "node1"),
  id: kind,
  kind,
  ...more,
});
const SILENT = found("node-silent", { trait: "incomplete" });

/** The verdict, and whether no new check is due. */
function after(lasting: Finding[], facts: Facts, more = {}, agoMs = 0): [string, boolean] {
  const outer = process.env["MUSTER_ROOT"];
  process.env["MUSTER_ROOT"] = root;
  try {
    const findings = { lasting, ofFailures: [] };
    storeCheck(
      JSON.stringify({ ...keysOf(BEFORE), askedMs: 5, endedMs: 5, tookMs: 0, findings, ...more }),
      agoMs,
    );
    return [judge(facts, savedFindings(facts)).assessment.overall, isCurrent(readSaved(), facts)];
  } finally {
    if (outer === undefined) delete process.env["MUSTER_ROOT"];
    else process.env["MUSTER_ROOT"] = outer;
  }
}

test("a change discards only what it affects", () => {
  expect(after([], CHANGED)).toEqual(["ok", false]);
  expect(after([SILENT], CHANGED)).toEqual(["warning", false]);
  expect(after([found("agent-missing", { resources: ["deleted"] })], CHANGED)).toEqual([
    "ok",
    false,
  ]);
  expect(
    after([found("no-failover", { severity: "critical", trait: "one-failure" })], CHANGED),
  ).toEqual(["unknown", false]);
});

test("the findings about a node end with its removal", () => {
  const [removed, ...nodes] = CHANGED.nodes;
  const stale = found("not-at-boot", { nodes: [removed!.name] });
  expect(after([stale], CHANGED)[0]).toBe("warning");
  expect(after([stale], { ...CHANGED, nodes })).toEqual(after([], { ...CHANGED, nodes }));
});

test("a node that was silent while a link was down is asked again when the link is back", () => {
  expect(after([SILENT], BEFORE)).toEqual(["warning", true]);
  expect(after([SILENT], BEFORE, { lackedLink: true })).toEqual(["ok", false]);
});

test("a new fault is soon looked at again, an old one later, and an old result is not trusted", () => {
  expect(after([SILENT], BEFORE, {}, 40_000)).toEqual(["warning", false]);
  expect(after([SILENT], BEFORE, { faultsAgeMs: 600_000 }, 40_000)).toEqual(["warning", true]);
  expect(after([], BEFORE, {}, 3_600_000)).toEqual(["unknown", false]);
});

test("a slow node is not asked again that soon", () => {
  const slow = found("node-slow", { trait: "incomplete" });
  expect(after([slow], BEFORE, {}, 8_000)).toEqual(["warning", true]);
  expect(after([slow], BEFORE, {}, 40_000)).toEqual(["warning", false]);
});

test("a node that did not answer is asked again sooner than other faults are looked at", () => {
  expect(after([SILENT], BEFORE, {}, 8_000)).toEqual(["warning", false]);
  expect(after([found("disk-space", {})], BEFORE, {}, 8_000)).toEqual(["warning", true]);
});
