/** Older releases of mawk print 2^31 and more with an exponent, which a shell cannot read. */
import { expect, test } from "bun:test";
import { writeFileSync } from "node:fs";
import { builtinAgents } from "../../../agents/mod.ts";
import { scratch } from "../../harness/scratch.ts";

const at = scratch();

/** What a monitor gives to attrd_updater, after the shell lines of `setup`. */
function published(type: string, setup: string): string {
  const agent = builtinAgents[`ocf:pacemaker:${type}`]!;
  const script = "script" in agent ? agent.script.replaceAll("/proc/stat", "stat") : "";
  writeFileSync(at("attrd_updater"), '#!/bin/sh\necho "$@"\n', { mode: 0o755 });
  writeFileSync(at(`${type}.state`), "");
  const env = { PATH: "/usr/bin:/bin", HA_SBIN_DIR: "." };
  const argv = ["sh", "-c", `${setup}\n${script}`, type, "monitor"];
  return Bun.spawnSync(argv, { env, cwd: at(".") }).stdout.toString();
}

test("an idle machine stays green after a long uptime", () => {
  const setup = `OCF_RESKEY_state=HealthCPU.state
    echo cpu 5 0 0 3000000001 0 0 0 0 >stat
    sleep() { echo cpu 9 0 0 3000006401 0 0 0 0 >stat; }`;
  expect(published("HealthCPU", setup)).toContain("-B green");
});

test("free space in bytes is a whole number, and is held against the limit", () => {
  const setup = `OCF_RESKEY_pidfile=SysInfo.state OCF_RESKEY_disk_unit=B OCF_RESKEY_min_disk_free=9G
    df() { echo; echo disk 0 0 3000001; }`;
  expect(published("SysInfo", setup)).toMatch(/root_free -B 3072001024\n.*#health_disk -B red/);
});
