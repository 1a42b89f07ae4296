/** Which cuts of its network a healthy remote node outlasts. */
import { describe, expect, test } from "bun:test";
import { place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import { cibOf, connectionTo, prefer, service, setProperty, status } from "../clusters.ts";

const LIMIT_MS = 60_000;

function fencedByCut(cluster: Site, cutS: number, afterwards = () => {}): boolean {
  cluster.remotes[0]!.cut = true;
  cluster.run(cutS * 1_000);
  cluster.remotes[0]!.cut = false;
  afterwards();
  cluster.run(130_000);
  return cluster.log.join().includes("Fencing (reboot) of far1");
}

describe.each(["own", "stock"])("with the %s daemon", (dialect) => {
  function site(monitors = ['name="monitor" interval="120s" timeout="20s"']): Site {
    const app = service("app", ['name="stop" interval="0" timeout="200s"']);
    const cib = cibOf({
      resources: app + connectionTo("far1", monitors),
      constraints: place("app", "far1") + place("far1", "node3"),
      device: { pcmk_host_list: "node1 node2 node3 far1" },
    });
    const cluster = new Site(1, cib);
    Object.assign(cluster.remotes[0]!, { dialect });
    cluster.run(20_000);
    expect(cluster.world.where("app")).toEqual(["far1"]);
    return cluster;
  }

  test.each([
    [80, false],
    [140, true],
  ])(
    "only a monitor asks an idle node: a cut of %d s gets it fenced: %p",
    (cutS, expected) => {
      expect(fencedByCut(site(), cutS)).toBe(expected);
    },
    LIMIT_MS,
  );

  test.each([
    [20, 10],
    [40, 20],
  ])(
    "a monitor with a timeout of %d s outlasts a cut of %d s",
    (timeoutS, cutS) => {
      const cluster = site([`name="monitor" interval="5s" timeout="${timeoutS}s"`]);
      expect(fencedByCut(cluster, cutS)).toBe(false);
    },
    LIMIT_MS,
  );

  test(
    "a maintenance may end as soon as a long cut has",
    () => {
      const cluster = site();
      const maintain = (on: boolean) => {
        setProperty(cluster, "maintenance-mode", String(on));
        cluster.run(5_000);
      };
      maintain(true);
      expect(fencedByCut(cluster, 140, () => maintain(false))).toBe(false);
    },
    LIMIT_MS,
  );

  test(
    "a cut in the middle of a long operation goes unnoticed",
    () => {
      const cluster = site();
      cluster.world.script("far1/app/stop", { takesMs: 90_000 });
      prefer(cluster, "app", "node1");
      cluster.run(5_000);
      expect([fencedByCut(cluster, 70), cluster.world.where("app")]).toEqual([false, ["node1"]]);
    },
    LIMIT_MS,
  );

  test.each([
    [19, false],
    [50, true],
  ])(
    "an action that meets a cut of %d s gets it fenced: %p",
    (cutS, expected) => {
      const cluster = site();
      cluster.remotes[0]!.cut = true;
      prefer(cluster, "app", "node1");
      expect([fencedByCut(cluster, cutS), cluster.world.where("app")]).toEqual([
        expected,
        ["node1"],
      ]);
    },
    LIMIT_MS,
  );

  test(
    "without a monitor, a node that is lost in an operation is fenced after its timeout",
    () => {
      const cluster = site([]);
      cluster.world.script("far1/app/stop", { takesMs: 90_000 });
      prefer(cluster, "app", "node1");
      cluster.run(5_000);
      expect([fencedByCut(cluster, 400), cluster.world.where("app")]).toEqual([true, ["node1"]]);
    },
    LIMIT_MS,
  );

  test(
    "a loss that no monitor tells of is shown as one",
    () => {
      const cluster = site([]);
      cluster.remotes[0]!.killDaemon();
      prefer(cluster, "app", "node1");
      expect(cluster.runUntil(() => status(cluster).includes("asyncmon"), 10_000, 10)).toBe(true);
      expect(status(cluster)).toContain('exit-reason="Lost connection to remote executor"');
    },
    LIMIT_MS,
  );
});
