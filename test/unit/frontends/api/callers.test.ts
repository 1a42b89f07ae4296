import { beforeEach, describe, expect, test } from "bun:test";
import { Limits } from "../../../../internal/foundations/base/mod.ts";
import { pcsdApp, pcsdRoutes } from "../../../../internal/frontends/api/mod.ts";
import { bodyOf } from "../../../harness/pcsd-requests.ts";
import { madeUpMachine } from "../../../harness/pcsd-world.ts";

let machine: ReturnType<typeof madeUpMachine>;
let app: ReturnType<typeof pcsdApp>;
beforeEach(() => {
  machine = madeUpMachine();
  app = pcsdApp(machine.world, false);
  for (const user of ["ann", "hacluster"]) machine.world.tokens.add(user, user, 0);
});

async function ask(token: string, path: string, input?: object, address = "a"): Promise<Response> {
  const headers = { cookie: `token=${token}` };
  if (path.includes("/result")) return app.request(path, { headers });
  return app.request(path, { method: "POST", headers, body: bodyOf(path, input) }, { address });
}

function grant(...allow: string[]): void {
  const permissions = { local_cluster: [{ type: "user", name: "ann", allow }] };
  machine.disk.writeAtomic("/settings", JSON.stringify({ permissions }), 0o644);
}

async function runPcs(command: string[], options: string[]): Promise<string> {
  return ((await (await ask("ann", "/run_pcs", { command, options })).json()) as { status: string })
    .status;
}

describe("rights", () => {
  test("every route refuses strangers, and all but the holders of its right", async () => {
    const opens = {
      read: ["read"],
      write: ["read", "write"],
      grant: ["grant"],
      full: ["read", "write", "grant", "full"],
    };
    for (const [path, { right }] of pcsdRoutes) {
      if (path === "/remote/auth") continue;
      expect([path, (await ask("none", path)).status]).toEqual([path, 401]);
      for (const [held, rights] of Object.entries(opens)) {
        grant(held);
        const answer = await ask("ann", path);
        const denied = answer.status === 403 || (await answer.text()).includes("not_authorized");
        expect([path, held, denied]).toEqual([path, held, !["member", ...rights].includes(right)]);
      }
    }
  });

  test("a member cannot say where root's calls go", async () => {
    expect((await ask("ann", "/remote/known_hosts_change")).status).toBe(403);
    for (const line of [
      "host auth node2 addr=127.0.0.1",
      "host deauth",
      "cluster auth",
      "pcsd deauth",
    ]) {
      expect(await runPcs(line.split(" "), [])).toBe("permission_denied");
    }
  });

  test("a token ends with its owner's membership", async () => {
    machine.groups["ann"] = [];
    expect((await ask("ann", "/remote/check_auth")).status).toBe(401);
  });
});

describe("the caller goes with every program", () => {
  test("on all routes", async () => {
    grant("full");
    machine.groups["ann"] = ["haclient", "domain admins"];
    for (const path of pcsdRoutes.keys()) await ask("ann", path);
    expect(machine.environments.length).toBeGreaterThan(30);
    for (const each of machine.environments)
      expect(each).toEqual({ CIB_user: "ann", CIB_user_groups: "haclient" });
  });

  test("only the superuser names another", async () => {
    const options = { effective_username: "bob", effective_groups: ["haclient", "ops"] };
    const task = { command_name: "status.full_cluster_status_plaintext", params: {}, options };
    const forAnn = `hacluster;CIB_user=ann;CIB_user_groups=${btoa("haclient")}`;
    for (const token of ["hacluster", "ann", forAnn]) await ask(token, "/api/v2/task/run", task);
    expect(machine.environments.map((each) => Object.values(each).join())).toEqual([
      "bob,haclient ops",
      "ann,haclient",
      "ann,haclient",
    ]);
  });
});

