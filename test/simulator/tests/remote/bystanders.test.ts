/** The move of a connection to Pacemaker's daemon leaves the rest of its transition alone. */
import { expect, test } from "bun:test";
import { place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import {
  cibOf,
  connectionTo,
  deeds,
  pairs,
  service,
  setProperty,
  settle,
  standby,
  status,
} from "../clusters.ts";

const LIMIT_MS = 60_000;

/** node3 drives far1 and has gone into standby: its guest migrates for ten seconds. */
function draining(): Site {
  const meta = pairs("meta_attributes", "m", {
    "remote-node": "guest",
    "allow-migrate": "true",
    "remote-allow-migrate": "false",
  });
  const app = service("app", ['name="monitor" interval="2s"']);
  const resources = connectionTo("far1") + app + service("vm", [], meta) + service("inner");
  const constraints =
    place("far1", "node3") + place("vm", "node3") + place("inner", "guest") + place("app", "far1");
  const cluster = new Site(1, cibOf({ resources, constraints }));
  settle(cluster);
  expect(cluster.remotes[0]!.dialect).toBe("stock");
  cluster.world.script("*/vm/migrate_to", { takesMs: 10_000 });
  standby(cluster, 3);
  cluster.run(1_000);
  return cluster;
}

test(
  "a guest migrates live while monitors on a remote node are due for renewal",
  () => {
    const cluster = draining();
    const done = deeds(cluster);
    settle(cluster);
    expect(done.filter((deed) => /^(start|migrate_from) /.test(deed))).toEqual([
      "migrate_from node2",
    ]);
    expect(status(cluster)).toContain('id="app_monitor_2000"');
  },
  LIMIT_MS,
);

test(
  "a failure is heard before its monitor is renewed",
  () => {
    const cluster = draining();
    cluster.world.kill("far1", "app");
    cluster.run(3_000);
    expect(status(cluster)).toContain("fail-count-app");
  },
  LIMIT_MS,
);

test(
  "monitors are renewed although nothing else calls for a decision",
  () => {
    const cluster = draining();
    settle(cluster);
    const input = place("far1", "node2");
    cluster.cib("node1", { operation: "modify", scope: "constraints", input });
    settle(cluster);
    expect(cluster.log.join()).toContain("app_monitor_2000 on node2");
  },
  LIMIT_MS,
);

test.each([
  ["maintenance", (cluster: Site) => setProperty(cluster, "maintenance-mode", "true")],
  ["being disabled", (cluster: Site) => disableMonitor(cluster)],
])(
  "a monitor that is due for renewal does not outlive %s",
  (_, change) => {
    const cluster = draining();
    change(cluster);
    settle(cluster);
    cluster.run(3_000);
    const done = deeds(cluster);
    cluster.run(10_000);
    expect(done).not.toContain("monitor far1");
  },
  LIMIT_MS,
);

function disableMonitor(cluster: Site): void {
  const input = '<op id="app-op0" enabled="false"/>';
  cluster.cib("node1", { operation: "modify", scope: "resources", input });
}
