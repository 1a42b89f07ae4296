import { expect, test } from "bun:test";
import type { DcEvent } from "../../../../internal/engine/controller/mod.ts";
import { Element } from "../../../../internal/foundations/xml/mod.ts";
import { controllerOf, running } from "../clusters.ts";

test("a scheduler that failed is asked again, ever more rarely", () => {
  const members = [{ nodeId: 1, uuid: "1", name: "node1" }];
  const dc = controllerOf(members);
  const { cib } = running({ nodes: 1, resources: "" }).machine("node1").node!;
  const step = (event: DcEvent) => dc.step(event, { cib, nowMs: 0 });
  step({ type: "elected", joining: false, members, ring: [1], fresh: false, uptimeMs: 0 });
  let run = 0;
  const pauseS = (graph: Element | null): number => {
    const told = step({ type: "scheduled", run: ++run, graph, error: null });
    step({ type: "timer", id: "recheck" });
    return told.find((effect) => effect.type === "set-timer")!.delayMs / 1000;
  };
  const pauses = Array.from({ length: 8 }, () => pauseS(null));
  expect(pauses).toEqual([2, 4, 8, 16, 32, 64, 900, 900]);
  expect([pauseS(new Element("transition_graph")), pauseS(null)]).toEqual([900, 2]);
});
