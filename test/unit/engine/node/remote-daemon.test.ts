/** Our daemon as a Pacemaker cluster sees it. */
import { expect, test } from "bun:test";
import {
  Remoted,
  type RemotedEffect,
  type RemotedEvent,
} from "../../../../internal/engine/node/mod.ts";
import {
  type Attributes,
  extension,
  tag,
} from "../../../../internal/engine/node/remote/lrmd/xml.ts";
import { OPTIONS } from "../../../harness/remote-wire.ts";

const PROVIDER = { lrmd_protocol_version: "1.2", lrmd_is_ipc_provider: true };
const AGENT = { lrmd_rsc_id: "d", lrmd_class: "lsb", lrmd_type: "d" };
const START = { lrmd_rsc_id: "d", lrmd_rsc_action: "start" };
const ROOT = { user: "root", pid: 1 };

/** Driven over connection 1. */
class Daemon {
  readonly #remoted = new Remoted(OPTIONS);
  effects: RemotedEffect[] = [];
  readonly timers: string[] = [];

  constructor() {
    this.step({ type: "opened", peer: 1, protocol: "lrmd" });
    this.ask("register", PROVIDER);
    this.ask("lrmd_rsc_register", AGENT);
  }

  /** Gives what is sent, a line each, behind the connection's number. */
  step(event: RemotedEvent): string {
    this.effects = this.#remoted.step(event, { monotonicMs: 57_000, wallMs: 0 });
    for (const each of this.effects) if (each.type === "set-timer") this.timers.push(each.id);
    const sent = this.effects.filter((each) => each.type === "send");
    return sent.map(({ peer, payload }) => `${peer} ${payload}`).join("\n");
  }

  ask(lrmd_op: string, data: Attributes = {}, inner = "", peer = 1): string {
    const callData = tag("lrmd_calldata", {}, tag("lrmd_rsc", data, inner));
    return this.step({
      type: "message",
      peer,
      payload: tag("lrmd_command", { lrmd_op }, callData),
    });
  }

  /** What the cluster says in a tool's session. */
  forward(lrmd_ipc_op: string, lrmd_ipc_session: string, xml = ""): string {
    const head = { lrmd_op: "ipc_fwd", lrmd_ipc_op, lrmd_ipc_session };
    const payload = tag("lrmd_command", head, tag("lrmd_ipc_msg", {}, xml));
    return this.step({ type: "message", peer: 1, payload });
  }

  /** All timers that are set go off. */
  wait(): string {
    return this.timers
      .splice(0)
      .map((id) => this.step({ type: "timer", id }))
      .join("");
  }
}

test("an operation is accepted at once, and its result has the parameters as they came", () => {
  const daemon = new Daemon();
  const parameters = '<attributes a="&lt;&#x0A;ä"><param name="1st" value=""/></attributes>';
  expect(daemon.ask("lrmd_rsc_exec", START, parameters)).toContain('lrmd_rc="3"');
  const { run } = daemon.effects.find((each) => each.type === "run")!;
  expect(daemon.ask("lrmd_rsc_unregister", START)).toContain('lrmd_rc="-115"');
  const outcome = { outcome: "exited", code: 0, stdout: "\x1b", stderr: "", runMs: 1.5 } as const;
  const result = daemon.step({ type: "run-done", run, outcome });
  for (const part of [parameters, 'lrmd_callid="3"', 'deleted="1"', 'output="\ufffd"'])
    expect(result).toContain(part);
});

test.each([
  ["lrmd_rsc_exec", { ...START, lrmd_rsc_id: "unknown" }, -19],
  ["lrmd_rsc_exec", {}, -22],
  ["lrmd_rsc_cancel", START, -95],
  ["register", { lrmd_protocol_version: "0.9" }, -71],
  ["unheard-of", {}, -95],
])("%s of %j gets %d", (op, data, rc) => {
  expect(new Daemon().ask(op, data)).toContain(`lrmd_rc="${rc}"`);
});

test("the driver hears of another connection only when that takes over", () => {
  const daemon = new Daemon();
  expect(daemon.step({ type: "opened", peer: 2, protocol: "lrmd" })).toBe("");
  expect(daemon.ask("lrmd_rsc_exec", START, "", 2)).toMatch(/^2 .*lrmd_rc="-13".*$/);
  expect(daemon.ask("register", PROVIDER, "", 2)).toMatch(/^1 .*new_client.*\n2 .*uptime="57"/);
  expect(daemon.effects.map(({ type }) => type)).not.toContain("close");
});

