import { expect, test } from "bun:test";
import { join } from "node:path";

test("the lab lists its checks, and not the variables that they need", () => {
  const { stdout } = Bun.spawnSync([process.execPath, join(import.meta.dir, "../lab/run.ts")]);
  const names = stdout.toString().match(/(?<=^ {2})\S+/gm);
  expect(names).toEqual(expect.arrayContaining(["journey", "platforms/selinux", "takeover"]));
  expect(names).not.toContain("MUSTER_SHARED");
});
