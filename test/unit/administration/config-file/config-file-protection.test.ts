/** An apply does not take the cluster's protection away unasked. */

import { expect, test } from "bun:test";
import { loadFile } from "../../../../internal/administration/config-file/format/load.ts";
import { fillExample } from "../../../../internal/administration/config-file/mod.ts";
import { MemoryCluster } from "../../../harness/config-file.ts";
import { paperCluster } from "../../../harness/paper-cluster.ts";

const PRUNE = { prune: true, force: true };
const WEB = "resources: {web: {agent: ocf:pacemaker:Dummy}}\n";
const device = (nodes: string, meta = "") =>
  `resources: {power: {agent: stonith:fence_sandbox, parameters: {pcmk_host_list: ${nodes}}, meta: {${meta}}}}\n`;
const POWER = device("node1 node2 node3");
const BASE = `${POWER}properties: {batch-limit: 4}
resource-defaults: {resource-stickiness: 100}
nodes: {node1: {attributes: {rack: 1}}}
tags: {devices: [power]}
constraints: {location: [{resource: devices, node: node1, score: 5}]}
fencing-levels: [{level: 1, node: node1, devices: [power]}]
alerts: {notify: {path: "muster:incidents"}}
acls: {roles: {reader: {permissions: [{kind: read, xpath: /cib}]}}}`;

async function clusterWith(text: string, properties = "") {
  const cib = paperCluster({ resources: "", properties });
  const cluster = new MemoryCluster(
    cib.set("admin_epoch", "0").set("epoch", "1").set("num_updates", "0"),
  );
  await cluster.apply(text, { force: true });
  return cluster;
}

test("an example prunes other services and nothing else, unless a file for the whole cluster is beside it", async () => {
  const cluster = await clusterWith(BASE);
  await cluster.apply(WEB);
  const before = (await cluster.export()).text;
  await cluster.apply(
    `${WEB.replace("web", "old")}constraints: {order: [{first: power, then: old}]}`,
  );
  const example = fillExample(WEB, { nodes: [], addresses: [], replacements: new Map() });
  const text = example.ok ? example.value : "";
  expect((await cluster.apply(text, PRUNE)).plan.kept).toEqual([]);
  expect((await cluster.export()).text).toBe(before);
  for (const files of [
    { text, POWER },
    { POWER, text },
  ])
    expect((await cluster.plan(files, PRUNE)).text).toContain("- alerts.notify");
});

test.each([
  ["the device is deleted", POWER, "", WEB, "node1, node2, node3"],
  [
    "the device is disabled",
    POWER,
    "",
    device("node1 node2 node3", "target-role: Stopped"),
    "node1, node2, node3",
  ],
  ["a node leaves its list", POWER, "", `scope: services\n${device("node1 node2")}`, "node3"],
  [
    "fencing is turned off",
    POWER,
    "",
    `${POWER}properties: {stonith-enabled: false}`,
    "node1, node2, node3",
  ],
  [
    "the watchdog's timeout is deleted",
    WEB,
    "have-watchdog=true stonith-watchdog-timeout=20",
    WEB,
    "node1, node2, node3",
  ],
])("it needs consent if %s", async (_, base, properties, text, nodes) => {
  const cluster = await clusterWith(base, properties);
  const before = cluster.xml;
  await expect(cluster.apply(text, PRUNE)).rejects.toThrow(`leave ${nodes} without fencing`);
  expect(cluster.xml).toBe(before);
  await cluster.apply(text, { ...PRUNE, dropFencing: true });
  expect(cluster.xml).not.toBe(before);
});

test("neither a new device in place of the old one, nor a cluster that had none, needs consent", async () => {
  for (const [base, text] of [
    [POWER, POWER.replace("power", "pdu")],
    [WEB, "properties: {stonith-enabled: false}"],
  ])
    expect((await (await clusterWith(base!)).apply(text!, PRUNE)).plan.unfenced).toEqual([]);
});

test("a scope without a value is refused, since --prune would take it for the whole cluster", () => {
  expect(loadFile("scope:\nresources: {}")).toMatchObject({
    ok: false,
    error: [{ key: "scope", message: "has no value; write cluster or services" }],
  });
});