test("Pacemaker's former driver finishes a service's migration, and the next one hears the result", () => {
  const daemon = new Daemon();
  daemon.step({ type: "opened", peer: 2, protocol: "lrmd" });
  daemon.ask("register", PROVIDER, "", 2);
  daemon.ask("lrmd_rsc_exec", { ...START, lrmd_rsc_action: "migrate_from" });
  expect(agentOf(daemon)(0)).toMatch(/^2 .*lrmd_rsc_action="migrate_from"/);
  expect(daemon.forward("shutdown_nack", "0")).toContain('lrmd_rc="-13"');
});

test("it is not obeyed once a muster cluster drives the node", () => {
  const daemon = new Daemon();
  daemon.step({ type: "opened", peer: 2, protocol: "lrmd" });
  const hello = extension({ kind: "hello", remote: "far", from: "node1", fresh: false });
  const payload = tag("lrmd_command", { lrmd_op: "register", ...PROVIDER }, hello);
  expect(daemon.step({ type: "message", peer: 2, payload })).toContain("welcome");
  expect(daemon.ask("lrmd_rsc_exec", START)).toContain('lrmd_rc="-13"');
});

test("a connection that never takes over is closed", () => {
  const daemon = new Daemon();
  daemon.step({ type: "opened", peer: 2, protocol: "lrmd" });
  const { id } = daemon.effects.find((each) => each.type === "set-timer")!;
  daemon.step({ type: "timer", id });
  expect(daemon.effects).toEqual([{ type: "close", peer: 2 }]);
});

test.each([
  [undefined, undefined],
  ["0s", undefined],
  ["10s", 100],
  ["-1", 100],
])("told of the watchdog timeout %p, it ends with %p", (lrmd_watchdog, code) => {
  const daemon = new Daemon();
  expect(daemon.ask("lrmd_check", { lrmd_watchdog })).toBe("");
  expect<unknown>(daemon.effects.find((each) => each.type === "exit")?.code).toBe(code);
});

test("it ends at once when the cluster will not empty it", () => {
  const daemon = new Daemon();
  expect(daemon.step({ type: "stop" })).toContain("shutdown_req");
  daemon.ask("ipc_fwd", { lrmd_ipc_op: "shutdown_nack" });
  expect(daemon.effects.at(-1)).toMatchObject({ type: "exit", code: 0 });
});

test("a replaced driver, whose monitor runs until its stop, is kept until the next takeover", () => {
  const daemon = new Daemon();
  const takeOver = (peer: number): RemotedEffect[] => {
    daemon.step({ type: "opened", peer, protocol: "lrmd" });
    daemon.ask("register", PROVIDER, "", peer);
    return daemon.effects;
  };
  takeOver(2);
  for (const id of daemon.timers.splice(0)) daemon.step({ type: "timer", id });
  expect(daemon.ask("lrmd_rsc_poke")).toContain("1 <lrmd_notify");
  expect(takeOver(3)).toContainEqual({ type: "close", peer: 1 });
});

/** Of the last request among what was sent. */
function sessionIn(sent: string): string {
  return sent.match(/(?<="request" lrmd_ipc_session=")[^"]+/g)!.at(-1)!;
}

test("a watch is begun anew when the cluster has ended its session", () => {
  const daemon = new Daemon();
  const watch = sessionIn(daemon.step({ type: "watch", id: 1, what: { cib: true }, peer: ROOT }));
  // Once for the session and once for its request, when the server cannot be reached.
  for (const _ of [1, 2]) daemon.forward("destroy", watch);
  const again = daemon.wait();
  expect(again.match(/cib_notify_activate/g)?.length).toBe(1);
  expect(daemon.forward("response", sessionIn(again), "<ack/>")).toContain("cib_query");
  daemon.forward("destroy", sessionIn(again));
  daemon.step({ type: "watch-gone", id: 1 });
  expect(daemon.wait()).toBe("");
});

test("a watch that could not read a change reads again", () => {
  const daemon = new Daemon();
  const watch = sessionIn(daemon.step({ type: "watch", id: 1, what: { cib: true }, peer: ROOT }));
  daemon.forward("destroy", sessionIn(daemon.forward("response", watch, "<ack/>")));
  expect(daemon.wait()).toContain("cib_query");
});

test("a tool that watches is told when the cluster is gone", () => {
  const daemon = new Daemon();
  daemon.step({ type: "watch", id: 1, what: { cib: true }, peer: ROOT });
  daemon.step({ type: "closed", peer: 1 });
  expect<unknown>(daemon.effects).toContainEqual({
    type: "watch-line",
    id: 1,
    line: { type: "lost" },
  });
});

