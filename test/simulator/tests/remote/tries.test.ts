/** The cluster tries to reach a node that is down. Services elsewhere must not feel it. */
import { describe, expect, test } from "bun:test";
import { place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import { cibOf, connectionTo, pairs, service, setProperty, settle } from "../clusters.ts";

const LIMIT_MS = 60_000;
const MONITOR = ['name="monitor" interval="10s"'];
const DB = service("db").replace("Dummy", "Stateful");
const clone = (meta: Record<string, string>) =>
  `<clone id="box">${pairs("meta_attributes", "c", { promotable: "true", ...meta })}${DB}</clone>`;

function site(resources: string, constraints: string, properties = {}): Site {
  const device = { pcmk_host_list: "node1 node2 node3 far1" };
  const cluster = new Site(1, cibOf({ resources, constraints, properties, device }));
  settle(cluster);
  return cluster;
}

/** What is started, stopped, promoted or demoted in that time. */
function changesWithin(cluster: Site, ms: number): string[] {
  const before = cluster.world.trace.length;
  cluster.run(ms);
  return cluster.world.trace
    .slice(before)
    .filter(({ action }) => /^(start|stop|promote|demote)$/.test(action))
    .map(({ action, resource }) => `${action} ${resource}`);
}

function resume(cluster: Site): void {
  const input = pairs("cluster_property_set", "options", { "stop-all-resources": "false" });
  cluster.cib("node1", { operation: "modify", scope: "crm_config", input });
}

function switchOff({ remotes }: Site): void {
  Object.assign(remotes[0]!, { hurt: true, cut: true }).powerOff();
}

describe.each([
  ["shut down", ({ remotes }: Site) => remotes[0]!.step({ type: "stop" })],
  ["fenced", switchOff],
  [
    "let go and switched off",
    (cluster: Site) => {
      setProperty(cluster, "stop-all-resources", "true");
      switchOff(cluster);
      resume(cluster);
    },
  ],
])("a node was %s", (_, lose) => {
  test.each([
    ["a clone of one instance", clone({ "clone-max": "1" })],
    ["a clone with notifications", clone({ notify: "true" })],
    [
      "a bundle",
      `<bundle id="box"><podman image="box" replicas="2" promoted-max="1"/><network ip-range-start="10.0.0.1"/>${DB}</bundle>`,
    ],
  ])(
    "%s that prefers it, and what is ordered after that, rest until it is back",
    (_, xml) => {
      const interval = pairs("instance_attributes", "i", { reconnect_interval: "240s" });
      const resources = connectionTo("far1", MONITOR, interval) + xml + service("app");
      const constraints = `${place("box", "far1")}<rsc_order id="o" first="box" then="app"/>
        <rsc_location id="few" rsc="box" node="node1" score="-INFINITY"/>
        <rsc_location id="fewer" rsc="box" node="node2" score="-INFINITY"/>`;
      const cluster = site(resources, constraints);
      const runsThere = () =>
        ["db", "box-podman-0", "box-podman-1"].some((id) =>
          cluster.world.where(id).includes("far1"),
        );
      lose(cluster);
      cluster.run(150_000);
      expect(changesWithin(cluster, 700_000)).toEqual([]);
      expect([cluster.world.where("app").length, runsThere()]).toEqual([1, false]);
      Object.assign(cluster.remotes[0]!, { cut: false }).powerOn();
      cluster.run(400_000);
      expect([runsThere(), cluster.world.violations]).toEqual([true, []]);
    },
    LIMIT_MS,
  );

  test(
    "a service is recovered while the tries never end",
    () => {
      const resources = connectionTo("far1", MONITOR) + service("app", MONITOR);
      const cluster = site(resources, place("app", "node1"), { "start-failure-is-fatal": "false" });
      lose(cluster);
      cluster.run(100_000);
      cluster.world.kill("node1", "app");
      expect(changesWithin(cluster, 30_000)).toEqual(["stop app", "start app"]);
    },
    LIMIT_MS,
  );
});

test(
  "a service waits for a node that was only let go",
  () => {
    const cluster = site(connectionTo("far1", MONITOR) + service("app"), place("app", "far1"));
    setProperty(cluster, "stop-all-resources", "true");
    resume(cluster);
    expect(changesWithin(cluster, 30_000)).toEqual(["start app"]);
    expect(cluster.world.where("app")).toEqual(["far1"]);
  },
  LIMIT_MS,
);

test(
  "the services of a guest that stays silent wait for one restart only",
  () => {
    const vm = service("vm", [], pairs("meta_attributes", "m", { "remote-node": "guest" }));
    const cluster = site(vm + service("app"), place("app", "guest") + place("vm", "node2"));
    Object.assign(cluster.outposts.find(({ name }) => name === "guest")!, {
      hurt: true,
      cut: true,
    });
    const starts = changesWithin(cluster, 400_000).filter((each) => each.startsWith("start"));
    expect(starts.indexOf("start app")).toBeWithin(1, 3);
    expect(starts.lastIndexOf("start app")).toBe(starts.indexOf("start app"));
    expect(cluster.world.violations).toEqual([]);
  },
  LIMIT_MS,
);

test(
  "nor does a later start wait for that guest, once its failed connection is stopped",
  () => {
    const vm = service("vm", [], pairs("meta_attributes", "m", { "remote-node": "guest" }));
    const cluster = site(vm + service("app"), place("app", "guest"));
    Object.assign(cluster.outposts.find(({ name }) => name === "guest")!, {
      hurt: true,
      cut: true,
    });
    cluster.run(400_000);
    setProperty(cluster, "stop-all-resources", "true");
    cluster.call("node1", "attributeClearFailures", {});
    resume(cluster);
    expect(changesWithin(cluster, 5_000)).toContainValues(["start vm", "start app"]);
  },
  LIMIT_MS,
);
