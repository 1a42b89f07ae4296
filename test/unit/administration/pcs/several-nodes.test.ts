/** Verbs that go to several nodes, when one of them is off. */
import { describe, expect, test } from "bun:test";
import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import type { PcsEnvironment } from "../../../../internal/administration/pcs/mod.ts";
import type { NodeAnswer } from "../../../../internal/administration/pcs/nodes/access.ts";
import { nodeAccess } from "../../../../internal/command-support/peers/nodes.ts";
import { ok } from "../../../../internal/foundations/base/mod.ts";
import { parseXml } from "../../../../internal/foundations/xml/mod.ts";
import { CIB, COROSYNC, pcsInWorld, votesText, type WorldRun } from "../../../harness/pcs-world.ts";

/** Runs a line with node2 off; `asked` is what node1 was asked to change. */
async function withNodeOff(
  line: string,
  votes = votesText(false, 2, 1),
  off: () => Promise<NodeAnswer> = async () => ({ ok: false, layer: "tcp", message: "off" }),
): Promise<WorldRun & { asked: string[] }> {
  const asked: string[] = [];
  const readings: Record<string, string> = {
    "remote/check_auth": "",
    "remote/get_quorum_info": votes,
    "remote/get_reload_state": "",
    "remote/pacemaker_node_status": '{"status":"success","data":{"online":true}}',
  };
  const call: PcsEnvironment["nodes"]["call"] = async (host, path, form) => {
    if (host.destinations[0]?.addr === "192.0.2.2") return off();
    if (!(path in readings)) asked.push(form?.["component"] ?? path);
    const done = '{"code":"reloaded","files":{"corosync authkey":{"code":"written"}}}';
    return { ok: true, body: readings[path] ?? done };
  };
  const run = await pcsInWorld(line, false, (env) => ({ ...env, nodes: { ...env.nodes, call } }));
  return { ...run, asked };
}

const withConf =
  (text: string) =>
  (env: PcsEnvironment): PcsEnvironment => ({
    ...env,
    corosyncConf: { ...env.corosyncConf, read: async () => ok(text) },
  });

describe("with a node off", () => {
  test("stop --all names it, and the others stop whole", async () => {
    const run = await withNodeOff("cluster stop --all");
    expect(run).toMatchObject({ code: 1, asked: ["pacemaker", "corosync"] });
    expect(run.stderr).toContain("node2: Not stopping cluster - node is unreachable");
  });

  test("stop --all asks only once where no connection comes about", async () => {
    const silent = createServer((socket) => socket.on("error", () => {}).resume());
    await once(silent.listen(0, "127.0.0.1"), "listening");
    const destinations = [{ addr: "127.0.0.1", port: (silent.address() as AddressInfo).port }];
    let calls = 0;
    const run = await withNodeOff("cluster stop --all", undefined, () => {
      calls += 1;
      return nodeAccess(100).call({ destinations, token: "" }, "remote/cluster_stop");
    }).finally(() => silent.close());
    expect({ ...run, calls }).toMatchObject({ calls: 1, asked: ["pacemaker", "corosync"] });
    expect(run.stderr).toContain("node2: Connection timeout");
    expect(run.stderr).toContain("node2: Not stopping cluster - node is unreachable");
  });

  test("destroy --all stops the services first", async () => {
    const asked = ["pacemaker", "remote/cluster_destroy"];
    expect(await withNodeOff("cluster destroy --all")).toMatchObject({ code: 1, asked });
  });

  test.each([
    "cluster config update totem token=5000",
    "cluster authkey corosync",
    "cluster node remove node1 --force",
    "cluster node remove node1 --skip-offline",
    "cluster node add node3 addr=192.0.2.3 addr=198.51.100.3",
  ])("%s changes no node", async (line) => {
    const run = await withNodeOff(line);
    expect(run).toMatchObject({ code: 1, asked: [] });
    expect(run.stderr).toContain("node2");
  });

  test("node remove drops a node that runs without its pcsd only by force", async () => {
    const line = "cluster node remove node2 --skip-offline";
    const inRing = votesText(true, 1, 1, 2);
    const refused = await withNodeOff(line, inRing);
    expect(refused).toMatchObject({ code: 1, asked: [] });
    expect(refused.stderr).toContain("node2: The node is running in the cluster");
    expect((await withNodeOff(`${line} --force`, inRing)).code).toBe(0);
    expect((await withNodeOff(line, votesText(true, 1, 1))).code).toBe(0);
  });

  test.each([
    ["is cut off", votesText(false, 2, 1)],
    ["is stopped", "Cannot initialize CMAP service"],
  ])("a side that %s drops a node that does not answer only by force", async (_, votes) => {
    const line = "cluster node remove node2 --skip-offline";
    const refused = await withNodeOff(line, votes);
    expect(refused).toMatchObject({ code: 1, asked: [], changes: [] });
    expect(refused.stderr).toMatch(/'node2'.*could run twice.*--force/);
    expect((await withNodeOff(`${line} --force`, votes)).code).toBe(0);
  });

  test("--skip-offline goes on with the others", async () => {
    const run = await withNodeOff("cluster authkey corosync --skip-offline");
    expect(run).toMatchObject({
      code: 0,
      asked: ["remote/put_file", "remote/reload_corosync_conf"],
    });
  });

  test("start --wait gives a node without quorum the time to find it", async () => {
    expect((await withNodeOff("cluster start node1 --wait=15")).stderr).toContain(
      "Waiting timeout",
    );
    expect((await withNodeOff("cluster start node1 --wait=15", votesText(true, 1, 1))).code).toBe(
      0,
    );
    const patient = await withNodeOff("cluster start node1 --wait=60");
    expect(patient).toMatchObject({ code: 0, stderr: expect.stringContaining("no quorum") });
  });
});

