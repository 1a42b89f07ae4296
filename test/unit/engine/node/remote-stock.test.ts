/** A cluster node that takes the daemon for Pacemaker's. The real one is met in test/lab/remotes/remotes.ts. */
import { expect, test } from "bun:test";
import { agentEnvironment } from "../../../../internal/engine/executor/mod.ts";
import type { LocalCommand } from "../../../../internal/engine/node/mod.ts";
import { type Attributes, tag } from "../../../../internal/engine/node/remote/lrmd/xml.ts";
import { Limits } from "../../../../internal/foundations/base/mod.ts";
import { parseXml } from "../../../../internal/foundations/xml/mod.ts";
import { SECRET } from "../../../harness/guarded-cib.ts";
import { GuardedCluster } from "../../../harness/guarded-cluster.ts";
import { OPTIONS, Wire } from "../../../harness/remote-wire.ts";

const KEY = "7:1:0:uuid";

async function connected(...options: ConstructorParameters<typeof Wire>): Promise<Wire> {
  const wire = new Wire(...options);
  wire.stock = true;
  await wire.start();
  return wire;
}

/** Gives what is sent in answer. */
function hear(wire: Wire, message: Attributes | string): string[] {
  const before = wire.sent().length;
  const payload = typeof message === "string" ? message : tag("lrmd_notify", message);
  wire.links.event(wire.connected!, { type: "message", payload });
  return wire.sent().slice(before);
}

test("monitors are cancelled before a resource changes its role", async () => {
  const wire = await connected();
  wire.order("monitor", KEY, 10_000);
  await wire.settle();
  wire.order("promote", "8:2:0:uuid");
  expect(wire.sent().slice(-2).join()).toMatch(/lrmd_rsc_cancel.*"10000".*"promote"/);
});

test("a result counts whatever the agent has printed", async () => {
  const wire = await connected();
  wire.reachable = false;
  wire.order("stop", KEY);
  hear(
    wire,
    `<n lrmd_op="lrmd_rsc_exec" lrmd_rsc_id="d" lrmd_rsc_action="stop" lrmd_rsc_userdata_str="${KEY}"
      lrmd_exec_rc="0" lrmd_exec_op_status="0" lrmd_rsc_output="\x1b[1m &#x1B; &#x07;"/>`,
  );
  expect(wire.outcomes.at(-1)?.result).toMatchObject({ task: "stop", rc: 0 });
});

test.each([
  'lrmd_rsc_output="Men\ufffd & mehr &amp; "',
  'lrmd_rsc_exit_reason="kein &quot;Gr\ufffd"" lrmd_rsc_output="\ufffd<a>"',
  'lrmd_rsc_exit_reason="\ufffd&&lt;&#x0A;"',
])(
  "a result counts although bytes that are no UTF-8 have spoilt its escapes: %s",
  async (texts) => {
    const wire = await connected();
    wire.order("stop", KEY);
    hear(
      wire,
      `<n lrmd_op="lrmd_rsc_exec" lrmd_rsc_id="d" lrmd_rsc_action="stop" lrmd_rsc_userdata_str="${KEY}"
      lrmd_exec_rc="0" lrmd_exec_op_status="0" ${texts} lrmd_remote_msg_id="0"/>`,
    );
    expect(wire.outcomes.at(-1)?.result).toMatchObject({ task: "stop", rc: 0 });
  },
);

test("another client of the daemon does not end the connection, and destroy is not answered", async () => {
  const wire = await connected();
  hear(wire, { lrmd_op: "lrmd_rsc_new_client" });
  expect(hear(wire, { lrmd_ipc_op: "destroy", lrmd_ipc_session: "s" })).toEqual([]);
  expect(wire.order("start", KEY)).toBe(true);
});

test("only the connection's monitor pokes", async () => {
  const wire = await connected();
  wire.order("start", KEY);
  wire.operate("monitor", 60_000);
  expect(wire.sent().filter((each) => each.includes("poke")).length).toBe(1);
});

