/** The package's lists of units, against the units that it ships. */
import { expect, test } from "bun:test";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

const PACKAGING = join(import.meta.dir, "../../../packaging");
const read = (path: string): string => readFileSync(join(PACKAGING, path), "utf8");
const services = readdirSync(join(PACKAGING, "systemd"))
  .filter((name) => name.endsWith(".service"))
  .map((name) => name.replace(".service", ""));

test("every unit that a replaced package may have masked is unmasked", () => {
  const loop = /^for unit in (.*); do\n.* unmask /m.exec(read("deb/postinst"))!;
  expect(loop[1]!.split(" ").toSorted()).toEqual(
    services.filter((name) => !name.startsWith("muster-")).toSorted(),
  );
});

test("needrestart restarts nothing but pcsd", () => {
  const deferred = new RegExp(/qr\((.*)\)\}/.exec(read("files/needrestart.conf"))![1]!);
  expect(services.filter((name) => !deferred.test(`${name}.service`))).toEqual(["pcsd"]);
});

/** Look a new one up in systemd.directives(7). Later ones belong in files/systemd-243.conf or its like. */
const KNOWN_TO_SYSTEMD_239 =
  `After Alias Before ConditionKernelCommandLine ConditionPathExists Conflicts Description
  Documentation EnvironmentFile ExecStart ExecStartPre ExecStopPost KillMode LimitMEMLOCK LimitNOFILE LimitRTPRIO Nice
  MemorySwapMax NoNewPrivileges NotifyAccess OOMScoreAdjust PartOf PrivateTmp RefuseManualStart RefuseManualStop RequiredBy Requires Restart
  RestartPreventExitStatus RestartSec RuntimeDirectory RuntimeDirectoryMode SendSIGKILL StartLimitIntervalSec
  SuccessExitStatus TasksMax TimeoutStartSec TimeoutStopSec Type User WantedBy Wants`.split(/\s+/);

test.each(services)("%s has only settings that systemd 239 knows", (name) => {
  const keys = read(`systemd/${name}.service`).match(/^\w+(?==)/gm)!;
  expect(keys.filter((key) => !KNOWN_TO_SYSTEMD_239.includes(key))).toEqual([]);
});

test("all units but those of sbd, and the one that runs upgrades, start from a file that the SELinux module labels", () => {
  const path = /filecon "(.*)".*cluster_exec_t/.exec(read("selinux/muster.cil"))![1];
  const labelled = new RegExp(`^ExecStart=${path}`, "m");
  expect(
    services.filter((name) => !labelled.test(read(`systemd/${name}.service`))).toSorted(),
  ).toEqual(["muster-rolling", "sbd", "sbd_remote"]);
});

test.each([
  ["4096", 0, /^$/],
  ["65536", 1, /pages of 64 KiB/],
])("with pages of %s bytes, the check before an installation ends with %i", (size, code, text) => {
  const done = Bun.spawnSync([
    "sh",
    "-ec",
    `getconf() { echo ${size}; }\n${read("files/check-machine.sh")}`,
  ]);
  expect(done.exitCode).toBe(code);
  expect(done.stderr.toString()).toMatch(text);
});
