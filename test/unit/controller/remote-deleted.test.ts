/** A service on Pacemaker's daemon is deleted, and its driver is not the one that started it. */
import { describe, expect, test } from "bun:test";
import { place } from "../../../internal/simulator/remote/configuration.ts";
import { Site } from "../../../internal/simulator/remote/site.ts";
import { cibOf, crash, fenced, pairs, prefer, service, setProperty, settle } from "./stage.ts";

const LIMIT_MS = 60_000;
const IP = pairs("instance_attributes", "address", { ip: "192.0.2.1" });

function site(resources = service("app", [], IP)): Site {
  const cluster = new Site(
    1,
    cibOf({
      resources: resources + service("far1").replace("Dummy", "remote"),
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
function stops(cluster: Site): (string | undefined)[] {
  const given: (string | undefined)[] = [];
  cluster.world.listeners.push(({ resource, action, rc, parameter }) => {
    if (resource === "app" && action === "stop" && rc !== null) given.push(parameter("ip"));
  });
  return given;
}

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
    expect(fenced(cluster)).not.toContain("far1");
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
  test(
    "it runs on under the next",
    () => {
      const cluster = site();
      before(cluster);
      setProperty(cluster, "maintenance-mode", "true");
      remove(cluster);
      cluster.run(5_000);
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
