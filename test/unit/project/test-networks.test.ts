import { expect, test } from "bun:test";
import { readFileSync } from "node:fs";
import { join } from "node:path";

/** `net: 61`, `NET = "61"` or `127.61.0.11`. */
const NETWORK = /(?<=\bnet: |\bNET = "?|\b127\.)[1-9]\d*/g;

test("test files that run side by side do not share a loopback network", () => {
  const cwd = join(import.meta.dir, "../..");
  const uses = [...new Bun.Glob("{sandbox,ring}/*.ts").scanSync({ cwd })].flatMap((file) =>
    [...new Set(readFileSync(join(cwd, file), "utf8").match(NETWORK))].map((net) => ({
      net,
      file,
    })),
  );
  expect(uses).not.toBeEmpty();
  const byNetwork = [...Map.groupBy(uses, ({ net }) => net).values()];
  expect(byNetwork.filter((files) => files.length > 1)).toEqual([]);
});
