import { expect, test } from "bun:test";
import { getPriority } from "node:os";
import { makeWorld } from "../../../cmd/pcsd/world.ts";

const LOWEST = 19;

test("members' programs give way to pcsd and to the superuser's", async () => {
  const world = makeWorld(() => undefined);
  const niceness = async (CIB_user: string) =>
    Number((await world.run(["nice"], "", { CIB_user })).stdout);
  expect(await niceness("hacluster")).toBe(getPriority());
  expect(await niceness("reader")).toBe(Math.min(LOWEST, getPriority() + 10));
});
