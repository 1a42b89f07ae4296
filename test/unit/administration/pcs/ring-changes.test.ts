/** Verbs that change the corosync.conf of a cluster. */
import { expect, test } from "bun:test";
import { err, ok } from "../../../../internal/foundations/base/mod.ts";
import { COROSYNC, pcsInWorld, type WorldRun } from "../../../harness/pcs-world.ts";

const IPV4 = COROSYNC.replace("ipv4-6", "ipv4");
const UDPU = COROSYNC.replace(": knet", ": udpu").replace(/ring1_addr.*/g, "");
const NAMELESS = COROSYNC.replace("name: node2", "");
const TIED = COROSYNC.replace("quorum {", "quorum {\nauto_tie_breaker: 1\nlast_man_standing: 1");
const PINGING = COROSYNC.replace(
  "knet_transport: udp",
  "knet_ping_interval: 500\nknet_ping_timeout: 900",
);
const ADD_NODE = "node add node3 addr=192.0.2.3 addr=203.0.113.3";
const ADD_LINK = "link add node1=198.51.100.1 node2=198.51.100.2";

function cluster(line: string, conf: string, running = false): Promise<WorldRun> {
  const body = JSON.stringify({ services: { corosync: { running } } });
  return pcsInWorld(`cluster ${line}`, false, (env) => ({
    ...env,
    corosyncConf: { ...env.corosyncConf, read: async () => ok(conf) },
    nodes: {
      ...env.nodes,
      call: async (host, path, form) =>
        running && path === "remote/check_host"
          ? { ok: true, body }
          : env.nodes.call(host, path, form),
    },
  }));
}

test.each([
  ["link update 1 options mcastport=abc", "not a valid mcastport", COROSYNC],
  ["link update 1 options linknumber=0 link_priority=2", "option 'linknumber'", COROSYNC],
  ["link update 1 options ping_timeout=", "must be specified as well", PINGING],
  ["link update 0 options link_priority=2", "option 'link_priority'", UDPU],
  ["link update 0 node1= --force", "cannot be empty", COROSYNC],
  ["link update 0 node1=2001:db8::1", "both IPv4 and IPv6", COROSYNC],
  ["link update 0 node1=192.0.2.2", "already used", COROSYNC],
  ["link update 0 node1=192.0.2.7", "already used", COROSYNC],
  ["link add node1=198.51.100.1 node2=198.51.100.1", "must be unique", COROSYNC],
  ["link add node1=2001:db8::1 node2=2001:db8::2", "uses IPv4", IPV4],
  ["node add node3 addr=192.0.2.3 addr=2001:db8::3", "link '1' because", COROSYNC],
  ["node add node3 addr=192.0.2.7 addr=203.0.113.3", "already used", COROSYNC],
  ["node add NODE2 addr=192.0.2.3 addr=203.0.113.3", "name 'NODE2' is already used", COROSYNC],
  [`${ADD_LINK} options transport=sctp`, "sctp", COROSYNC],
  ["config update totem token=10", "token timeout", COROSYNC],
  [ADD_NODE, "odd sized", TIED],
  [ADD_NODE, "unable to continue", NAMELESS],
  ["link add node1=198.51.100.1", "unable to continue", NAMELESS],
  ["authkey corosync", "unable to continue", NAMELESS],
])("%s changes nothing: %s", async (line, why, conf) => {
  const stderr = expect.stringContaining(why);
  expect(await cluster(line, conf)).toMatchObject({ code: 1, changes: [], stderr });
});

test.each([
  ["link update 0 node1=192.0.2.1 node2=192.0.2.9", COROSYNC],
  ["link update 0 node1=192.0.2.2 node2=192.0.2.1", COROSYNC],
  ["link update 0 node1=2001:db8::1 node2=2001:db8::2", COROSYNC],
  ["link update 1 options ping_timeout=2000 mcastport=", PINGING],
  ["config update transport ip_version=ipv4", COROSYNC],
])("%s is sent to a stopped cluster", async (line, conf) => {
  expect((await cluster(line, conf)).changes.join()).toContain("set_corosync_conf");
});

test("what the ring reads only at its start is not changed while it runs", async () => {
  const changes = async (option: string): Promise<string[]> =>
    (await cluster(`config update transport ${option}`, UDPU, true)).changes;
  expect(await changes("ip_version=ipv6-4")).toEqual([]);
  expect(await changes("netmtu=1400")).toEqual([]);
  expect(await changes("ip_version=ipv4-6")).not.toEqual([]);
});

test.each(["config update totem token=5000", "config uuid generate --force"])(
  "%s takes the --skip-offline that it advises",
  async (line) => {
    const run = (flag: string) =>
      pcsInWorld(`cluster ${line}${flag}`, false, (env) => ({
        ...env,
        nodes: {
          ...env.nodes,
          call: async (host, path, form) =>
            host === (await env.nodes.known()).get("node2")
              ? { ok: false, layer: "tcp", message: "No route to host" }
              : env.nodes.call(host, path, form),
        },
      }));
    const [refused, skipped] = [await run(""), await run(" --skip-offline")];
    expect(refused).toMatchObject({ changes: [], stderr: expect.stringContaining("--skip-off") });
    expect(skipped.changes).toContain("request remote/set_corosync_conf");
  },
);