test("monitors end with Pacemaker's connection", () => {
  const daemon = new Daemon();
  daemon.ask("lrmd_rsc_exec", { ...START, lrmd_rsc_action: "monitor", lrmd_rsc_interval: 10_000 });
  const { run } = daemon.effects.find((each) => each.type === "run")!;
  daemon.step({ type: "closed", peer: 1 });
  expect(daemon.effects).toContainEqual({ type: "kill", run });
});

test("a wait for the cluster asks again when there was no DC to answer", () => {
  const daemon = new Daemon();
  daemon.step({ type: "request", id: 1, command: "waitIdle", body: {}, peer: ROOT });
  expect(daemon.wait() + daemon.wait()).toMatch(/"destroy".*crm_task="ping"/s);
});

const MONITOR = { ...START, lrmd_rsc_action: "monitor", lrmd_rsc_interval: 10_000 };

/** Gives what ends the agent that the last step has started. */
function agentOf(daemon: Daemon): (code: number) => string {
  const { run } = daemon.effects.find((each) => each.type === "run")!;
  const outcome = { outcome: "exited", stdout: "", stderr: "", runMs: 1 } as const;
  return (code) => daemon.step({ type: "run-done", run, outcome: { ...outcome, code } });
}

test.each([
  ["a monitor's first run", MONITOR],
  ["a start", START],
])("a cleanup during %s is complete with its result, which a transition awaits", (_, operation) => {
  const daemon = new Daemon();
  daemon.ask("lrmd_rsc_exec", operation);
  const end = agentOf(daemon);
  expect(daemon.ask("lrmd_rsc_unregister", START)).toContain('lrmd_rc="-115"');
  daemon.ask("lrmd_rsc_register", AGENT);
  expect(end(0)).toContain('deleted="1"');
});

test("a cleanup is answered before the end of a monitor is told", () => {
  const daemon = new Daemon();
  daemon.ask("lrmd_rsc_exec", MONITOR);
  agentOf(daemon)(0);
  expect(daemon.ask("lrmd_rsc_unregister", START)).toMatch(
    /^1 <lrmd_reply lrmd_rc="0".*op_status="1".*deleted="0"/s,
  );
});

test.each([
  [0, "1:1:0:00000000-0000-0000-0000-000000000000"],
  [8, "1:1:8:00000000-0000-0000-0000-000000000000"],
])("a monitor that a cleanup cuts short has code %d: any other counts as a failure", (rc, key) => {
  const daemon = new Daemon();
  daemon.ask("lrmd_rsc_exec", { ...MONITOR, lrmd_rsc_userdata_str: key });
  const end = agentOf(daemon);
  daemon.ask("lrmd_rsc_unregister", START);
  expect(end(137)).toContain(`lrmd_exec_rc="${rc}" lrmd_exec_op_status="1"`);
});

test("a start that never ran does not have the code of a success", () => {
  const daemon = new Daemon();
  daemon.ask("lrmd_rsc_exec", { ...START, lrmd_rsc_start_delay: 10_000 });
  const stop = { ...START, lrmd_rsc_action: "stop" };
  expect(daemon.ask("lrmd_rsc_exec", stop)).toContain('lrmd_exec_rc="193"');
});

const UPDATE = {
  type: "request",
  id: 1,
  command: "attributeUpdate",
  body: { name: "pingd", value: "1" },
  peer: ROOT,
} as const;

test.each([
  ["still waits", false],
  ["has failed", true],
])("a monitor that %s for a tool that no driver answers is run again", (_, failed) => {
  const daemon = new Daemon();
  daemon.ask("lrmd_rsc_exec", MONITOR);
  const end = agentOf(daemon);
  daemon.step(UPDATE);
  if (failed) end(1);
  daemon.step({ type: "opened", peer: 2, protocol: "lrmd" });
  daemon.ask("register", PROVIDER, "", 2);
  if (!failed) expect(end(1)).toBe("");
  expect(agentOf(daemon)(0)).toMatch(/^2 .*lrmd_exec_rc="0"/);
});

