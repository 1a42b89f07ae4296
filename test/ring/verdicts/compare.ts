/**
 * `corosync -t` of a Debian 13 root beside ours: `bun test/ring/verdicts/compare.ts ROOT [--record]`.
 * With MUSTER_RELEASED, also that every file which that executable took still starts.
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { loadConfig } from "../../../internal/host/ring-daemon/config.ts";
import { judgeFile } from "../../../internal/host/ring-daemon/verdict.ts";
import { EDITS_FILE, GENERATIONS, readEdits, writeCase } from "./corpus.ts";

const [root = "", flag] = process.argv.slice(2);
const libraries = join(root, "usr/lib/x86_64-linux-gnu");
const real = [
  `${libraries}/ld-linux-x86-64.so.2`,
  "--library-path",
  libraries,
  `${root}/usr/sbin/corosync`,
];
const released = process.env["MUSTER_RELEASED"];
const folder = mkdtempSync(join(tmpdir(), "muster-verdicts-"));
const counts = { same: 0, "different on purpose": 0, wrong: 0 };
const lines = readFileSync(EDITS_FILE, "utf8")
  .split("\n")
  .filter((line) => line.startsWith("#"));

async function startsNoMore(path: string): Promise<boolean> {
  if (released === undefined || (await loadConfig(path)).ok) return false;
  return Bun.spawnSync([released, "corosync", "-t", "-c", path]).success;
}

for (const { edit, difference } of readEdits()) {
  const codes: number[] = [];
  for (const [name, generation] of Object.entries(GENERATIONS)) {
    const path = writeCase(folder, generation, edit);
    const ours = await judgeFile(path);
    const theirs = Bun.spawnSync([...real, "-t", "-c", path], { cwd: folder });
    const code = theirs.exitCode ?? -1;
    codes.push(code);
    const lost = await startsNoMore(path);
    if (!lost && code === (ours?.exitCode ?? 0)) counts.same += 1;
    else if (!lost && difference !== undefined) counts["different on purpose"] += 1;
    else {
      counts.wrong += 1;
      const said = /.*error.*/.exec(String(theirs.stderr))?.[0] ?? "";
      console.log(
        `${name}: ${edit}\n  Corosync ${code} ${said}\n  ours ${ours?.exitCode ?? 0} ${ours?.message ?? ""}`,
      );
      if (lost) console.log("  the released executable took it");
    }
  }
  lines.push([codes.join(" "), edit, difference ?? []].flat().join(" | "));
}
rmSync(folder, { recursive: true });
if (flag === "--record") writeFileSync(EDITS_FILE, `${lines.join("\n")}\n`);
console.log(counts);
process.exit(counts.wrong === 0 ? 0 : 1);