test("the sessions of tools are bounded", async () => {
  const wire = await connected();
  const refusals = Array.from({ length: Limits.remoteRequests + 3 }, (_, lrmd_ipc_session) =>
    hear(wire, { lrmd_ipc_op: "new", lrmd_ipc_server: "attrd", lrmd_ipc_session }),
  );
  expect(refusals.flat().length).toBe(3);
});

test("through Pacemaker's words and back, a tool gets the answer and the rights that it has here", async () => {
  const cluster = new GuardedCluster();
  const direct = (...asked: Parameters<GuardedCluster["send"]>) => {
    const id = cluster.send(...asked);
    cluster.run(2_000);
    return cluster.answerTo(id)!;
  };
  const wire: Wire = await connected({
    request: (id, command, body, peer) => wire.links.answer(id, direct(peer, command, body)),
  });
  const ask = async (command: LocalCommand, body: object, user = "root") => {
    wire.toRemote({ type: "request", id: 1, command, body, peer: { user, pid: 1 } });
    await wire.settle();
    return wire.answers.pop();
  };
  const calls: [LocalCommand, object][] = [
    ["attributeUpdate", { name: "a", value: "<ä>", node: "node2", wait: "cluster" }],
    ["attributeQuery", { name: "a", allNodes: true }],
    ["attributeQuery", { name: "none", node: "node2" }],
    ["attributeClearFailures", { resource: "web" }],
    ["cib", { operation: "query", xpath: "//none" }],
    ["cib", { operation: "create", scope: "resources", input: "<odd/>" }],
    ["controllerStatus", { node: "node2" }],
    ["reprobe", { node: "node2" }],
    ["removeNode", { node: "gone" }],
    ["removeNode", { node: "node2" }],
    ["fenceDevices", {}],
    ["fenceHistory", {}],
  ];
  for (const call of calls) expect(await ask(...call)).toEqual(direct("root", ...call));
  const sees = async (user: string) =>
    JSON.stringify(await ask("cib", { operation: "query" }, user));
  expect(await sees("root")).toContain(SECRET);
  expect(await sees("reader")).not.toContain(SECRET);
  expect(await ask("fenceConfirm", { node: "node2" }, "reader")).toMatchObject({
    error: { message: "Permission denied" },
  });
});

test.each([
  ["/usr/sbin/pacemaker-remoted", "--stop-signal=SIGINT -h a"],
  ["/usr/bin/postgres", "-h a"],
])("a container that runs %s gets the options %p", (run_cmd, options) => {
  const agent = { class: "ocf", provider: "heartbeat", type: "podman" };
  const request = { resource: "a", agent, parameters: { run_cmd, run_opts: "-h a" } };
  expect(agentEnvironment(request, OPTIONS)["OCF_RESKEY_run_opts"]).toBe(options);
});

test.each(["keeps its sessions", "leaves its requests behind"])(
  "a member who %s does not lock the agents' tools out",
  async (habit) => {
    const users: string[] = [];
    const wire = await connected({
      request: (_id, _command, _body, { user }) => void users.push(user),
    });
    const ping = tag("message", { crm_task: "ping", crm_sys_to: "crmd", crm_host_to: "absent" });
    const ask = (lrmd_ipc_session: number, lrmd_ipc_user: string) => {
      hear(wire, { lrmd_ipc_op: "new", lrmd_ipc_server: "crmd", lrmd_ipc_session });
      const head = { lrmd_ipc_op: "request", lrmd_ipc_session, lrmd_ipc_user };
      hear(wire, tag("lrmd_notify", head, tag("lrmd_ipc_msg", {}, ping)));
      if (habit !== "keeps its sessions") hear(wire, { lrmd_ipc_op: "destroy", lrmd_ipc_session });
    };
    for (let session = 1; session <= Limits.remoteRequests; session++) ask(session, "reader");
    ask(0, "root");
    expect(users.at(-1)).toBe("root");
  },
);

