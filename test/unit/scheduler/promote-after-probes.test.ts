import { expect, test } from "bun:test";
import { readGraph } from "../../../internal/controller/mod.ts";
import { schedule } from "../../../internal/scheduler/mod.ts";
import { parseXml } from "../../../internal/xml/mod.ts";

const AGENT = 'id="db" class="ocf" provider="pacemaker" type="Stateful"';
const PRIMITIVE = `<primitive ${AGENT}/>`;
const UP = 'in_ccm="9" crmd="9" join="member" expected="member"';

/** All that node1's promotion waits for, while node2 has no history and may start nothing. */
function beforePromotion(mode: string, cloned: string): string[] {
  const parsed = parseXml(`<cib have-quorum="1" validate-with="pacemaker-4.0"><configuration>
    <crm_config/><nodes><node id="1" uname="node1"/><node id="2" uname="node2">
    <instance_attributes id="n"><nvpair id="n1" name="${mode}" value="1"/></instance_attributes>
    </node></nodes><resources><primitive id="fence" class="stonith" type="fence_x"/>
    <clone id="all"><meta_attributes id="m"><nvpair id="m1" name="promotable" value="true"/>
    </meta_attributes>${cloned}</clone></resources><constraints>
    <rsc_location id="l" rsc="all" role="Promoted" node="node1" score="50"/>
    </constraints></configuration><status><node_state id="2" uname="node2" ${UP}/>
    <node_state id="1" uname="node1" ${UP}><lrm id="1"><lrm_resources><lrm_resource ${AGENT}>
    <lrm_rsc_op id="db_last_0" operation="start" interval="0" call-id="3" op-status="0" rc-code="0"
    transition-key="1:1:0:x" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
    </lrm_resource></lrm_resources></lrm></node_state></status></cib>`);
  if (!parsed.ok) throw new Error(parsed.error.message);
  const graph = readGraph(schedule(parsed.value, { nowMs: 10_000, forController: true }).graph);
  const actions = [...graph.actions.values()];
  const promote = actions.find((a) => a.operation === "promote" && a.node === "node1");
  const awaited = new Set([promote!.id]);
  for (const id of awaited) {
    const synapse = graph.synapses.find((each) => each.actions.some((a) => a.id === id));
    for (const input of synapse!.inputs) awaited.add(input);
  }
  return actions.filter((a) => awaited.has(a.id)).map((a) => `${a.operation} ${a.node}`);
}

test.each(["maintenance", "standby", "shutdown"])(
  "a promotion waits for the probe of a node in %s",
  (mode) => {
    expect(beforePromotion(mode, PRIMITIVE)).toContain("monitor node2");
    expect(beforePromotion(mode, `<group id="g">${PRIMITIVE}</group>`)).toContain("monitor node2");
  },
);
