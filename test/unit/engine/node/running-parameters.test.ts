/** An address or an agent is changed while the resource runs. */
import { expect, test } from "bun:test";
import { OpStatus } from "../../../../internal/engine/executor/mod.ts";
import type { LocalOutcome } from "../../../../internal/engine/node/history/local-outcome.ts";
import { LocalResources } from "../../../../internal/engine/node/history/local-resources.ts";

const TIMES = { queueTimeMs: 0, execTimeMs: 0, lastRunMs: 0, lastRcChangeMs: 0 };
const DONE = { ...TIMES, status: OpStatus.DONE, exitReason: "", output: "", metadata: null };
const MISSING = { status: OpStatus.NOT_INSTALLED, rc: 5 };

class Machine {
  readonly local = new LocalResources({ uuid: "1", name: "node1" });
  readonly calls: string[] = [];
  readonly agents: string[] = [];
  /** The one that is configured. */
  agent = "first";
  deleted = false;
  uninstalled: string[] = [];
  /** What a monitor of each address says. */
  monitors: Record<string, number> = { old: 0, new: 7 };

  begin(operation: string, ip: string): LocalOutcome {
    const xml = `<rsc_op id="7" operation="${operation}" operation_key="s_${operation}_0">
      <primitive id="s" class="lsb" type="${this.agent}"/><attributes ip="${ip}"/></rsc_op>`;
    return this.local.execute(xml, "7:1:0:00000000-0000-0000-0000-000000000001", 0);
  }

  /** Gives the exit code that is recorded. */
  end({ executor: [order], result }: LocalOutcome): number | undefined {
    if (order?.type !== "execute") return result?.rc;
    const { request } = order;
    const ip = request.parameters["ip"]!;
    this.calls.push(`${request.action} ${ip}`);
    this.agents.push(request.agent.type);
    const rc = request.action === "monitor" ? this.monitors[ip]! : 0;
    const verdict = this.uninstalled.includes(request.agent.type) ? MISSING : { rc };
    return this.end(this.local.result({ ...DONE, request, ...verdict }, this.deleted));
  }

  run(operation: string, ip: string): number | undefined {
    return this.end(this.begin(operation, ip));
  }
}

test.each([
  ["the old one is there", { old: 0, new: 7 }, 0, ["monitor old", "stop old"]],
  ["it was changed by hand", { old: 7, new: 0 }, 0, ["stop new"]],
  ["neither is there", { old: 7, new: 7 }, 7, ["monitor old", "stop new"]],
  ["the old one is invalid", { old: 6, new: 7 }, 7, ["monitor old", "stop new"]],
])("%s", (_, monitors, found, calls) => {
  const machine = new Machine();
  machine.monitors = monitors;
  machine.run("start", "old");
  machine.local.forget("s");
  expect(machine.run("monitor", "new")).toBe(found);
  machine.run("stop", "new");
  expect(machine.calls).toEqual(["start old", "monitor new", ...calls]);
});

test("a refresh during the start, and a stop that is on its way already", () => {
  const machine = new Machine();
  const start = machine.begin("start", "old");
  machine.local.forget("s");
  machine.end(start);
  machine.run("stop", "new");
  expect(machine.calls).toEqual(["start old", "stop old"]);
});

test("what was not changed is probed once", () => {
  const machine = new Machine();
  machine.run("start", "new");
  machine.local.forget("s");
  machine.run("monitor", "new");
  expect(machine.calls).toEqual(["start new", "monitor new"]);
});

test("the agent that started it demotes and stops it", () => {
  const machine = new Machine();
  machine.run("start", "old");
  machine.agent = "second";
  for (const action of ["demote", "stop", "start"]) machine.run(action, "new");
  expect(machine.agents).toEqual(["first", "first", "first", "second"]);
  expect(machine.calls).toEqual(["start old", "demote old", "stop old", "start new"]);
});

test("what the former agent finds after a refresh is recorded under its name", () => {
  const machine = new Machine();
  machine.run("start", "old");
  machine.agent = "second";
  machine.local.forget("s");
  machine.run("monitor", "new");
  expect(machine.agents).toEqual(["first", "second", "first"]);
  const [recorded] = machine.local.history().descendants("lrm_resource");
  expect(recorded?.get("type")).toBe("first");
});

test.each([
  ["start", 1],
  ["stop", 0],
])("deleted and refreshed during its %s, it has %d histories", (action, count) => {
  const machine = new Machine();
  const begun = machine.begin(action, "old");
  machine.local.forget("s");
  machine.deleted = true;
  machine.end(begun);
  expect(machine.local.history().descendants("lrm_resource")).toHaveLength(count);
});

test.each([
  [["first"], 0],
  [["first", "second"], 5],
])("without the agents %j, the new one is asked once to stop it", (uninstalled, rc) => {
  const machine = new Machine();
  machine.run("start", "old");
  Object.assign(machine, { agent: "second", uninstalled });
  expect(machine.run("stop", "new")).toBe(rc);
  expect(machine.agents).toEqual(["first", "first", "second"]);
});
