/** A promoted instance restarts with its container, under a service that needs it promoted. */
import { expect, test } from "bun:test";
import { place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import { cibOf, expectUnharmed, service, settle, standby } from "../clusters.ts";

const LIMIT_MS = 60_000;
const DB = service("db", [
  'name="monitor" interval="7s" role="Promoted"',
  'name="monitor" interval="11s" role="Unpromoted"',
]);
const BUNDLE = {
  resources: `<bundle id="box"><podman image="old" replicas="1" promoted-max="1"/>
    <network ip-range-start="10.0.0.1"/>${DB}</bundle>${service("app")}`,
  constraints: `${place("box", "node2")}
    <rsc_order id="o" first="box" first-action="promote" then="app" then-action="start"/>
    <rsc_colocation id="c" rsc="app" with-rsc="box" with-rsc-role="Promoted" score="INFINITY"/>`,
};

function changeImage(cluster: Site): void {
  const input = '<bundle id="box"><podman image="new"/></bundle>';
  cluster.cib("node1", { operation: "modify", scope: "resources", input });
}

test.each([
  ["its container moves", (cluster: Site) => standby(cluster, 2)],
  ["its image changes", changeImage],
])(
  "the service stops first and starts last when %s",
  (_, change) => {
    const cluster = new Site(1, cibOf(BUNDLE));
    cluster.world.script("*/app/stop", { takesMs: 2_000 });
    settle(cluster);
    const done: string[] = [];
    cluster.world.listeners.push(({ resource, action, rc }) => {
      if (rc !== null && /^(app|db)$/.test(resource) && !/^(monitor|meta-data)$/.test(action))
        done.push(`${action} ${resource}`);
    });
    change(cluster);
    settle(cluster);
    expect(done).toEqual([
      "stop app",
      "demote db",
      "stop db",
      "start db",
      "promote db",
      "start app",
    ]);
    expectUnharmed(cluster);
  },
  LIMIT_MS,
);
