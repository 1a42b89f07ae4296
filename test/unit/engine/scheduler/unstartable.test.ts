import { expect, test } from "bun:test";
import { readGraph } from "../../../../internal/engine/controller/mod.ts";
import { schedule } from "../../../../internal/engine/scheduler/mod.ts";
import { parseXml } from "../../../../internal/foundations/xml/mod.ts";

const AGENT = 'id="big" class="ocf" provider="pacemaker" type="Dummy"';
const TOO_LONG = 'op-status="4" rc-code="1" errno="E2BIG"';
const NO_RIGHT = 'op-status="4" rc-code="4" errno="EACCES"';

/** What is done, probes and the fence device apart, after this result on node1. */
function after(task: string, result: string, resource = `<primitive ${AGENT}/>`): string[] {
  const up = 'in_ccm="9" crmd="9" join="member" expected="member"';
  const parsed = parseXml(`<cib have-quorum="1" validate-with="pacemaker-4.0"><configuration>
    <crm_config/><nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
    <resources><primitive id="fence" class="stonith" type="fence_x"/>${resource}</resources>
    <constraints/></configuration><status><node_state id="2" uname="node2" ${up}/>
    <node_state id="1" uname="node1" ${up}><lrm id="1"><lrm_resources><lrm_resource ${AGENT}>
    <lrm_rsc_op id="big_last_0" operation="${task}" interval="0" call-id="3" ${result}
    transition-key="1:1:${task === "monitor" ? 7 : 0}:x"/>
    </lrm_resource></lrm_resources></lrm></node_state></status></cib>`);
  if (!parsed.ok) throw new Error(parsed.error.message);
  return [
    ...readGraph(schedule(parsed.value, { nowMs: 10_000, rules: "muster" }).graph).actions.values(),
  ]
    .filter(
      (a) => a.kind !== "pseudo_event" && a.operation !== "monitor" && a.resource?.id !== "fence",
    )
    .map(({ operation, node }) => `${operation} ${node}`);
}

test.each(["monitor", "start", "stop"])("a %s that could not be started blocks", (task) => {
  expect(after(task, TOO_LONG)).toEqual([]);
  const ofClone = after(task, TOO_LONG, `<clone id="all"><primitive ${AGENT}/></clone>`);
  expect(ofClone.filter((deed) => deed.endsWith("node1"))).toEqual([]);
});

test("an agent that may not be executed is tried for a stop, and that blocks", () => {
  expect(after("monitor", NO_RIGHT)).toContain("stop node1");
  expect(after("monitor", NO_RIGHT)).not.toContain("stonith node1");
  expect(after("stop", NO_RIGHT)).toEqual([]);
});

test("a stop whose agent's file stays open for writing blocks", () => {
  expect(after("stop", 'op-status="4" rc-code="1" errno="ETXTBSY"')).toEqual([]);
});

test("a stop that ran and failed is fenced, whatever it says", () => {
  expect(after("stop", TOO_LONG.replace('op-status="4"', 'op-status="0"'))).toContain(
    "stonith node1",
  );
});
