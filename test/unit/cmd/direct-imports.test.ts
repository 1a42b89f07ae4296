import { expect, test } from "bun:test";
import { join, resolve } from "node:path";
import { withDirectImports } from "../../../packaging/compile/direct-imports.ts";

const root = resolve(import.meta.dir, "../../..");
const rewritten = (text: string) =>
  withDirectImports(join(root, "cmd/example.ts"), text).replaceAll(root, "");

test("a value comes from the file that defines it, and a type is left out", () => {
  expect(
    rewritten('import { type Result, VERSION as v } from "../internal/foundations/base/mod.ts";'),
  ).toBe('import { VERSION as v } from "/internal/foundations/base/version.ts";');
});

test("a dynamic import loads only the file that it needs", () => {
  expect(rewritten('const { disk: d } = await import("../internal/host/files/mod.ts");')).toBe(
    'const { disk: d } = await import("/internal/host/files/disk.ts");',
  );
});

test("a name that no file exports fails the build", () => {
  expect(() => rewritten('import { missing } from "../internal/foundations/base/mod.ts";')).toThrow(
    "missing",
  );
});

test("so does a dynamic import of which one member is taken", () => {
  expect(rewritten('(await import("../internal/host/files/mod.ts")).disk.read()')).toBe(
    '(await import("/internal/host/files/disk.ts")).disk.read()',
  );
});
