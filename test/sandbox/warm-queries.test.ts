/** Queries that the engine runs for the tools give what the tools give in processes of their own. */
import { expect, test } from "bun:test";
import { existsSync, mkdirSync, readFileSync, statSync } from "node:fs";
import { dirname, join } from "node:path";
import { Paths } from "../../internal/host/os/mod.ts";
import type { Cluster } from "../harness/cluster.ts";
import { musterBinary, until, withCluster } from "../harness/sandbox-fixture.ts";
import { scratch } from "../harness/scratch.ts";

const inRoot = scratch();
const AGENT = { OCF_RESOURCE_INSTANCE: "db", OCF_RESKEY_CRM_meta_on_node: "node2" };
const QUERIES = [
  "cibadmin -Q -o resources",
  "crm_mon -1Arf",
  "crm_mon --output-as=xml",
  "crm_resource -L",
  "crm_resource --resource web --locate --quiet",
  "crm_simulate -sL",
  "crm_verify -L",
  "crm_node -n",
  "crm_node -l",
  "crm_attribute -G -q -l reboot -n weight",
  "crm_attribute --promotion -G",
  "crm_master -l reboot -G -q",
  "attrd_updater -Q -n weight -A",
];

const socketOf = (cluster: Cluster) => join(cluster.root("node1"), Paths.toolSocket);

/** The thread's own answer; null if it declines. */
async function ask(cluster: Cluster, line: string, variables: object = AGENT) {
  const [tool, ...words] = line.split(" ");
  const body = JSON.stringify({ tool, words, variables });
  const response = await fetch("http://engine/", { unix: socketOf(cluster), method: "POST", body });
  if (!response.ok) return null;
  return { code: Number(response.headers.get("exit-code")), output: await response.text() };
}

const withoutClock = (outcome: { code: number; output: string } | null) =>
  outcome && { ...outcome, output: outcome.output.replace(/\d\d:\d\d:\d\d/, "") };

test("the engine's thread answers as the tools do, and declines all else", async () => {
  await withCluster({ nodes: 2, net: 119 }, async (cluster) => {
    const settings = Object.entries(AGENT).map((pair) => pair.join("="));
    const shell = (line: string) => cluster.exec("node1", "env", ...settings, "sh", "-c", line);
    const prepared = shell(
      "pcs stonith create fence fence_sandbox pcmk_host_list=node1,node2 && " +
        "pcs resource create web ocf:pacemaker:Dummy && " +
        "pcs resource create db ocf:pacemaker:Stateful promotable && " +
        "attrd_updater -N node2 -n weight -U 2 --wait=cluster && crm_resource --wait",
    );
    expect(prepared).toMatchObject({ code: 0 });
    await until("the thread listens", 30_000, () => existsSync(socketOf(cluster)));
    expect(statSync(dirname(socketOf(cluster))).mode & 0o777).toBe(0o700);

    for (const line of QUERIES) {
      // As a subcommand of muster, a tool always runs in its own process.
      const own = withoutClock(shell(`muster ${line}`));
      expect([line, withoutClock(await ask(cluster, line))]).toEqual([line, own]);
      expect([line, withoutClock(shell(line))]).toEqual([line, own]);
    }

    expect(await ask(cluster, "crm_mon -1 --output-as=html")).toMatchObject({ code: 0 });
    const engine = readFileSync(`/proc/${cluster.pid("node1", "engine")}/status`, "utf8");
    expect(engine).toContain("Umask:\t0026");

    const file = join(cluster.dir, "written");
    for (const line of [
      `crm_mon -1 --output-to=${file}`,
      `crm_mon -1 \u2013output-to=${file}`,
      `crm_simulate -L -O${file}`,
      `crm_verify -L --save ${file}`,
      "crm_mon",
      "crm_mon --node -1",
      "crm_attribute -n weight -l reboot -v 3",
      "crm_resource -r absent --locate",
      "pcs status",
    ])
      expect([line, await ask(cluster, line)]).toEqual([line, null]);
    expect(existsSync(file)).toBe(false);
    expect(await ask(cluster, "crm_mon -1", { TZ: "Asia/Tokyo" })).toBeNull();
    expect(shell("crm_resource -r absent --locate").code).toBe(105);

    shell(`cibadmin --empty >${file}`);
    expect(shell(`CIB_file=${file} cibadmin -Q`).output).not.toContain("web");
    expect(shell("crm_node -n >/dev/full").code).toBe(74);
  });
}, 300_000);

test.each([
  ["answers", () => new Response("warm\n", { headers: { "exit-code": "3" } }), 3, "warm\n"],
  ["declines", () => new Response(null, { status: 503 }), 0, "node7\n"],
  ["stands still", () => new Promise<Response>(() => {}), 0, "node7\n"],
])("a tool whose thread %s", async (_, answer, code, printed) => {
  const root = inRoot("");
  mkdirSync(dirname(inRoot(Paths.toolSocket)), { recursive: true });
  const server = Bun.serve({ unix: inRoot(Paths.toolSocket), fetch: answer });
  const env = { MUSTER_ROOT: root, OCF_RESKEY_CRM_meta_on_node: "node7" };
  const child = Bun.spawn([musterBinary, "-n"], { argv0: "crm_node", env });
  const outcome = [await child.exited, await child.stdout.text()];
  void server.stop(true);
  expect(outcome).toEqual([code, printed]);
});
