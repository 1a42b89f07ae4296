import { expect, test } from "bun:test";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { parseDefaults } from "../../../internal/host/os/defaults-file.ts";

const SCRIPT = join(import.meta.dir, "../../../packaging/files/idle-sbd.sh");
const OWN = "SBD_WATCHDOG_DEV=/dev/watchdog\nSBD_WATCHDOG_TIMEOUT=5\n";
const STOCK = `SBD_PACEMAKER=yes\nSBD_STARTMODE=always\n${OWN}`;

interface Machine {
  file?: string;
  text?: string;
  enabled?: boolean;
  timeout?: string;
}

function armsAfterInstallation(machine: Machine): boolean {
  const { file = "etc/default/sbd", text = STOCK, enabled, timeout } = machine;
  const root = mkdtempSync(join(tmpdir(), "muster-sbd-"));
  const at = (path: string): string => {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    return join(root, path);
  };
  try {
    writeFileSync(at(file), text);
    if (enabled)
      symlinkSync("gone", at("etc/systemd/system/corosync.service.requires/sbd.service"));
    const pair = `<nvpair id="t" name="stonith-watchdog-timeout" value="${timeout}"/>\n`;
    if (timeout !== undefined) writeFileSync(at("var/lib/pacemaker/cib/cib.xml"), pair);
    const env = { PATH: "/usr/bin:/bin", DPKG_ROOT: root };
    expect(Bun.spawnSync(["sh", "-e", SCRIPT], { env }).exitCode).toBe(0);
    return "SBD_WATCHDOG_DEV" in parseDefaults(readFileSync(at(file), "utf8"));
  } finally {
    rmSync(root, { recursive: true, force: true });
  }
}

test.each<[Machine, boolean]>([
  [{}, false],
  [{ file: "etc/sysconfig/sbd" }, false],
  [{ timeout: "0" }, false],
  [{ timeout: "10s" }, true],
  [{ timeout: "-1" }, true],
  [{ enabled: true }, true],
  [{ text: OWN }, true],
])("a take-over arms only a watchdog that was in use: %j", (machine, arms) => {
  expect(armsAfterInstallation(machine)).toBe(arms);
});