test.each([
  ["still waits", false],
  ["has failed", true],
])("Pacemaker is told only of a change when a monitor that %s is run again", (_, failed) => {
  const repeated = (code: number): string => {
    const daemon = new Daemon();
    daemon.ask("lrmd_rsc_exec", MONITOR);
    agentOf(daemon)(0);
    daemon.step({ type: "timer", id: daemon.timers.at(-1)! });
    const end = agentOf(daemon);
    daemon.step(UPDATE);
    if (failed) end(1);
    daemon.step({ type: "opened", peer: 2, protocol: "lrmd" });
    daemon.ask("register", PROVIDER, "", 2);
    if (!failed) end(1);
    return agentOf(daemon)(code);
  };
  expect(repeated(0)).toBe("");
  expect(repeated(1)).toMatch(/^2 .*lrmd_exec_op_status="0"/);
});

test.each(["start", "stop"])(
  "Pacemaker is told of a %s that fails for a tool that no driver answers: its probe could miss what is left",
  (action) => {
    const told = (answered: boolean, code: number): string => {
      const daemon = new Daemon();
      daemon.ask("lrmd_rsc_exec", { ...START, lrmd_rsc_action: action });
      const end = agentOf(daemon);
      const session = sessionIn(daemon.step(UPDATE));
      if (answered) daemon.forward("response", session, "<ack/>");
      daemon.step({ type: "opened", peer: 2, protocol: "lrmd" });
      daemon.ask("register", PROVIDER, "", 2);
      return end(code);
    };
    expect(told(false, 1)).toMatch(/^2 .*lrmd_exec_rc="1"/);
    expect(told(false, 0)).toMatch(/^2 .*lrmd_exec_rc="0"/);
    expect(told(true, 1)).toMatch(/^2 .*lrmd_exec_rc="1"/);
  },
);

test("a monitor whose tools were answered is left alone by a takeover", () => {
  const daemon = new Daemon();
  daemon.ask("lrmd_rsc_exec", MONITOR);
  const end = agentOf(daemon);
  daemon.forward("response", sessionIn(daemon.step(UPDATE)), "<ack/>");
  daemon.step({ type: "opened", peer: 2, protocol: "lrmd" });
  daemon.ask("register", PROVIDER, "", 2);
  expect(end(3)).toMatch(/^2 .*lrmd_exec_rc="7"/);
});

test("a question that Pacemaker has lost is put again, and the first answer counts", () => {
  const daemon = new Daemon();
  const first = sessionIn(daemon.step(UPDATE));
  const last = sessionIn(daemon.wait());
  expect(daemon.forward("response", last, "<ack/>").match(/"destroy"/g)?.length).toBe(3);
  expect(daemon.effects).toContainEqual(expect.objectContaining({ type: "answer", id: 1 }));
  daemon.forward("response", first, "<ack/>");
  expect(daemon.effects.map(({ type }) => type)).toEqual(["send"]);
  expect(daemon.wait()).toBe("");
});

test.each([
  ["attributeUpdate", { name: "n", value: "1" }, 2],
  ["attributeQuery", { name: "n", allNodes: true }, 2],
  ["info", {}, 2],
  ["cib", { operation: "query" }, 2],
  ["fenceHistory", {}, 2],
  ["attributeUpdate", { name: "n", value: "value++" }, 0],
  ["cib", { operation: "bump" }, 0],
  ["fence", { node: "n", action: "reboot" }, 0],
] as const)("unanswered, %s of %j is repeated %d times", (command, body, times) => {
  const daemon = new Daemon();
  expect(daemon.step({ ...UPDATE, command, body })).toContain('"request"');
  const sent = [1, 2, 3, 4].map(() => daemon.wait()).join("");
  expect(sent.match(/ipc_op="request"/g)?.length ?? 0).toBe(times);
});

test("a question whose session could not be opened is put again, though not for ever", () => {
  const daemon = new Daemon();
  const refuse = (sent: string): string =>
    [1, 2].map(() => daemon.forward("destroy", sessionIn(sent))).join("");
  const again = refuse(daemon.step({ ...UPDATE, body: { name: "n", value: "value++" } }));
  expect(again).toContain("value++");
  daemon.forward("response", sessionIn(again), "<ack/>");
  expect(daemon.effects.at(-1)).toMatchObject({ type: "answer", answer: { ok: true } });
  expect(refuse(refuse(refuse(daemon.step({ ...UPDATE, id: 2 }))))).not.toContain('"request"');
  expect(daemon.effects.at(-1)).toMatchObject({ type: "answer", answer: { ok: false } });
});

