import { expect, test } from "bun:test";
import { ActionRunner } from "../../../../internal/engine/controller/dc-actions.ts";
import type { DcEffect, DcOptions } from "../../../../internal/engine/controller/dc-types.ts";
import { readGraph, Transition } from "../../../../internal/engine/controller/mod.ts";
import { Slots } from "../../../../internal/engine/controller/slots.ts";
import { Transitions } from "../../../../internal/engine/controller/transitions.ts";
import { Executor } from "../../../../internal/engine/executor/mod.ts";
import { type Element, parseXml, printXml } from "../../../../internal/foundations/xml/mod.ts";
import { running, service, settle, status } from "../clusters.ts";

const UUID = "00000000-0000-0000-0000-000000000001";
const STATE = '<node_state id="r1" uname="r1" remote_node="true" in_ccm="true" node_fenced="0"/>';

function xml(text: string): Element {
  const parsed = parseXml(text);
  if (!parsed.ok) throw new Error(parsed.error.message);
  return parsed.value;
}

function started(action: string) {
  const effects: DcEffect[] = [];
  const runner = new ActionRunner(
    { uuid: UUID, configured: [] as DcOptions["configured"] } as DcOptions,
    () => true,
    (effect) => effects.push(effect),
  );
  const view = { cib: xml(`<cib><status>${STATE}</status></cib>`), nowMs: 0 };
  const graph = `<transition_graph><synapse id="0"><action_set>${action}</action_set></synapse></transition_graph>`;
  const transition = new Transition(1, readGraph(xml(graph)));
  runner.start(transition.next()[0]!, transition, view);
  return { effects, runner, view, transition };
}

test("the maintenance of a remote node is recorded", () => {
  const { effects } = started(`<pseudo_event id="1" operation="maintenance_nodes">
    <maintenance><node id="r1" node_in_maintenance="1"/></maintenance></pseudo_event>`);
  const { changes } = effects.find((effect) => effect.type === "change")!;
  expect(printXml(changes[0]!.input!)).toContain('node_in_maintenance="1"');
});

test("its unfencing is recorded as that of a remote node: no other would be written", () => {
  const { effects, runner, view } = started(`<crm_event id="1" operation="stonith" on_node="r1">
    <attributes CRM_meta_stonith_action="on" CRM_meta_digests_all="x"/></crm_event>`);
  runner.onFenced("r1", "on", [], view);
  runner.onFenceReply(
    { requestId: "controller:1:1", ok: true, reason: "" },
    new Transitions({} as DcOptions, () => {}),
    view,
  );
  expect(effects.filter(({ type }) => type === "set-attribute")).toMatchObject([
    { name: "#node-unfenced", remote: true },
    { name: "#digests-all", remote: true },
  ]);
});

test("the next DC does not record the old fencing of one that has come back", () => {
  const cluster = running({ resources: service("s") });
  const up = () =>
    cluster.cib("node1", {
      operation: "modify",
      scope: "status",
      input: `<status>${STATE}</status>`,
      allowCreate: true,
    });
  up();
  cluster.call("node1", "fenceConfirm", { node: "r1" });
  settle(cluster);
  expect(status(cluster)).toContain('node_fenced="1"');
  up();
  const dc = `node${cluster.machine("node1").node!.cib.get("dc-uuid")}`;
  cluster.machine(dc).shutDown();
  cluster.run(10_000);
  const { cib } = cluster.machines.find(({ name }) => name !== dc)!.node!;
  expect(cib.first("status")!.child("node_state", "r1")!.get("node_fenced")).toBe("0");
});

test("what a fence agent has noted in private outlasts the fencing", () => {
  const cluster = running({ resources: service("s") });
  const input = `<status>${STATE}</status>`;
  cluster.cib("node1", { operation: "modify", scope: "status", input, allowCreate: true });
  const note = { node: "r1", value: "yes" };
  cluster.call("node1", "attributeUpdate", { ...note, name: "ready" });
  cluster.call("node1", "attributeUpdate", { ...note, name: "evacuate", private: true });
  cluster.call("node1", "fenceConfirm", { node: "r1" });
  settle(cluster);
  const values = (name: string) =>
    cluster.call("node2", "attributeQuery", { name, allNodes: true }).values;
  expect(values("evacuate")).toEqual([note]);
  expect(values("ready").filter(({ value }) => value !== null)).toEqual([]);
});

test("waiting for one that is off keeps no service from starting", () => {
  const synapses = ["remote", "Dummy"].map(
    (type, id) => `<synapse id="${id}"><action_set><rsc_op id="${id}" operation="start" on_node="n">
    <primitive id="${type}" class="ocf" provider="pacemaker" type="${type}"/></rsc_op></action_set></synapse>`,
  );
  const graph = readGraph(xml(`<transition_graph>${synapses.join("")}</transition_graph>`));
  const executor = new Executor({
    nodeName: "n",
    ocfRoot: "/",
    runFolder: "/",
    operationLimit: 1,
    env: {},
  });
  const effects = new Transition(1, graph, new Slots(() => 1)).next().flatMap((action) => {
    const agent = action.resource!;
    const request = {
      ...action,
      callId: action.id,
      resource: agent.id,
      agent,
      action: "start",
      startDelayMs: 0,
      userData: "",
    };
    return executor.step({ type: "execute", request }, { monotonicMs: 0, wallMs: 0 });
  });
  expect(effects.at(-1)).toMatchObject({ type: "run", action: "start", agent: { type: "Dummy" } });
});

test("only the result of its own node ends an action", () => {
  const { runner, view, transition } = started(`<rsc_op id="1" operation="stop" on_node="node2">
    <primitive id="db" class="lsb" type="db"/><attributes/></rsc_op>`);
  const stop = { resource: "db", task: "stop", intervalMs: 0, callId: 1, status: 0, rc: 0 };
  const from = (node: string) =>
    runner.onResult({ ...stop, node, transitionKey: `1:1:0:${UUID}` }, transition, view);
  expect([from("r1"), from("node2")]).toEqual(["unexpected", "matched"]);
});
