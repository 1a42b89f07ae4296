import { expect, test } from "bun:test";
import { shell } from "../../../../internal/foundations/base/mod.ts";

const wordsOf = (command: string) =>
  Bun.spawnSync(["sh", "-c", `printf '%s\\0' ${command}`])
    .stdout.toString()
    .split("\0")
    .slice(0, -1);

test("a shell reads each inserted value as it is", () => {
  const odd = [
    "hall B",
    "it's",
    '"',
    "$(echo x)",
    "`echo x`",
    "a;b",
    "*",
    "~",
    "#",
    "#health",
    "\\",
    "\n",
    "",
  ];
  expect(wordsOf(shell`pcs ${odd}`)).toEqual(["pcs", ...odd]);
  for (const value of odd) expect(wordsOf(shell`node=${value} x`)).toEqual([`node=${value}`, "x"]);
});

test("ordinary names get no quotes, and an empty list leaves no gap", () => {
  expect(shell`pcs resource clear ${"web-1"} ${[]} --wait=${5}`).toBe(
    "pcs resource clear web-1 --wait=5",
  );
});
