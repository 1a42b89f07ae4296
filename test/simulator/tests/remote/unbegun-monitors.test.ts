/** A monitor may wait hours for its first run. Its pending entry must not change what the history tells. */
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
  status,
} from "../clusters.ts";

const LIMIT_MS = 120_000;
const ORIGIN = 'interval-origin="2020-01-01 00:01:00"';
/** After a test's end: only a monitor that has never run has a pending entry. */
const LATE_ORIGIN = ORIGIN.replace("00:01", "00:50");

function siteOf(id: string, resource: string): Site {
  const constraints = place("far1", "node3") + place(id, "far1");
  return new Site(1, cibOf({ resources: resource + connectionTo("far1"), constraints }));
}

test.each([
  [0, false, ORIGIN],
  [0, true, ORIGIN],
  [2, false, ORIGIN],
  [2, true, ORIGIN],
  [0, false, LATE_ORIGIN],
  [2, false, LATE_ORIGIN],
])(
  "a former driver's and DC's hides no failure (operation %d, earlier failure %p, %s)",
  (at, earlier, origin) => {
    const monitors = ['interval="10s" role="Promoted"', 'interval="11s" role="Unpromoted"']
      .toSpliced(at, 0, `interval="1h" role="Unpromoted" ${origin}`)
      .map((text) => `name="monitor" ${text}`);
    const clone = (role: string): string => `<clone id="dbs">
      ${pairs("meta_attributes", "m", { promotable: "true", "clone-max": "1", "target-role": role })}
      ${service("db", monitors).replace("Dummy", "Stateful")}</clone>`;
    const cluster = siteOf("dbs", clone("Unpromoted"));
    cluster.run(10_000);
    if (earlier) cluster.world.kill("far1", "db");
    cluster.run(90_000);
    prefer(cluster, "far1", "node2");
    cluster.run(20_000);
    const input = `<configuration><resources>${clone("Promoted")}</resources>
      <constraints>${place("far1", "node1")}</constraints></configuration>`;
    cluster.cib("node1", { operation: "modify", scope: "configuration", input });
    cluster.run(20_000);
    const dc = cluster.machine(`node${cluster.machine("node1").node!.cib.get("dc-uuid")}`);
    dc.shutDown();
    cluster.run(15_000);
    dc.startAgain();
    cluster.run(20_000);
    cluster.world.kill("far1", "db");
    cluster.run(60_000);
    expect(cluster.world.where("db")).toEqual(["far1"]);
  },
  LIMIT_MS,
);

test.each(["own", "stock"])(
  "a renewal revives no failure that has healed, and tells the next (%s daemon)",
  (dialect) => {
    const app = (managed: boolean): string =>
      service(
        "app",
        [`name="monitor" interval="120s" ${ORIGIN}`],
        pairs("meta_attributes", "m", { "is-managed": String(managed) }),
      );
    const cluster = siteOf("app", app(true));
    Object.assign(cluster.remotes[0]!, { dialect });
    const { world } = cluster;
    const manage = (managed: boolean) =>
      cluster.cib("node1", { operation: "modify", scope: "resources", input: app(managed) });
    cluster.run(70_000);
    manage(false);
    world.kill("far1", "app");
    cluster.run(120_000);
    world.arrive("far1", "app", 0);
    cluster.run(120_000);
    manage(true);
    crash(cluster, "node3");
    for (const driver of [2, 1]) {
      prefer(cluster, "far1", `node${driver}`);
      cluster.run(10_000);
      setProperty(cluster, "batch-limit", `2${driver}`);
    }
    expect(cluster.log.filter((line) => line.includes("app_stop_0"))).toEqual([]);
    world.kill("far1", "app");
    cluster.run(130_000);
    expect(world.where("app")).toEqual(["far1"]);
  },
  LIMIT_MS,
);

test.each(["own", "stock"])(
  "a renewal keeps the entry that alone may tell the role, until its result comes (%s daemon)",
  (dialect) => {
    const monitor = `name="monitor" interval="10min" role="Promoted" ${ORIGIN}`;
    const meta = pairs("meta_attributes", "m", { promotable: "true", "clone-max": "1" });
    const db = service("db", [monitor]).replace("Dummy", "Stateful");
    const cluster = siteOf("dbs", `<clone id="dbs">${meta}${db}</clone>`);
    Object.assign(cluster.remotes[0]!, { dialect });
    const entry = () => cluster.machine("node1").node!.cib.byId("db_monitor_600000", "lrm_rsc_op")!;
    cluster.run(70_000);
    crash(cluster, "node3");
    prefer(cluster, "far1", "node2");
    cluster.run(10_000);
    expect([entry().get("rc-code"), entry().get("cancelled")]).toEqual(["8", "true"]);
    cluster.run(600_000);
    expect([entry().get("rc-code"), entry().get("cancelled")]).toEqual(["8", ""]);
  },
  LIMIT_MS,
);

const timed = (timeout: string): string =>
  service("app", [`name="monitor" interval="120s" timeout="${timeout}" ${ORIGIN}`]);

function renewed(): Site {
  const cluster = siteOf("app", timed("60s"));
  Object.assign(cluster.remotes[0]!, { dialect: "own" });
  cluster.run(70_000);
  crash(cluster, "node3");
  return cluster;
}

test(
  "a renewed monitor that hangs fails, although each transition asks for it again",
  () => {
    const cluster = renewed();
    cluster.world.script("far1/app/monitor", { takesMs: 1_000_000 });
    for (let load = 0; load < 5; load++) {
      cluster.remotes[0]!.setAttribute("load", String(load));
      cluster.run(45_000);
    }
    expect(cluster.log.some((line) => line.includes("app_stop_0"))).toBe(true);
  },
  LIMIT_MS,
);

test(
  "the failure of a monitor that was renewed and then edited counts",
  () => {
    const cluster = renewed();
    cluster.cib("node1", { operation: "modify", scope: "resources", input: timed("50s") });
    cluster.world.kill("far1", "app");
    cluster.run(200_000);
    expect(status(cluster).includes('name="fail-count-app#monitor_120000" value="1"')).toBe(true);
  },
  LIMIT_MS,
);