describe("words and options stay apart", () => {
  test.each([
    "resource create x",
    "--",
    "-- resource",
    "--full -",
    "-p",
    "--nonsense",
    "-u  -p resource",
    "-1",
  ])("options '%s'", async (line) => {
    expect(await runPcs(["status"], line.split(" "))).toBe("bad_command");
    expect(machine.ran).toEqual([]);
  });

  test.each(["-f /x", "-hf/x", "--corosync_c=/x"])("a file for root to open: %s", async (line) => {
    expect(await runPcs(["status"], line.split(" "))).toBe("permission_denied");
  });

  test("options pass, but for --debug", async () => {
    await runPcs(["cluster", "start"], ["--all", "--deb", "--wait=5", "--request-t", "9"]);
    expect(machine.ran[0]?.join(" ")).toBe(
      "pcs --all --wait=5 --request-timeout=9 -- cluster start",
    );
  });

  test("names and components do not become options", async () => {
    await ask("ann", "/remote/cluster_stop", { component: "corosync_conf=/x" });
    await ask("ann", "/remote/remove_nodes_from_cib", {
      data_json: { node_list: ["a'] | //*['"] },
    });
    await ask("ann", "/api/v1/resource-enable/v1", { resource_or_tag_ids: ["-f/x"] });
    expect(machine.ran).toEqual([["pcs", "--", "resource", "enable", "-f/x"]]);
  });
});

