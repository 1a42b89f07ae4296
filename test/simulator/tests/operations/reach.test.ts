/** An address is tried from the other nodes. What they say is compared with what a client gets. */
import { expect, test } from "bun:test";
import { ReachWatch } from "../../../../internal/administration/work/mod.ts";
import { unpackStatus } from "../../../../internal/engine/scheduler/mod.ts";
import { printXml } from "../../../../internal/foundations/xml/mod.ts";
import {
  figuresOf,
  type Lanes,
  merge,
  observe,
  type Position,
} from "../../../../internal/reports/availability/mod.ts";
import { Site } from "../../world/clients/site.ts";
import { meta } from "../../world/configuration.ts";
import { Files } from "../../world/reports/files.ts";
import { setProperty, standby } from "../clusters.ts";

const kinds = (site: Site): string[] => site.overview.findings.map(({ kind }) => kind);
const stateOf = (site: Site) => site.overview.services[0]!.state;
const reachOf = (site: Site) => site.overview.resources.find(({ id }) => id === "address")!.reach;

function set({ cluster }: Site, values: Record<string, string>): void {
  const input = `<primitive id="address">${meta("address", values)}</primitive>`;
  cluster.cib("node1", { operation: "modify", scope: "resources", input });
}

/** The figures that node1 keeps from now on, in two periods, as it does on a machine. */
function recording(site: Site) {
  const [machine] = site.cluster.machines;
  const files = new Files(machine!);
  machine!.onEffect = (effect) => files.take(effect);
  machine!.shutDown();
  site.cluster.run(30_000);
  machine!.startAgain();
  site.cluster.run(60_000);
  const lanes: Lanes[] = [];
  let position: Position | null = null;
  const keep = () => {
    const records = { cib: printXml(machine!.disk.read().cib), history: [] };
    const witness = { records, facts: files.facts(), aliveMs: machine!.clockMs, present: null };
    const seen = observe(witness, position, machine!.clockMs);
    if (position !== null) lanes.push(seen.lanes);
    position = seen.position;
  };
  keep();
  return { keep, figures: () => figuresOf("web", merge(lanes).get("service web")!) };
}

test("an address that two nodes no longer reach is an outage, and nothing acts on it", () => {
  const site = new Site({ isCloned: true });
  const { keep, figures } = recording(site);
  expect(reachOf(site)).toMatchObject({ state: "reached", port: 80 });
  site.view.shutOut.add(site.holder);
  expect(site.watch(100_000)).toEqual({ downMs: 100_000, starts: 0, moves: 0 });
  expect([kinds(site), stateOf(site)]).toEqual([["address-unreached"], "down"]);
  keep();
  site.view.shutOut.clear();
  site.watch(60_000);
  keep();
  expect([kinds(site), stateOf(site)]).toEqual([[], "running"]);
  expect(figures().unplannedOutages).toBe(1);
  expect(figures().unplannedMs).toBeWithin(88_000, 104_000);
});

test("no answer from before a move counts after it", () => {
  const site = new Site({ isCloned: true });
  const first = site.holder;
  for (const node of site.nodes) if (node !== first) site.view.shutOut.add(node);
  standby(site.cluster, Number(first.slice(-1)));
  site.watch(2_000);
  expect(reachOf(site)).toMatchObject({ state: "pending", node: site.holder });
  site.watch(8_000);
  expect(reachOf(site)).toMatchObject({ state: "lost" });
});

test("in a pair, one node's word is a warning, and the time is unknown", () => {
  const site = new Site({ isCloned: true, nodes: 2 });
  const { keep, figures } = recording(site);
  site.view.shutOut.add(site.holder);
  site.watch(100_000);
  keep();
  expect([kinds(site), stateOf(site)]).toEqual([["address-doubted"], "running"]);
  site.view.shutOut.clear();
  site.watch(60_000);
  keep();
  expect(figures().unplannedMs).toBe(0);
  expect(figures().unknownMs).toBeWithin(88_000, 104_000);
});

