/** What each cluster option changes in one decision. */
import { expect, test } from "bun:test";
import { parametersDigest } from "../../../../internal/engine/controller/digest.ts";
import { readGraph } from "../../../../internal/engine/controller/mod.ts";
import { schedule } from "../../../../internal/engine/scheduler/mod.ts";
import { parseXml } from "../../../../internal/foundations/xml/mod.ts";
import { pairs } from "../../../simulator/tests/clusters.ts";

const AGENT = 'class="ocf" provider="pacemaker" type="Dummy"';
const HEALTHY = { "node-health-strategy": "progressive", "node-health-red": "0" };

function history(id: string): string {
  const entry = (task: string, interval: number): string =>
    `<lrm_rsc_op id="${id}_${task}_${interval}" operation="${task}" interval="${interval}"
      call-id="${interval + 1}" op-status="0" rc-code="0" transition-key="1:1:0:x"
      op-digest="${parametersDigest({}, 0)}"/>`;
  return `<lrm_resource id="${id}" ${AGENT}>${entry("start", 0)}${entry("monitor", 5000)}</lrm_resource>`;
}

/** n1 runs `web` with a monitor that was deleted, and `gone`, which was deleted. n2 and n3 are unseen. */
function decide(properties: Record<string, string>) {
  const health = { "#health-a": "green", "#health-b": "yellow", "#health-c": "red" };
  const parsed = parseXml(`<cib have-quorum="1" dc-uuid="1"><configuration>
    <crm_config>${pairs("cluster_property_set", "o", { ...HEALTHY, ...properties })}</crm_config>
    <nodes><node id="1" uname="n1">${pairs("instance_attributes", "h", health)}</node>
    <node id="2" uname="n2"/><node id="3" uname="n3"/></nodes>
    <resources><primitive id="fence" class="stonith" type="fence_x"/><primitive id="web" ${AGENT}/>
    </resources><constraints/></configuration><status>
    <node_state id="1" uname="n1" in_ccm="9" crmd="9" join="member" expected="member">
    <lrm id="1"><lrm_resources>${history("web")}${history("gone")}</lrm_resources></lrm>
    </node_state></status></cib>`);
  if (!parsed.ok) throw new Error(parsed.error.message);
  return readGraph(schedule(parsed.value, { nowMs: 10_000 }).graph);
}

function actions(properties: Record<string, string>): string[] {
  return [...decide(properties).actions.values()].map(
    ({ operation, resource, parameters }) =>
      `${operation} ${resource?.id ?? parameters["CRM_meta_stonith_action"]}`,
  );
}

test.each([
  ["symmetric-cluster", "no", "stop web"],
  ["stop-all-resources", "on", "stop web"],
  ["stonith-action", "off", "stonith off"],
  ["fencing-action", "off", "stonith off"],
  ["node-health-strategy", "only-green", "stop web"],
  ["node-health-base", "-5", "stop web"],
  ["node-health-green", "-5", "stop web"],
  ["node-health-yellow", "-5", "stop web"],
  ["node-health-red", "-5", "stop web"],
])("%s=%s brings about: %s", (name, value, action) => {
  expect(actions({})).not.toContain(action);
  expect(actions({ [name]: value })).toContain(action);
});

test.each([
  ["maintenance-mode", "1", "start fence"],
  ["enable-startup-probes", "off", "monitor fence"],
  ["stonith-enabled", "0", "stonith reboot"],
  ["stop-orphan-resources", "no", "stop gone"],
  ["stop-orphan-actions", "n", "cancel web"],
  ["fencing-enabled", "0", "stonith reboot"],
  ["stop-removed-resources", "no", "stop gone"],
  ["cancel-removed-actions", "n", "cancel web"],
])("%s=%s prevents: %s", (name, value, action) => {
  expect(actions({})).toContain(action);
  expect(actions({ [name]: value })).not.toContain(action);
});

test.each([
  ["start-failure-is-fatal", "no", { failedStartOffset: "1" }],
  ["stonith-timeout", "PT2M", { stonithTimeoutMs: 120_000 }],
  ["fencing-timeout", "90s", { stonithTimeoutMs: 90_000 }],
  ["cluster-delay", "5min", { clusterDelayMs: 300_000 }],
  ["batch-limit", "3", { batchLimit: 3 }],
  ["migration-limit", "2", { migrationLimit: 2 }],
])("%s=%s reaches the controller", (name, value, told) => {
  expect(decide({ [name]: value })).toMatchObject(told);
});

test.each([
  ["true", 2],
  ["false", 1],
])("concurrent-fencing=%s fences %d at once", (value, count) => {
  const ready = decide({ "concurrent-fencing": value }).synapses.filter(
    ({ inputs }) => inputs.length === 0,
  );
  expect(ready.filter((synapse) => synapse.actions[0]?.operation === "stonith")).toHaveLength(
    count,
  );
});
