/** A ring process that is known to have ended is not waited for, however long the token timeout is. */
import { afterAll, expect, test } from "bun:test";
import { Rings } from "./rings.ts";

const LIMIT_MS = 100_000;
const rings = new Rings({ net: 208, count: 3, totem: "token: 600000" });

afterAll(() => rings.stopAll());

test("neither one that another node has ended, nor one whose successor has started", async () => {
  rings.start(1);
  const client = await rings.connect(1, "g");
  await client.until(() => client.members === "1", LIMIT_MS);
  // In turn: rings that start at once can drop a commit token, and would then wait for the token timeout.
  for (const node of [2, 3]) {
    const members = `${client.members} ${node}`;
    rings.start(node);
    await rings.connect(node, "g");
    await client.until(() => client.members === members, LIMIT_MS);
  }
  rings.tool(1, "corosync-cfgtool", "-k", "3");
  await client.until(() => client.members === "1 2", LIMIT_MS);
  await rings.kill(2);
  rings.start(2);
  await client.until(() => client.members === "1", LIMIT_MS);
  expect(rings.log(1)).not.toContain("token timed out");
}, 400_000);
