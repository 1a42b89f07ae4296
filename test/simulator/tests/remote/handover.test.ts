/** A connection has left its driver, and the member that was to take it over does not. */
import { expect, test } from "bun:test";
import { place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import {
  cibOf,
  connectionTo,
  deeds,
  pairs,
  prefer,
  type Setting,
  service,
  settle,
  standby,
} from "../clusters.ts";

const LIMIT_MS = 60_000;

/** node2 drives far1, where `app` runs, and is about to hand it to node3. */
function site(setting: Partial<Setting> = {}): Site {
  const resources = service("app") + connectionTo("far1");
  const constraints = place("app", "far1") + place("far1", "node2");
  const cluster = new Site(1, cibOf({ resources, constraints, ...setting }));
  settle(cluster);
  return cluster;
}

test.each(["killEngine", "powerOff"] as const)(
  "the remote node runs on when the next driver suffers %s",
  (fault) => {
    const cluster = site();
    const done = deeds(cluster);
    cluster.machine("node3").pauseEngine();
    prefer(cluster, "far1", "node3");
    cluster.run(200);
    cluster.machine("node3")[fault]();
    if (fault === "killEngine") cluster.machine("node3").startEngine();
    cluster.run(60_000);
    expect([cluster.world.violations, cluster.world.where("app")]).toEqual([[], ["far1"]]);
    expect(done.filter((deed) => /^(start|stop) far1/.test(deed))).toEqual([]);
    expect(cluster.log.filter((line) => line.includes("far1 will be fenced"))).toEqual([]);
  },
  LIMIT_MS,
);

test.each(["killEngine", "powerOff"] as const)(
  "a service is stopped there although the next driver had connected before its %s",
  (fault) => {
    const cluster = site();
    const far = cluster.remotes[0]!;
    prefer(cluster, "far1", "node3");
    cluster.runUntil(() => far.connections.size === 2, 1_000, 1);
    cluster.machine("node3")[fault]();
    prefer(cluster, "far1", "node2");
    prefer(cluster, "app", "node1");
    if (fault === "killEngine") cluster.machine("node3").startEngine();
    cluster.run(15_000);
    expect([cluster.world.violations, cluster.world.where("app")]).toEqual([[], ["node1"]]);
    expect(cluster.log.filter((line) => line.includes("far1 will be fenced"))).toEqual([]);
  },
  LIMIT_MS,
);

test(
  "a refresh does not make the former driver of Pacemaker's daemon its driver again",
  () => {
    const cluster = site();
    expect(cluster.remotes[0]!.dialect).toBe("stock");
    prefer(cluster, "far1", "node3");
    cluster.runUntil(() => cluster.remotes[0]!.connections.size === 2, 1_000, 1);
    cluster.run(6);
    cluster.machine("node3").powerOff();
    cluster.machine("node1").request("reprobe", {}, () => {});
    cluster.run(15_000);
    expect([cluster.world.violations, cluster.world.where("app")]).toEqual([[], ["far1"]]);
    expect(cluster.log.filter((line) => line.includes("far1 will be fenced"))).toEqual([]);
  },
  LIMIT_MS,
);

test(
  "a node that dies with its next driver is fenced, also when no other member may connect",
  () => {
    const ban = '<rsc_location id="not" rsc="far1" node="node1" score="-INFINITY"/>';
    const cluster = site({
      constraints: place("app", "far1") + place("far1", "node2") + ban,
      device: { pcmk_host_list: "node1 node2 node3 far1" },
    });
    const far = cluster.remotes[0]!;
    far.hurt = true;
    standby(cluster, 2);
    cluster.runUntil(() => far.connections.size === 2, 1_000, 1);
    cluster.machine("node3").powerOff();
    standby(cluster, 3);
    far.powerOff();
    cluster.run(90_000);
    expect([cluster.world.violations, cluster.world.where("app")]).toEqual([[], ["node1"]]);
  },
  LIMIT_MS,
);

test.each(["0", "30s"])(
  "a connection is made anew when its driver is lost before the next connects (reconnect_interval=%s)",
  (interval) => {
    const parameters = pairs("instance_attributes", "p", { reconnect_interval: interval });
    const far = service("far1", ['name="monitor" interval="30s"'], parameters);
    const cluster = site({ resources: service("app") + far.replace("Dummy", "remote") });
    const done = deeds(cluster);
    cluster.interrupts = (key) => key.startsWith("far1_migrate_to");
    prefer(cluster, "far1", "node3");
    cluster.runUntil(() => /far1_migrate_to_0.* ended/.test(cluster.log.join("\n")), 1_000, 1);
    cluster.machine("node2").powerOff();
    cluster.run(40_000);
    cluster.machine("node2").powerOn();
    cluster.run(10_000);
    expect([cluster.world.violations, cluster.world.where("app")]).toEqual([[], ["far1"]]);
    expect(done.filter((deed) => /^(start|stop) far1/.test(deed))).toEqual([]);
    expect(cluster.log.filter((line) => /far1 will be fenced|failcount/.test(line))).toEqual([]);
  },
  LIMIT_MS,
);
