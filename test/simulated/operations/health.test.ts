import { describe, expect, test } from "bun:test";
import { settingMistake } from "../../../internal/cib/mistakes/settings.ts";
import { explainResource, explanationText } from "../../../internal/explain/mod.ts";
import { schedule } from "../../../internal/scheduler/mod.ts";
import { incidentsOf } from "../../../internal/timeline/mod.ts";
import { simulateClients } from "../../simulator/clients/run.ts";
import { Site } from "../../simulator/clients/site.ts";
import { meta } from "../../simulator/configuration.ts";
import { Files } from "../../simulator/reports/files.ts";
import { setProperty, standby, status } from "../clusters.ts";

const UNTOUCHED = { downMs: 0, starts: 0, moves: 0 };

function set({ cluster }: Site, values: Record<string, string>, id = "web"): void {
  const input = `<primitive id="${id}">${meta(id, values)}</primitive>`;
  cluster.cib("node1", { operation: "modify", scope: "resources", input });
}

const kinds = (site: Site): string[] => site.overview.findings.map(({ kind }) => kind);

function explained({ cluster }: Site, id: string): string {
  const { working } = schedule(cluster.machines[0]!.node!.cib, {
    nowMs: cluster.queue.nowMs,
    explain: true,
  });
  return explainResource(working, id, null).flatMap(explanationText).join("\n");
}

test.each([1, 2, 4, 5])("random faults, judged by a client: seed %d", (seed) => {
  const { faults, violations } = simulateClients({ seed, faults: 5 });
  expect([faults, violations]).toEqual([5, []]);
});

describe.each([false, true])("with a clone: %p", (isCloned) => {
  test("without a check, a hung service stays as it is", () => {
    const site = new Site({ isCloned, web: { "health-check": "" } });
    site.view.hung.add(site.holder);
    expect(site.watch(60_000)).toEqual({ ...UNTOUCHED, downMs: 60_000 });
  });

  test.each(["", "http://localhost/"])(
    "a wrong URL in place of '%s' restarts nothing",
    (before) => {
      const site = new Site({ isCloned, web: { "health-check": before } });
      set(site, { "health-check": "http://localhost/mistyped" });
      expect(site.watch(900_000)).toEqual(UNTOUCHED);
      expect(site.overview.findings).toMatchObject([
        { kind: "health-check-fails", severity: "critical" },
      ]);
      expect(explained(site, "web")).toContain("HTTP status 404");
      set(site, { "health-check": "" });
      expect(site.watch(5_000)).toEqual(UNTOUCHED);
      expect(kinds(site)).toEqual([]);
      expect(status(site.cluster)).not.toContain("-service-web");
    },
  );

  test("in maintenance nothing is cured, and afterwards it is", () => {
    const site = new Site({ isCloned });
    set(site, { "is-managed": "false" });
    site.view.hung.add(site.holder);
    expect(site.watch(60_000)).toEqual({ ...UNTOUCHED, downMs: 60_000 });
    expect(status(site.cluster)).not.toContain("fail-count");
    set(site, { "is-managed": "true" });
    expect(site.watch(60_000).downMs).toBeLessThan(3_000);
    setProperty(site.cluster, "maintenance-mode", "true");
    site.view.unplugged.add(site.holder);
    expect(site.watch(60_000)).toEqual({ ...UNTOUCHED, downMs: 60_000 });
  });

  test("a service that hangs again and again is recovered each time", () => {
    const site = new Site({ isCloned });
    for (let round = 0; round < 12; round++) {
      site.view.hung.add(site.holder);
      expect(site.watch(30_000).downMs).toBeLessThan(5_000);
    }
  });

  test("an address stays on a node without its network if no other node may run it", () => {
    const site = new Site({ isCloned, nodes: 2 });
    standby(site.cluster, 2);
    site.watch(10_000);
    site.view.unplugged.add("node1");
    site.watch(60_000);
    expect([site.holder, kinds(site)[0]]).toEqual(["node1", "network-lost"]);
    site.view.repair();
    expect(site.watch(10_000)).toEqual(UNTOUCHED);
  });

  test("after failed starts on all nodes, the last one keeps trying with pauses", () => {
    const site = new Site({ isCloned });
    site.cluster.world.script("*/web/start", { rc: 1 });
    for (const node of site.nodes) site.cluster.world.kill(node, "web");
    site.watch(30_000);
    const { starts } = site.watch(150_000);
    expect(starts).toBeWithin(8, 12);
    site.cluster.world.clearScripts();
    expect(site.watch(1_200_000).downMs).toBeLessThan(17_000);
    expect(kinds(site)).toEqual([]);
  });
});