test.each([
  ["3.0.0", ""],
  ["2.1.5", String.raw`<?xml version="1.0"?>\n`],
])(
  "a reload waits for the meta-data of a daemon %s, which says what the agent calls it",
  async (_, head) => {
    const wire = await connected();
    wire.reachable = false;
    wire.order("reload-agent", KEY);
    const agent = /lrmd_rsc_userdata_str="([^"]*)"/.exec(wire.sent().at(-1)!)![1]!;
    const done = { lrmd_op: "lrmd_rsc_exec", lrmd_exec_rc: 0, lrmd_exec_op_status: 0 };
    const sent = hear(wire, {
      ...done,
      lrmd_rsc_id: agent,
      lrmd_rsc_action: "meta-data",
      lrmd_rsc_userdata_str: agent,
      lrmd_rsc_output: `${head}<resource-agent><actions><action name="reload"/></actions></resource-agent>`,
    });
    expect(sent.join()).toContain('lrmd_rsc_action="reload"');
    hear(wire, {
      ...done,
      lrmd_rsc_id: "d",
      lrmd_rsc_action: "reload",
      lrmd_rsc_userdata_str: KEY,
    });
    expect(wire.outcomes.at(-1)?.result).toMatchObject({ transitionKey: KEY, rc: 0 });
  },
);

test("a monitor that is asked for again is cancelled first, or it would keep its old timeout", async () => {
  const wire = await connected();
  wire.order("monitor", KEY, 10_000);
  await wire.settle();
  wire.order("monitor", "8:2:0:uuid", 10_000);
  expect(wire.sent().slice(-2).join()).toMatch(/lrmd_rsc_cancel.*"10000".*"8:2:0:uuid"/);
  await wire.settle();
  expect(wire.outcomes.at(-1)?.result).toMatchObject({ transitionKey: "8:2:0:uuid", rc: 0 });
});

