/** A new driver asks again for a remote node's monitors. One that waits for its time of day holds nothing up. */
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
  status,
} from "../clusters.ts";

const MONITOR = 'name="monitor" interval="600s" interval-origin="2020-01-01 00:02:00"';
/** So long after the start that nothing waits for it. */
const LATE_MONITOR = MONITOR.replace("00:02", "00:09");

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

test.each(['interval-origin="2020-01-01 00:09:00"', 'start-delay="200s"'])(
  "a node's loss is seen at once although its connection's monitor has %s",
  (delay) => {
    const resources =
      service("app") + connectionTo("far1", [`name="monitor" interval="600s" ${delay}`]);
    const device = { pcmk_host_list: "far1" };
    const cluster = new Site(1, cibOf({ resources, constraints: place("app", "far1"), device }));
    cluster.run(30_000);
    expect(cluster.world.where("app")).toEqual(["far1"]);
    cluster.remotes[0]!.hurt = true;
    cluster.remotes[0]!.killDaemon();
    cluster.run(10_000);
    expect(cluster.log.join()).toMatch(
      /Fencing \(reboot\) of far1 by [^,]*, requested by \S+ succeeded/,
    );
  },
  600_000,
);

test("a monitor that a stop calls off before its time leaves no pending entry", () => {
  const resources = service("app", [LATE_MONITOR]) + connectionTo("far1");
  const cluster = new Site(1, cibOf({ resources, constraints: place("app", "far1") }));
  const pending = /<lrm_rsc_op [^>]*on_node="far1"[^>]*op-status="-1"/;
  cluster.run(30_000);
  expect(status(cluster)).toMatch(pending);
  const logged = cluster.log.length;
  prefer(cluster, "app", "node1");
  cluster.run(10_000);
  expect(status(cluster)).not.toMatch(pending);
  expect(cluster.log.slice(logged).join()).not.toContain("aborted");
}, 600_000);

test.each(["node3", "node2"])(
  "maintenance calls off a timed monitor after a change of role, with %s as the next driver",
  (driver) => {
    const monitors = ["Unpromoted", "Promoted"].flatMap((role, at) =>
      [600, 1200].map(
        (s) => `${LATE_MONITOR.replace("600", String(s + at * 1200))} role="${role}"`,
      ),
    );
    const meta = (role: string): string =>
      pairs("meta_attributes", "m", { promotable: "true", "clone-max": "1", "target-role": role });
    const db = service("db", monitors).replace("Dummy", "Stateful");
    const resources = `<clone id="dbs">${meta("Unpromoted")}${db}</clone>${connectionTo("far1")}`;
    const constraints = place("dbs", "far1") + place("far1", "node3");
    const cluster = new Site(1, cibOf({ resources, constraints }));
    cluster.run(20_000);
    const input = `<configuration><resources><clone id="dbs">${meta("Promoted")}</clone></resources>
      <constraints>${place("far1", driver)}</constraints></configuration>`;
    cluster.cib("node1", { operation: "modify", scope: "configuration", input });
    cluster.run(10_000);
    const { trace } = cluster.world;
    expect(trace.at(-1)).toMatchObject({ action: "promote", node: "far1" });
    setProperty(cluster, "maintenance-mode", "true");
    const before = trace.length;
    cluster.run(2_500_000);
    expect(trace.slice(before)).toEqual([]);
  },
  600_000,
);

describe.each([
  ["node2", "own"],
  ["far1", "own"],
  ["far1", "stock"],
])("a monitor on %s (%s) that is edited before its first run", (node, dialect) => {
  const origin = (minute: number): string => `interval-origin="2020-01-01 00:${minute}:00"`;
  test.each([
    [origin(10), "", 0],
    [origin(10), origin(15), 15],
    ['start-delay="10min"', "", 0],
    ['start-delay="10min"', 'start-delay="60s"', 1],
  ])(
    "from %s to '%s' runs in minute %d",
    (before, after, minute) => {
      const app = (delay: string): string =>
        service("app", [`name="monitor" interval="20min" ${delay}`]);
      const resources = app(before) + connectionTo("far1");
      const cluster = new Site(1, cibOf({ resources, constraints: place("app", node) }));
      Object.assign(cluster.remotes[0]!, { dialect });
      cluster.run(20_000);
      const { trace } = cluster.world;
      const from = trace.length;
      cluster.cib("node1", { operation: "replace", scope: "resources", input: app(after) });
      cluster.run(1_000_000);
      const runs = trace.slice(from).filter(({ resource }) => resource === "app");
      expect(runs.map(({ action, atMs }) => [action, Math.round(atMs / 60_000) % 60])).toEqual([
        ["monitor", minute],
      ]);
    },
    120_000,
  );
});