describe("limits", () => {
  const admitted = ({ running, waiting }: { running: number; waiting: number }): number =>
    running + waiting;

  test("a stranger's name is one short line in the log, and no matter for PAM", async () => {
    const longest = "n".repeat(Limits.pcsdNameBytes);
    const names = ["x\n<0>forged", "\x1b[2J", "n".repeat(10_000), longest];
    for (const username of names) {
      machine.groups[username] = ["haclient"];
      const token = await (await ask("", "/remote/auth", { username, password: "right" })).text();
      expect(token !== "").toBe(username === longest);
    }
    await ask("", "/remote/auth", { username: "root' accepted" });
    await ask("", `/remote/a%0a${"b".repeat(5_000)}`);
    for (const line of machine.logged) expect(line).toMatch(/^[ -~…]{1,150}$/);
    expect(machine.logged.join()).not.toContain("'root' accepted");
  });

  test.each([
    ["", "/remote/auth", Limits.pcsdLoginBytes],
    ["ann", "/remote/check_auth", Limits.pcsdMemberBytes],
    ["hacluster", "/remote/check_auth", Limits.pcsdBodyBytes],
  ])("body of '%s' at %s", async (token, path, limit) => {
    expect((await ask(token, path, { x: "x".repeat(limit - 2) })).status).toBe(200);
    expect((await ask(token, path, { x: "x".repeat(limit * 2) })).status).toBe(413);
  });

  /** Sends 200 requests while the machine finishes nothing; how many began, and how many were served. */
  async function rush(send: (i: number) => Promise<Response>): Promise<number[]> {
    const held = Promise.withResolvers<null>();
    let begun = 0;
    const work = (): Promise<null> => {
      begun += 1;
      return held.promise;
    };
    machine.world.login = work;
    machine.world.run = () => work().then(() => ({ code: 0, stdout: "", stderr: "" }));
    const answers = Array.from({ length: 200 }, (_, i) => send(i));
    expect((await answers[198])?.status).toBe(503);
    await Bun.sleep(0);
    const atOnce = begun;
    held.resolve(null);
    const served = (await Promise.all(answers)).filter(({ ok }) => ok).length;
    expect((await send(0)).status).toBe(200);
    return [atOnce, served];
  }

  test("log-ins: few at a time, a short queue, and room for another address", async () => {
    const { pcsdLogins: all, pcsdLoginsOfAddress: one } = Limits;
    const from = (address: string) => ask("", "/remote/auth", undefined, address);
    expect(await rush((i) => from(i === 199 ? "b" : "a"))).toEqual([
      one.running + 1,
      admitted(one) + 1,
    ]);
    expect(await rush((i) => from(`a${i}`))).toEqual([all.running, admitted(all)]);
  });

  test("log-ins: an address that sends several at once gives way to one that sends one", async () => {
    const held = Promise.withResolvers<null>();
    const gaveWay: (boolean | undefined)[] = [];
    machine.world.login = (_user, _password, givesWay) => {
      gaveWay.push(givesWay);
      return held.promise;
    };
    const from = (address: string) => ask("", "/remote/auth", undefined, address);
    const answers = ["a", "a", "a", "b"].map(from);
    while (gaveWay.length < 4) await Bun.sleep(0);
    held.resolve(null);
    await Promise.all(answers);
    await from("a");
    expect(gaveWay).toEqual([false, true, true, false, false]);
  });

  test("programs: one user's do not hold up another's", async () => {
    const limit = Limits.pcsdProgramsOfUser;
    const seen = await rush((i) => ask(i === 199 ? "hacluster" : "ann", "/remote/get_quorum_info"));
    expect(seen).toEqual([limit.running + 1, admitted(limit) + 1]);
  });

  test("tokens: who has the most loses the oldest", () => {
    const { tokens } = machine.world;
    const entries = Array.from({ length: Limits.pcsdTokens - 1 }, (_, i) => ({
      creation_date: "",
      token: `t${i}`,
      username: i === 0 ? "hacluster" : "ann",
    }));
    machine.disk.writeAtomic("/users", JSON.stringify(entries), 0o600);
    tokens.add("ann", "last", 0);
    expect(tokens.userOf("t1")).toBe("ann");
    tokens.add("ann", "more", 0);
    expect(["t0", "t1", "more"].map((token) => tokens.userOf(token))).toEqual([
      "hacluster",
      null,
      "ann",
    ]);
  });

  test("tasks: large ones are forgotten sooner", async () => {
    const large = { command_name: "x", params: "x".repeat(Limits.pcsdTaskCharacters / 32 - 100) };
    for (let i = 0; i < 33; i++) await ask("ann", "/api/v2/task/create", large);
    const status = async (n: number) =>
      (await ask("ann", `/api/v2/task/result?task_ident=token-${n}`)).status;
    expect([await status(1), await status(2)]).toEqual([404, 200]);
  });

  test("tasks: a user crowds out only their own", async () => {
    await ask("hacluster", "/api/v2/task/create");
    for (let i = 0; i <= Limits.pcsdTasksOfUser; i++) await ask("ann", "/api/v2/task/create");
    const status = async (user: string, n: number) =>
      (await ask(user, `/api/v2/task/result?task_ident=token-${n}`)).status;
    expect([
      await status("ann", 1),
      await status("hacluster", 1),
      await status("ann", 2),
      await status("ann", 3),
    ]).toEqual([404, 200, 404, 200]);
  });
});

test("a reader learns what came of the ring's last reload", async () => {
  machine.world.run = async (argv) => ({ code: 0, stdout: argv.join(" "), stderr: "" });
  const answer = await ask("ann", "/remote/get_reload_state");
  expect(await answer.text()).toEndWith("corosync-cmapctl -b config.reload_ runtime.muster.");
});

test("a check's question reaches the node's program, unless it names a file", async () => {
  machine.world.run = async (argv, stdin) => ({
    code: 0,
    stdout: `${argv.join(" ")} ${stdin}`,
    stderr: "",
  });
  const answer = await ask("hacluster", "/remote/check_node");
  expect(await answer.text()).toEndWith('muster look nodeReport {"node":"node1","budgetMs":1000}');
  const path = { question: { agents: ["lsb:/usr/local/bin/app"] } };
  expect((await ask("ann", "/remote/check_agents", path)).status).toBe(400);
});

