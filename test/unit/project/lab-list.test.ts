import { expect, test } from "bun:test";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

test("the lab lists its checks by their names", () => {
  const { stdout } = Bun.spawnSync([process.execPath, join(import.meta.dir, "../../lab/run.ts")]);
  const names = stdout.toString().match(/(?<=^ {2})\S+/gm);
  expect(names).toEqual(expect.arrayContaining(["together", "platforms/selinux", "takeover"]));
});

test("the lab's README says where each shipped example runs", () => {
  const [, table = ""] = readFileSync(join(import.meta.dir, "../../lab/README.md"), "utf8").split(
    "## The examples",
  );
  const examples = readdirSync(join(import.meta.dir, "../../../packaging/docs/examples"));
  expect(examples.filter((name) => !table.includes(` ${name}`))).toEqual([]);
});