test("a machine outside the quorum asks the node that is to stop whether it can be spared", async () => {
  const run = await withNodeOff("cluster stop node1", votesText(true, 2, 1, 2));
  expect(run).toMatchObject({ code: 1, asked: [] });
});

test("a known host of another cluster is not stopped", async () => {
  expect(await pcsInWorld("cluster stop node3")).toMatchObject({ code: 1, changes: [] });
});

test("nodes without names are not passed over in silence", async () => {
  const nameless = withConf(COROSYNC.replace(/ name: node\d/g, ""));
  const run = await pcsInWorld("cluster destroy --all", false, nameless);
  expect(run).toMatchObject({ code: 1, stderr: expect.stringContaining("missing names") });
});

test("destroy asks who is at a terminal", async () => {
  const user = { isRoot: true, atTerminal: true };
  const run = await pcsInWorld("cluster destroy", false, (env) => ({
    ...env,
    user,
    ask: () => "no",
  }));
  expect(run.changes).toEqual([]);
});

test.each(["destroy", "kill"])("%s says that it needs root", async (verb) => {
  const user = { isRoot: false, atTerminal: false };
  const run = await pcsInWorld(`cluster ${verb}`, false, (env) => ({ ...env, user }));
  expect(run).toMatchObject({ code: 1, changes: [], stderr: expect.stringContaining("root") });
});

describe("quorum unblock", () => {
  test("names the nodes that must be off, and wants --yes", async () => {
    const stderr = expect.stringMatching(/'node2' are not powered off.*use --yes/);
    expect(await pcsInWorld("quorum unblock")).toMatchObject({ code: 1, changes: [], stderr });
  });

  test("confirms them before the quorum comes, and fails where the ring waits on", async () => {
    const changes = [
      "stonith_admin -C node2",
      "corosync-cmapctl -s quorum.cancel_wait_for_all u8 1",
    ];
    expect(await pcsInWorld("quorum unblock --yes")).toMatchObject({ code: 1, changes });
  });
});

test.each(["status", "cluster verify"])(
  "%s names a missing fencing delay of two nodes",
  async (line) => {
    const warns = async (conf: string, delay: string): Promise<boolean> => {
      const run = await pcsInWorld(line, false, (env) => ({
        ...withConf(conf)(env),
        tool: async () => ({ code: 0, stdout: "", stderr: "" }),
        cib: {
          ...env.cib,
          read: async () => {
            const cib = await env.cib.read();
            if (cib.ok) cib.value.byId("f-i-l")?.set("name", "pcmk_delay_base").set("value", delay);
            return cib;
          },
        },
      }));
      expect(run.code).toBe(0);
      return (run.stdout + run.stderr).includes("No fencing delay");
    };
    const two = COROSYNC.replace("quorum {", "quorum {\ntwo_node: 1");
    expect(await warns(two, "0s")).toBe(true);
    expect(await warns(two, "node1:5s")).toBe(false);
    expect(await warns(COROSYNC, "0s")).toBe(false);
    expect(await warns(COROSYNC.replace(/provider.*/, ""), "0s")).toBe(true);
  },
);

test("status names what is not in effect in a running cluster, not in files", async () => {
  const warns = async (live: boolean): Promise<boolean> => {
    const run = await pcsInWorld("status", false, (env) => {
      const { corosyncConf } = withConf(`${COROSYNC}nozzle {\n}\n`)(env);
      const tool = async () => ({ code: 0, stdout: "", stderr: "" });
      return { ...env, tool, cib: { ...env.cib, live }, corosyncConf: { ...corosyncConf, live } };
    });
    expect(run.code).toBe(0);
    return run.stdout.includes("nozzle is not in effect");
  };
  expect([await warns(true), await warns(false)]).toEqual([true, false]);
});

