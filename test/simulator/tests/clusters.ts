/** Small simulated clusters for the controller's tests. */

import { expect } from "bun:test";
import { type ClusterNode, DesignatedController } from "../../../internal/engine/controller/mod.ts";
import { type ClusterOptions, SimulatedCluster } from "../world/mod.ts";
import { place } from "../world/remote/configuration.ts";

type Values = Record<string, string>;

export function pairs(kind: string, id: string, values: Values): string {
  const list = Object.entries(values).map(
    ([name, value]) => `<nvpair id="${id}-${name}" name="${name}" value="${value}"/>`,
  );
  return `<${kind} id="${id}">${list.join("")}</${kind}>`;
}

/** `operations`: the attributes of each `<op>`. */
export function service(id: string, operations: string[] = [], inside = ""): string {
  const list = operations.map((text, at) => `<op id="${id}-op${at}" ${text}/>`).join("");
  const agent = 'class="ocf" provider="pacemaker" type="Dummy"';
  return `<primitive id="${id}" ${agent}>${inside}<operations>${list}</operations></primitive>`;
}

/** A systemd unit that is named as its resource. */
export function unit(id: string, operations: string[] = [], inside = ""): string {
  return service(id, operations, inside).replace(
    /class=.*?"Dummy"/,
    `class="systemd" type="${id}"`,
  );
}

export function connectionTo(node: string, operations: string[] = [], inside = ""): string {
  return service(node, operations, inside).replace("Dummy", "remote");
}

/** Lets a resource of an opt-in cluster run on the three members. */
export function onMembers(id: string): string {
  return [1, 2, 3]
    .map((n) => `<rsc_location id="${id}-node${n}" rsc="${id}" node="node${n}" score="0"/>`)
    .join("");
}

/** Has a resource run, and be probed, on this node alone. */
export function only(id: string, node: string): string {
  return `<rsc_location id="only-${id}" rsc="${id}" node="${node}" score="100" resource-discovery="exclusive"/>`;
}

export interface Setting extends Partial<ClusterOptions> {
  /** Those whose names begin with `s` prefer node2. */
  resources: string;
  constraints?: string;
  properties?: Values;
  device?: Values;
}

export function cibOf(setting: Setting): string {
  const { resources, constraints = "", properties = {}, device = {}, nodes = 3 } = setting;
  const names = Array.from({ length: nodes }, (_, at) => `node${at + 1}`);
  const parameters = { pcmk_host_list: names.join(" "), ...device };
  return `<cib crm_feature_set="3.20.0" validate-with="pacemaker-4.0" epoch="1" num_updates="0"
    admin_epoch="0"><configuration>
    <crm_config>${pairs("cluster_property_set", "options", properties)}</crm_config>
    <nodes>${names.map((name, at) => `<node id="${at + 1}" uname="${name}"/>`).join("")}</nodes>
    <resources><primitive id="fence" class="stonith" type="fence_sim">
    ${pairs("instance_attributes", "device", parameters)}</primitive>${resources}</resources>
    <constraints><rsc_location id="home" rsc-pattern="^s" node="node2" score="100"/>
    ${constraints}</constraints></configuration><status/></cib>`;
}

/** Three machines unless it says otherwise, with a fence device, not powered yet. */
export function machines(setting: Setting): SimulatedCluster {
  return new SimulatedCluster({
    nodes: 3,
    seed: 1,
    rebootMs: null,
    cib: cibOf(setting),
    ...setting,
  });
}

export function running(setting: Setting): SimulatedCluster {
  const cluster = machines(setting);
  cluster.powerOn();
  settle(cluster);
  return cluster;
}

export function settle(cluster: SimulatedCluster, limitMs = 30_000): void {
  cluster.run(1_000);
  expect(cluster.runUntil(() => cluster.settled(), limitMs)).toBe(true);
}

export function prefer(cluster: SimulatedCluster, resource: string, node: string): void {
  const input = place(resource, node);
  cluster.cib("node1", { operation: "modify", scope: "constraints", input });
}

export function standby(cluster: SimulatedCluster, nodeId: number): void {
  const set = pairs("instance_attributes", `nodes-${nodeId}`, { standby: "on" });
  const input = `<node id="${nodeId}">${set}</node>`;
  cluster.cib("node1", { operation: "modify", scope: "nodes", input });
}

/** Fills with `ACTION NODE` for each operation that ends from now on. */
export function deeds(cluster: SimulatedCluster): string[] {
  const list: string[] = [];
  cluster.world.listeners.push(({ action, node, rc }) => {
    if (rc !== null && action !== "meta-data") list.push(`${action} ${node}`);
  });
  return list;
}

export function status(cluster: SimulatedCluster): string {
  return cluster.cib("node1", { operation: "query", scope: "status" }).output ?? "";
}

export function fenced(cluster: SimulatedCluster): string[] {
  return cluster.fenced.filter(({ action }) => action !== "on").map(({ target }) => target);
}

/** Nobody was fenced, nothing ran twice, and no failure was counted. */
export function expectUnharmed(cluster: SimulatedCluster): void {
  expect(fenced(cluster)).toEqual([]);
  expect(cluster.world.violations).toEqual([]);
  expect(status(cluster).match(/name="fail-count[^"]*"/g)).toBeNull();
}

/** The controller of node1 by itself. */
export function controllerOf(members: ClusterNode[]): DesignatedController {
  return new DesignatedController({
    nodeName: "node1",
    uuid: "u",
    clusterName: "c",
    configured: members,
    dcVersion: "3.0.0",
    haveWatchdog: false,
    lastEngineLeftServices: false,
    jobLimit: () => 4,
  });
}

/** Kills an engine and starts the next, which then has time for all that it may decide. */
export function crash(cluster: SimulatedCluster, node: string, meanwhile = (): void => {}): void {
  cluster.machine(node).killEngine();
  cluster.run(200);
  meanwhile();
  cluster.machine(node).startEngine();
  cluster.run(60_000);
}

export function setProperty(cluster: SimulatedCluster, name: string, value: string): void {
  const input = pairs("cluster_property_set", "options", { [name]: value });
  cluster.cib("node1", { operation: "modify", scope: "crm_config", input });
  settle(cluster);
}

export function setMeta(
  cluster: SimulatedCluster,
  id: string,
  values: Values,
  runMs = 3_000,
): void {
  const input = `<primitive id="${id}">${pairs("meta_attributes", `${id}-set`, values)}</primitive>`;
  cluster.cib("node1", { operation: "modify", scope: "resources", input, allowCreate: true });
  cluster.run(runMs);
}
