import { describe, expect, test } from "bun:test";
import { type LocalAnswer, Remoted } from "../../../../internal/engine/node/mod.ts";
import { Limits } from "../../../../internal/foundations/base/mod.ts";
import { Element, parseXml, printXml } from "../../../../internal/foundations/xml/mod.ts";
import { OPTIONS, Wire } from "../../../harness/remote-wire.ts";

const KEY = "7:1:0:uuid";

describe("remote nodes", () => {
  test("a start connects, the node's old state is forgotten, operations run there", async () => {
    const wire = new Wire();
    await wire.start();
    expect(wire.told).toEqual(["start 0: 0/0"]);
    const connect = wire.effects.find((effect) => effect.type === "remote-connect");
    expect(connect).toMatchObject({ host: "10.0.0.9", port: 3121 });
    expect(wire.changes.map((change) => change.operation)).toEqual(["delete", "delete", "modify"]);
    expect(printXml(wire.changes[2]!.input!)).toContain('remote_node="true" in_ccm="true"');
    expect(wire.attributes).toEqual([["forget", "r1"]]);
    expect(wire.order("start", KEY)).toBe(true);
    await wire.settle();
    expect(wire.runs).toEqual(["start d"]);
    const history = wire.recorded();
    expect(history).toContain('<node_state id="r1" uname="r1" remote_node="true"');
    expect(history).toContain('rc-code="0"');
  });

  test("a lost connection fails its monitor at once, and what was under way", async () => {
    const wire = new Wire();
    await wire.start();
    wire.operate("monitor", 60_000);
    await wire.settle();
    expect(wire.told).toEqual(["start 0: 0/0", "monitor 60000: 0/0"]);
    wire.reachable = false;
    wire.order("start", KEY);
    wire.links.event(wire.connected!, { type: "closed", reason: "reset" });
    expect(wire.told.at(-1)).toBe("monitor 60000: 1/0");
    expect(wire.outcomes.at(-1)!.acknowledge).toEqual({ transitionKey: KEY, ok: false });
    expect(wire.order("stop", KEY)).toBe(false);
  });

  test("a node that is silent counts as lost", async () => {
    const wire = new Wire();
    await wire.start();
    wire.operate("monitor", 60_000);
    await wire.settle();
    wire.reachable = false;
    wire.order("start", KEY);
    for (let i = 0; i < 21; i++) {
      wire.nowMs += 2_000;
      wire.links.timer("tick:r1");
    }
    expect(wire.told.at(-1)).toBe("monitor 60000: 1/0");
  });

  test("a pause shorter than the monitor's timeout is borne", async () => {
    const wire = new Wire();
    await wire.start();
    wire.operate("monitor", 60_000);
    await wire.settle();
    wire.order("stop", "6:1:0:uuid");
    wire.nowMs += 19_000;
    wire.links.timer("tick:r1");
    await wire.settle();
    expect([wire.told.at(-1), wire.order("start", KEY)]).toEqual(["monitor 60000: 0/0", true]);
  });

  test("a node that owes no answer is not silent, however long the engine pauses", async () => {
    const wire = new Wire();
    await wire.start();
    wire.operate("monitor", 60_000);
    await wire.settle();
    wire.nowMs += 40_000;
    wire.links.timer("tick:r1");
    expect(wire.told.at(-1)).toBe("monitor 60000: 0/0");
  });

  test("after the connection has moved, a stop is newer than the last monitor", async () => {
    const monitor = new Element("lrm_rsc_op", { id: "d_monitor_10000", "call-id": "41" });
    const state = new Element("node_state", { id: "r1", uname: "r1" }, [monitor]);
    const cib = new Element("cib", {}, [new Element("status", {}, [state])]);
    const wire = new Wire({ cib: () => cib });
    wire.operate("migrate_from");
    await wire.settle();
    wire.order("stop", KEY);
    await wire.settle();
    expect(wire.outcomes.at(-1)?.result).toMatchObject({ task: "stop", callId: 42 });
  });

  test.each([10_000, -600_000])("silence is not the wall clock's step of %d ms", async (step) => {
    const wire = new Wire();
    await wire.start();
    wire.operate("monitor", 60_000);
    await wire.settle();
    wire.reachable = false;
    wire.order("start", KEY);
    wire.steppedMs = step;
    wire.links.timer("tick:r1");
    expect(wire.told.at(-1)).toBe("monitor 60000: 0/0");
    wire.nowMs += 42_000;
    wire.links.timer("tick:r1");
    expect(wire.told.at(-1)).toBe("monitor 60000: 1/0");
  });

  test("the defaults files of both sides count: the port here, the start state there", async () => {
    const states: unknown[] = [];
    const wire = new Wire({ port: "4000", startState: (...words) => states.push(words) });
    wire.remoted = new Remoted({ ...OPTIONS, env: { PCMK_node_start_state: "standby" } });
    await wire.start();
    expect(wire.effects.find(({ type }) => type === "remote-connect")).toMatchObject({
      port: 4000,
    });
    expect(states).toEqual([["r1", "standby"]]);
  });

  test("connecting is tried again until the start's time is over", async () => {
    const wire = new Wire();
    wire.reachable = false;
    await wire.start();
    wire.links.timer("retry:r1");
    await wire.settle();
    expect(wire.effects.filter((effect) => effect.type === "remote-connect").length).toBe(2);
    const timer = wire.effects.findLast(
      (effect) => effect.type === "set-timer" && effect.id.startsWith("r:run:"),
    );
    expect(timer).toMatchObject({ delayMs: 20_000 });
    wire.links.timer((timer as { id: string }).id.slice("r:".length));
    await wire.settle();
    expect(wire.told).toEqual(["start 0: 1/2"]);
    wire.operate("monitor");
    await wire.settle();
    expect(wire.told.at(-1)).toBe("monitor 0: 7/0");
  });

  test("its tools are answered through the connection, as on that node", async () => {
    const wire = new Wire();
    const peer = { user: "root", pid: 4 };
    wire.toRemote({ type: "request", id: 1, command: "info", body: {}, peer });
    expect(wire.answers[0]).toMatchObject({ ok: false, error: { code: 102 } });
    await wire.start();
    wire.toRemote({ type: "request", id: 2, command: "info", body: {}, peer });
    await wire.settle();
    const [id, command, , asker] = wire.asked[0]!;
    expect([command, asker]).toEqual(["info", { ...peer, remote: "r1" }]);
    const answer: LocalAnswer = { ok: true, value: {} };
    expect(wire.links.answer(id as number, answer)).toBe(true);
    expect(wire.links.answer(5, answer)).toBe(false);
    await wire.settle();
    expect(wire.answers[1]).toEqual(answer);
  });

  test("told to stop, it asks the cluster and goes when it is let go", async () => {
    const wire = new Wire();
    await wire.start();
    wire.toRemote({ type: "stop" });
    await wire.settle();
    expect(wire.attributes.at(-1)).toEqual(["set", "r1", "shutdown", "1000"]);
    expect(wire.exited).toBe(false);
    wire.operate("stop");
    await wire.settle();
    expect(wire.told.at(-1)).toBe("stop 0: 0/0");
    expect(printXml(wire.changes.at(-1)!.input!)).toContain('in_ccm="false"');
    expect(wire.exited).toBe(true);
  });

  test("an engine that was started again finds the connection of the one before", async () => {
    const before = new Wire();
    await before.start();
    const wire = new Wire();
    wire.remoted = before.remoted;
    const parsed = parseXml(
      `<cib><configuration><resources><primitive id="r1" class="ocf" provider="pacemaker"
        type="remote"><instance_attributes id="i"><nvpair id="s" name="server" value="10.0.0.7"/>
        </instance_attributes></primitive></resources></configuration><status>
        <node_state id="1" uname="node1"><lrm id="1"><lrm_resources><lrm_resource id="r1"
        class="ocf" provider="pacemaker" type="remote"><lrm_rsc_op id="r1_last_0"
        operation="start" rc-code="0" call-id="3"/></lrm_resource></lrm_resources></lrm>
        </node_state><node_state id="r1" uname="r1"><lrm id="r1"><lrm_resources><lrm_resource
        id="d"><lrm_rsc_op id="d_last_0" operation="start" rc-code="0" call-id="41"/>
        </lrm_resource></lrm_resources></lrm></node_state></status></cib>`,
    );
    if (!parsed.ok) throw new Error(parsed.error.message);
    const adopted: string[] = [];
    wire.links.takeOver(parsed.value, "1", (resource) => adopted.push(resource.id));
    await wire.settle();
    expect(adopted).toEqual(["r1"]);
    expect(wire.effects.find((e) => e.type === "remote-connect")).toMatchObject({
      host: "10.0.0.7",
    });
    // What runs there goes on: nothing of it is forgotten.
    expect(wire.changes).toEqual([]);
    wire.order("stop", KEY);
    await wire.settle();
    expect(wire.recorded()).toContain('call-id="42"');
  });
});