test("sync warns of a file that no ring can start with", async () => {
  const { stderr } = await cluster("sync", COROSYNC.replace("totem {", "totem {\ntoken: 10"));
  expect(stderr).toContain("Corosync would not start with this file: ");
  expect((await cluster("sync", COROSYNC)).stderr).not.toContain("would not start");
});

test("a compression model that does not exist is not sent", async () => {
  expect(await cluster("config update compression model=gzip", COROSYNC)).toMatchObject({
    code: 1,
    changes: [],
    stderr: expect.stringContaining("gzip"),
  });
  expect((await cluster("config update compression model=zlib", COROSYNC)).changes).not.toEqual([]);
});

test.each([
  ["totem token=10", "token timeout"],
  ["transport knet link transport=sctp", "sctp"],
  ["transport knet compression model=gzip", "gzip"],
  ["node3 quorum auto_tie_breaker=1 last_man_standing=1", "odd sized"],
])("setup with %s destroys nothing", async (words, why) => {
  const run = await cluster(`setup c node1 node2 ${words} --force`, COROSYNC);
  expect(run).toMatchObject({ code: 1, changes: [], stderr: expect.stringContaining(why) });
});

test("a file with host names and without node ids is checked like any other", async () => {
  const conf = UDPU.replace(/nodeid.*/g, "").replace(/192\.0\.2\./g, "host");
  expect((await cluster("sync", conf)).stderr).not.toContain("would not start");
  expect((await cluster("config update totem token=10", conf)).changes).toEqual([]);
  expect((await cluster("config update totem token=5000", conf)).changes).not.toEqual([]);
});

/** With a key of that length in every file; null for none. */
function withKey(line: string, bytes: number | null, conf = COROSYNC): Promise<WorldRun> {
  const key = async () => (bytes === null ? null : new Uint8Array(bytes));
  return pcsInWorld(`cluster ${line}`, false, (env) => ({
    ...env,
    corosyncConf: { ...env.corosyncConf, read: async () => ok(conf) },
    systemBytes: key,
    fileBytes: key,
  }));
}

test("encryption is not switched on without a key", async () => {
  const line = "config update crypto cipher=aes256 hash=sha256";
  const stderr = expect.stringContaining("pcs cluster authkey corosync");
  expect(await withKey(line, null)).toMatchObject({ code: 1, changes: [], stderr });
  expect(await withKey(line, 20)).toMatchObject({ code: 1, changes: [], stderr });
  expect((await withKey(line, 128)).changes).not.toEqual([]);
});

test("no force replaces the key by one that is too short for the ring", async () => {
  const line = "authkey corosync /key --force";
  expect(await withKey(line, 127)).toMatchObject({ code: 1, changes: [] });
  expect((await withKey(line, 128)).changes).not.toEqual([]);
});

test.each([
  ["keyfile: /etc/corosync/other", true],
  [`key: ${"k".repeat(128)}`, true],
  ["keyfile: /etc/corosync/authkey", false],
  ["", false],
])("who renews the key is told if the ring reads another (%#)", async (option, told) => {
  const conf = COROSYNC.replace("totem {", `totem {\ncrypto_hash: sha256\n${option}`);
  const { stderr } = await withKey("authkey corosync", 256, conf);
  expect(stderr.includes("keeps using its old key")).toBe(told);
});

test("who has sent a file that no node reloads is told that it stays", async () => {
  const body = JSON.stringify({ code: "failed", message: "install its library" });
  const run = await pcsInWorld("cluster config update compression model=lzo2", false, (env) => ({
    ...env,
    nodes: {
      ...env.nodes,
      call: async (host, path, form) =>
        path === "remote/reload_corosync_conf"
          ? { ok: true, body }
          : env.nodes.call(host, path, form),
    },
  }));
  expect(run).toMatchObject({ code: 1, stderr: expect.stringContaining("may not start") });
});

test.each(["config update", "config update --dry-run", "setup c node1 node2 transport knet"])(
  "%s takes no compression model whose library is missing here",
  async (verb) => {
    const stdout = "Available compression models: zlib lz4hc zstd\n";
    const run = (model: string) =>
      pcsInWorld(`cluster ${verb} compression model=${model}`, false, (env) => ({
        ...env,
        tool: async (argv, stdin) =>
          argv.join(" ") === "corosync -v"
            ? { code: 0, stdout, stderr: "" }
            : env.tool(argv, stdin),
      }));
    const stderr = expect.stringContaining("library");
    expect(await run("lz4")).toMatchObject({ code: 1, changes: [], stderr });
    expect((await run("zstd")).stderr).not.toContain("library");
  },
);

test("a node that removes itself sends the new file, though its own file and key are gone by then", async () => {
  const conf = COROSYNC.replace("totem {", "totem {\ncrypto_hash: sha256");
  const asked: string[] = [];
  const isDestroyed = () => asked.includes("remote/cluster_destroy");
  await pcsInWorld("cluster node remove node1 --force", false, (env) => ({
    ...env,
    corosyncConf: {
      ...env.corosyncConf,
      read: async () => (isDestroyed() ? err("No such file or directory") : ok(conf)),
    },
    systemBytes: async () => (isDestroyed() ? null : new Uint8Array(256)),
    nodes: {
      ...env.nodes,
      call: (host, path, form) => {
        asked.push(path);
        return env.nodes.call(host, path, form);
      },
    },
  }));
  expect(isDestroyed()).toBe(true);
  expect(asked).toContain("remote/reload_corosync_conf");
});
