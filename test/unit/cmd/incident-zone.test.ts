import { afterAll, expect, test } from "bun:test";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { logLine } from "../reports/timeline/records.ts";

const root = mkdtempSync(join(tmpdir(), "muster-zone-"));
afterAll(() => rmSync(root, { recursive: true }));
for (const folder of ["var/log/pacemaker", "etc/default"])
  mkdirSync(join(root, folder), { recursive: true });

const COLLECT = `import { collectPart } from "${import.meta.dir}/../../../internal/operations/incident/collect.ts";
  console.log((await collectPart(0)).clock.zone[0].offset);`;

function offsetOfPart(caller: Record<string, string>, logged: number, defaults = ""): number {
  writeFileSync(join(root, "etc/default/pacemaker"), defaults);
  const line = logLine(Date.now() + logged * 1000, "Quorum acquired (3 members)");
  writeFileSync(join(root, "var/log/pacemaker/pacemaker.log"), `${line}\n`);
  const env = { MUSTER_ROOT: root, ...caller };
  return Number(Bun.spawnSync([process.execPath, "-e", COLLECT], { env }).stdout.toString() || NaN);
}

test("a log is read in the zone of the engine, whatever TZ the caller has", () => {
  const machine = offsetOfPart({}, 0);
  expect(offsetOfPart({ TZ: "XXX-9:15" }, machine)).toBe(machine);
  expect(offsetOfPart({ TZ: "XXX-9:15" }, 33_300)).toBe(33_300);
  expect(offsetOfPart({}, -11_700, "TZ=YYY+3:15\n")).toBe(-11_700);
}, 60_000);