test("a service that crashes is restarted twice and then moved, and the last node keeps it", () => {
  const site = new Site({ web: { "health-check": "" } });
  const holders = Array.from({ length: 14 }, () => {
    const { holder } = site;
    site.cluster.world.kill(holder, "web");
    expect(site.watch(20_000).downMs).toBeLessThan(11_000);
    return holder;
  });
  expect([...Map.groupBy(holders, String).values()].map(({ length }) => length)).toEqual([3, 3, 8]);
  expect(explained(site, "web")).toContain("where 'web' has the fail count 3");
});

test("a service that a restart does not cure moves within seconds", () => {
  const site = new Site();
  site.view.broken.add(site.holder);
  const { starts, moves, downMs } = site.watch(60_000);
  expect([starts, moves]).toEqual([2, 1]);
  expect(downMs).toBeLessThan(10_000);
});

test("a back end that is away for less than the service's warm-up causes no restart", () => {
  const site = new Site({ warmUpMs: 60_000 });
  site.view.broken.add(site.holder);
  site.watch(40_000);
  site.view.repair();
  expect(site.watch(60_000)).toEqual(UNTOUCHED);
});

test("a dead back end does not use up a migration-threshold", () => {
  const site = new Site({
    nodes: 2,
    web: { "move-after-failures": "", "migration-threshold": "1" },
  });
  for (const node of site.nodes) site.view.broken.add(node);
  site.watch(400_000);
  site.view.repair();
  expect(site.watch(10_000)).toEqual(UNTOUCHED);
});

test("a failover to a node where the service never becomes healthy is followed by a move", () => {
  const site = new Site({ nodes: 5 });
  site.cluster.machine(site.holder).powerOff();
  site.cluster.runUntil(() => site.holder !== "", 60_000, 5);
  site.view.broken.add(site.holder);
  expect(site.watch(200_000).downMs).toBeWithin(100_000, 103_000);
});

test("a check that is not understood is reported, and does nothing", () => {
  const site = new Site({ web: { "health-check": "/sbin/reboot" } });
  expect(kinds(site)).toEqual(["check-unusable"]);
  expect(site.watch(200_000)).toEqual(UNTOUCHED);
});

describe("a back end is dead", () => {
  const breakAll = (site: Site): void =>
    site.nodes.forEach((node) => void site.view.broken.add(node));

  test("and the spare nodes cannot serve: the service goes back", () => {
    const site = new Site();
    const home = site.holder;
    breakAll(site);
    site.watch(15_000);
    site.view.broken.delete(home);
    expect(site.watch(900_000).downMs).toBeLessThan(100_000);
    expect([site.holder, kinds(site)]).toEqual([home, []]);
  });

  test("and the service passes for a moment after each start: the cures still end", () => {
    const site = new Site();
    site.view.optimismMs = 1_500;
    breakAll(site);
    expect(site.watch(1_500_000)).toMatchObject({ starts: 3, moves: 2 });
  });

  test("and the service hangs meanwhile: it is restarted", () => {
    const site = new Site();
    breakAll(site);
    site.watch(300_000);
    site.view.repair();
    site.view.hung.add(site.holder);
    expect(site.watch(60_000).downMs).toBeLessThan(5_000);
  });

  test("for a moment, after the check was added to a running service: it is not restarted", () => {
    const site = new Site({ warmUpMs: 60_000, web: { "health-check": "" } });
    set(site, { "health-check": "http://localhost/" });
    site.watch(10_000);
    breakAll(site);
    site.watch(8_000);
    site.view.repair();
    expect(site.watch(60_000)).toEqual(UNTOUCHED);
  });
});

test.each(["hung", "broken"] as const)(
  "a %s service is killed only in the last seconds of its stop timeout",
  (fault) => {
    const site = new Site();
    const leftMs: number[] = [];
    site.cluster.machine(site.holder).onEffect = (effect) => {
      if (effect.type === "run" && effect.action === "stop")
        leftMs.push(effect.timeoutMs - effect.killAfterMs!);
    };
    site.view[fault].add(site.holder);
    site.watch(5_000);
    expect(leftMs).toEqual([5_000]);
  },
);

