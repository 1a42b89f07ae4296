/** A member is stopped while a machine migrates to it. Its own history does not tell of that machine yet. */
import { expect, test } from "bun:test";
import { place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import { cibOf, fenced, pairs, prefer, service, settle } from "../clusters.ts";

const MAINTENANCE: Record<string, (on: string) => { scope: string; input: string }> = {
  cluster: (on) => ({
    scope: "crm_config",
    input: pairs("cluster_property_set", "m", { "maintenance-mode": on }),
  }),
  source: (on) => ({
    scope: "nodes",
    input: `<node id="3">${pairs("instance_attributes", "m", { maintenance: on })}</node>`,
  }),
  target: (on) => ({
    scope: "nodes",
    input: `<node id="2">${pairs("instance_attributes", "m", { maintenance: on })}</node>`,
  }),
};

test.each([
  ["cluster", ["node2"]],
  ["source", ["node2"]],
  ["target", ["node2"]],
  ["nothing", []],
])(
  "with %s in maintenance, %j is fenced before the machine starts elsewhere",
  (what, victims) => {
    const resources = service(
      "kvm",
      [],
      pairs("meta_attributes", "k", { "allow-migrate": "true" }),
    );
    const cluster = new Site(1, cibOf({ resources, constraints: place("kvm", "node3") }));
    settle(cluster);
    const maintain = (on: string): void => {
      const change = MAINTENANCE[what]?.(on);
      if (change) cluster.cib("node1", { operation: "modify", allowCreate: true, ...change });
    };
    cluster.world.script("*/kvm/migrate_to", { takesMs: 5_000 });
    prefer(cluster, "kvm", "node2");
    cluster.run(1_000);
    cluster.machine("node2").shutDown();
    maintain("true");
    cluster.run(30_000);
    expect([cluster.machine("node2").engine, fenced(cluster)]).toEqual([null, []]);
    maintain("false");
    cluster.run(60_000);
    const twice = cluster.world.violations.filter((each) => each.includes("is active on"));
    expect([fenced(cluster), twice, cluster.world.where("kvm").length]).toEqual([victims, [], 1]);
  },
  600_000,
);
