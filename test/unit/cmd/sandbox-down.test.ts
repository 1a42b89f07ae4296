import { expect, test } from "bun:test";
import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { main } from "../../../cmd/sandbox/main.ts";
import { planSandbox, writeSandbox } from "../../../internal/command-support/sandbox/layout.ts";

test.each([
  [["-h"], 0, true],
  [["node1"], 1, true],
  [["-d", "other"], 1, true],
  [["-d=other"], 1, true],
  [[], 0, false],
])("down %j ends with %d; the sandbox is kept: %p", async (words, code, kept) => {
  const dir = mkdtempSync(join(tmpdir(), "muster-down-"));
  try {
    writeSandbox(planSandbox(dir, 1, 48, 5405));
    expect([await main(["down", "--dir", dir, ...words], "sandbox"), existsSync(dir)]).toEqual([
      code,
      kept,
    ]);
  } finally {
    rmSync(dir, { recursive: true, force: true });
  }
});
