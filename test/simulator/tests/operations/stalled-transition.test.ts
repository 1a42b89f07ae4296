/** Actions that wait for each other never run, and nothing fails. */
import { expect, test } from "bun:test";
import type { DcEvent } from "../../../../internal/engine/controller/mod.ts";
import { parseXml } from "../../../../internal/foundations/xml/mod.ts";
import { controllerOf, machines, running, service } from "../clusters.ts";

const resources = service("a") + service("b");
const order = (first: string, then: string) =>
  `<rsc_order id="${first}-${then}" first="${first}" then="${then}"/>`;
const warned = ({ log }: { log: string[] }) => log.some((line) => line.includes("never ran"));

test("the DC warns of a transition that cannot go on", () => {
  const cluster = machines({ resources, constraints: order("a", "b") + order("b", "a") });
  cluster.powerOn();
  cluster.run(40_000);
  expect([cluster.world.where("a"), warned(cluster)]).toEqual([[], true]);
});

test("and not of one that ends", () => {
  expect(warned(running({ resources, constraints: order("a", "b") }))).toBe(false);
});

test("a transition that stalls after some work is followed by another, three times at most", () => {
  const members = [{ nodeId: 1, uuid: "1", name: "node1" }];
  const dc = controllerOf(members);
  const { cib } = running({ nodes: 1, resources: "" }).machine("node1").node!;
  const step = (event: DcEvent) => dc.step(event, { cib, nowMs: 0 });
  const action = (id: number) =>
    `<rsc_op id="${id}" operation="notify" on_node="node1"><attributes CRM_meta_op_no_wait="true"/></rsc_op>`;
  const synapse = (id: number, inputs: string) =>
    `<synapse id="${id}"><action_set>${action(id)}</action_set><inputs>${inputs}</inputs></synapse>`;
  const loop = synapse(1, "") + synapse(2, `<trigger>${action(2)}</trigger>`);
  const parsed = parseXml(`<transition_graph>${loop}</transition_graph>`);
  const graph = parsed.ok ? parsed.value : null;
  let effects = step({
    type: "elected",
    joining: false,
    members,
    ring: [1],
    fresh: false,
    uptimeMs: 0,
  });
  let run = 0;
  while (run < 10 && effects.some(({ type }) => type === "schedule"))
    effects = step({ type: "scheduled", run: ++run, graph, error: null });
  expect(run).toBe(4);
});