test.each([{}, { isCloned: true, web: { "health-check": "http://192.0.2.80/" } }])(
  "the nodes of a pair break in turn: %j",
  (layout) => {
    const site = new Site({ nodes: 2, ...layout });
    for (let round = 0; round < 2; round++) {
      site.view.repair();
      site.view.broken.add(site.holder);
      expect(site.watch(150_000).downMs).toBeLessThan(15_000);
    }
  },
);

test("a service that hung during maintenance mode, when no monitor runs, is restarted afterwards", () => {
  const site = new Site();
  setProperty(site.cluster, "maintenance-mode", "true");
  site.view.hung.add(site.holder);
  site.watch(30_000);
  site.cluster.world.script("*/web/monitor", { takesMs: 2_000 });
  setProperty(site.cluster, "maintenance-mode", "false");
  expect(site.watch(60_000).downMs).toBeLessThan(3_000);
});

test("the time for which a back end was dead is not taken for the service's warm-up", () => {
  const site = new Site();
  for (const node of site.nodes) site.view.broken.add(node);
  site.watch(70_000);
  site.view.repair();
  site.watch(30_000);
  site.view.broken.add(site.holder);
  expect(site.watch(15_000).starts).toBeGreaterThan(0);
});

describe.each([false, true])(
  "the incidents tell what the client saw; with a clone: %p",
  (isCloned) => {
    function recorded() {
      const site = new Site({ isCloned });
      const machine = site.cluster.machine("node3");
      const files = new Files(machine);
      machine.onEffect = (effect) => files.take(effect);
      // The files begin with a start of the engine, as real ones do.
      machine.shutDown();
      site.watch(20_000);
      machine.startAgain();
      site.watch(90_000);
      return { site, incidents: () => incidentsOf(files.facts(), 0) };
    }

    test.each(["hung", "broken", "unplugged", "all broken"] as const)("%s", (fault) => {
      const { site, incidents } = recorded();
      if (fault === "all broken") for (const node of site.nodes) site.view.broken.add(node);
      else site.view[fault].add(site.holder);
      const { downMs } = site.watch(40_000);
      site.view.repair();
      site.watch(10_000);
      expect(incidents()).toHaveLength(1);
      const { absences, remedy } = incidents()[0]!;
      expect(absences).toMatchObject([{ times: 1 }]);
      expect(absences[0]!.toMs! - absences[0]!.fromMs - downMs).toBeWithin(-1_100, 1_100);
      expect(remedy.join()).not.toContain("incident save");
    });

    if (!isCloned)
      test("a move after the cure is no part of the outage", () => {
        const { site, incidents } = recorded();
        site.view.hung.add(site.holder);
        site.watch(14_000);
        standby(site.cluster, Number(site.holder.at(-1)));
        site.watch(10_000);
        expect(incidents()).toMatchObject([{ absences: [{ service: "web" }] }]);
      });

    if (isCloned)
      test("a back end that returns for one node only is one incident", () => {
        const { site, incidents } = recorded();
        for (const node of site.nodes) site.view.broken.add(node);
        site.watch(20_000);
        site.view.broken.delete("node1");
        site.watch(20_000);
        expect(incidents().map(({ absences }) => absences[0]!.after)).toEqual(["node1"]);
      });

    test("faults in a row keep their own causes", () => {
      const { site, incidents } = recorded();
      for (let round = 0; round < 2; round++) {
        site.view.unplugged.add(site.holder);
        site.watch(15_000);
      }
      expect(incidents()).toHaveLength(2);
    });
  },
);

test.each([
  ["check", "http://localhost/", "did you mean 'health-check'"],
  ["health-check-interval", "5s", "ignores"],
  ["follow-network", "eth0", "true or false"],
  ["move-after-failures", "three", "a whole number"],
  ["health-check", "/etc/keepalived/chk.sh", "copy"],
])("%s=%s is named as a mistake", (name, value, advice) => {
  expect(settingMistake("primitive", name, value)).toContain(advice);
});

test("a service that was moved to broken spare nodes goes back to where it last passed", () => {
  const site = new Site();
  const home = site.holder;
  for (const node of site.nodes) if (node !== home) site.view.broken.add(node);
  const input = `<rsc_location id="ban" rsc="site" node="${home}" score="-INFINITY"/>`;
  site.cluster.cib("node1", { operation: "create", scope: "constraints", input });
  site.watch(110_000);
  site.cluster.cib("node1", { operation: "delete", scope: "constraints", input });
  site.watch(110_000);
  expect(site.holder).toBe(home);
});