test("a question whose session ended after it was taken fails", () => {
  const daemon = new Daemon();
  const sent = daemon.step({ ...UPDATE, body: { name: "n", value: "value++" } });
  expect(daemon.forward("destroy", sessionIn(sent)) + daemon.wait()).not.toContain('"request"');
  expect(daemon.effects.at(-1)).toMatchObject({ type: "answer", answer: { ok: false } });
});

/** The CIB's answer to the last question among what was sent. */
function found(daemon: Daemon, sent: string, xml: string): string {
  const reply = tag("cib-reply", { cib_rc: 0 }, tag("cib_calldata", {}, xml));
  return daemon.forward("response", sessionIn(sent), reply);
}

/** Asks about node `n`, where the last operation of `d` was `operation`. */
function askedOf(
  state: Attributes,
  operation: string,
  command: "historyDelete" | "reprobe",
  others = "",
): { sent: string; answer: unknown } {
  const last = { id: "d_last_0", operation, "call-id": 2, "rc-code": 0, "op-status": 0 };
  const history = tag("lrm_resource", { id: "d" }, tag("lrm_rsc_op", { ...last, interval: 0 }));
  const lrm = tag("lrm", {}, tag("lrm_resources", {}, history));
  const status = tag(
    "status",
    {},
    tag("node_state", { id: 2, uname: "n", ...state }, lrm) + others,
  );
  const daemon = new Daemon();
  const query = daemon.step({ ...UPDATE, command, body: { node: "n", resource: "d" } });
  const sent = found(daemon, query, tag("cib", {}, status));
  return { sent, answer: daemon.effects.find((each) => each.type === "answer")?.answer };
}

test.each([[{ crmd: 0 }], [{ id: "n", remote_node: true }]])(
  "no answer is awaited from a node that is down (%j), and only what has stopped is forgotten",
  (down) => {
    expect(askedOf(down, "stop", "historyDelete").sent).toMatch(/lrm_delete.*mode="cib"/);
    for (const command of ["historyDelete", "reprobe"] as const)
      expect(askedOf(down, "start", command).answer).toMatchObject({ error: { legacy: -113 } });
  },
);

test("a remote node's history is deleted by its driver, whatever Pacemaker's in_ccm says", () => {
  const start = { id: "n_last_0", operation: "start", "call-id": 2, "rc-code": 0 };
  const agent = { id: "n", class: "ocf", provider: "pacemaker", type: "remote" };
  const lrm = tag("lrm", {}, tag("lrm_resource", agent, tag("lrm_rsc_op", start)));
  const driver = tag("node_state", { id: 1, uname: "node1", crmd: 1_797_553_555 }, lrm);
  const remote = { id: "n", remote_node: true, in_ccm: 0 };
  const { sent } = askedOf(remote, "start", "historyDelete", driver);
  expect(sent).toMatch(/crm_task="lrm_delete".*crm_host_to="node1"/);
  expect(sent).not.toContain("mode=");
});

test("a node that is up deletes its history itself", () => {
  const { sent } = askedOf({ crmd: 1_797_553_555 }, "stop", "historyDelete");
  expect(sent).toMatch(/crm_task="lrm_delete".*crm_host_to="n"/);
  expect(sent).not.toContain("mode=");
});

test.each([
  ["", 2],
  ['<nvpair name="transition-delay" value="3s"/>', 8],
])("a wait outlasts the delay %p, in which Pacemaker's DC calls itself idle", (delay, pings) => {
  const daemon = new Daemon();
  const idle = '<message><ping_response crmd_state="S_IDLE"/></message>';
  let sent = daemon.step({ ...UPDATE, command: "waitIdle", body: {} });
  let asked = 0;
  while (!daemon.effects.some(({ type }) => type === "answer")) {
    if (sent.includes("cib_query")) sent = found(daemon, sent, delay);
    else if (sent.includes('crm_task="ping"')) {
      asked += 1;
      sent = daemon.forward("event", sessionIn(sent), idle);
    } else sent = daemon.step({ type: "timer", id: daemon.timers.pop()! });
  }
  expect(daemon.effects).toContainEqual({ type: "answer", id: 1, answer: { ok: true, value: {} } });
  expect(asked).toBe(pings);
});

test("a result is never the last message: the controller would lose those that come next", () => {
  const daemon = new Daemon();
  daemon.ask("lrmd_rsc_exec", MONITOR);
  agentOf(daemon)(0);
  const told = daemon.ask("lrmd_rsc_unregister", START).match(/lrmd_op="\w+"/g);
  expect(told?.slice(-2)).toEqual(['lrmd_op="lrmd_rsc_exec"', 'lrmd_op="lrmd_rsc_register"']);
});
