/** Each numbered step of the five arguments in internal/safety.md has a planted defect, which a test of CI notices. */
import { expect, test } from "bun:test";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { BUGS } from "../../programs/bugs.ts";
import { hunt, ROOT } from "../../programs/hunt.ts";

const planted = BUGS.filter(({ step }) => step !== undefined);

test("no step lacks one", () => {
  const sections = readFileSync(join(ROOT, "internal/safety.md"), "utf8")
    .split(/^## The /m)
    .slice(1);
  const steps = sections.flatMap((section) => {
    const list = section.split(/^#+ /m).find((part) => part.startsWith("Steps\n"))!;
    return [...list.matchAll(/^(\d+)\. /gm)].map(
      ([, number]) => `${section.split("\n")[0]} ${number}`,
    );
  });
  expect(sections).toHaveLength(5);
  expect(new Set(planted.map(({ step }) => step))).toEqual(new Set(steps));
});

test.each(planted.map((bug) => [bug.step, bug.name, bug] as const))(
  "%s: %s is noticed",
  (_, __, bug) => {
    const { found, output } = hunt(bug);
    expect([bug.test !== undefined, found, output.slice(-500)]).toEqual([
      true,
      true,
      expect.any(String),
    ]);
  },
  300_000,
);
