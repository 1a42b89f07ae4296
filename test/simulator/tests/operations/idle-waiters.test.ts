import { expect, test } from "bun:test";
import type { DcEvent } from "../../../../internal/engine/controller/mod.ts";
import { Limits } from "../../../../internal/foundations/base/mod.ts";
import { Element } from "../../../../internal/foundations/xml/mod.ts";
import { controllerOf, running } from "../clusters.ts";

test.each([1, 4])("a busy DC that is asked %d times idleWaiters", (times) => {
  const members = [{ nodeId: 1, uuid: "1", name: "node1" }];
  const dc = controllerOf(members);
  const { cib } = running({ nodes: 1, resources: "" }).machine("node1").node!;
  const step = (event: DcEvent) => dc.step(event, { cib, nowMs: 0 });
  step({ type: "elected", joining: false, members, ring: [1], fresh: false, uptimeMs: 0 });
  for (let i = 0; i < Limits.idleWaiters * times; i++) step({ type: "wait-idle", token: `${i}` });
  const graph = new Element("transition_graph");
  const told = step({ type: "scheduled", run: 1, graph, error: null });
  expect(told.find((effect) => effect.type === "idle")?.tokens.length).toBe(Limits.idleWaiters);
});
