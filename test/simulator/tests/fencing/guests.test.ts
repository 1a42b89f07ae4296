/** The options of `muster init` for virtual machines: a pause to bear, and the watchdog behind a device. */
import { describe, expect, test } from "bun:test";
import { fencingNotes } from "../../../../internal/administration/init/mod.ts";
import { nvpair } from "../../world/configuration.ts";
import { WatchdogSite } from "./watchdog-site.ts";

describe.each([2, 3])("%d nodes", (nodes) => {
  /** The starts and stops that a pause of the service's node causes. */
  function causedBy(lengthS: number, pauseS: number | undefined, seed: number): number {
    const site = new WatchdogSite({ seed, nodes, watchdogs: "proven", pauseS });
    const { trace } = site.cluster.world;
    const from = trace.length;
    site.strike(`pause ${site.holder}`, 1000 * lengthS);
    site.cluster.run(180_000);
    return (
      site.resets.length + trace.slice(from).filter(({ action }) => action !== "monitor").length
    );
  }

  test.each([1, 2, 3])(
    "with --pause 30, a pause of 25 or 30 s causes no operation (seed %d)",
    (seed) => {
      expect([causedBy(25, 30, seed), causedBy(30, 30, seed)]).toEqual([0, 0]);
      expect(causedBy(25, undefined, seed)).toBeGreaterThan(0);
    },
  );

  test("a failover then takes about the time that the command has printed", () => {
    const site = new WatchdogSite({ seed: 1, nodes, watchdogs: "proven", pauseS: 30 });
    const { cluster, holder } = site;
    const named = (name: string) => ({ name, addresses: [] });
    const wishes = { name: "a", nodes: site.names.map(named), watchdog: null, pauseS: 30 };
    const arbitrator = nodes === 2 ? named("third") : null;
    const note = fencingNotes({ ...wishes, arbitrator, fencing: { kind: "watchdog" } }, new Map());
    const toldMs = 1000 * Number(/(\d+) s by watchdog/.exec(note.join())![1]);
    const fromMs = cluster.queue.nowMs;
    site.strike(`power-off ${holder}`);
    cluster.runUntil(() => cluster.world.where("app").length === 1, 300_000);
    expect((cluster.queue.nowMs - fromMs) / toldMs).toBeWithin(0.9, 1.1);
  });
});

describe("the watchdog behind a device", () => {
  function guests(): WatchdogSite {
    const site = new WatchdogSite({ seed: 1, nodes: 3, watchdogs: "proven" });
    const hosts = nvpair("hosts", "pcmk_host_list", site.names.join(" "));
    const input = `<primitive id="fence" class="stonith" type="fence_sim"><instance_attributes id="hosts">${hosts}</instance_attributes></primitive>`;
    site.cluster.cib("node1", { operation: "create", scope: "resources", input });
    site.cluster.run(10_000);
    return site;
  }

  test("a host that dies with its device fails over, once both other nodes have waited for the device", () => {
    const site = guests();
    const { cluster, holder } = site;
    site.strike("device-dies fence");
    site.strike(`power-off ${holder}`);
    expect(cluster.runUntil(() => cluster.world.where("app").length === 1, 150_000)).toBe(true);
  });

  test("a guest that is paused for a minute is switched off before its service starts elsewhere", () => {
    const site = guests();
    const { cluster, holder } = site;
    site.strike(`suspend ${holder} takes=60000`);
    cluster.run(180_000);
    expect(cluster.world.where("app")).toHaveLength(1);
    expect([site.holder === holder, cluster.world.violations, cluster.knownLimits]).toEqual([
      false,
      [],
      [],
    ]);
  });
});
