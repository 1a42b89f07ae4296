/** The demo and the links, as a newcomer meets them. */
import { afterEach, beforeEach, expect, test } from "bun:test";
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Cluster } from "../harness/cluster.ts";
import { musterBinary } from "../harness/sandbox-fixture.ts";

let folder = "";
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "muster-new-"));
});
afterEach(() => rmSync(folder, { recursive: true }));

async function shell(line: string): Promise<string> {
  const env = { ...process.env, TMPDIR: folder };
  return Bun.spawn(["sh", "-c", `exec 2>&1; ${line}`, musterBinary], {
    env,
    cwd: folder,
  }).stdout.text();
}

function leftBehind(): unknown[] {
  return [...readdirSync(folder), ...new Cluster(musterBinary, folder, "").leftovers()];
}

test("the demo ends with its three outages and the next command", async () => {
  const said = await shell('"$0" demo');
  expect(said).toMatch(
    /no answer for( [\d.]+ s when [\w ]+[,.](\nand)?){3}\n\nNext.* sandbox up\n$/,
  );
  expect(said).not.toMatch(/warning|pacemaker|corosync/i);
  expect(leftBehind()).toEqual([]);
}, 300_000);

test("a demo whose reader goes away leaves nothing behind", async () => {
  expect(await shell('"$0" demo | head -n 1')).toStartWith("== Three servers");
  expect(leftBehind()).toEqual([]);
}, 300_000);

test("links are made and removed; another program of such a name stays", async () => {
  writeFileSync(join(folder, "crm_mon"), "mine");
  expect(await shell('"$0" links .; echo $?; ./pcs --version')).toMatch(/left alone\n1\n0\.12/);
  await shell('"$0" links --remove .');
  expect(readdirSync(folder)).toEqual(["crm_mon"]);
});
