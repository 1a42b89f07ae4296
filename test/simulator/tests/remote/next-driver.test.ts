/** What a remote node's next driver must know of the time before it. */
import { expect, test } from "bun:test";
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
  status,
} from "../clusters.ts";

const LIMIT_MS = 60_000;

/** node3 drives far1, where `app` runs. */
function site(app: string, seed = 1): Site {
  const resources = app + connectionTo("far1");
  const constraints = place("app", "far1") + place("far1", "node3");
  const cluster = new Site(seed, cibOf({ resources, constraints }));
  settle(cluster);
  return cluster;
}

test(
  "a start whose result is lost with the engine is looked for, also with record-pending=false",
  () => {
    const cluster = site(service("app", ['name="start" interval="0" record-pending="false"']));
    cluster.world.script("far1/app/start", { takesMs: 1_000 });
    prefer(cluster, "app", "node2");
    settle(cluster);
    prefer(cluster, "app", "far1");
    cluster.run(500);
    prefer(cluster, "app", "node2");
    cluster.run(100);
    crash(cluster, "node3");
    expect([cluster.world.where("app"), cluster.world.violations]).toEqual([["node2"], []]);
  },
  LIMIT_MS,
);

test(
  "a monitor that once was degraded is started again after maintenance",
  () => {
    const cluster = site(service("app", ['name="monitor" interval="5s"']));
    cluster.world.script("*/app/monitor", { rc: 190 });
    cluster.run(6_000);
    cluster.world.clearScripts();
    cluster.run(6_000);
    prefer(cluster, "far1", "node2");
    settle(cluster);
    for (const value of ["true", "false"]) setProperty(cluster, "maintenance-mode", value);
    cluster.world.kill("far1", "app");
    cluster.run(8_000);
    expect(cluster.world.where("app")).toEqual(["far1"]);
  },
  LIMIT_MS,
);

test(
  "what runs there is probed after the driver's death, also where probes are off",
  () => {
    const sticky = pairs("meta_attributes", "m", { "resource-stickiness": "1000" });
    const cluster = site(service("app", [], sticky));
    setProperty(cluster, "enable-startup-probes", "false");
    prefer(cluster, "app", "node2");
    settle(cluster);
    cluster.machine("node3").powerOff();
    cluster.run(15_000);
    expect([cluster.world.where("app"), cluster.world.violations]).toEqual([["far1"], []]);
  },
  LIMIT_MS,
);

test(
  "a value that the agent refuses gets the node not fenced after its connection has moved",
  () => {
    const config = (value: string) => pairs("instance_attributes", "p", { config: value });
    // This seed gives far1 muster's daemon: Pacemaker's cannot tell how its services were started.
    const cluster = site(service("app", [], config("good")), 3);
    prefer(cluster, "far1", "node2");
    settle(cluster);
    cluster.world.listeners.push(({ node, action, rc, parameter }) => {
      const refuses = parameter("config") === "typo" && action !== "monitor";
      if (rc === null) cluster.world.script(`${node}/app/${action}`, refuses ? { rc: 6 } : null);
    });
    const input = `<primitive id="app">${config("typo")}</primitive>`;
    cluster.cib("node1", { operation: "modify", scope: "resources", input });
    cluster.run(10_000);
    expect(cluster.log.filter((line) => line.includes("will be fenced"))).toEqual([]);
  },
  LIMIT_MS,
);

test(
  "what a refresh has made unknown is not started elsewhere while no member may connect",
  () => {
    const cluster = site(service("app"));
    cluster.machine("node1").request("reprobe", {}, () => {});
    cluster.run(9);
    cluster.machine("node3").powerOff();
    const setRole = (role: string) => {
      const meta = pairs("meta_attributes", "m", { "target-role": role });
      const input = `<primitive id="far1">${meta}</primitive>`;
      cluster.cib("node1", { operation: "modify", scope: "resources", input });
      cluster.run(10_000);
    };
    setRole("Stopped");
    expect([cluster.world.where("app"), cluster.world.violations]).toEqual([["far1"], []]);
    prefer(cluster, "app", "node2");
    setRole("Started");
    expect([cluster.world.where("app"), cluster.world.violations]).toEqual([["node2"], []]);
  },
  LIMIT_MS,
);

test(
  "a node comes back whose shutdown was finished by a driver that a refresh had made unknown",
  () => {
    const cluster = site(service("app"));
    const far = cluster.remotes[0]!;
    cluster.world.script("*/app/stop", { takesMs: 100 });
    far.step({ type: "stop" });
    cluster.run(3);
    cluster.machine("node3").request("reprobe", {}, () => {});
    cluster.run(8);
    cluster.ring.partition([[3], [1, 2]]);
    cluster.run(3_000);
    cluster.ring.heal();
    far.powerOn();
    cluster.run(40_000);
    expect([cluster.world.where("app"), cluster.world.violations]).toEqual([["far1"], []]);
    expect(status(cluster)).not.toMatch(/name="shutdown" value="[1-9]/);
  },
  LIMIT_MS,
);

test(
  "what a driver has stopped during a split is started again when it is back unfenced",
  () => {
    const cluster = site(
      service("app", ['name="monitor" interval="5s"']) + service("slow") + service("last"),
    );
    cluster.cib("node1", {
      operation: "create",
      scope: "constraints",
      input: place("last", "far1"),
    });
    settle(cluster);
    // The driver does not get as far as to stop the connection, and the others decide nothing meanwhile.
    cluster.world.script("*/last/stop", { takesMs: 3_000 });
    cluster.world.script("*/slow/stop", { takesMs: 8_000 });
    const input = `<primitive id="slow">${pairs("meta_attributes", "m", { "target-role": "Stopped" })}</primitive>`;
    cluster.cib("node1", { operation: "modify", scope: "resources", input });
    cluster.run(1_000);
    cluster.ring.partition([[3], [1, 2]]);
    expect(cluster.runUntil(() => cluster.world.where("app").length === 0, 3_000)).toBe(true);
    cluster.run(300);
    cluster.ring.heal();
    cluster.run(30_000);
    expect([cluster.world.where("app"), cluster.fenced]).toEqual([["far1"], []]);
  },
  LIMIT_MS,
);

test.each(["own", "stock"])(
  "each failure that a driver hears during a split is acted on when it has healed (%s daemon)",
  (dialect) => {
    // The order keeps the driver's side from stopping it.
    const cluster = site(service("app", ['name="monitor" interval="5s"']) + service("web"));
    Object.assign(cluster.remotes[0]!, { dialect });
    const input = `<constraints>${place("web", "node1")}<rsc_order id="o" first="app" then="web"/></constraints>`;
    cluster.cib("node1", { operation: "create", scope: "constraints", input });
    settle(cluster);
    const split = (meanwhile = (): void => {}): void => {
      cluster.ring.partition([[1], [2], [3]]);
      meanwhile();
      cluster.run(20_000);
      cluster.ring.heal();
      cluster.run(30_000);
    };
    for (const _ of ["first", "second"]) {
      split(() => cluster.world.kill("far1", "app"));
      expect([cluster.world.where("app"), cluster.fenced]).toEqual([["far1"], []]);
    }
    const since = cluster.log.length;
    split();
    expect(cluster.log.slice(since).join()).not.toContain("Operation app_stop_0");
    expect(cluster.world.violations).toEqual([]);
  },
  LIMIT_MS,
);