describe("what the original pcs expects", () => {
  test("a node without quorum tells so with 200", async () => {
    machine.world.run = async () => ({ code: 2, stdout: "Quorate: No\n", stderr: "" });
    const answer = await ask("ann", "/remote/get_quorum_info");
    expect([answer.status, await answer.text()]).toEqual([200, "Quorate: No\n"]);
  });

  test("a node's state stands at the top of the answer too", async () => {
    machine.world.run = async ([tool]) => ({
      code: 0,
      stderr: "",
      stdout: tool === "crm_node" ? "a" : '<node name="a" online="true">',
    });
    const state = { online: true, pending: false };
    expect(await (await ask("ann", "/remote/pacemaker_node_status")).json()).toMatchObject({
      ...state,
      data: state,
    });
  });

  test("nodes are removed from the file of a stopped cluster", async () => {
    const answer = await ask("ann", "/remote/remove_nodes_from_cib");
    expect(await answer.json()).toEqual({ code: "success", message: "" });
    expect(machine.ran.at(-1)).toContain("--xpath=/cib/configuration/nodes/node[@uname='node3']");
  });
});

test.each(["standby", "maintenance"])(
  "%s for an empty list of nodes does not mean this node",
  async (mode) => {
    const answer = await ask("ann", `/api/v1/node-${mode}-un${mode}/v1`, {
      node_names: [],
      [mode]: true,
    });
    expect(await answer.json()).toMatchObject({ status: "success" });
    expect(machine.ran.flat()).not.toContain("pcs");
  },
);

test.each([
  ["[]", 200],
  ['[{"name": "c", "nodes": ["a"]}]', 200],
  ['[{"type": "user", "name": "ann", "allow": ["read"]}]', 403],
])(
  "only settings from before there were permissions give the default: %s",
  async (text, status) => {
    machine.disk.writeAtomic("/settings", text, 0o644);
    expect((await ask("ann", "/remote/cluster_stop")).status).toBe(status);
  },
);

test("permissions from another node count, unless they are older or damaged", async () => {
  const offer = async (data_version: number, allow: string[], force = false): Promise<string> => {
    const permissions = { local_cluster: [{ type: "user", name: "ann", allow }] };
    const file = { type: "file", text: JSON.stringify({ data_version, permissions }) };
    const configs = { cluster_name: "c", force, configs: { "pcs_settings.conf": file } };
    const answer = await ask("hacluster", "/remote/set_configs", { configs });
    const { status } = await ask("ann", "/remote/cluster_stop");
    return `${Object(await answer.json()).result["pcs_settings.conf"]} ${status}`;
  };
  expect(await offer(5, ["read"])).toBe("accepted 403");
  expect(await offer(5, ["read"])).toBe("accepted 403");
  expect(await offer(5, ["write"])).toBe("rejected 403");
  expect(await offer(4, ["write"])).toBe("rejected 403");
  expect(await offer(6, ["odd"])).toBe("error 403");
  expect(await offer(4, ["write"], true)).toBe("accepted 200");
});

test.each([
  [60, "--wait=60"],
  ["2min", "--wait=2min"],
  [null, "--wait"],
  [false, "--"],
])("a command with wait=%p runs pcs %s", async (wait, word) => {
  const input = { resource_or_tag_ids: ["a"], node_names: ["a"], standby: true, wait };
  for (const name of ["resource-disable", "resource-enable", "node-standby-unstandby"])
    await ask("ann", `/api/v1/${name}/v1`, input);
  expect(machine.ran.map((argv) => argv[1])).toEqual([word, word, word]);
});

