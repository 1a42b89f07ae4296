/** What is looked at before a machine becomes a remote or guest node. */
import { expect, test } from "bun:test";
import type { PcsEnvironment } from "../../../../internal/administration/pcs/mod.ts";
import { err } from "../../../../internal/foundations/base/mod.ts";
import { pcsInWorld, type WorldRun } from "../../../harness/pcs-world.ts";

test.each([
  ["cluster node add-remote far 192.0.2.1 --skip-offline", "192.0.2.1"],
  ["cluster node add-remote NODE2 192.0.2.9 --skip-offline", "NODE2"],
  ["cluster node add-remote far 203.0.113.2 --skip-offline", "203.0.113.2"],
  ["cluster node add-guest far off remote-addr=192.0.2.2 --skip-offline", "192.0.2.2"],
  ["resource create vm2 ocf:test:Dummy meta remote-node=node2", "node2"],
  ["resource create NODE2 ocf:pacemaker:remote server=192.0.2.9", "NODE2"],
  ["resource meta off remote-node=node2", "node2"],
  ["resource update off meta remote-node=node2", "node2"],
])("a member's name or address is taken: %s", async (line, taken) => {
  const { code, changes, stderr } = await pcsInWorld(`${line} --force`);
  expect([code, changes]).toEqual([1, []]);
  expect(stderr).toContain(`'${taken}' already exists`);
});

test("a remote node's address is taken, also as the name of another", async () => {
  const { code, stderr } = await pcsInWorld("cluster node add-remote 192.0.2.7", true);
  expect([code, stderr]).toEqual([1, expect.stringContaining("'192.0.2.7' already exists")]);
});

test("by force, a guest is reached at a port of a member", async () => {
  const line = "resource meta off remote-node=far remote-addr=192.0.2.1 remote-port=3888 --force";
  expect((await pcsInWorld(line)).code).toBe(0);
});

test("a file is not compared with this machine's cluster", async () => {
  expect((await pcsInWorld("cluster node add-remote far 192.0.2.1", true)).code).toBe(0);
});

test("a machine without corosync.conf, as a remote node is, can make a guest", async () => {
  const { code } = await pcsInWorld("resource meta off remote-node=far --force", false, (env) => ({
    ...env,
    corosyncConf: { ...env.corosyncConf, read: async () => err("No such file or directory") },
  }));
  expect(code).toBe(0);
});

const STARTED = {
  "remote/put_file": { files: { "pacemaker authkey": { code: "written" } } },
  "remote/manage_services": {
    actions: {
      "pacemaker_remote enable": { code: "success" },
      "pacemaker_remote start": { code: "success" },
    },
  },
};

/** `answers`: what the pcsd of the host `far` says otherwise, by path. */
function addFar(
  words: string,
  answers: Record<string, object>,
  more: Partial<PcsEnvironment> = {},
): Promise<WorldRun> {
  const bodies: Record<string, object> = { ...STARTED, ...answers };
  const far = { destinations: [{ addr: "far", port: 2224 }], token: "t" };
  return pcsInWorld(`cluster node ${words}`, false, (env) => ({
    ...env,
    ...more,
    nodes: {
      ...env.nodes,
      known: async () => new Map([["far", far], ...(await env.nodes.known())]),
      async call(host, path, form) {
        const usual = await env.nodes.call(host, path, form);
        return path in bodies ? { ok: true, body: JSON.stringify(bodies[path]) } : usual;
      },
    },
  }));
}

test.each(["add-remote far", "add-guest far off"])(
  "a host without the daemon gets no key: %s",
  async (words) => {
    const services = { pacemaker_remote: { installed: false, running: false } };
    const run = await addFar(`${words} --skip-offline`, { "remote/check_host": { services } });
    expect([run.code, run.changes]).toEqual([1, []]);
    expect(run.stderr).toContain("far: Required cluster services not installed");
  },
);

test.each([
  ["--skip-offline", false],
  ["--force", true],
])(
  "a host that answers and whose daemon does not start, with %s: added %p",
  async (flag, added) => {
    const { actions } = STARTED["remote/manage_services"];
    const failed = { ...actions, "pacemaker_remote start": { code: "fail", message: "masked" } };
    const run = await addFar(`add-remote far ${flag}`, {
      "remote/manage_services": { actions: failed },
    });
    expect([run.code === 0, run.changes.includes("the CIB")]).toEqual([added, added]);
  },
);

test.each([
  ["Permission denied", false],
  ["No such file or directory", true],
])("the cluster's key is not to be had (%s): a new one is made: %p", async (reason, made) => {
  const disk = { systemBytes: async () => null, systemFile: async () => err(reason) };
  const { code, changes } = await addFar("add-remote far --force", {}, disk);
  expect([code === 0, changes.includes("request remote/put_file")]).toEqual([made, made]);
});

test.each(["cluster node add node3 addr=192.0.2.3 addr=203.0.113.3 --force", "config backup"])(
  "%s does not leave out a key that it may not read",
  async (line) => {
    const isKey = (path: string) => path === "/etc/pacemaker/authkey";
    const { code, changes, stderr } = await pcsInWorld(line, false, (env) => ({
      ...env,
      systemBytes: async (path) => (isKey(path) ? null : new Uint8Array(256)),
      systemFile: async (path) => (isKey(path) ? err("Permission denied") : env.systemFile(path)),
    }));
    expect([code, changes]).toEqual([1, []]);
    expect(stderr).toContain("Unable to read /etc/pacemaker/authkey: Permission denied");
  },
);
