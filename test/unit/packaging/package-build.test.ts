import { expect, test } from "bun:test";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { toolShell } from "../../harness/tool-shell.ts";

const read = (path: string): string =>
  readFileSync(join(import.meta.dir, "../../..", path), "utf8");

test("in a fresh clone, packaging names the step that comes first", () => {
  const said = toolShell("mkdir packaging; mv build packaging; bash packaging/build; echo $?", {
    build: read("packaging/build"),
    "package.json": read("package.json"),
  });
  expect(said).toBe("package: node_modules is missing: run 'npm run setup' first\n1\n");
}, 300_000);

test("the .rpm's licence line names that of every library", () => {
  const named = /^License: (.*)/m.exec(read("packaging/rpm/muster.spec.in"))![1]!.split(" AND ");
  const { packages } = JSON.parse(read("package-lock.json"));
  for (const [folder, library] of Object.entries<{ license: string; dev?: boolean }>(packages)) {
    if (folder !== "" && !library.dev) expect(named).toContain(library.license);
  }
});
