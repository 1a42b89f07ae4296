import { expect, test } from "bun:test";
import { resolve } from "node:path";
import { hashOfLog } from "../../programs/hash.ts";

const ROOT = resolve(import.meta.dir, "../../../..");
const SEED = 7;
/** What every machine must get. A change of behaviour changes it: `bun test/simulator/programs/hash.ts` prints the new one. */
const HASH = "073f59c8f32483389366db71bee5bdc36c46aa884c0287ef4de30e050c4f329c";

test("the same seed gives the same log to the byte, here as everywhere", () => {
  expect(hashOfLog(SEED)).toBe(HASH);
  expect(hashOfLog(SEED)).toBe(HASH);
  expect(hashOfLog(SEED + 1)).not.toBe(HASH);
}, 600_000);

test("time zone, language and home are not in it", () => {
  const run = Bun.spawnSync([process.execPath, "test/simulator/programs/hash.ts", String(SEED)], {
    cwd: ROOT,
    env: {
      PATH: "/usr/bin:/bin",
      TZ: "Pacific/Chatham",
      LC_ALL: "tr_TR.UTF-8",
      HOME: "/nonexistent",
    },
  });
  expect(run.stdout.toString().trim()).toBe(HASH);
}, 600_000);
