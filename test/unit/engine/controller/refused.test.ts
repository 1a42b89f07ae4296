import { expect, test } from "bun:test";
import {
  type DcEffect,
  type DcEvent,
  DesignatedController,
} from "../../../../internal/engine/controller/mod.ts";
import { type Element, parseXml } from "../../../../internal/foundations/xml/mod.ts";

function xml(text: string): Element {
  const parsed = parseXml(text);
  if (!parsed.ok) throw new Error(parsed.error.message);
  return parsed.value;
}

test.each([
  [true, 900_000],
  [false, 2_000],
])("an action acknowledged with ok=%p: the next decision is in %d ms", (ok, delayMs) => {
  const members = [{ nodeId: 1, uuid: "1", name: "node1" }];
  const dc = new DesignatedController({
    nodeName: "node1",
    uuid: "00000000-0000-0000-0000-000000000001",
    clusterName: "c",
    configured: members,
    dcVersion: "3.0.0",
    haveWatchdog: false,
    lastEngineLeftServices: false,
    jobLimit: () => 4,
  });
  const cib = xml(`<cib><configuration><crm_config/><nodes/></configuration>
    <status><node_state id="1" uname="node1" join="member"/></status></cib>`);
  const step = (event: DcEvent): DcEffect[] => dc.step(event, { cib, nowMs: 1_000_000 });
  step({ type: "elected", joining: false, members, ring: [1], fresh: false, uptimeMs: 0 });
  const graph = xml(`<transition_graph><synapse id="0"><action_set>
    <rsc_op id="1" operation="start" operation_key="s_start_0" on_node="r1" router_node="node1">
    <primitive id="s" class="lsb" type="s"/><attributes/></rsc_op>
    </action_set><inputs/></synapse></transition_graph>`);
  const sent = step({ type: "scheduled", run: 1, graph, error: null });
  const { transitionKey } = sent.find((effect) => effect.type === "execute")!;
  const after = step({ type: "acknowledged", node: "node1", transitionKey, ok });
  expect(after.at(-1)).toEqual({ type: "set-timer", id: "recheck", delayMs });
});
