/** A member that has refused a reload, or waits with a new key. */
import { expect, test } from "bun:test";
import type { PcsEnvironment } from "../../../../internal/administration/pcs/mod.ts";
import { pcsInWorld, type WorldRun } from "../../../harness/pcs-world.ts";

const WHY = "failed to parse bindnet address 'node3'";
const TAKEN = "config.reload_in_progress (u8) = 0\nconfig.reload_status (i32) = 1\n";
const REFUSED = `${TAKEN.replace("= 1", "= 7")}runtime.muster.reload_error (str) = ${WHY}\n`;
const BUSY = TAKEN.replace("= 0", "= 1");
const AWAITS = `${TAKEN}runtime.muster.key_awaits (str) = 1\n`;
const ADD = "cluster node add node3 addr=192.0.2.3 addr=203.0.113.3 --start";
const TOKEN = "cluster config update totem token=5000";
const RING = `nodelist.local_node_pos (u32) = 0\n${[1, 2]
  .map(
    (id) =>
      `nodelist.node.${id - 1}.name (str) = node${id}\nnodelist.node.${id - 1}.nodeid (u32) = ${id}\n` +
      `runtime.members.${id}.status (str) = joined\n`,
  )
  .join("")}`;

/** Typed on node1. node2 gives its answers in turn, the last for good; null: it lacks the route. */
function run(line: string, second: (string | null)[], first = TAKEN): Promise<WorldRun> {
  return pcsInWorld(line, false, (env) => {
    const call: PcsEnvironment["nodes"]["call"] = async (host, path, form) => {
      if (path === "remote/get_reload_state") {
        if (host.destinations[0]?.addr !== "192.0.2.2") return { ok: true, body: first };
        const body = (second.length > 1 ? second.shift() : second[0]) ?? null;
        return body === null
          ? { ok: false, layer: "unsupported", message: "404" }
          : { ok: true, body };
      }
      const answer = await env.nodes.call(host, path, form);
      if (path === "remote/reload_corosync_conf") return { ok: true, body: '{"code":"reloaded"}' };
      if (path !== "remote/put_file") return answer;
      const ids = Object.keys(JSON.parse(form?.["data_json"] ?? "{}"));
      const files = Object.fromEntries(ids.map((id) => [id, { code: "written" }]));
      return { ok: true, body: JSON.stringify({ files }) };
    };
    const tool: PcsEnvironment["tool"] = async (argv, stdin) => {
      if (argv[0] === "corosync-cmapctl") return { code: 0, stdout: first + RING, stderr: "" };
      return argv[0] === "crm_mon" ? { code: 0, stdout: "", stderr: "" } : env.tool(argv, stdin);
    };
    return { ...env, tool, nodes: { ...env.nodes, call } };
  });
}

test.each([ADD, TOKEN, "cluster authkey corosync", "cluster reload corosync"])(
  "%s fails when another member refuses",
  async (line) => {
    const refused = await run(line, [BUSY, REFUSED]);
    expect(refused.code).toBe(1);
    expect(refused.stderr).toContain("Error: node2: Corosync refused");
    expect(refused.stderr).toContain(WHY);
    expect(refused.stderr).not.toContain("reloaded");
    expect(refused.changes).not.toContain("request remote/cluster_start");
    for (const fine of [TAKEN, "", null]) expect((await run(line, [fine])).code).toBe(0);
  },
);

test("a reload that does not end is no success", async () => {
  const stderr = expect.stringContaining("node2: Corosync has not finished");
  expect(await run(TOKEN, [BUSY])).toMatchObject({ code: 1, stderr });
});

test("a removed node leaves the CIB in spite of a refusal", async () => {
  const { code, changes } = await run("cluster node remove node2 --force", [""], REFUSED);
  expect([code, changes.at(-1)]).toEqual([1, "crm_node --force --remove node2"]);
});

test("a dry run is not failed by an earlier refusal", async () => {
  expect((await run(`${TOKEN} --dry-run`, [REFUSED])).stderr).not.toContain("refused");
});

test("a key that waits is told, unless it only waited for a moment", async () => {
  const said = async (...states: string[]) =>
    (await run("cluster authkey corosync", states)).stderr;
  expect(await said(AWAITS)).toContain("Warning: node2: The new corosync key is not in use");
  expect(await said(AWAITS, TAKEN)).not.toContain("Warning");
});

test("status tells of this node, and waits for no other", async () => {
  expect((await run("status", [REFUSED])).stdout).not.toContain("Corosync");
  expect((await run("status", [null], REFUSED)).stdout).toContain("node1: Corosync refused");
  expect((await run("status", [null], AWAITS)).stdout).toContain("key is not in use");
  expect((await run("status", [TAKEN])).stdout).not.toContain("Corosync");
});
