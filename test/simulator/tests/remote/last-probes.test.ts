/** A guest or replica is to go down just after a refresh, when its services are not probed yet. */
import { describe, expect, test } from "bun:test";
import { place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import { cibOf, expectUnharmed, pairs, service, settle, standby } from "../clusters.ts";

const LIMIT_MS = 60_000;
const MONITORS = ['name="monitor" interval="7s" role="Promoted"', 'name="monitor" interval="11s"'];
const DB = service("db", MONITORS).replace("Dummy", "Stateful");
const GUEST = {
  resources: `${service("vm", [], pairs("meta_attributes", "m", { "remote-node": "guest" }))}
    <clone id="box">${pairs("meta_attributes", "c", { promotable: "true", "clone-max": "1" })}${DB}</clone>`,
  constraints: place("vm", "node2") + place("box", "guest"),
};
const REPLICA = {
  resources: `<bundle id="box"><podman image="old" replicas="1" promoted-max="1"/>
    <network ip-range-start="10.0.0.1"/>${DB}</bundle>`,
  constraints: place("box", "node2"),
};
const STOPPED = pairs("meta_attributes", "set", { "target-role": "Stopped" });

function modify(cluster: Site, input: string): void {
  cluster.cib("node1", { operation: "modify", scope: "resources", input, allowCreate: true });
}

describe.each([
  [
    "a guest",
    GUEST,
    `<primitive id="vm">${STOPPED}</primitive>`,
    `<primitive id="vm">${pairs("instance_attributes", "set", { state: "new" })}</primitive>`,
  ],
  [
    "a replica",
    REPLICA,
    `<bundle id="box">${STOPPED}</bundle>`,
    '<bundle id="box"><podman image="new"/></bundle>',
  ],
])("%s", (_, { resources, constraints }, disabled, changed) => {
  const ways: Record<string, (cluster: Site) => void> = {
    "its host goes into standby": (cluster) => standby(cluster, 2),
    "its host shuts down": (cluster) => cluster.machine("node2").shutDown(),
    "it is disabled": (cluster) => modify(cluster, disabled),
  };

  function refreshed(): [Site, string[]] {
    const order = '<rsc_order id="o" first="base" then="box"/>';
    const cib = cibOf({
      resources: resources + service("base"),
      constraints: constraints + place("base", "node2") + order,
    });
    const cluster = new Site(1, cib);
    settle(cluster);
    const done: string[] = [];
    cluster.world.listeners.push(({ resource, action, rc }) => {
      const name = resource.replace(/^(vm|box-podman-0)$/, "machine");
      if (rc !== null && /^(base|db|machine)$/.test(name) && /^(demote|stop)$/.test(action))
        done.push(`${action} ${name}`);
    });
    cluster.world.script("*/db/monitor", { takesMs: 2_000 });
    cluster.machine("node1").request("reprobe", {}, () => {});
    return [cluster, done];
  }

  test.each(Object.keys(ways).flatMap((way) => [0, 5, 20, 50].map((ms) => [way, ms] as const)))(
    "its service is demoted and stopped first when %s after %i ms",
    (way, ms) => {
      const [cluster, done] = refreshed();
      cluster.run(ms);
      ways[way]!(cluster);
      cluster.run(60_000);
      expect(done.slice(0, 2)).toEqual(["demote db", "stop db"]);
      expect(done).toContain("stop machine");
      expectUnharmed(cluster);
    },
    LIMIT_MS,
  );

  test("so it is when the machine restarts for a change that comes before the service's probe", () => {
    const [cluster, done] = refreshed();
    const since = cluster.log.length;
    const found = /(vm|box-podman-0)_monitor_0 on node2.*ended/;
    cluster.machine("node1").schedulerLagMs = 200;
    cluster.runUntil(() => cluster.log.slice(since).some((line) => found.test(line)), 9_000, 1);
    modify(cluster, changed);
    cluster.run(60_000);
    expect(done).toEqual(["demote db", "stop db", "stop machine"]);
    expectUnharmed(cluster);
  });
});