describe("the original's parameters", () => {
  let ran: string[];
  beforeEach(() => {
    ran = [];
    machine.world.run = async (argv) => {
      ran.push(argv.join(" "));
      return { code: 0, stdout: "", stderr: "" };
    };
  });
  const monitored = { resource_or_tag_ids: ["web"], with_monitor: true };

  test.each<[string, object, string]>([
    ["/remote/cluster_stop", { name: "b", force: "1" }, "cluster stop --force b"],
    ["/remote/cluster_start", { name: "b" }, "cluster start b"],
    ["/remote/cluster_disable", { name: "b" }, "cluster disable b"],
    ["/remote/cluster_stop", { all: "1" }, "cluster stop --all"],
    ["/remote/cluster_stop", { all: "0" }, "cluster stop"],
    ["/remote/cluster_destroy", { all: "1" }, "cluster destroy --all"],
    ["/api/v1/resource-manage/v1", monitored, "--monitor -- resource manage web"],
    ["/api/v1/resource-unmanage/v1", monitored, "--monitor -- resource unmanage web"],
    [
      "/api/v1/status-full-cluster-status-plaintext/v1",
      { verbose: true, hide_inactive_resources: true },
      "--full --hide-inactive -- status",
    ],
    [
      "/api/v1/cluster-generate-cluster-uuid/v1",
      { force_flags: ["FORCE"] },
      "--force -- cluster config uuid generate",
    ],
    [
      "/api/v2/task/run",
      { command_name: "node.standby_unstandby_list", params: { standby: true, node_names: ["b"] } },
      "-- node standby b",
    ],
  ])("%s with %j runs pcs %s", async (path, input, line) => {
    await ask("hacluster", path, input);
    expect(ran).toEqual([`pcs ${line}`]);
  });

  test.each<[string, object]>([
    ["stop", { name: "--all" }],
    ["stop", { name: "" }],
    ["stop", { name: "b", component: "pacemaker" }],
    ["destroy", { name: "b" }],
  ])("cluster_%s refuses %j", async (verb, input) => {
    expect([(await ask("hacluster", `/remote/cluster_${verb}`, input)).status, ran]).toEqual([
      400,
      [],
    ]);
  });

  test("a task that has made its change is not reported as killed", async () => {
    const task = (await (await ask("ann", "/api/v2/task/create")).json()) as { task_ident: string };
    await Bun.sleep(0);
    await ask("ann", "/api/v2/task/kill", task);
    const result = await ask("ann", `/api/v2/task/result?task_ident=${task.task_ident}`);
    expect(await result.json()).toMatchObject({ task_finish_type: "SUCCESS" });
  });

  test("older known hosts are taken by force only", async () => {
    machine.world.knownHosts.change({}, []);
    const text = JSON.stringify({ format_version: 1, data_version: 0, known_hosts: {} });
    for (const force of [false, true]) {
      const configs = {
        cluster_name: "c",
        force,
        configs: { "known-hosts": { type: "file", text } },
      };
      await ask("hacluster", "/remote/set_configs", { configs });
      expect(machine.world.knownHosts.version()).toBe(force ? 0 : 1);
    }
  });
});

test("a port that the original's web interface stored as text costs no host its token", () => {
  const known_hosts = { a: { token: "t", dest_list: [{ addr: "a", port: "2225" }] } };
  machine.disk.writeAtomic(
    "/known-hosts",
    JSON.stringify({ format_version: 1, data_version: 3, known_hosts }),
  );
  expect(machine.world.knownHosts.hosts()["a"]?.dest_list).toEqual([{ addr: "a", port: 2225 }]);
});

test("the last 50 corosync.conf that other nodes replaced are kept", async () => {
  const { world, disk } = machine;
  const text = (second: number): string => `totem {\n token: ${second}\n}\n`;
  for (let second = 1; second <= 53; second++) {
    world.nowMs = () => second * 1000;
    await ask("hacluster", "/remote/set_corosync_conf", { corosync_conf: text(second) });
  }
  const kept = (second: number) => disk.read(world.path(`/etc/corosync/corosync.conf.${second}`));
  expect(kept(3)).toBeNull();
  expect(Buffer.from(kept(4) ?? []).toString()).toBe(text(3));
});
