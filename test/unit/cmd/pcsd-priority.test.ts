import { expect, test } from "bun:test";
import { existsSync } from "node:fs";
import { getPriority } from "node:os";
import { makeWorld } from "../../../internal/command-support/pcsd/world.ts";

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
    // The session is lowered after the program's start, so the program waits for what is expected.
    const session = async (CIB_user: string, awaited: string) =>
      (
        await world.run(
          [
            "timeout",
            "30",
            "sh",
            "-c",
            `until grep '${awaited}' /proc/self/autogroup; do sleep 0.1; done`,
          ],
          "",
          { CIB_user },
        )
      ).stdout;
    const own = await Bun.file("/proc/self/autogroup").text();
    expect((await session("reader", "nice 10")).trim()).toEndWith("nice 10");
    expect((await session("hacluster", "nice")).trim()).toBe(own.trim());
  },
);
