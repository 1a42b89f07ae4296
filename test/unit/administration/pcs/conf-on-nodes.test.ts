/** corosync.conf on two nodes, each with the real pcsd: changes at the same time, and files that differ. */
import { expect, test } from "bun:test";
import { ok } from "../../../../internal/foundations/base/mod.ts";
import { pcsdApp } from "../../../../internal/frontends/api/mod.ts";
import { COROSYNC, pcsInWorld } from "../../../harness/pcs-world.ts";
import { madeUpMachine } from "../../../harness/pcsd-world.ts";

const PATH = "/etc/corosync/corosync.conf";
const MEMBERS = [
  "nodelist.local_node_pos (u32) = 0",
  ...[1, 2].flatMap((n) => [
    `nodelist.node.${n - 1}.name (str) = node${n}`,
    `nodelist.node.${n - 1}.nodeid (u32) = ${n}`,
    `runtime.members.${n}.status (str) = joined`,
  ]),
].join("\n");

/** `answer` may stand in for pcsd's answer to a request. */
async function pair(answer: (path: string) => string | undefined = () => undefined) {
  const nodes = await Promise.all(
    [1, 2].map(async () => {
      const { world, disk } = madeUpMachine();
      const app = pcsdApp(world, false);
      const post = async (path: string, form: Record<string, string>, headers = {}) =>
        app.request(`/${path}`, { method: "POST", body: new URLSearchParams(form), headers });
      const login = await post("remote/auth", { username: "hacluster", password: "right" });
      const cookie = `token=${await login.text()}`;
      disk.writeAtomic(PATH, COROSYNC, 0o644);
      return {
        post: (path: string, form: Record<string, string>) => post(path, form, { cookie }),
        read: () => Buffer.from(disk.read(PATH)!).toString(),
        write: (text: string) => disk.writeAtomic(PATH, text, 0o644),
      };
    }),
  );
  // A command sees the file as it was at its start, so two that start together really overlap.
  const pcs = (on: number, line: string, text = nodes[on - 1]!.read()) =>
    pcsInWorld(line, false, (env) => ({
      ...env,
      corosyncConf: { ...env.corosyncConf, read: async () => ok(text) },
      tool: async (argv, stdin) => {
        if (argv[0] === "crm_mon") return { code: 0, stdout: "", stderr: "" };
        if (argv[0] === "corosync-cmapctl") return { code: 0, stdout: MEMBERS, stderr: "" };
        return env.tool(argv, stdin);
      },
      nodes: {
        ...env.nodes,
        call: async (host, path, form = {}) => {
          const standIn = answer(path);
          if (standIn !== undefined) return { ok: true, body: standIn };
          const response = await nodes[Number(host.destinations[0]!.addr.at(-1)) - 1]!.post(
            path,
            form,
          );
          const body = await response.text();
          return response.ok ? { ok: true, body } : { ok: false, layer: "refused", message: body };
        },
      },
    }));
  return { node1: nodes[0]!, node2: nodes[1]!, pcs };
}

const TOKEN = "cluster config update totem token=4100";
const JOIN = "cluster config update totem join=61";

test.each(["", " --skip-offline"])("of two changes at once one is refused%s", async (option) => {
  const { node1, node2, pcs } = await pair();
  const link = (priority: number) => `cluster link update 1 options link_priority=${priority}`;
  const lines = option === "" ? [TOKEN, JOIN] : [link(2) + option, link(3) + option];
  const runs = await Promise.all(lines.map((line, at) => pcs(at + 1, line)));
  expect(runs.map(({ code }) => code).sort()).toEqual([0, 1]);
  const refused = runs.findIndex(({ code }) => code === 1);
  expect(runs[refused]!.stderr).toContain("changed by another command, so nothing was changed");
  expect(node1.read()).toBe(node2.read());
  const written = (line: string) => /\S+=\d+/.exec(line)![0].replace("=", ": ");
  expect(lines.map((line) => node1.read().includes(written(line)))).toEqual(
    lines.map((_, at) => at !== refused),
  );
  expect((await pcs(refused + 1, lines[refused]!)).code).toBe(0);
});

test("a node that has missed changes cannot undo them", async () => {
  const { node1, node2, pcs } = await pair();
  for (const line of [TOKEN, "cluster config update totem token=4200"]) await pcs(1, line);
  node2.write(COROSYNC);
  expect((await pcs(2, JOIN)).stderr).toContain("run 'pcs cluster sync' on node1");
  expect(node1.read()).toContain("token: 4200");
});

test("a file that was edited by hand is sent along, and a stale one is replaced", async () => {
  const { node1, node2, pcs } = await pair();
  await pcs(1, TOKEN);
  node1.write(COROSYNC);
  node2.write(node2.read().replace("token: 4100", "token: 5000"));
  expect((await pcs(2, JOIN)).code).toBe(0);
  expect(node1.read()).toMatch(/token: 5000\s+join: 61/);
});

test("a command can restore the file after its reload has failed", async () => {
  const { node1, node2, pcs } = await pair((path) => {
    if (path.includes("qdevice")) return "";
    const fails = path === "remote/reload_corosync_conf" && node1.read().includes("device {");
    return fails ? '{"code":"failed","message":"it went wrong"}' : undefined;
  });
  const { code, stderr } = await pcs(1, "quorum device add model net host=node3 algorithm=lms");
  expect([code, stderr]).toEqual([1, expect.stringContaining("Restoring the previous")]);
  expect([node1.read().trim(), node2.read().trim()]).toEqual([COROSYNC.trim(), COROSYNC.trim()]);
  expect(stderr).not.toContain("changes remain");
});

test.each(["status", "status --full"])("%s names a node whose file differs", async (line) => {
  const { node2, pcs } = await pair();
  node2.write(`# A comment\n${COROSYNC.replaceAll("    ", "\t")}`);
  expect((await pcs(1, line)).stdout).not.toContain("differs");
  node2.write(COROSYNC.replace("version: 2", "$&\ntoken: 9000"));
  expect((await pcs(1, line)).stdout).toContain("corosync.conf on 'node2' differs");
});
