import { beforeEach, expect, test } from "bun:test";
import type { PcsEnvironment } from "../../../../internal/administration/pcs/mod.ts";
import { pcsdApp } from "../../../../internal/frontends/api/mod.ts";
import { Machines } from "../../../harness/pcs-with-pcsd.ts";
import { pcsInWorld } from "../../../harness/pcs-world.ts";
import { bodyOf } from "../../../harness/pcsd-requests.ts";

const CONF = "/etc/booth/booth.conf";
const KEY = "/etc/booth/authkey";
const TEXT = `# ours\nauthfile = ${KEY}\nsite = 192.0.2.5\n`;
const BYTES = "\xff\x00key";

let machines: Machines;
beforeEach(() => {
  machines = new Machines();
  machines.at("node1").disk.writeAtomic(CONF, TEXT);
  machines.at("node1").disk.writeAtomic(KEY, Buffer.from(BYTES, "latin1"));
});

const filesOf = (name: string) => [machines.file(name, CONF), machines.file(name, KEY)];
const unused = (env: PcsEnvironment): PcsEnvironment => ({
  ...env,
  cib: { ...env.cib, read: async () => ({ ok: false, error: "unable to get cib" }) },
  service: async () => ({ running: false, enabled: false, known: true }),
});

test("sync and pull carry the configuration and the key byte for byte", async () => {
  const owned: string[] = [];
  machines.at("node2").world.giveToCluster = (path) => void owned.push(path);
  expect((await machines.pcs("node1", "booth sync")).stderr).toContain("node2: Booth config saved");
  expect([filesOf("node2"), owned]).toEqual([[TEXT, BYTES], [KEY]]);
  expect(await machines.dryRun("far1", "booth pull node2")).toContain(CONF);
  expect((await machines.pcs("far1", "booth pull node2")).code).toBe(0);
  expect(filesOf("far1")).toEqual([TEXT, BYTES]);
  expect((await machines.pcs("far2", "booth config far1")).stdout).toBe(TEXT);
  expect(filesOf("far2")).toEqual([null, null]);
});

test("sync changes nothing while a node is down, unless it is told to skip it", async () => {
  machines.down.add("node1");
  expect((await machines.pcs("node1", "booth sync")).code).toBe(1);
  expect(filesOf("node2")).toEqual([null, null]);
  expect((await machines.pcs("node1", "booth sync --skip-offline")).code).toBe(0);
  expect(filesOf("node2")).toEqual([TEXT, BYTES]);
});

test("a key outside of booth's folder is neither given out nor removed", async () => {
  const { disk } = machines.at("node1");
  disk.writeAtomic(CONF, "authfile = /etc/booth/../corosync/corosync.conf\n");
  expect((await machines.pcs("far1", "booth pull node1")).stderr).toContain(
    "is not in '/etc/booth'",
  );
  expect((await machines.pcs("node1", "booth destroy", unused)).stderr).toContain("outside of");
  expect([disk.read(CONF), disk.read("/etc/corosync/corosync.conf") === null]).toEqual([
    null,
    false,
  ]);
});

test("pcsd writes only into booth's folder, and keeps files unless asked", async () => {
  const save = (name: string, more = {}) =>
    pcsdApp(machines.at("node1").world, false).request("/remote/booth_save_files", {
      method: "POST",
      headers: { cookie: "token=t" },
      body: bodyOf("/remote/", { data_json: [{ name, data: "new" }], ...more }),
    });
  expect((await save("../x.conf")).status).toBe(400);
  expect(await (await save("booth.conf")).json()).toMatchObject({ existing: ["booth.conf"] });
  expect(machines.file("node1", CONF)).toBe(TEXT);
  await save("booth.conf", { rewrite_existing: "1" });
  expect(machines.file("node1", CONF)).toBe("new");
});

test("destroy removes only a booth that nothing uses", async () => {
  const refused = await machines.pcs("node1", "booth destroy");
  expect(refused.stderr).toContain("used in cluster resource 'booth-booth-service'");
  expect(refused.stderr).toContain("it is enabled in systemd");
  expect(filesOf("node1")).toEqual([TEXT, BYTES]);
  expect(await machines.dryRun("node1", "booth destroy", unused)).toContain(`remove ${KEY}`);
  expect((await machines.pcs("node1", "booth destroy", unused)).code).toBe(0);
  expect(filesOf("node1")).toEqual([null, null]);
});

test("destroy is not kept back by the link that Debian's generator makes", async () => {
  const service = async () => ({ running: false, enabled: true, runtimeOnly: true, known: true });
  await machines.pcs("node1", "booth destroy", (env) => ({ ...unused(env), service }));
  expect(filesOf("node1")).toEqual([null, null]);
});

test("a node that joins gets the booth's files", async () => {
  await machines.pcs("node1", "cluster node add far1 addr=192.0.2.3 addr=203.0.113.3 --force");
  expect(filesOf("far1")).toEqual([TEXT, BYTES]);
});

test.each([
  ["booth ticket grant T", "booth grant -c booth -s 192.0.2.5 T"],
  ["booth ticket revoke T 192.0.2.6 --name other", "booth revoke -c other -s 192.0.2.6 T"],
  ["booth restart", "crm_resource --restart --resource booth-booth-service"],
])("%s runs %s", async (line, wanted) => {
  const ran: string[] = [];
  const tool = async (argv: readonly string[]) => {
    ran.push(argv.join(" "));
    return { code: 0, stdout: "", stderr: "" };
  };
  expect((await pcsInWorld(line, false, (env) => ({ ...env, tool }))).code).toBe(0);
  expect(ran).toEqual([wanted]);
});

test("an arbitrator's daemon is a unit of its instance", async () => {
  const { changes, stderr } = await pcsInWorld("booth enable --name two");
  expect([changes, stderr]).toEqual([["enable booth@two"], "booth@two enabled\n"]);
});

test.each([
  ["booth disable", "still starts booth@booth at boot"],
  ["booth create ip 192.0.2.9 --name two", "can keep the cluster from starting"],
])("%s warns if Debian's booth.service is enabled", async (line, warning) => {
  const said = async (unit: string) => {
    const service = async (name: string) => ({
      running: false,
      enabled: name === unit,
      known: true,
    });
    const systemFile = async () => ({ ok: true, value: TEXT }) as const;
    const run = await pcsInWorld(line, false, (env) => ({ ...env, service, systemFile }));
    expect(run.code).toBe(0);
    return run.stderr;
  };
  expect(await said("booth")).toContain(warning);
  expect(await said("pcsd")).not.toContain("booth.service");
});

test("without booth, the package is named", async () => {
  const isInstalled = async () => false;
  const { stderr } = await pcsInWorld("status booth", false, (env) => ({ ...env, isInstalled }));
  expect(stderr).toContain("Install the package 'booth'");
});

test("a dry run tells that a booth which does not run cannot be restarted", async () => {
  const { code, stderr, changes } = await pcsInWorld("booth restart --dry-run");
  expect([code, changes, stderr]).toEqual([1, [], expect.stringContaining("not running anywhere")]);
});
