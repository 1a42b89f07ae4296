/** A service on Pacemaker's daemon is deleted, and its driver is not the one that started it. */
import { describe, expect, test } from "bun:test";
import { place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import {
  cibOf,
  connectionTo,
  crash,
  pairs,
  prefer,
  service,
  setProperty,
  settle,
} from "../clusters.ts";

const LIMIT_MS = 60_000;
const IP = pairs("instance_attributes", "address", { ip: "192.0.2.1" });

function site(resources = service("app", [], IP)): Site {
  const cluster = new Site(
    1,
    cibOf({
      resources: resources + connectionTo("far1"),
      constraints: `${place("far1", "node2")}<rsc_location id="there" rsc-pattern="app" node="far1" score="100"/>`,
      properties: { "transition-delay": "2s" },
      device: { pcmk_host_list: "node1 node2 node3 far1" },
    }),
  );
  Object.assign(cluster.remotes[0]!, { dialect: "stock" });
  settle(cluster);
  expect(cluster.world.where("app")).toEqual(["far1"]);
  return cluster;
}

/** The addresses that the service's stops were given. */
function stops(cluster: Site, id = "app"): (string | undefined)[] {
  const given: (string | undefined)[] = [];
  cluster.world.listeners.push(({ resource, action, rc, parameter }) => {
    if (resource === id && action === "stop" && rc !== null) given.push(parameter("ip"));
  });
  return given;
}

const isFenced = (cluster: Site) => cluster.log.join().includes("fencing (reboot) of node far1");
const remove = (cluster: Site, id = "app") =>
  cluster.cib("node3", { operation: "delete", xpath: `//resources/*[@id="${id}"]` });
const refresh = (cluster: Site) =>
  cluster.call("node3", "historyDelete", { resource: "app", node: "far1" });
const powerOff = (cluster: Site, name = "node2") => cluster.machine(name).powerOff();

function move(cluster: Site): void {
  prefer(cluster, "far1", "node1");
  cluster.run(10_000);
  expect(cluster.log.join()).toContain("far1_migrate_from_0");
}

test.each<[string, ((cluster: Site) => void)[]]>([
  ["its driver is dead", [powerOff, remove]],
  ["its driver dies before the stop", [remove, powerOff]],
  ["its driver's engine is down", [(cluster) => crash(cluster, "node2", () => remove(cluster))]],
  ["its connection has moved", [move, remove]],
  ["and refreshed after a move", [move, remove, refresh]],
  ["just after a refresh that followed a move", [move, refresh, remove]],
])(
  "deleted when %s: it is stopped with its parameters",
  (_, steps) => {
    const cluster = site();
    const given = stops(cluster);
    for (const step of steps) step(cluster);
    cluster.run(60_000);
    expect([cluster.world.where("app"), given]).toEqual([[], ["192.0.2.1"]]);
    expect(isFenced(cluster)).toBe(false);
  },
  LIMIT_MS,
);

test(
  "the parameters of its group count too",
  () => {
    const cluster = site(`<group id="app-group">${IP}${service("app")}</group>`);
    const given = stops(cluster);
    powerOff(cluster);
    remove(cluster, "app-group");
    cluster.run(60_000);
    expect(given).toEqual(["192.0.2.1"]);
  },
  LIMIT_MS,
);

describe.each<[string, (cluster: Site) => void, string]>([
  ["its first driver", () => {}, "node2"],
  ["a later one", move, "node1"],
])("let go in maintenance by %s", (_, before, driver) => {
  test.each([1_000, 5_000])(
    "%d ms after its deletion: it runs on under the next",
    (pauseMs) => {
      const cluster = site();
      before(cluster);
      setProperty(cluster, "maintenance-mode", "true");
      cluster.world.script("far1/app/monitor", { takesMs: 3_000 });
      remove(cluster);
      cluster.run(pauseMs);
      refresh(cluster);
      setProperty(cluster, "maintenance-mode", "false");
      cluster.run(5_000);
      powerOff(cluster, driver);
      cluster.run(60_000);
      expect(cluster.world.where("app")).toEqual(["far1"]);
    },
    LIMIT_MS,
  );
});

test.each([
  [6, false],
  [1, true],
])(
  "a stop whose parameters nobody knows ends with %d, and the service is put back; the node is fenced: %j",
  (rc, expected) => {
    const cluster = site();
    setProperty(cluster, "maintenance-mode", "true");
    remove(cluster);
    cluster.run(5_000);
    crash(cluster, "node2");
    cluster.world.script("far1/app/stop", { rc });
    setProperty(cluster, "maintenance-mode", "false");
    cluster.run(20_000);
    expect(isFenced(cluster)).toBe(expected);
    const input = service("app", [], IP);
    cluster.cib("node3", { operation: "create", scope: "resources", input });
    cluster.run(20_000);
    expect(isFenced(cluster)).toBe(expected);
  },
  LIMIT_MS,
);

test.each(["", IP])(
  "a configured service that refuses its stop gets the node fenced: %s",
  (parameters) => {
    const cluster = site(service("app", [], parameters));
    cluster.world.script("far1/app/stop", { rc: 6 });
    setProperty(cluster, "stop-all-resources", "true");
    cluster.run(20_000);
    expect(isFenced(cluster)).toBe(true);
  },
  LIMIT_MS,
);

test(
  "the container and the address of a bundle that is deleted without a driver are stopped",
  () => {
    const bundle = `<bundle id="app-box"><podman image="box"/><network ip-range-start="192.0.2.9"/></bundle>`;
    const cluster = site(service("app") + bundle);
    const parts = () => cluster.world.activeOn("far1").filter((id) => id.startsWith("app-box"));
    expect(parts()).toHaveLength(2);
    const given = stops(cluster, "app-box-ip-192.0.2.9");
    powerOff(cluster);
    remove(cluster, "app-box");
    cluster.run(60_000);
    expect([parts(), given]).toEqual([[], ["192.0.2.9"]]);
  },
  LIMIT_MS,
);

const maintenance = (value: string) => pairs("instance_attributes", "mm", { maintenance: value });

test.each<[string, string, (value: string) => string]>([
  ["its driver", "nodes", (value) => `<node id="2">${maintenance(value)}</node>`],
  [
    "its connection",
    "resources",
    (value) =>
      `<primitive id="far1">${pairs("meta_attributes", "mm", { maintenance: value })}</primitive>`,
  ],
  [
    "its node, until a reboot",
    "status",
    (value) =>
      `<node_state id="far1"><transient_attributes id="far1">${maintenance(value)}</transient_attributes></node_state>`,
  ],
])(
  "let go in the maintenance of %s, it runs on",
  (_, scope, change) => {
    const cluster = site();
    const set = (value: string): void => {
      cluster.cib("node1", { operation: "modify", scope, input: change(value), allowCreate: true });
      cluster.run(10_000);
    };
    set("true");
    remove(cluster);
    refresh(cluster);
    cluster.run(10_000);
    set("false");
    expect(cluster.world.where("app")).toEqual(["far1"]);
  },
  LIMIT_MS,
);
