/** Transitions that are aborted while a guest or a connection is on its way. */
import { expect, test } from "bun:test";
import { place } from "../../../internal/simulator/remote/configuration.ts";
import { Site } from "../../../internal/simulator/remote/site.ts";
import { cibOf, expectUnharmed, pairs, prefer, service, settle } from "./stage.ts";

const LIMIT_MS = 120_000;
const DEVICE = { pcmk_host_list: "node1 node2 node3 far1" };

function site(meta: Record<string, string>): Site {
  const vm = service("vm", [], pairs("meta_attributes", "m", { "remote-node": "guest", ...meta }));
  const far = service("far1", [], pairs("instance_attributes", "p", { port: "3121" }));
  const resources = vm + far.replace("Dummy", "remote") + service("inner") + service("app");
  const constraints =
    place("vm", "node3") + place("far1", "node3") + place("inner", "guest") + place("app", "far1");
  const cluster = new Site(1, cibOf({ resources, constraints, device: DEVICE }));
  settle(cluster);
  return cluster;
}

function modify(cluster: Site, input: string): void {
  cluster.cib("node1", { operation: "modify", scope: "resources", input });
}

/** What is stopped, the source of a migration aside. */
function stops(cluster: Site): string[] {
  const deeds = cluster.world.trace.filter(({ action }) => action === "stop");
  const names = deeds.map(({ resource, node }) => `${resource} ${node}`);
  return names.filter((name) => name !== "vm node3");
}

const STEPS = ["vm_migrate_to", "vm_migrate_from", "guest_migrate_to", "guest_migrate_from"];

test.each([...STEPS, ""])(
  "a guest outlives its live migration, with aborts at '%s' and each stop",
  (step) => {
    const cluster = site({ "allow-migrate": "true" });
    cluster.interrupts = (key) => key.startsWith(step) || key.includes("_stop_");
    prefer(cluster, "vm", "node2");
    settle(cluster);
    expect([cluster.world.where("vm"), stops(cluster)]).toEqual([["node2"], []]);
    expect(cluster.log.join()).toContain("guest_migrate_from_0");
    expectUnharmed(cluster);
  },
  LIMIT_MS,
);

test.each([
  ["guest", pairs("meta_attributes", "m", { "remote-port": "3122" })],
  ["far1", pairs("instance_attributes", "p", { port: "3122" })],
])(
  "services outlive a restart of the connection to %s that is aborted",
  (name, change) => {
    const cluster = site({});
    cluster.interrupts = () => true;
    modify(cluster, change);
    settle(cluster);
    expect(cluster.log.join()).toContain(`${name}_stop_0`);
    expect(cluster.world.trace.filter(({ action }) => action === "stop")).toEqual([]);
    expectUnharmed(cluster);
  },
  LIMIT_MS,
);