test("only what a next driver has to hear goes to the connections of dead ones", async () => {
  const wire = await connected();
  wire.order("monitor", "1:1:7:uuid");
  wire.order("start", "2:1:0:uuid");
  wire.order("monitor", "3:1:0:uuid", 10_000);
  wire.order("notify", "4:1:0:uuid");
  await wire.settle();
  const toAll = wire
    .sent()
    .filter((each) => each.includes("lrmd_rsc_exec") && !each.includes('lrmd_callopt="2"'))
    .map((each) => /lrmd_rsc_userdata_str="(\d?)/.exec(each)?.[1]);
  expect(toAll).toEqual(["2", "3"]);
});

test("what an earlier driver has registered is not registered again", async () => {
  const wire = await connected();
  wire.order("start", KEY);
  await wire.settle();
  await wire.operate("stop");
  await wire.start();
  wire.order("monitor", "8:2:7:uuid");
  await wire.settle();
  const registrations = wire.sent().filter((each) => /lrmd_rsc_register.*"d"/.test(each));
  expect(registrations.length).toBe(1);
});

/** The monitors that have gone to the daemon when that much more time has passed: key and delay. */
async function monitorsAfter(wire: Wire, ms: number): Promise<string[]> {
  wire.nowMs += ms;
  wire.links.timer("tick:r1");
  await wire.settle();
  const fields = /action="monitor".*start_delay="(\d+)" lrmd_rsc_userdata_str="(\d+)/;
  return wire.sent().flatMap((each) => fields.exec(each)?.slice(1).reverse().join(" ") ?? []);
}

test("a monitor's delay is spent here, where it holds nothing up, and only once", async () => {
  const wire = await connected();
  wire.order("monitor", "1:1:0:uuid", 10_000, 600_000);
  expect(await monitorsAfter(wire, 400_000)).toEqual([]);
  wire.order("monitor", "2:2:0:uuid", 10_000, 600_000);
  expect(await monitorsAfter(wire, 200_000)).toEqual(["2 0"]);
  wire.order("monitor", "3:3:0:uuid", 10_000, 600_000);
  expect(await monitorsAfter(wire, 0)).toEqual(["2 0", "3 0"]);
});

test("a stop ends a monitor that is still in its delay", async () => {
  const wire = await connected();
  wire.order("monitor", KEY, 10_000, 60_000);
  wire.order("stop", "8:2:0:uuid");
  expect(await monitorsAfter(wire, 60_000)).toEqual([]);
  expect(wire.outcomes.map(({ acknowledge }) => acknowledge?.transitionKey)).toContain(KEY);
});

/** The connection has come here from another driver, which has run `d` with this agent and history. */
async function movedWith(type: string, entries: string, how = "migrate_from"): Promise<Wire> {
  const parsed =
    parseXml(`<cib><status><node_state id="r1" uname="r1" in_ccm="true"><lrm><lrm_resources>
    <lrm_resource id="d" class="ocf" provider="pacemaker" type="Dummy">${entries}</lrm_resource>
    </lrm_resources></lrm></node_state><node_state id="1" crmd="1"><lrm><lrm_resources>
    <lrm_resource id="r1" class="ocf" provider="pacemaker" type="remote">
    <lrm_rsc_op id="r1_last_0" operation="start" rc-code="0"/></lrm_resource>
    </lrm_resources></lrm></node_state></status></cib>`);
  if (!parsed.ok) throw new Error("no XML");
  const first = await connected();
  first.alter = (payload) => payload.replace('lrmd_type="Dummy"', `lrmd_type="${type}"`);
  first.order("monitor", KEY, 9);
  await first.settle();
  const wire = new Wire({ cib: () => parsed.value });
  Object.assign(wire, { stock: true, remoted: first.remoted });
  if (how === "takeover") wire.links.takeOver(parsed.value, "1", () => {});
  else wire.operate(how);
  await wire.settle();
  return wire;
}

test("a monitor that has yet to answer does not get its service probed by the next driver", async () => {
  const pending = '<lrm_rsc_op id="d_monitor_9" interval="9" call-id="-1" op-status="-1"/>';
  expect((await movedWith("Dummy", pending)).changes).toEqual([]);
});

test("the next driver stops a service with the agent that the daemon has for it", async () => {
  const wire = await movedWith("Former", "");
  wire.order("stop", KEY);
  expect(wire.sent().at(-1)).toContain('"stop"');
  expect(wire.sent().join()).not.toContain('lrmd_type="Dummy"');
});

test.each([
  ["counts after a move", "migrate_from", [1]],
  ["is left to its renewal after a time without a driver", "takeover", []],
])("the failure of an earlier driver's monitor %s", async (_, how, recorded) => {
  const key = "1:1:0:00000000-0000-0000-0000-000000000000";
  const well = `<lrm_rsc_op id="d_monitor_9" interval="9" call-id="4" rc-code="0" transition-key="${key}"/>`;
  const wire = await movedWith("Dummy", well, how);
  expect(wire.links.driven).toEqual(["r1"]);
  const monitor = { lrmd_rsc_id: "d", lrmd_rsc_action: "monitor", lrmd_rsc_interval: 9 };
  const failed = { lrmd_rsc_userdata_str: key, lrmd_exec_rc: 1, lrmd_exec_op_status: 0 };
  hear(wire, { lrmd_op: "lrmd_rsc_exec", ...monitor, ...failed });
  expect(wire.outcomes.flatMap(({ result }) => result?.rc ?? [])).toEqual(recorded);
});

test("after a driver's death a service is looked for with the agent that it ran with", async () => {
  const wire = await movedWith("Former", "", "start");
  wire.order("monitor", "1:1:7:uuid");
  await wire.settle();
  expect(wire.outcomes.at(-1)?.changes[0]?.input?.descendants("lrm_resource")[0]?.get("type")).toBe(
    "Former",
  );
});

test("a probe that finds a unit on its way is repeated, for as long as its timeout", async () => {
  const wire = await connected();
  wire.reachable = false;
  wire.order("monitor", KEY);
  const probe = { lrmd_rsc_id: "d", lrmd_rsc_action: "monitor", lrmd_rsc_userdata_str: KEY };
  const name = "ocf:pacemaker:Dummy";
  const ended = { lrmd_op: "lrmd_rsc_exec", lrmd_exec_rc: 0, lrmd_exec_op_status: 0 };
  hear(wire, {
    ...ended,
    lrmd_rsc_id: name,
    lrmd_rsc_action: "meta-data",
    lrmd_rsc_userdata_str: name,
  });
  for (let i = 0; i < 25; i++) {
    hear(wire, { ...ended, ...probe, lrmd_exec_rc: 193, lrmd_exec_op_status: -1 });
    wire.links.timer("tick:r1");
  }
  expect(wire.sent().filter((each) => each.includes(KEY)).length).toBe(20);
  expect(wire.outcomes.at(-1)?.result).toMatchObject({ rc: 1, status: 2 });
});

test("what waits in the daemon is excused while the one ahead is in time", async () => {
  const excused: string[] = [];
  const wire = await connected({ queued: (keys) => excused.push(...keys) });
  wire.alter = (payload) =>
    /lrmd_rsc_exec/.test(payload) ? tag("lrmd_notify", { lrmd_op: "lrmd_rsc_poke" }) : payload;
  wire.order("start", "1:1:0:uuid");
  wire.order("stop", KEY);
  await monitorsAfter(wire, 19_000);
  expect(excused.splice(0)).toEqual([KEY]);
  await monitorsAfter(wire, 1_500);
  expect(excused).toEqual([]);
});

test("two such probes are both repeated", async () => {
  const wire = await connected();
  wire.reachable = false;
  const keys = ["1:1:7:uuid", "1:2:7:uuid"];
  for (const key of keys) wire.order("monitor", key);
  const pending = { lrmd_op: "lrmd_rsc_exec", lrmd_exec_rc: 193, lrmd_exec_op_status: -1 };
  for (const lrmd_rsc_userdata_str of keys)
    hear(wire, { ...pending, lrmd_rsc_id: "d", lrmd_rsc_action: "monitor", lrmd_rsc_userdata_str });
  expect(await monitorsAfter(wire, 1_000)).toEqual(["1 0", "1 0", "1 0", "1 0"]);
});

test("but after a refresh first with the one that is configured", async () => {
  const wire = await movedWith("Former", "");
  wire.links.order("r1", { order: "reprobe" }, () => {});
  await wire.settle();
  wire.order("monitor", "1:1:7:uuid");
  await wire.settle();
  const recorded = wire.outcomes.at(-1)?.changes[0]?.input?.descendants("lrm_resource")[0];
  expect(recorded?.get("type")).toBe("Dummy");
});

test("a former agent that only fails does not decide: the name may have been given anew", async () => {
  const wire = await movedWith("Former", "", "start");
  wire.code = 1;
  wire.order("monitor", "1:1:7:uuid");
  await wire.settle();
  await wire.settle();
  expect(wire.runs).toEqual(["monitor d", "monitor d"]);
});

test("a monitor or a notification does not replace the agent that a service runs with", async () => {
  const wire = await movedWith("Former", "");
  wire.order("monitor", "1:1:0:uuid", 10_000);
  await wire.settle();
  wire.order("notify", "2:1:0:uuid");
  wire.order("stop", "3:1:0:uuid");
  expect(wire.sent().join()).not.toContain('lrmd_type="Dummy"');
});

test("a failed start is still forgotten when another start has succeeded meanwhile", async () => {
  const parsed =
    parseXml(`<cib><configuration><primitive id="r1"/></configuration><status><node_state id="1">
    <nvpair name="fail-count-r1#start_0"/><lrm_resource id="r1" type="remote"/></node_state></status></cib>`);
  if (!parsed.ok) throw new Error("no XML");
  const wire = await connected({ cib: () => parsed.value });
  wire.links.timer("knock:r1");
  expect(wire.effects.at(-1)).toMatchObject({ type: "set-timer", id: "r:knock:r1" });
});
