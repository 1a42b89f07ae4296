import { expect, test } from "bun:test";
import { jsx } from "hono/jsx";
import { FencingView, type Frame, render } from "../../../../internal/frontends/web/mod.ts";
import { type Facts, Finding, finding, judge } from "../../../../internal/reports/status/mod.ts";
import { madeUpFacts } from "../../../harness/overview.ts";
import { CASES, inspected } from "../check/cases.ts";

const FRAME: Frame = {
  language: "en",
  theme: "auto",
  user: "root",
  mayChange: false,
  rights: [],
  cluster: null,
  inSandbox: false,
  address: "/",
  live: null,
};

function seen(sbd: Facts["fencing"]["sbd"]) {
  const facts = madeUpFacts();
  return judge({ ...facts, fencing: { ...facts.fencing, watchdog: true, sbd } });
}

test.each(CASES.filter(([kind]) => /^(watchdog|fence|sbd|pair)-/.test(kind)))(
  "the page lists the finding %s",
  (kind, given) => {
    const found = inspected(given).findings.filter((each) => each.kind === kind);
    const page = render(FRAME, jsx(FencingView, { overview: judge(madeUpFacts(), found) }));
    expect(page).toContain(found[0]!.text.split("'")[0]!);
    expect(page).not.toContain("Every node can be fenced");
  },
);

test("a finding that only a newer node knows passes through, and counts", () => {
  const newer = Finding.parse({ ...finding("offline", "node2"), id: "new", kind: "new" });
  const { findings, verdict } = judge(madeUpFacts(), [newer]);
  expect([findings, verdict]).toEqual([[newer], "warning"]);
});

test("the page shows each SBD disk as each node sees it, and what is wrong", () => {
  const overview = seen([
    { node: "node1", disks: [{ path: "/dev/a", state: "ok", latencyMs: 1.5, problem: null }] },
    {
      node: "node2",
      disks: [{ path: "/dev/a", state: "lost", latencyMs: null, problem: "hangs" }],
    },
    { node: "node3", disks: null },
  ]);
  expect(overview.findings.map(({ kind, subject, detail }) => [kind, subject, detail])).toEqual([
    ["sbd-ended", "node3", ""],
    ["sbd-disk-lost", "node2", "/dev/a: lost (it hangs)"],
  ]);
  const page = render(FRAME, jsx(FencingView, { overview }));
  const text = page.replace(/(<[^>]*>\s*)+/g, " ");
  expect(text).toMatch(/node1 \/dev\/a \W*healthy 1\.5 ms node2 \/dev\/a \W*lost/);
});