/** A CIB with the state of r1, and one operation of `d` there. */
function knowing(state: Record<string, string>, op: Record<string, string> = {}) {
  const resource = new Element("lrm_resource", { id: "d" }, [new Element("lrm_rsc_op", op)]);
  const node = new Element("node_state", { id: "r1", uname: "r1", ...state }, [resource]);
  const cib = new Element("cib", {}, [new Element("status", {}, [node])]);
  return { cib: () => cib };
}

describe("a remote node in maintenance", () => {
  test("may disconnect, even under a monitor: its connection is stopped, not failed", async () => {
    const wire = new Wire(knowing({ node_in_maintenance: "1" }));
    await wire.start();
    wire.reachable = false;
    wire.operate("monitor", 60_000);
    wire.links.event(wire.connected!, { type: "closed", reason: "reset" });
    await wire.settle();
    expect(wire.told.slice(1)).toEqual(["monitor 60000: 193/1", "stop 0: 0/0"]);
  });

  test("is let go at once when its daemon is stopped", async () => {
    const wire = new Wire(knowing({ node_in_maintenance: "1" }));
    await wire.start();
    wire.toRemote({ type: "stop" });
    await wire.settle();
    expect([wire.exited, wire.told.at(-1)]).toEqual([true, "stop 0: 0/0"]);
  });
});