describe("node remove, typed on the node that goes", () => {
  async function removal(code: string): Promise<WorldRun & { asked: unknown[] }> {
    const asked: unknown[] = [];
    const call: PcsEnvironment["nodes"]["call"] = async (host, path, form) => {
      if (path !== "remote/remove_nodes_from_cib") return { ok: true, body: '{"code":"reloaded"}' };
      asked.push(host.destinations[0]?.addr, form?.["data_json"]);
      return { ok: true, body: JSON.stringify({ code, message: "disk full" }) };
    };
    const run = await pcsInWorld("cluster node remove node1 --force", false, (env) => ({
      ...env,
      nodes: { ...env.nodes, call },
    }));
    return { ...run, asked };
  }

  test("has those that stay take it out of the CIB", async () => {
    const run = await removal("success");
    expect(run).toMatchObject({ code: 0, asked: ["192.0.2.2", '{"node_list":["node1"]}'] });
    expect(run.stderr).not.toContain("node clear");
  });

  test("says what is left to do where that fails", async () => {
    expect((await removal("failed")).stderr).toMatch(/node2.*disk full.*pcs cluster node clear/);
  });
});

describe("node remove names the services that nobody will stop", () => {
  async function said(cibText: string, node: string): Promise<string> {
    const cib = parseXml(cibText);
    if (!cib.ok) throw new Error(cib.error.message);
    const run = await pcsInWorld(`cluster node remove ${node} --force`, false, (env) => ({
      ...env,
      cib: { ...env.cib, read: async () => cib },
    }));
    return run.stderr;
  }
  const maintenance = CIB.replace(
    '"no-quorum-policy" value="stop"',
    '"maintenance-mode" value="1"',
  );

  test.each([
    ["the cluster in maintenance", maintenance, "'a', 'off2'"],
    [
      "the node in maintenance",
      CIB.replace(
        '<node id="1" uname="node1"/>',
        '<node id="1" uname="node1"><instance_attributes id="n1"><nvpair id="n1-m" name="maintenance" value="on"/></instance_attributes></node>',
      ),
      "'a', 'off2'",
    ],
    [
      "one unmanaged",
      CIB.replace('"resource-stickiness" value="100"', '"is-managed" value="0"'),
      "'a'",
    ],
  ])("%s", async (_, cib, names) => {
    expect(await said(cib, "node1")).toContain(
      `Warning: node1: The cluster does not manage ${names} `,
    );
  });

  test("but not managed ones, nor those of other nodes", async () => {
    expect((await said(CIB, "node1")) + (await said(maintenance, "node2"))).not.toContain("manage");
  });
});

describe("a ring that fails to start", () => {
  const failing = (isRoot: boolean): Promise<WorldRun> =>
    pcsInWorld("cluster start", false, (env) => ({
      ...env,
      user: { isRoot, atTerminal: false },
      serviceControl: async (verb, name) => ({
        ...(await env.serviceControl(verb, name)),
        code: 1,
      }),
    }));

  test("is tried again by systemd, so the engine must follow it", async () => {
    const run = await failing(true);
    expect(run).toMatchObject({ code: 1, changes: ["start corosync", "start pacemaker"] });
    expect(run.stderr).toMatch(/Unable to start corosync.*pcs cluster stop/s);
  });

  test("is not said to be tried again where the user may not start it", async () => {
    expect((await failing(false)).stderr).not.toContain("pcs cluster stop");
  });

  test("is not tried again after a destroy", async () => {
    const { changes } = await pcsInWorld("cluster destroy");
    expect(changes.slice(0, 2)).toEqual(["stop pacemaker", "stop corosync"]);
  });
});

describe("quorum expected-votes", () => {
  const answers = (stopped: boolean) => async (): Promise<NodeAnswer> => ({
    ok: true,
    body: JSON.stringify({ stopped }),
  });
  const set = (votes: number) => ({ code: 0, changes: [`corosync-quorumtool -e ${votes}`] });
  const run = (words: string, node2?: () => Promise<NodeAnswer>) =>
    withNodeOff(`quorum expected-votes ${words}`, undefined, node2);

  test("lowers nothing while an absent node still runs", async () => {
    const stderr = expect.stringMatching(/node2 is not off.*--force/s);
    expect(await run("1", answers(false))).toMatchObject({ code: 1, changes: [], stderr });
    expect(await run("1 --force", answers(false))).toMatchObject(set(1));
  });

  test("goes on if that node is silent or stopped, and may always raise the votes", async () => {
    expect(await run("1")).toMatchObject(set(1));
    expect(await run("1", answers(true))).toMatchObject(set(1));
    expect(await run("3", answers(false))).toMatchObject(set(3));
  });
});
