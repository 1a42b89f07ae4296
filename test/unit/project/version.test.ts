import { expect, test } from "bun:test";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { VERSION } from "../../../internal/foundations/base/mod.ts";

test.each([
  ["package.json", /"version": "(.*)"/],
  ["package-lock.json", /"version": "(.*)"/],
  ["packaging/deb/changelog", /^muster \((.*)\)/],
  ["packaging/rpm/muster.spec.in", /^%changelog\n.* - (.*)-1$/m],
  ["packaging/docs/upgrade.md", /^\* \*\*([\d.]+):\*\*/m],
])("%s has the version that the executable prints", (file, pattern) => {
  const text = readFileSync(join(import.meta.dir, "../../..", file), "utf8");
  expect(pattern.exec(text)?.[1]).toBe(VERSION);
});
