/** Crashes are told in our own words. */
import { expect, test } from "bun:test";
import { readdirSync } from "node:fs";
import { musterBinary, until } from "../harness/sandbox-fixture.ts";

function daemonThat(code: string): { code: number; said: string } {
  const script = `import { reportUncaught } from "${import.meta.dir}/../../internal/command-support/program/crash.ts";
    reportUncaught("pacemakerd"); setInterval(() => {}, 1000); ${code}`;
  const done = Bun.spawnSync([process.execPath, "-e", script]);
  return { code: done.exitCode, said: `${done.stderr}` };
}

test.each(['setTimeout(() => { throw new Error("lost"); })', 'Promise.reject("lost")'])(
  "%s ends with a report",
  (fault) => {
    const { code, said } = daemonThat(fault);
    expect(code).toBe(70);
    expect(said).toStartWith("pacemakerd: internal error: lost\nThis is a defect of muster");
    expect(said).not.toContain("Bun v");
  },
);

test("a command with a listener of its own decides itself", () => {
  const own = 'process.on("unhandledRejection", () => process.exit(5)); Promise.reject(1)';
  expect(daemonThat(own)).toEqual({ code: 5, said: "" });
});

test("an abort does not send the reader to the runtime's makers", async () => {
  const words = ["sh", "-c", 'ulimit -c 0; exec "$0" crm_verify --xml-pipe', musterBinary];
  const child = Bun.spawn(words, { stdin: "pipe", stderr: "pipe" });
  await until(
    "the runtime has threads",
    50_000,
    () => readdirSync(`/proc/${child.pid}/task`).length > 1,
  );
  child.kill("SIGABRT");
  const said = await child.stderr.text();
  expect(said).toContain("muster has crashed");
  expect(said).not.toMatch(/GitHub|bun\.report|Bun's team/);
});

test("a read-only disk is no defect of ours", () => {
  const fault = `import { reportDefect } from "${import.meta.dir}/../../internal/command-support/program/crash.ts";
    process.exit(reportDefect("pcs", { code: "EROFS" }, true))`;
  expect(daemonThat(fault)).toEqual({
    code: 74,
    said: "pcs: Could not write: Read-only file system\n",
  });
});

test.each(["--version", "--help"])("muster %s to a full disk says so", (word) => {
  const done = Bun.spawnSync(["sh", "-c", 'exec "$0" "$1" >/dev/full', musterBinary, word]);
  expect(`${done.stderr}`).toBe("muster: Could not write: No space left on device\n");
  expect(done.exitCode).toBe(74);
});

const WITHOUT_PROC = [
  "unshare",
  "-rm",
  "sh",
  "-c",
  'mount -t tmpfs none /proc && exec "$0" --version',
];
const canHideProc =
  Bun.which("unshare") !== null && Bun.spawnSync([...WITHOUT_PROC, "true"]).success;
if (!canHideProc) console.log("SKIPPED: the start without /proc needs user namespaces");

test.skipIf(!canHideProc)("without /proc it says so, and does not crash", () => {
  const done = Bun.spawnSync([...WITHOUT_PROC, musterBinary]);
  expect(`${done.stderr}`).toMatch(/^muster: \/proc is not mounted\. Run 'mount .*\n$/);
  expect(done.exitCode).toBe(72);
});
