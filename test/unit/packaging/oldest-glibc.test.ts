/**
 * Every symbol that muster loads must be in glibc 2.28, in the library that it is loaded from.
 * oldest-glibc.txt lists those that were found there. test/lab/platforms/old-glibc verifies the list, and
 * says how to add a symbol.
 */
import { expect, test } from "bun:test";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parseSync, Visitor } from "oxc-parser";
import { musterBinary } from "../../harness/sandbox-fixture.ts";

const GLIBC = /^lib(c|m|dl|rt|pthread|util|resolv|anl)\.so/;

function loadedSymbols(path: string): string[] {
  const text = readFileSync(path, "utf8");
  if (!text.includes("bun:ffi")) return [];
  const found: string[] = [];
  new Visitor({
    CallExpression({ callee, arguments: [library, table] }) {
      if (callee.type !== "Identifier" || callee.name !== "dlopen") return;
      // `installed(…)` is for libraries that a machine need not have.
      if (text.startsWith("installed(", library!.start)) return;
      if (library?.type !== "Literal" || table?.type !== "ObjectExpression")
        throw new Error(`${path}: write the library and its symbols into the call of dlopen`);
      if (!GLIBC.test(`${library.value}`)) return;
      for (const { start, end } of table.properties)
        found.push(`${library.value} ${text.slice(start, end).split(":")[0]}`);
    },
  }).visit(parseSync(path, text).program);
  return found;
}

test("glibc 2.28 has every symbol that the sources load", () => {
  const known = readFileSync(join(import.meta.dir, "oldest-glibc.txt"), "utf8").split("\n");
  const sources = ["cmd", "internal"].flatMap((folder) => [
    ...new Bun.Glob("**/*.ts").scanSync({
      cwd: join(import.meta.dir, "../../..", folder),
      absolute: true,
    }),
  ]);
  const loaded = [...new Set(sources.flatMap(loadedSymbols))];
  expect(loaded).toContain("libc.so.6 setsockopt");
  expect(loaded.filter((symbol) => !known.includes(symbol))).toEqual([]);
});

test.skipIf(Bun.which("objdump") === null)("the runtime is linked for no later glibc", () => {
  const headers = Bun.spawnSync(["objdump", "-p", musterBinary]).stdout.toString();
  expect(Math.max(...headers.match(/(?<=GLIBC_2\.)\d+/g)!.map(Number))).toBeLessThanOrEqual(28);
});