describe("a connection that changes hands", () => {
  /** The monitor of `d` told `code` to the node before. */
  async function moved(code: number, op: Record<string, string>): Promise<Wire> {
    const before = new Wire();
    await before.start();
    before.code = code;
    before.order("monitor", KEY, 10_000);
    await before.settle();
    const wire = new Wire(knowing({}, op));
    wire.remoted = before.remoted;
    wire.operate("migrate_from");
    await wire.settle();
    return wire;
  }

  test("a failure that was never recorded is told again, and only such a one", async () => {
    expect((await moved(7, {})).recorded()).toContain('rc-code="7"');
    expect((await moved(7, { "transition-magic": `0:7;${KEY}` })).outcomes).toEqual([]);
    expect((await moved(0, {})).outcomes).toEqual([]);
  });

  test.each([0, 7])("a monitor that failed for want of a driver runs again: %d", async (code) => {
    const before = new Wire();
    await before.start();
    before.order("monitor", KEY, 10_000);
    await before.settle();
    before.toRemote({ type: "closed", peer: before.peer });
    before.code = 1;
    // That of the executor's first job.
    before.toRemote({ type: "timer", id: "x1" });
    const peer = { user: "root", pid: 4 };
    before.toRemote({ type: "request", id: 1, command: "info", body: {}, peer });
    await before.settle();
    const wire = new Wire(knowing({}));
    wire.remoted = before.remoted;
    wire.code = code;
    wire.operate("migrate_from");
    await wire.settle();
    expect(wire.outcomes.map(({ result }) => result?.rc)).toEqual([code]);
  });

  test("what was under way is probed", async () => {
    const { changes } = await moved(0, { "op-status": "-1" });
    expect(changes).toMatchObject([
      { operation: "delete", xpath: "//node_state[@uname='r1']//lrm_resource[@id='d']" },
      { operation: "modify" },
    ]);
    expect(changes[1]!.input!.first("node_state")!.get("leftovers")).toBe("d");
  });

  test("a stop has the parameters that a probe has found the service with since a cleanup", async () => {
    const before = new Wire();
    const order = async (wire: Wire, operation: string, ip: string): Promise<void> => {
      const xml = `<rsc_op id="7" operation="${operation}" on_node="r1" on_node_uuid="r1">
        <primitive id="d" class="ocf" provider="pacemaker" type="Dummy"/>
        <attributes CRM_meta_timeout="20000" ip="${ip}"/></rsc_op>`;
      wire.links.execute("r1", xml, KEY);
      await wire.settle();
    };
    await before.start();
    await order(before, "start", "old");
    before.links.reprobe();
    await order(before, "monitor", "new");
    const wire = new Wire();
    wire.remoted = before.remoted;
    wire.operate("migrate_from");
    await wire.settle();
    await order(wire, "stop", "new");
    expect(wire.sent().find((each) => each.includes('action="stop"'))).toContain('ip="new"');
  });

  test("after a goodbye no monitor is left, and whoever counts on them probes all", async () => {
    const before = new Wire();
    await before.start();
    before.order("monitor", KEY, 10_000);
    await before.settle();
    before.operate("stop");
    await before.settle();
    // That of the executor's first job.
    before.toRemote({ type: "timer", id: "x1" });
    expect(before.runs).toEqual(["monitor d"]);
    const wire = new Wire();
    wire.remoted = before.remoted;
    wire.operate("migrate_from");
    await wire.settle();
    expect(wire.changes[0]?.xpath).toBe("//node_state[@uname='r1']/lrm");
  });

  test("behind a daemon that was started again all is probed", async () => {
    const wire = new Wire();
    wire.operate("migrate_from");
    await wire.settle();
    expect(wire.changes[0]?.xpath).toBe("//node_state[@uname='r1']/lrm");
  });
});

