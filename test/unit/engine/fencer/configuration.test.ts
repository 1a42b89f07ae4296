import { expect, test } from "bun:test";
import { type FenceDevice, readConfiguration } from "../../../../internal/engine/fencer/mod.ts";
import { fromEpoch } from "../../../../internal/foundations/cib/mod.ts";
import { parseXml } from "../../../../internal/foundations/xml/mod.ts";

function pairs(id: string, values: Record<string, string>, set = "instance_attributes"): string {
  const inside = Object.entries(values).map(
    ([name, value]) => `<nvpair id="${id}-${name}" name="${name}" value="${value}"/>`,
  );
  return `<${set} id="${id}">${inside.join("")}</${set}>`;
}

function devicesOf(resources: string, constraints = "", symmetric = true): FenceDevice[] {
  const options = { "symmetric-cluster": String(symmetric), "cluster-name": "web" };
  const cib = parseXml(`<cib><configuration>
    <crm_config>${pairs("o", options, "cluster_property_set")}</crm_config>
    <nodes><node id="1" uname="n1">${pairs("n", { reach: "-INFINITY" })}</node></nodes>
    <resources>${resources}</resources><constraints>${constraints}</constraints>
    <tags><tag id="tag"><obj_ref id="f"/></tag></tags></configuration></cib>`);
  if (!cib.ok) throw new Error(cib.error.message);
  return readConfiguration(cib.value, "n1", fromEpoch(0), { watchdogTimeoutMs: null }).devices;
}

const PLAIN = '<primitive id="f" class="stonith" type="fence_x"/>';
const TEMPLATE = `<template id="t" class="stonith" type="fence_x">${pairs("tp", { ip: "any", user: "u" })}</template>`;

test("a device made from a template is known, with its own values first", () => {
  const other = `<primitive id="other" class="lsb" type="x">${pairs("login", { password: "p" })}</primitive>`;
  const own = `${pairs("fp", { ip: "own" })}<instance_attributes id-ref="login"/>`;
  expect(devicesOf(`${TEMPLATE}${other}<primitive id="f" template="t">${own}</primitive>`)).toEqual(
    [
      {
        id: "f",
        agent: "fence_x",
        source: "cib",
        parameters: { ip: "own", user: "u", password: "p" },
      },
    ],
  );
});

test("a device has the parameters of its group", () => {
  const [device] = devicesOf(`<group id="g">${pairs("gp", { password: "p" })}${PLAIN}</group>`);
  expect(device?.parameters).toEqual({ password: "p" });
});

test.each(["tag", "t"])("a constraint reaches a device through '%s'", (name) => {
  const resources = `${TEMPLATE}<primitive id="f" template="t"/>`;
  const place = (score: string) =>
    `<rsc_location id="l" rsc="${name}" node="n1" score="${score}"/>`;
  expect(devicesOf(resources, place("-INFINITY"))).toHaveLength(0);
  expect(devicesOf(resources, place("0"), false)).toHaveLength(1);
});

test.each([
  ["#kind", "cluster"],
  ["#id", "1"],
  ["#cluster-name", "web"],
  ["#site-name", "web"],
])("a ban from where %s is not %s spares this node", (name, value) => {
  const ban = `<rsc_location id="l" rsc="f"><rule id="r" score="-INFINITY">
    <expression id="e" attribute="${name}" operation="ne" value="${value}"/></rule></rsc_location>`;
  expect(devicesOf(PLAIN, ban)).toHaveLength(1);
});

test.each(['score="-INFINITY"', 'score-attribute="reach"'])("a shared rule bans by %s", (score) => {
  const bans = `<rsc_location id="k" rsc="other"><rule id="r" ${score}/></rsc_location>
    <rsc_location id="l" rsc="f"><rule id-ref="r"/></rsc_location>`;
  expect(devicesOf(PLAIN, bans)).toHaveLength(0);
});

test.each([
  [{ pcmk_reboot_cmd: "off" }, { pcmk_reboot_action: "off" }],
  [{ pcmk_arg_map: "port:domain" }, { pcmk_host_argument: "domain" }],
])("an old schema's %j means what an upgrade makes of it", (written, meant) => {
  const cib = parseXml(`<cib validate-with="pacemaker-2.10"><configuration><resources>
    <primitive id="f" class="stonith" type="fence_x">${pairs("p", written)}</primitive>
    </resources></configuration></cib>`);
  if (!cib.ok) throw new Error(cib.error.message);
  const { devices } = readConfiguration(cib.value, "n1", fromEpoch(0), { watchdogTimeoutMs: null });
  expect(devices[0]?.parameters).toEqual(meant);
});
