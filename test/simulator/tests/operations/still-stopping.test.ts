/** The cluster decides anew while a service is still stopping for a restart. */
import { expect, test } from "bun:test";
import { place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import { cibOf, connectionTo, crash, deeds, pairs, service } from "../clusters.ts";

const RESTART = {
  operation: "modify",
  scope: "resources",
  input: `<primitive id="app">${pairs("instance_attributes", "i", { x: "1" })}</primitive>`,
  allowCreate: true,
} as const;

test.each([
  ["node3", "own", "node1"],
  ["far1", "own", "node1"],
  ["far1", "own", "node2"],
  ["far1", "stock", "node1"],
  ["far1", "stock", "node2"],
])(
  "its monitor does not begin behind that stop (on %s, %s daemon, the engine of %s dies)",
  (node, dialect, victim) => {
    const resources =
      service("app", ['name="monitor" interval="5s" on-fail="fence"']) + connectionTo("far1");
    const constraints = place("app", node) + place("far1", "node2");
    const device = { pcmk_host_list: "node1 node2 node3 far1" };
    const cluster = new Site(1, cibOf({ resources, constraints, device }));
    Object.assign(cluster.remotes[0]!, { dialect });
    cluster.run(10_000);
    cluster.world.script(`${node}/app/stop`, { takesMs: 15_000 });
    cluster.cib("node3", RESTART);
    cluster.run(1_000);
    crash(cluster, victim);
    expect(cluster.log.filter((line) => /failcount|will be fenced/.test(line))).toEqual([]);
    const done = deeds(cluster);
    cluster.run(6_000);
    expect(done).toContain(`monitor ${node}`);
    expect([cluster.world.where("app"), cluster.world.violations]).toEqual([[node], []]);
  },
  600_000,
);

test("a remote node that is lost during that stop is fenced, although its connection has no monitor", () => {
  const resources = service("app", ['name="monitor" interval="5s"']) + connectionTo("far1");
  const constraints = place("app", "far1") + place("far1", "node2");
  const device = { pcmk_host_list: "node1 node2 node3 far1" };
  const cluster = new Site(1, cibOf({ resources, constraints, device }));
  cluster.run(10_000);
  cluster.world.script("far1/app/stop", { takesMs: 15_000 });
  cluster.cib("node3", RESTART);
  cluster.run(1_000);
  cluster.remotes[0]!.killDaemon();
  cluster.run(120_000);
  expect(cluster.log.join()).toContain("far1 will be fenced");
  expect(cluster.world.where("app").length).toBe(1);
}, 600_000);
