import { expect, test } from "bun:test";
import { clusterProperty } from "../../../../internal/engine/controller/mod.ts";
import {
  actionTimeoutMs,
  agentInput,
  delays,
  hostCheck,
} from "../../../../internal/engine/fencer/device-parameters.ts";
import { readConfiguration } from "../../../../internal/engine/fencer/mod.ts";
import { readAlerts } from "../../../../internal/engine/node/alerts/config.ts";
import { configuredParameters } from "../../../../internal/engine/node/remote/takeover.ts";
import { unpackConstraints, unpackStatus } from "../../../../internal/engine/scheduler/mod.ts";
import { fromEpoch } from "../../../../internal/foundations/cib/mod.ts";
import { type Element, parseXml } from "../../../../internal/foundations/xml/mod.ts";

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
  expect(configuredParameters(cib, "r", { now: fromEpoch(0) })).toEqual({
    server: "own",
    port: "4000",
  });
});

function options(values: Record<string, string>): string {
  const pairs = Object.entries(values).map(
    ([name, value]) => `<nvpair id="${name}" name="${name}" value="${value}"/>`,
  );
  return `<crm_config><cluster_property_set id="o">${pairs.join("")}</cluster_property_set></crm_config>`;
}

test("the words of cluster options count in any case", () => {
  const written = options({
    "stonith-action": "OFF",
    "placement-strategy": "Balanced",
    "node-health-strategy": "Migrate-On-Red",
  });
  expect(unpackStatus(cibOf(written), { nowMs: 0 }).config).toMatchObject({
    fencingAction: "off",
    placementStrategy: "balanced",
    healthStrategy: "migrate-on-red",
  });
});

test.each(["Mandatory", "Serialize"])("kind=%s of a set goes before its constraint's", (kind) => {
  const orderings = (outer: string, inner: string) => {
    const cib = cibOf(`<crm_config/><nodes/><resources>
      <primitive id="a" class="systemd" type="a"/><primitive id="b" class="systemd" type="b"/></resources>
      <constraints><rsc_order id="c" kind="${outer}"><resource_set id="s" ${inner}>
        <resource_ref id="a"/><resource_ref id="b"/></resource_set></rsc_order></constraints>`);
    const ws = unpackStatus(cib, { nowMs: 0 });
    unpackConstraints(ws);
    return ws.orderings.map(({ flags }) => flags);
  };
  expect(orderings("Optional", `kind="${kind}"`)).toEqual(orderings(kind, ""));
});

const WATCHDOG = { watchdogTimeoutMs: 5000 };

test.each(["120seconds", "2mins", "2 minutes", "120.0"])("%s is a time everywhere", (time) => {
  const parameters = { pcmk_off_timeout: time, pcmk_delay_base: time };
  const device = { id: "f", agent: "fence_x", parameters, source: "cib" } as const;
  const cib = cibOf(`${options({ "stonith-watchdog-timeout": time })}
    <alerts><alert id="a" path="/a"><meta_attributes id="m">
      <nvpair id="t" name="timeout" value="${time}"/></meta_attributes></alert></alerts>`);
  expect([
    actionTimeoutMs(device, "off", 0),
    delays(device, "n1").baseMs,
    readConfiguration(cib, "n1", fromEpoch(0), WATCHDOG).watchdog?.waitMs,
    readAlerts(cib, fromEpoch(0))[0]?.timeoutMs,
  ]).toEqual(Array(4).fill(120_000));
});

test("a device's words count in any case", () => {
  const parameters = { pcmk_host_check: "Status", pcmk_host_argument: "None" };
  const device = { id: "f", agent: "fence_x", parameters, source: "cib" } as const;
  expect(hostCheck(device, null)).toBe("status");
  expect(agentInput(device, "off", "n1", null)).toBe("action=off\nnodename=n1\n");
});

test("a template can say which nodes fence themselves", () => {
  const cib = cibOf(`${options({ "stonith-watchdog-timeout": "10" })}<resources>
    <template id="t" class="stonith" type="fence_watchdog"><instance_attributes id="i">
      <nvpair id="l" name="pcmk_host_list" value="n1"/></instance_attributes></template>
    <primitive id="watchdog" template="t"/></resources>`);
  expect(readConfiguration(cib, "n1", fromEpoch(0), WATCHDOG).watchdog?.targets).toEqual(["n1"]);
});
