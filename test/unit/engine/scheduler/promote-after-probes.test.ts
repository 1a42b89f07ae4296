import { expect, test } from "bun:test";
import { readGraph } from "../../../../internal/engine/controller/mod.ts";
import { schedule } from "../../../../internal/engine/scheduler/mod.ts";
import { Element, parseXml } from "../../../../internal/foundations/xml/mod.ts";
import { cibOf } from "../../../simulator/tests/clusters.ts";
import { Site } from "../../../simulator/world/remote/site.ts";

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
  return awaitedOn("node1", parsed.value, 10_000);
}

/** All that the promotion on a node waits for. */
function awaitedOn(node: string, cib: Element, nowMs: number): string[] {
  const graph = readGraph(schedule(cib, { nowMs, rules: "muster" }).graph);
  const actions = [...graph.actions.values()];
  const promote = actions.find((a) => a.operation === "promote" && a.node === node);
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

test("a promotion in a bundle waits for the probes of its containers", () => {
  const resources = `<bundle id="box"><podman image="box" replicas="2" promoted-max="1"/>
    <network ip-range-start="10.0.0.1"/>${PRIMITIVE}</bundle>`;
  const constraints = '<rsc_location id="l" rsc="box" node="node3" score="-INFINITY"/>';
  const site = new Site(1, cibOf({ resources, constraints }));
  site.run(30_000);
  const host = site.machine(site.world.where("box-podman-0")[0]!);
  for (const name of ["maintenance", "standby", "shutdown"]) {
    const cib = host.node!.cib.clone();
    const id = String(host.nodeId);
    const mode = new Element("nvpair", { id: "n1", name, value: "1" });
    cib.byId(id, "node")!.append(new Element("instance_attributes", { id: "n" }, [mode]));
    // Nothing is known of the promoted replica, nor of its host.
    for (const node of [id, "box-0"]) cib.byId(node, "node_state")!.first("lrm")!.remove();
    expect(awaitedOn("box-1", cib, site.queue.nowMs)).toContain(`monitor ${host.name}`);
  }
});
