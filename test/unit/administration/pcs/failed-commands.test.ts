/** A command that fails leaves the configuration as it was, or says what it has left. */
import { expect, test } from "bun:test";
import type { PcsEnvironment } from "../../../../internal/administration/pcs/mod.ts";
import { err } from "../../../../internal/foundations/base/mod.ts";
import { printXml } from "../../../../internal/foundations/xml/mod.ts";
import { pcsOnSite } from "../../../harness/pcs-on-site.ts";
import { pcsInWorld, votesText } from "../../../harness/pcs-world.ts";
import { cibOf, connectionTo, pairs, service, settle } from "../../../simulator/tests/clusters.ts";
import { Site } from "../../../simulator/world/remote/site.ts";

const MONITOR = 'name="monitor" interval="10s"';
const REMAIN = "Warning: The command did not finish, but these changes remain:\n";
const UNMANAGED = pairs("meta_attributes", "m", { "is-managed": "false" });
const STARTED = pairs("meta_attributes", "s", { "target-role": "Started" });

function running(resources: string): Site {
  const all = resources + connectionTo("far1", [MONITOR]);
  const cluster = new Site(1, cibOf({ resources: all }));
  settle(cluster);
  return cluster;
}

const configuration = (cluster: Site): string =>
  printXml(cluster.machine("node1").node!.cib.first("configuration")!);

test.each([
  ["resource delete web", service("web")],
  ["resource delete site", `<group id="site">${service("web", [], STARTED)}</group>`],
])("%s in maintenance is refused and changes nothing", async (line, resources) => {
  const cluster = running(resources);
  await pcsOnSite(cluster, "property set maintenance-mode=true");
  const before = configuration(cluster);
  const run = await pcsOnSite(cluster, line);
  expect([run.code, run.changes]).toEqual([1, []]);
  expect(run.stderr).toContain("Error: Cannot stop");
  expect(configuration(cluster)).toBe(before);
});

test.each(["", STARTED])("a delete whose stop fails puts target-role back", async (meta) => {
  const cluster = running(service("web", ['name="stop" interval="0" on-fail="block"'], meta));
  cluster.world.script(`${cluster.world.where("web")[0]}/web/stop`, { rc: 1 });
  const before = configuration(cluster);
  const run = await pcsOnSite(cluster, "resource delete web");
  expect(run.code).toBe(1);
  expect(run.stderr).not.toContain(REMAIN);
  expect(configuration(cluster)).toBe(before);
});

test.each(["resource delete web", "cluster node remove-remote far1"])(
  "%s is taken back when its wait fails",
  async (line) => {
    const cluster = running(service("web"));
    const before = configuration(cluster);
    expect((await pcsOnSite(cluster, line, async () => 102)).code).toBe(1);
    expect(configuration(cluster)).toBe(before);
    settle(cluster);
    expect(cluster.world.where("web").length).toBe(1);
  },
);

test("an unmanaged resource that does not run can be deleted", async () => {
  const cluster = running(service("web", [], UNMANAGED));
  expect((await pcsOnSite(cluster, "resource delete web")).code).toBe(0);
  expect(configuration(cluster)).not.toContain('id="web"');
});

const waitEnds =
  (code: number) =>
  (env: PcsEnvironment): PcsEnvironment => ({
    ...env,
    tool: async (argv, stdin) =>
      argv.includes("--wait") ? { code, stdout: "", stderr: "" } : env.tool(argv, stdin),
  });

test.each([
  "resource disable a --wait=1",
  "resource meta a x=y --wait=1",
  "node standby node1 --wait=1",
  "cluster cib-push /new.xml --config --wait=1",
])("%s says that the change stays when the time is up", async (line) => {
  const run = await pcsInWorld(line, false, waitEnds(124));
  expect(run.code).toBe(1);
  expect(run.stderr).toContain(`${REMAIN}  * the requested change was stored in the CIB\n`);
});

test("what cannot be taken back is named, also to somebody who interrupts", async () => {
  let [writes, onInterrupt] = [0, ""];
  const run = await pcsInWorld("resource delete a", false, (env) => ({
    ...waitEnds(102)(env),
    cib: {
      ...env.cib,
      write: async (a, b) => (writes++ === 0 ? env.cib.write(a, b) : err("gone")),
    },
    sayOnInterrupt(line) {
      onInterrupt = line;
      return () => {};
    },
  }));
  const told = `${REMAIN}  * target-role=Stopped was set for 'a'`;
  expect(run.stderr).toContain(told);
  expect(onInterrupt).toBe(told);
});

test.each([
  ["cluster sync", "set_corosync_conf", "the new corosync.conf was written"],
  [
    "cluster destroy --all --yes",
    "cluster_destroy",
    "the cluster was stopped and its configuration removed",
  ],
])("%s names the nodes that it has changed", async (line, request, change) => {
  const run = await pcsInWorld(line, false, (env) => ({
    ...env,
    nodes: {
      ...env.nodes,
      call: async (host, path, form) =>
        path.endsWith(request) && host.destinations[0]!.addr === "192.0.2.2"
          ? { ok: false, layer: "refused", message: "the disk is full" }
          : env.nodes.call(host, path, form),
    },
  }));
  expect(run.code).toBe(1);
  expect(run.stderr).toContain(`${REMAIN}  * ${change} on 'node1'\n`);
});

test.each(["quorum status", "status quorum"])(
  "%s prints the votes without quorum",
  async (line) => {
    const stdout = votesText(false, 2, 1);
    const run = await pcsInWorld(line, false, (env) => ({
      ...env,
      tool: async () => ({ code: 2, stdout, stderr: "" }),
    }));
    expect([run.code, run.stdout, run.stderr]).toEqual([0, `${stdout}\n`, ""]);
  },
);

test("cluster setup refuses a wrong --wait before it destroys anything", async () => {
  const run = await pcsInWorld("cluster setup c node1 node2 --start --wait=soon");
  expect([run.code, run.changes]).toEqual([1, []]);
  expect(run.stderr).toContain("soon");
});
