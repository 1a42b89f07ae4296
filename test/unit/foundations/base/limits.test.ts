/** The limits of parsers and of what is kept: each is reached, and then passed by far. */
import { expect, test } from "bun:test";
import { History } from "../../../../internal/engine/fencer/history.ts";
import type { FenceRecord } from "../../../../internal/engine/fencer/types.ts";
import { Limits, PosixPattern } from "../../../../internal/foundations/base/mod.ts";
import { Element, parseXml } from "../../../../internal/foundations/xml/mod.ts";
import { Budget } from "../../../../internal/foundations/xml/xpath/budget.ts";

const attributes = (length: number): string =>
  Array.from({ length }, (_, i) => ` a${i}=""`).join("");

test.each<[keyof typeof Limits, (size: number) => { ok: boolean }, string]>([
  ["xmlDepth", (n) => parseXml("<a>".repeat(n) + "</a>".repeat(n)), "nested too deeply"],
  ["xmlAttributes", (n) => parseXml(`<a${attributes(n)}/>`), "too many attributes"],
  ["patternSteps", (n) => PosixPattern.compile("a{100}".repeat(n / 100 - 1)), "steps"],
])("%s", (limit, read, complaint) => {
  const most = Number(Limits[limit]);
  expect(read(most).ok).toBe(true);
  expect(JSON.stringify(read(most * 10))).toContain(complaint);
});

test.each([1, 1000])("xpathSteps and xpathStepsPerElement, with %d elements", (count) => {
  const children = Array.from({ length: count - 1 }, () => new Element("a"));
  const budget = new Budget(new Element("cib", {}, children));
  const most = Limits.xpathSteps + count * Limits.xpathStepsPerElement;
  budget.spend(most);
  for (const more of [1, most * 10])
    expect(() => budget.spend(more)).toThrow(`more than ${most} steps`);
});

test("fencingHistory: the oldest that has ended makes room", () => {
  const history = new History();
  const most = Limits.fencingHistory;
  for (let i = 1; i <= most * 4; i++) {
    history.put({ id: `${i}`, state: i === 1 ? "exec" : "done" } as FenceRecord);
    expect(history.list(null)).toHaveLength(Math.min(i, most));
  }
  expect(
    history
      .list(null)
      .slice(-2)
      .map(({ id }) => id),
  ).toEqual([`${most * 3 + 2}`, "1"]);
});
