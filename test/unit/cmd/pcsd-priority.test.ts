import { expect, test } from "bun:test";
import { existsSync } from "node:fs";
import { getPriority } from "node:os";
import { makeWorld } from "../../../internal/tools/pcsd/world.ts";

const LOWEST = 19;

test("members' programs give way to pcsd and to the superuser's", async () => {
  const world = makeWorld(() => undefined);
  const niceness = async (CIB_user: string) =>
    Number((await world.run(["nice"], "", { CIB_user })).stdout);
  expect(await niceness("hacluster")).toBe(getPriority());
  expect(await niceness("reader")).toBe(Math.min(LOWEST, getPriority() + 10));
});

// Others may change a session's priority only ten times a second, on the whole machine.
test.skipIf(!existsSync("/proc/self/autogroup") || process.getuid?.() !== 0)(
  "their sessions too (needs root and autogroups)",
  async () => {
    const world = makeWorld(() => undefined);
    const session = async (CIB_user: string) =>
      (await world.run(["cat", "-", "/proc/self/autogroup"], " ".repeat(1 << 20), { CIB_user }))
        .stdout;
    const own = await Bun.file("/proc/self/autogroup").text();
    expect((await session("reader")).trim()).toEndWith("nice 10");
    expect((await session("hacluster")).trim()).toBe(own.trim());
  },
);
