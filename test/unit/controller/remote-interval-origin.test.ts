/** A new driver asks again for a remote node's monitors. One that waits for its time of day holds nothing up. */
import { describe, expect, test } from "bun:test";
import { place } from "../../../internal/simulator/remote/configuration.ts";
import { Site } from "../../../internal/simulator/remote/site.ts";
import { cibOf, connectionTo, crash, prefer, service } from "./stage.ts";

const MONITOR = 'name="monitor" interval="600s" interval-origin="2020-01-01 00:02:00"';

function move(cluster: Site, driver: string): void {
  prefer(cluster, "far1", driver);
  cluster.run(10_000);
}

const STEPS: Record<string, (cluster: Site) => void> = {
  restart: (cluster) => crash(cluster, "node3"),
  move: (cluster) => move(cluster, "node2"),
  return: (cluster) => move(cluster, "node3"),
};

describe.each(["own", "stock"])("with the %s daemon", (dialect) => {
  test.each(["restart", "move", "restart, restart", "restart, move", "move, return"])(
    "a monitor keeps to its interval-origin, and other work goes on: %s",
    (steps) => {
      const resources = service("app", [MONITOR]) + service("web") + connectionTo("far1");
      const constraints = place("app", "far1") + place("far1", "node3") + place("web", "node1");
      const cluster = new Site(1, cibOf({ resources, constraints }));
      Object.assign(cluster.remotes[0]!, { dialect });
      cluster.run(450_000);
      const { world } = cluster;
      const before = world.trace.length;
      for (const step of steps.split(", ")) STEPS[step]!(cluster);
      prefer(cluster, "web", "node2");
      cluster.run(10_000);
      expect(world.where("web")).toEqual(["node2"]);
      const runs = () =>
        world.trace.slice(before).filter((run) => run.resource === "app" && run.node === "far1");
      cluster.run(1_000_000);
      const minutes = new Set(runs().map(({ atMs }) => Math.round(atMs / 60_000) % 60));
      expect([...minutes]).toEqual([12, 22]);
      world.script("far1/app/monitor", { rc: 7 });
      cluster.run(600_000);
      expect(runs().map(({ action }) => action)).toContain("start");
    },
    120_000,
  );
});
