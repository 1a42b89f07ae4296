/** The sandbox itself: whose folder counts, and that its nodes behave like machines. */
import { afterAll, expect, test } from "bun:test";
import {
  chmodSync,
  existsSync,
  lchownSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { planSandbox, writeSandbox } from "../../internal/command-support/sandbox/layout.ts";
import { processMark } from "../../internal/command-support/sandbox/process-table.ts";
import { Cluster } from "../harness/cluster.ts";
import { musterBinary, until, withCluster } from "../harness/sandbox-fixture.ts";

const isRoot = process.getuid?.() === 0;
if (!isRoot) console.log("SKIPPED: sandboxes of another user need root");
const STRANGER = 54_321;
const scratch = mkdtempSync(join(tmpdir(), "muster-test-"));
afterAll(() => rmSync(scratch, { recursive: true }));

/** A sandbox that does not run, with a program of its own. */
function laidOut(): Cluster {
  const dir = join(mkdtempSync(join(scratch, "s")), "sandbox");
  mkdirSync(join(dir, "bin"), { recursive: true, mode: 0o755 });
  writeSandbox(planSandbox(dir, 1, 73, 5405));
  writeFileSync(join(dir, "bin/pcs"), "#!/bin/sh\necho ran\n", { mode: 0o755 });
  return new Cluster(musterBinary, dir, "73");
}

test.skipIf(!isRoot).each(["..", ".", "sandbox.json", "bin/pcs", "node1/run/muster"])(
  "another user's %s",
  (path) => {
    const sandbox = laidOut();
    expect(sandbox.exec("node1", "pcs").output).toBe("ran\n");
    lchownSync(join(sandbox.dir, path), STRANGER, STRANGER);
    expect(sandbox.exec("node1", "pcs").output).toContain("belongs to another user");
    expect(() => sandbox.sandbox("up")).toThrow("belongs to another user");
  },
);

test.skipIf(!isRoot)(
  "an agent may give its password file to its service's user, but no program, link or folder",
  () => {
    const outputWith = (
      make: (path: string) => void,
      folder = "run/resource-agents/postgresql-db",
    ) => {
      const sandbox = laidOut();
      const path = join(sandbox.root("node1"), folder, "passfile");
      mkdirSync(join(path, ".."), { recursive: true });
      make(path);
      lchownSync(path, STRANGER, STRANGER);
      return sandbox.exec("node1", "pcs").output;
    };
    const file = (mode: number) => (path: string) => writeFileSync(path, "", { mode });
    expect(outputWith(file(0o600))).toBe("ran\n");
    expect(outputWith(file(0o600), "run/muster")).toContain("another user");
    for (const make of [file(0o700), mkdirSync, (path: string) => symlinkSync("/", path)])
      expect(outputWith(make)).toContain("another user");
  },
);

test.skipIf(!isRoot)("another user's link to a sandbox of ours", () => {
  const link = join(scratch, "link");
  symlinkSync(laidOut().dir, link);
  lchownSync(link, STRANGER, STRANGER);
  expect(() => new Cluster(musterBinary, link, "73").sandbox("down")).toThrow("another user");
});

test.each(["..", ".", "bin"])("other users can write to %s", (path) => {
  const sandbox = laidOut();
  chmodSync(sandbox.dir, 0o755);
  chmodSync(join(sandbox.dir, path), 0o777);
  expect(sandbox.exec("node1", "pcs").output).toContain("other users can write");
});

test("a folder of other things is not removed for a sandbox.json in it", () => {
  const project = new Cluster(musterBinary, mkdtempSync(join(scratch, "p")), "73");
  writeFileSync(join(project.dir, "sandbox.json"), "{}");
  expect(() => project.sandbox("up")).toThrow("sandbox.json");
  expect(project.sandbox("down")).toContain("nothing to do");
  expect(existsSync(project.dir)).toBe(true);
});

test("exec tells which signal ended the command", () => {
  expect(laidOut().exec("node1", "sh", "-c", "kill -TERM $$").code).toBe(143);
});

test("power cut, up again, orderly stop, and down of a damaged folder", async () => {
  await withCluster({ nodes: 1, net: 73 }, async (cluster) => {
    const [script, file] = [join(scratch, "daemon"), join(scratch, "pid")];
    writeFileSync(
      script,
      `(setsid sleep 200 & echo $! >${file}.new); mv ${file}.new ${file}; exec sleep 200`,
    );
    const daemon = async (): Promise<number> => {
      await until("the service runs", 90_000, () => existsSync(file));
      const pid = Number(readFileSync(file, "utf8"));
      rmSync(file);
      expect(processMark(pid)).not.toBeNull();
      return pid;
    };
    cluster.exec("node1", "pcs", "property", "set", "stonith-enabled=false");
    cluster.exec(
      "node1",
      "pcs",
      "resource",
      "create",
      "d",
      "ocf:muster:process",
      `command=env -i sh ${script}`,
    );
    for (const verb of ["kill", "stop"]) {
      const pid = await daemon();
      cluster.sandbox(verb, "node1");
      expect(processMark(pid)).toBeNull();
      expect(() => cluster.sandbox("up", "--nodes", "2")).toThrow("made with --nodes 1");
      expect(cluster.sandbox("up")).toContain("keeping the configuration");
    }
    const pids = [await daemon(), cluster.pid("node1", "ring")!];
    writeFileSync(join(cluster.dir, "sandbox.json"), "");
    expect(() => cluster.sandbox("up")).toThrow("damaged");
    cluster.sandbox("down");
    expect([...pids.map(processMark), existsSync(cluster.dir)]).toEqual([null, null, false]);
  });
}, 300_000);

test("an engine that ends for good is not started again", async () => {
  await withCluster({ nodes: 1, net: 73 }, async (cluster) => {
    const log = join(cluster.root("node1"), "var/log/supervisor.log");
    cluster.exec("node1", "crm_attribute", "-n", "stonith-watchdog-timeout", "-v", "10");
    await until("the engine ends", 90_000, () => readFileSync(log, "utf8").includes("code 100"));
    await Bun.sleep(3_000);
    expect(cluster.pid("node1", "engine")).toBeNull();
    expect(readFileSync(log, "utf8").match(/ ended: /g)).toHaveLength(1);
  });
}, 300_000);

test("muster status outside a running sandbox tells how to ask it", async () => {
  await withCluster({ nodes: 1, net: 73 }, async ({ dir }) => {
    const env = { MUSTER_SANDBOX: dir, MUSTER_ROOT: mkdtempSync(join(scratch, "blank")) };
    const { exitCode, stdout } = Bun.spawnSync([musterBinary, "status"], { env });
    expect(`${exitCode} ${stdout}`).toMatch(
      /^3 .*\n +muster sandbox exec node1 -- muster status\n$/,
    );
  });
});
