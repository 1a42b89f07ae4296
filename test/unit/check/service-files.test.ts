import { afterAll, expect, test } from "bun:test";
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { configPathsIn } from "../../../internal/check/mod.ts";
import { digestServiceFiles } from "../../../internal/command-support/check/service-files.ts";

const folder = mkdtempSync(join(tmpdir(), "muster-service-files-"));
afterAll(() => rmSync(folder, { recursive: true }));

test("a unit's settings name its files, but not the cluster's own drop-in", () => {
  const settings = `ExecStart={ path=/opt/shop/run ; argv[]=/opt/shop/run --config=/opt/shop/shop.yaml http://host/etc/x ; }
EnvironmentFiles=/etc/default/shop (ignore_errors=yes)
DropInPaths=/run/systemd/system/shop.service.d/50-pacemaker.conf`;
  expect(configPathsIn(settings)).toEqual(["/opt/shop/shop.yaml", "/etc/default/shop"]);
});

test("digests differ by settings, and leave out backups and shared storage", async () => {
  const [own, mount] = [join(folder, "conf.d"), join(folder, "mount")];
  for (const each of [own, mount]) mkdirSync(each);
  const texts = {
    a: "port 80\n",
    b: "# on node2\n\nport 80",
    c: "port 81\n",
    "a.bak": "",
    "../mount/e": "",
  };
  for (const [name, text] of Object.entries(texts)) writeFileSync(join(own, name), text);
  symlinkSync("/nonexistent", join(own, "d"));
  const service = {
    resource: "web",
    paths: [own, mount, join(folder, "none")],
    units: [],
    mounts: [mount],
  };
  const [a, b, c, ...rest] = Object.values((await digestServiceFiles([service], 60_000))["web"]!);
  expect(b).toBe(a!);
  expect(c).not.toBe(a!);
  expect(rest).toEqual([null]);
});
