import { expect, test } from "bun:test";
import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { musterBinary } from "../../../harness/sandbox-fixture.ts";

const cibWith = (node: string) =>
  `<cib epoch="1" num_updates="0" admin_epoch="0" validate-with="pacemaker-4.0"><configuration><crm_config/>
  <nodes><node id="1" uname="${node}"/></nodes><resources/><constraints/></configuration><status/></cib>`;

test.each(["-d --output-as=xml", "-dr"])(
  "crm_mon %s keeps its file up to date",
  async (options) => {
    const cwd = mkdtempSync(join(tmpdir(), "muster-mon-"));
    const read = (name: string) => readFileSync(join(cwd, name), "utf8");
    writeFileSync(join(cwd, "cib"), cibWith("alpha"));
    const words = `crm_mon ${options} --output-to=page -p pid -i 1`.split(" ");
    Bun.spawnSync([musterBinary, ...words], { cwd, env: { ...process.env, CIB_file: "cib" } });
    const pid = Number(read("pid"));
    try {
      for (const node of ["alpha", "beta"]) {
        writeFileSync(join(cwd, "cib"), cibWith(node));
        // Signal 0 throws once the daemon has ended.
        while (!read("page").includes(node) && process.kill(pid, 0)) await Bun.sleep(100);
      }
      expect(read("page")).not.toContain("alpha");
    } finally {
      process.kill(pid);
      rmSync(cwd, { recursive: true, force: true });
    }
  },
);

test.each([
  ["html", 0o644],
  ["xml", 0o640],
])("only a page is for everybody to read: %s", (format, mode) => {
  const cwd = mkdtempSync(join(tmpdir(), "muster-mon-"));
  writeFileSync(join(cwd, "cib"), cibWith("alpha"));
  const words = ["crm_mon", "-1", `--output-as=${format}`, "--output-to=page"];
  Bun.spawnSync([musterBinary, ...words], { cwd, env: { ...process.env, CIB_file: "cib" } });
  const page = statSync(join(cwd, "page"));
  rmSync(cwd, { recursive: true });
  expect(page.mode & 0o777).toBe(mode);
});

test.each([
  ["alpha", cibWith("alpha")],
  ["Could not connect to the CIB", "<cib"],
])("a file is shown once, also without -1: %s", (shown, text) => {
  const cwd = mkdtempSync(join(tmpdir(), "muster-mon-"));
  writeFileSync(join(cwd, "cib"), text);
  const ran = Bun.spawnSync([musterBinary, "crm_mon", "-x", "cib"], { cwd, timeout: 30_000 });
  rmSync(cwd, { recursive: true });
  expect(ran.exitCode).toBe(0);
  expect(`${ran.stdout}${ran.stderr}`).toContain(shown);
});
