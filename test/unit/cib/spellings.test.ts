import { expect, test } from "bun:test";
import { clusterProperty } from "../../../internal/controller/mod.ts";
import { configuredParameters } from "../../../internal/node/remote/takeover.ts";
import { unpackConstraints, unpackStatus } from "../../../internal/scheduler/mod.ts";
import { type Element, parseXml } from "../../../internal/xml/mod.ts";

function cibOf(configuration: string): Element {
  const parsed = parseXml(`<cib><configuration>${configuration}</configuration><status/></cib>`);
  if (!parsed.ok) throw new Error(parsed.error.message);
  return parsed.value;
}

test.each([
  ["true", 1],
  ["1", 1],
  ["false", 0],
  ["0", 0],
])("a set with sequential=%s", (text, count) => {
  const cib = cibOf(`<crm_config/><nodes/><resources>
    <primitive id="a" class="systemd" type="a"/><primitive id="b" class="systemd" type="b"/></resources>
    <constraints><rsc_colocation id="c" score="INFINITY"><resource_set id="s" sequential="${text}">
      <resource_ref id="a"/><resource_ref id="b"/></resource_set></rsc_colocation></constraints>`);
  const ws = unpackStatus(cib, { nowMs: 0 });
  unpackConstraints(ws);
  expect(ws.colocations).toHaveLength(count);
});

test("the controller takes an option from the set that outranks the others", () => {
  const set = (id: string, score: number) => `<cluster_property_set id="${id}" score="${score}">
    <nvpair id="${id}-t" name="stonith-timeout" value="${score}"/></cluster_property_set>`;
  const read = (sets: string) =>
    clusterProperty(cibOf(`<crm_config>${sets}</crm_config>`), "stonith-timeout");
  expect(read(set("low", 10) + set("high", 20))).toBe("20");
  expect(read(set("high", 20) + set("cib-bootstrap-options", 10))).toBe("10");
});

test("a connection that is taken over has the address of all its sets and its template", () => {
  const cib = cibOf(`<resources><template id="t"><instance_attributes id="ti">
      <nvpair id="tp" name="port" value="4000"/><nvpair id="ts" name="server" value="any"/>
    </instance_attributes></template>
    <primitive id="r" template="t"><instance_attributes id="empty"/><instance_attributes id="ri">
      <nvpair id="rs" name="server" value="own"/></instance_attributes></primitive></resources>`);
  expect(configuredParameters(cib, "r")).toEqual({ server: "own", port: "4000" });
});
