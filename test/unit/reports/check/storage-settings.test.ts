/** The settings of DRBD, NFS and Redis on a node, and the cure for DRBD's older handler. */
import { expect, test } from "bun:test";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { clusterOf, runChecks, STORAGE_CHECKS } from "../../../../internal/reports/check/mod.ts";
import { runningCluster } from "../../../harness/examples.ts";
import { TIME } from "../../../harness/paper-cluster.ts";
import { inputOf, typed } from "./cases.ts";

const resources =
  typed("disk", "drbd", "drbd_resource=r0") +
  typed("nfs", "nfsserver", "nfs_shared_infodir=/srv/info").replace('"test"', '"heartbeat"');
const { primitives } = clusterOf(inputOf({ resources }));
const RES = "/etc/drbd.d/r0.res";
const POLICY =
  'disk { fencing resource-and-stonith; } handlers { fence-peer "/handler --timeout 9"; }';
const NFS = {
  "/usr/lib/ocf/resource.d/heartbeat/nfsserver": "",
  "/usr/lib/systemd/system/fsidd.service": "[Unit]",
};

test.each<[string, Record<string, string>]>([
  ["drbd-no-fencing", { [RES]: `resource r0 {\n# ${POLICY}\n}\nresource r1 { ${POLICY} }` }],
  ["drbd-no-fencing", { [RES]: 'resource "r0" { net { fencing resource-only; } }' }],
  ["", { [RES]: "resource r0 { options { quorum majority; } }" }],
  [
    "",
    {
      [RES]: "resource r0 { }",
      "/etc/drbd.d/global_common.conf": `global { } common { ${POLICY} }`,
    },
  ],
  ["drbd-old-handler", { [RES]: `resource r0 { ${POLICY} }`, "/handler": "test $in_ccm = false" }],
  ["", { [RES]: `resource r0 { ${POLICY} }`, "/handler": "test $in_ccm = 0" }],
  ["nfs-fsidd", NFS],
  ["", { ...NFS, "/etc/systemd/system/fsidd.service.d/a.conf": "PartOf=nfs-server.service" }],
])("finds '%s' (%#)", (kind, files) => {
  const read = (paths: string[]) =>
    Object.entries(files)
      .filter(([path]) => paths.some((each) => path.startsWith(each)))
      .map(([path, text]) => ({ path, text }));
  expect(
    runChecks(STORAGE_CHECKS, { primitives, read })
      .map((each) => each.kind)
      .join(),
  ).toBe(kind);
});

test.each([
  ["redis-stores-nothing", 'save 60 1\nSAVE ""\n# appendonly yes'],
  ["redis-stores-nothing", "appendonly yes\ninclude /etc/off.conf"],
  ["redis-stores-seldom", 'save ""\nsave 60 1\nappendonly no'],
  ["redis-stores-seldom", ""],
  ["", 'include /etc/off.conf\n appendonly "yes"\r'],
  ["", 'save ""\ninclude /etc/valkey/conf.d/*.conf'],
])("finds '%s' in Redis's settings %j", async (kind, text) => {
  const cib = await runningCluster(
    "services: {a: {kind: redis, server: valkey, address: 10.0.0.8}}",
  );
  const { primitives } = clusterOf({ cib, conf: null, options: TIME });
  const files = [
    { path: "/etc/valkey/valkey.conf", text },
    { path: "/etc/off.conf", text: "save ''\nappendonly no" },
  ];
  const read = (paths: string[]) => files.filter(({ path }) => paths.includes(path));
  const found = runChecks(STORAGE_CHECKS, { primitives, read });
  expect(found.map((each) => each.kind).join()).toBe(kind);
});

test("behind drbd-fence-peer, a handler reads words and gets cibadmin's exit code", () => {
  const folder = mkdtempSync(`${tmpdir()}/muster-test-`);
  writeFileSync(
    `${folder}/cibadmin`,
    `#!/bin/sh\necho '<node_state in_ccm="1700000000" crmd="0">'; exit 7`,
    { mode: 0o755 },
  );
  const wrapper = `${import.meta.dir}/../../../../packaging/libexec/drbd-fence-peer`;
  const { stdout, exitCode } = Bun.spawnSync([wrapper, "bash", "-c", "cibadmin -Q"], {
    env: { PATH: `${folder}:/usr/bin:/bin` },
  });
  rmSync(folder, { recursive: true });
  expect([`${stdout}`, exitCode]).toEqual(['<node_state in_ccm="true" crmd="offline">\n', 7]);
});
