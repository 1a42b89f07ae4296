/** A remote node is added or removed, and its own machine does not go along. */
import { expect, test } from "bun:test";
import type { PcsEnvironment } from "../../../../internal/administration/pcs/mod.ts";
import { err } from "../../../../internal/foundations/base/mod.ts";
import { pcsInWorld } from "../../../harness/pcs-world.ts";

const FAILURE = { code: "fail", message: "unit is masked" };

/** `name` is known to pcs. The key can be written and removed, but no daemon stops. */
function beside(name: string, answers: boolean, asked: string[] = []) {
  return (env: PcsEnvironment): PcsEnvironment => ({
    ...env,
    nodes: {
      ...env.nodes,
      known: async () =>
        new Map(await env.nodes.known()).set(name, {
          destinations: [{ addr: name, port: 2224 }],
          token: "t",
        }),
      async call(host, path, form) {
        asked.push(`${host.destinations[0]!.addr} ${path}`);
        const actions = { "pacemaker_remote disable": FAILURE, "pacemaker_remote stop": FAILURE };
        const code = path.includes("put") ? "written" : "deleted";
        const body = JSON.stringify({ actions, files: { "pacemaker authkey": { code } } });
        if (!answers && host.destinations[0]!.addr === name)
          return { ok: false, layer: "tcp", message: "no route" };
        return /file|services/.test(path) ? { ok: true, body } : env.nodes.call(host, path, form);
      },
    },
  });
}

test.each([
  ["", 1],
  [" --force", 0],
])(
  "a guest whose daemon does not stop is forgotten once it has left the CIB (%p)",
  async (force, code) => {
    const run = await pcsInWorld(
      `cluster node remove-guest guest1${force}`,
      false,
      beside("guest1", true),
    );
    expect(run.stderr).toContain("unit is masked");
    expect([run.code, run.changes.at(-1)]).toEqual([code, "crm_node --force --remove guest1"]);
  },
);

test("the members get a key although the new node is offline", async () => {
  const asked: string[] = [];
  const adapt = (env: PcsEnvironment): PcsEnvironment => ({
    ...beside("far", false, asked)(env),
    systemBytes: async () => null,
  });
  const { code } = await pcsInWorld("cluster node add-remote far --skip-offline", false, adapt);
  expect([code, asked.filter((each) => each.includes("put_file"))]).toEqual([
    0,
    ["192.0.2.1 remote/put_file", "192.0.2.2 remote/put_file"],
  ]);
});

test("a key that would be sent nowhere need not be readable", async () => {
  const adapt = (env: PcsEnvironment): PcsEnvironment => ({
    ...beside("far", false)(env),
    systemBytes: async () => null,
    systemFile: async (path) =>
      path.endsWith("authkey") ? err("Permission denied") : env.systemFile(path),
  });
  const { code } = await pcsInWorld("cluster node add-remote far --skip-offline", false, adapt);
  expect(code).toBe(0);
});

test.each(["remove-guest guest1 --skip-offline", "clear guest1 --force"])(
  "%s tells when the cluster does not forget the node",
  async (line) => {
    const adapt = (env: PcsEnvironment): PcsEnvironment => ({
      ...beside("guest1", false)(env),
      tool: async (argv, stdin) =>
        argv.includes("--remove") ? { code: 1, stdout: "", stderr: "no\n" } : env.tool(argv, stdin),
    });
    const { code, stderr } = await pcsInWorld(`cluster node ${line}`, false, adapt);
    expect(stderr).toContain("Error: Unable to remove node(s) 'guest1' from pacemaker: no\n");
    expect(code).toBe(1);
  },
);
