/** Nobody makes a failed connection anew while it is unmanaged, so nothing may wait for its node. */
import { expect, test } from "bun:test";
import { place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import { cibOf, connectionTo, pairs, service, settle } from "../clusters.ts";

const MONITOR = ['name="monitor" interval="10s"'];
const UNMANAGED = pairs("meta_attributes", "m", { "is-managed": "false" });
const MAINTENANCE = pairs("instance_attributes", "m", { maintenance: "true" });

test.each([
  ["resources", `<primitive id="far1">${UNMANAGED}</primitive>`],
  ["nodes", `<node id="1" uname="node1">${MAINTENANCE}</node>`],
])(
  "its services are recovered although %s change during its fencing",
  (scope, input) => {
    const resources = service("app", MONITOR) + connectionTo("far1", MONITOR);
    const constraints = place("app", "far1") + place("far1", "node1");
    const cluster = new Site(
      1,
      cibOf({ resources, constraints, device: { pcmk_host_list: "far1" } }),
    );
    settle(cluster);
    cluster.fencingMs = 4_000;
    const far = cluster.remotes[0]!;
    far.hurt = true;
    far.killDaemon();
    cluster.run(1_000);
    cluster.cib("node2", { operation: "modify", scope, input, allowCreate: true });
    cluster.run(60_000);
    expect(cluster.world.where("app")).toEqual([expect.stringMatching(/^node/)]);
    expect([cluster.settled(), cluster.world.violations]).toEqual([true, []]);

    cluster.cib("node2", { operation: "delete", xpath: '//*[@id="m"]' });
    cluster.run(60_000);
    expect([cluster.world.where("app"), cluster.world.violations]).toEqual([["far1"], []]);
  },
  600_000,
);