test("an answer that comes after the next ping is an answer", async () => {
  const wire = new Wire();
  await wire.start();
  wire.reachable = false;
  wire.operate("monitor", 60_000);
  const poke = wire.sent().at(-1)!;
  wire.order("start", KEY);
  wire.reachable = true;
  wire.toRemote({ type: "message", peer: wire.peer, payload: poke });
  await wire.settle();
  expect(wire.told.at(-1)).toBe("monitor 60000: 0/0");
});

describe("tools do not crowd a remote node's connection", () => {
  const peer = { user: "reader", pid: 4 };
  const MI = 1024 * 1024;
  const xml = "x".repeat(MI);
  const sent = (wire: Wire, word: string) =>
    wire.effects.filter((each) => each.type === "remote-send" && each.payload.includes(word));
  const drain = async (wire: Wire) => {
    for (let i = 0; i < 20; i++) await wire.settle();
  };

  test("watches get a large change in turn, or the whole CIB when they are far behind", async () => {
    const ids = new Set<number>();
    const wire: Wire = new Wire({
      watch(id) {
        if (ids.has(id)) wire.links.line(id, { type: "cib", xml: "<anew/>" });
        ids.add(id);
      },
    });
    await wire.start();
    for (let id = 0; id < 130; id++)
      wire.toRemote({ type: "watch", id, what: { cib: true }, peer });
    await wire.settle();
    for (const id of ids) wire.links.line(id, { type: "patch", xml });
    expect(sent(wire, '"patch"').length).toBe(1);
    await drain(wire);
    const patched = 1 + Limits.remoteBufferedCharacters.lines / MI;
    expect(sent(wire, '"patch"').length).toBe(patched);
    expect(sent(wire, "<anew/>").length).toBe(130 - patched);
  });

  test("large answers take turns and small ones pass them", async () => {
    const wire = new Wire();
    await wire.start();
    const outputs = [xml, xml, xml, "small"];
    for (const id of outputs.keys())
      wire.toRemote({ type: "request", id, command: "info", body: {}, peer });
    await wire.settle();
    for (const [index, output] of outputs.entries()) {
      const value = { output, changed: false, version: "" };
      wire.links.answer(wire.asked[index]![0] as number, { ok: true, value });
    }
    expect(sent(wire, '"answer"').length).toBe(2);
    await drain(wire);
    expect(wire.answers.map(({ ok }) => ok)).toEqual([true, true, true, true]);
  });

  test("a member's large requests count until they are answered, even if it hangs up", async () => {
    const wire = new Wire();
    await wire.start();
    const body = { operation: "modify", input: xml };
    const ask = async (id: number) => {
      wire.toRemote({ type: "request", id, command: "cib", body, peer });
      wire.toRemote({ type: "request-gone", id });
      await wire.settle();
    };
    for (let id = 0; id < 10; id++) await ask(id);
    expect([wire.asked.length, wire.answers.length]).toEqual([8, 2]);
    wire.links.answer(wire.asked[0]![0] as number, { ok: true, value: {} });
    await wire.settle();
    await ask(10);
    expect(wire.asked.length).toBe(9);
  });

  test("a new driver hears of the watches, one a second", async () => {
    const watched: unknown[] = [];
    const wire = new Wire({ watch: (_, what) => watched.push(what) });
    for (const id of [1, 2, 3]) wire.toRemote({ type: "watch", id, what: { cib: true }, peer });
    await wire.start();
    expect(watched).toEqual([{ cib: true }]);
    wire.toRemote({ type: "watch-gone", id: 2 });
    for (let i = 0; i < 3; i++) wire.toRemote({ type: "timer", id: wire.lastDaemonTimer });
    await wire.settle();
    expect(watched.length).toBe(2);
  });
});

test.each([
  ["1", ["start 0: 1/2"]],
  ["0", []],
])(
  "services do not wait for a node that has left (%s) and refuses twice",
  async (node_left, told) => {
    const options = knowing({ in_ccm: "false", node_left });
    options
      .cib()
      .append(new Element("configuration", {}, [new Element("primitive", { id: "r1" })]));
    const wire = new Wire(options);
    wire.reachable = false;
    await wire.start();
    wire.links.timer("retry:r1");
    await wire.settle();
    expect(wire.told).toEqual(told);
  },
);

test("a daemon that is told to stop waits for its services, however long they take", async () => {
  const wire = new Wire();
  await wire.start();
  for (const effect of wire.remoted.step({ type: "stop" }, wire.now)) {
    if (effect.type === "set-timer") wire.toRemote({ type: "timer", id: effect.id });
  }
  expect(wire.exited).toBe(false);
});
