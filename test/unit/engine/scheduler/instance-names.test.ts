import { expect, test } from "bun:test";
import { readGraph } from "../../../../internal/engine/controller/mod.ts";
import { schedule } from "../../../../internal/engine/scheduler/mod.ts";
import { parseXml } from "../../../../internal/foundations/xml/mod.ts";

const AGENT = 'class="ocf" provider="pacemaker" type="Dummy"';

test.each(["c:0", "c:1"])("a unique member of an anonymous clone is stopped as %s", (name) => {
  const parsed = parseXml(`<cib have-quorum="1" validate-with="pacemaker-4.0"><configuration>
    <crm_config/><nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
    <resources><primitive id="fence" class="stonith" type="fence_x"/>
    <clone id="all"><primitive id="c" ${AGENT}><meta_attributes id="meta">
    <nvpair id="unique" name="globally-unique" value="true"/>
    <nvpair id="role" name="target-role" value="Stopped"/>
    </meta_attributes></primitive></clone></resources><constraints/></configuration><status>
    <node_state id="1" uname="node1" in_ccm="9" crmd="9" join="member" expected="member">
    <lrm id="1"><lrm_resources><lrm_resource id="${name}" ${AGENT}>
    <lrm_rsc_op id="${name}_last_0" operation="start" interval="0" call-id="3" op-status="0"
    rc-code="0" transition-key="1:1:0:x"/>
    </lrm_resource></lrm_resources></lrm></node_state></status></cib>`);
  if (!parsed.ok) throw new Error(parsed.error.message);
  const { actions } = readGraph(schedule(parsed.value, { nowMs: 10_000 }).graph);
  const stops = [...actions.values()].filter((a) => a.kind === "rsc_op" && a.operation === "stop");
  expect(stops.map(({ resource }) => resource?.id)).toEqual([name]);
});