test("a pair's idle node that has lost the clients' cable does not ask", () => {
  const site = new Site({ isCloned: true, nodes: 2 });
  site.view.unplugged.add(site.nodes.find((node) => node !== site.holder)!);
  expect(site.watch(60_000).downMs).toBe(0);
  expect([kinds(site), reachOf(site)!.state]).toEqual([["network-lost-on"], "untried"]);
});

test("an address that was never reached gives one notice, and none with reach-port=none", () => {
  const site = new Site({ isCloned: true });
  for (const node of site.nodes) site.view.shutOut.add(node);
  set(site, { "reach-port": "443" });
  site.watch(60_000);
  expect(site.overview.findings).toMatchObject([{ kind: "address-unproven", severity: "notice" }]);
  expect([site.overview.assessment.overall, stateOf(site)]).toEqual(["ok", "running"]);
  set(site, { "reach-port": "none" });
  site.watch(5_000);
  expect([kinds(site), reachOf(site)]).toEqual([[], undefined]);
});

test.each([false, true])(
  "ordinary work and other faults never raise it (clone: %p)",
  (isCloned) => {
    const site = new Site({ isCloned, web: { "health-check-restart": "20s" } });
    const events: unknown[] = [];
    for (const machine of site.cluster.machines)
      machine.onEffect = (effect) =>
        effect.type === "log" &&
        effect.event?.kind === "reach-changed" &&
        events.push(effect.event);
    const holder = () => site.cluster.machine(site.holder);
    for (const work of [
      () => site.view.hung.add(site.holder),
      () => site.view.unplugged.add(site.holder),
      () => site.view.repair(),
      () => holder().powerOff(),
      () => site.cluster.powerOn(),
      () => setProperty(site.cluster, "maintenance-mode", "true"),
      () => setProperty(site.cluster, "maintenance-mode", "false"),
      () => holder().shutDown(),
    ]) {
      work();
      site.cluster.run(60_000);
    }
    expect([events, reachOf(site)!.state]).toEqual([[], "reached"]);
  },
);

test("a node that has never got through is no witness while the other is away", () => {
  const site = new Site({ isCloned: true });
  const [barred, idle] = site.nodes.filter((node) => node !== site.holder) as [string, string];
  site.view.barred.add(barred);
  set(site, { "reach-port": "443" });
  site.watch(30_000);
  site.cluster.machine(idle).shutDown();
  site.watch(60_000);
  expect(reachOf(site)!.state).toBe("untried");
});

test("without a known port, a firewall that is turned on gives only the notice", () => {
  const site = new Site({ isCloned: true, web: { "health-check": "" } });
  expect(reachOf(site)).toMatchObject({ state: "reached", port: null });
  site.view.shutOut.add(site.holder);
  site.watch(60_000);
  expect([kinds(site), stateOf(site)]).toEqual([["address-unproven"], "running"]);
});

test("planned work waits for an address that has moved, and not for one in maintenance", () => {
  const site = new Site({ isCloned: true });
  const working = () => unpackStatus(site.cluster.machine("node1").node!.cib, { nowMs: 0 });
  const watch = new ReachWatch(working());
  const lacks = () => watch.unproved(working(), site.cluster.queue.nowMs).map(({ code }) => code);
  setProperty(site.cluster, "maintenance-mode", "true");
  site.watch(1_000);
  expect(lacks()).toEqual([]);
  setProperty(site.cluster, "maintenance-mode", "false");
  for (const node of site.nodes) if (node !== site.holder) site.view.shutOut.add(node);
  standby(site.cluster, Number(site.holder.slice(-1)));
  site.watch(2_000);
  expect(lacks()).toEqual(["work.trying"]);
  site.watch(8_000);
  expect(lacks()).toEqual(["work.unreached"]);
  site.view.shutOut.clear();
  site.watch(3_000);
  expect(lacks()).toEqual([]);
});
