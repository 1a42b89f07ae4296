import { expect, test } from "bun:test";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { CORRECTIONS } from "../../../../internal/engine/scheduler/mod.ts";

const root = join(import.meta.dir, "../../../..");

test("each correction names a test that exists", () => {
  const files = Object.values(CORRECTIONS).map(([, , file]) => `test/${file}.test.ts`);
  expect(files.filter((file) => !existsSync(join(root, file)))).toEqual([]);
});

test("the scheduler asks for each correction", () => {
  const files = [
    ...new Bun.Glob("internal/engine/scheduler/**/*.ts").scanSync({ cwd: root, absolute: true }),
  ];
  const source = files
    .filter((file) => !file.endsWith("corrections.ts"))
    .map((file) => readFileSync(file, "utf8"));
  const asked = new Set(source.join().match(/(?<=corrects\.)\w+/g));
  expect(Object.keys(CORRECTIONS).filter((name) => !asked.has(name))).toEqual([]);
});
