/** What a remote node's next driver takes out of its history must not change what the cluster concludes. */
import { expect, test } from "bun:test";
import { place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import {
  cibOf,
  connectionTo,
  crash,
  deeds,
  pairs,
  prefer,
  service,
  setProperty,
  settle,
} from "../clusters.ts";

const LIMIT_MS = 60_000;

/** node3 drives far1, which has Pacemaker's daemon and runs `app`. */
function site(): Site {
  const app = service("app", ['name="monitor" interval="5s"']);
  const resources = app + connectionTo("far1");
  const constraints = place("app", "far1") + place("far1", "node3");
  const device = { pcmk_host_list: "node1 node2 node3 far1" };
  const cluster = new Site(1, cibOf({ resources, constraints, device }));
  settle(cluster);
  expect(cluster.remotes[0]!.dialect).toBe("stock");
  return cluster;
}

function manage(cluster: Site, value: string): void {
  const input = `<primitive id="app">${pairs("meta_attributes", "m", { "is-managed": value })}</primitive>`;
  cluster.cib("node1", { operation: "modify", scope: "resources", input });
  settle(cluster);
}

/** As by hand: its monitor fails once and is well again. */
function restartUnmanaged(cluster: Site): void {
  manage(cluster, "false");
  cluster.world.script("*/app/monitor", { rc: 7 });
  cluster.run(6_000);
  cluster.world.clearScripts();
  cluster.run(6_000);
  manage(cluster, "true");
}

test(
  "a monitor's failure that has healed does not count again when the connection moves",
  () => {
    const cluster = site();
    const done = deeds(cluster);
    restartUnmanaged(cluster);
    for (const driver of ["node2", "node1"]) {
      prefer(cluster, "far1", driver);
      settle(cluster);
    }
    expect(done.filter((deed) => !deed.startsWith("monitor"))).toEqual([]);
  },
  LIMIT_MS,
);

test(
  "a monitor with a healed failure tells of the next one, although nobody listened",
  () => {
    const cluster = site();
    restartUnmanaged(cluster);
    crash(cluster, "node3", () => {
      cluster.world.kill("far1", "app");
      cluster.run(5_000);
    });
    expect([cluster.world.where("app"), cluster.world.violations]).toEqual([["far1"], []]);
  },
  LIMIT_MS,
);

test(
  "a start whose result is lost with the engine is looked for, also where probes are off",
  () => {
    const cluster = site();
    setProperty(cluster, "enable-startup-probes", "false");
    cluster.world.script("far1/app/start", { takesMs: 1_000 });
    prefer(cluster, "app", "node2");
    settle(cluster);
    prefer(cluster, "app", "far1");
    cluster.run(500);
    prefer(cluster, "app", "node2");
    cluster.run(100);
    cluster.machine("node1").schedulerLagMs = 200;
    crash(cluster, "node3");
    expect([cluster.world.where("app"), cluster.world.violations]).toEqual([["node2"], []]);
  },
  LIMIT_MS,
);
