/** A user who may not open the daemons' sockets is told so, not that the cluster is down. */
import { afterAll, expect, setDefaultTimeout, test } from "bun:test";
import { mkdirSync, mkdtempSync, rmdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { musterBinary } from "../harness/sandbox-fixture.ts";

setDefaultTimeout(120_000);

/** Without its capabilities root is bound by a folder's mode too. */
const UNPRIVILEGED =
  process.getuid?.() === 0 ? ["setpriv", "--bounding-set=-all", "--inh-caps=-all"] : [];
const canRun = Bun.spawnSync(["env", ...UNPRIVILEGED, "test", "-r", musterBinary]).success;
if (!canRun) console.log("the tools cannot be run without root's capabilities: SKIPPED");

const root = mkdtempSync(join(tmpdir(), "muster-outsider-"));
mkdirSync(join(root, "run"), { mode: 0 });
afterAll(() => {
  rmdirSync(join(root, "run"));
  rmSync(root, { recursive: true });
});

test.skipIf(!canRun).each([
  ["top --once", 102, "root or a member of haclient"],
  ["crm_mon -1", 4, "Permission denied"],
  ["crmadmin -P", 4, "Permission denied"],
  ["crm_node -l", 4, "Permission denied"],
  ["attrd_updater -n a -U 1", 4, "Permission denied (13)"],
  ["attrd_updater -n a -Q", 4, "Permission denied"],
  ["corosync-cmapctl", 1, "CS_ERR_ACCESS"],
  ["corosync-cfgtool -s", 1, "API error 11"],
  ["corosync-cpgtool", 1, "API error 11"],
])("%s", (line, code, reason) => {
  const done = Bun.spawnSync([...UNPRIVILEGED, musterBinary, ...line.split(" ")], {
    env: { ...process.env, MUSTER_ROOT: root },
  });
  expect(done.stderr.toString()).toContain(reason);
  expect(done.exitCode).toBe(code);
});
