import { expect, test } from "bun:test";
import type { NodeAnswer } from "../../../../internal/administration/pcs/nodes/access.ts";
import { err, ok } from "../../../../internal/foundations/base/mod.ts";
import { parseXml } from "../../../../internal/foundations/xml/mod.ts";
import { CIB, COROSYNC, pcsInWorld } from "../../../harness/pcs-world.ts";

test("a new node gets pcsd's permissions", async () => {
  const sent: object[] = [];
  await pcsInWorld(
    "cluster node add node3 addr=192.0.2.3 addr=198.51.100.3 --force",
    false,
    (env) => ({
      ...env,
      systemFile: async (path) =>
        path.endsWith("/pcs_settings.conf") ? ok("{}") : env.systemFile(path),
      nodes: {
        ...env.nodes,
        call(host, path, form) {
          if (path === "remote/put_file") sent.push(JSON.parse(form!["data_json"]!));
          return env.nodes.call(host, path, form);
        },
      },
    }),
  );
  expect(sent).toMatchObject([{ "pcs_settings.conf": { type: "pcs_settings_conf", data: "{}" } }]);
});

function addByForce(state: object, conf: string) {
  const bodies: Record<string, string> = {
    "remote/check_host": JSON.stringify(state),
    "remote/get_corosync_conf": conf,
  };
  return pcsInWorld(
    "cluster node add node3 addr=192.0.2.3 addr=198.51.100.3 --force",
    false,
    (env) => ({
      ...env,
      nodes: {
        ...env.nodes,
        call: async (host, path, form) =>
          path in bodies ? { ok: true, body: bodies[path]! } : env.nodes.call(host, path, form),
      },
    }),
  );
}

const RUNNING = { services: { corosync: { running: true } } };
const CONFIGURED = { cluster_configuration_exists: true };
const ANOTHER = COROSYNC.replaceAll("name: node", "name: test");

test.each([
  ["only a CIB", CONFIGURED, "", true],
  ["another cluster of the same name", CONFIGURED, ANOTHER, true],
  ["another uuid", CONFIGURED, COROSYNC.replace("{", "{\ncluster_uuid: 1"), true],
  ["a ring that runs", RUNNING, ANOTHER, true],
  ["this cluster, under its other name", CONFIGURED, COROSYNC, false],
  [
    "the file from before its removal",
    RUNNING,
    COROSYNC.replace("name: node2", "name: node3"),
    true,
  ],
  ["at most the backups of a CIB", { cluster_configuration_exists: false }, "", true],
])("what becomes of a host with %s that is added by force", async (_, state, conf, destroyed) => {
  const { changes } = await addByForce(state, conf);
  expect(changes).toContain("request remote/put_file");
  expect(changes.indexOf("request remote/cluster_destroy")).toBe(destroyed ? 0 : -1);
});

test("no force adds a running member once more, under its other name", async () => {
  const stderr = expect.stringContaining("node3: The host is a running member of this cluster");
  expect(await addByForce(RUNNING, COROSYNC)).toMatchObject({ code: 1, changes: [], stderr });
});

test.each(["add-remote node2 192.0.2.9", "add-guest node2 off remote-addr=192.0.2.9"])(
  "a member does not become a remote node: %s",
  async (line) => {
    const { stderr, code, changes } = await pcsInWorld(`cluster node ${line} --force`);
    expect([code, changes]).toEqual([1, []]);
    expect(stderr).toContain("'node2' already exists");
  },
);

test("--wait fails when the new guest does not run", async () => {
  const idle = { code: 0, stdout: "", stderr: "" };
  const run = await pcsInWorld(
    "cluster node add-guest g1 off --skip-offline --wait",
    false,
    (env) => ({
      ...env,
      tool: async (argv) => (argv.includes("--wait") ? idle : env.tool(argv)),
    }),
  );
  expect(run).toMatchObject({ code: 1, stderr: expect.stringContaining("'off' is not running") });
}, 60_000);

test.each([
  ["pacemaker", " --force", false],
  ["corosync", " --force", false],
  ["pacemaker_remote", "", false],
  ["pacemaker_remote", " --force", true],
  ["qnetd", "", true],
  ["sbd", "", true],
])("a host that runs %s%s is made a remote node: %p", async (service, force, made) => {
  const body = JSON.stringify({ services: { [service]: { running: true } } });
  const { changes } = await pcsInWorld(`cluster node add-remote alias${force}`, false, (env) => ({
    ...env,
    nodes: {
      ...env.nodes,
      known: async () =>
        new Map([["alias", (await env.nodes.known()).get("node3")!], ...(await env.nodes.known())]),
      call: async (host, path, form) =>
        path === "remote/check_host" ? { ok: true, body } : env.nodes.call(host, path, form),
    },
  }));
  expect(changes.includes("request remote/put_file")).toBe(made);
});

/** `sbd`: the new node's /etc/default/sbd, null for none. */
function addUnderWatchdogs(timeout: string, sbd: string | null, words: string) {
  const pair = `<nvpair id="wt" name="stonith-watchdog-timeout" value="${timeout}"/>`;
  const cib = parseXml(CIB.replace('<nvpair id="nq"', `${pair}$&`));
  const answer: NodeAnswer =
    sbd === null ? { ok: false, layer: "refused", message: "no file" } : { ok: true, body: sbd };
  const line = `cluster node add node3 addr=192.0.2.3 addr=198.51.100.3 ${words}`;
  return pcsInWorld(line.trim(), false, (env) => ({
    ...env,
    cib: { ...env.cib, read: async () => (cib.ok ? cib : err("no CIB")) },
    nodes: {
      ...env.nodes,
      call: async (host, path, form) =>
        path === "remote/get_sbd_config" ? answer : env.nodes.call(host, path, form),
    },
  }));
}

const NAMED = "SBD_WATCHDOG_DEV=/dev/watchdog";

test.each([
  ["-1", null, "watchdog=/dev/watchdog", "Error"],
  ["-1", `#${NAMED}`, "", "Error"],
  ["-1", null, "--force", "Warning"],
  ["10", null, "", "Warning"],
  ["0", null, "watchdog=/dev/watchdog", "Warning"],
  ["-1", NAMED, "watchdog=/dev/watchdog", undefined],
  ["0", null, "", undefined],
])(
  "stonith-watchdog-timeout=%s, sbd's file %p, '%s': %p of a missing watchdog",
  async (timeout, sbd, words, said) => {
    const { stderr, changes } = await addUnderWatchdogs(timeout, sbd, words);
    expect(/^(\w+): node3: The node has no watchdog/m.exec(stderr)?.[1]).toBe(said);
    expect(changes.length === 0).toBe(said === "Error");
  },
);

test("a name that leads to loopback on the new machine is refused before anything changes", async () => {
  const body = JSON.stringify({ resolved: { node3: ["127.0.1.1"] }, addresses: ["192.0.2.3"] });
  const ran = await pcsInWorld(
    "cluster node add node3 addr=node3 addr=198.51.100.3",
    false,
    (env) => ({
      ...env,
      nodes: {
        ...env.nodes,
        call: async (host, path, form) =>
          path === "remote/init_machine" ? { ok: true, body } : env.nodes.call(host, path, form),
      },
    }),
  );
  expect(ran).toMatchObject({
    code: 1,
    changes: [],
    stderr: expect.stringMatching(/loopback.*192\.0\.2\.3/),
  });
});
