/** What happens to a cluster that fences by watchdog. Each begins with a cluster at rest; `succession` goes on without a repair. */
import { SERVICES, type WatchdogSite } from "./site.ts";

/** Longer than the failover of twelve nodes with slow watchdogs. */
const FAILOVER_MS = 100_000;

function expectResets({ cluster, watch }: WatchdogSite, ...nodes: string[]): void {
  if (watch.resets.join() !== nodes.join())
    cluster.wrong(`reset: [${watch.resets}], expected: [${nodes}]`);
}

function expectFailover({ cluster }: WatchdogSite, from: string): void {
  const hasMoved = (): boolean => cluster.world.where("app").some((node) => node !== from);
  if (!cluster.runUntil(hasMoved, FAILOVER_MS, 100)) cluster.wrong("app is not back");
}

function slowStops(site: WatchdogSite, mostMs: number): void {
  for (const id of SERVICES)
    site.strike(`agent */${id}/stop takes=${site.random.between(50, mostMs)}`);
}

function shuffled({ names, random }: WatchdogSite): string[] {
  return Array.from(
    { length: names.length },
    () => names.splice(random.between(0, names.length - 1), 1)[0]!,
  );
}

function expectOff({ cluster }: WatchdogSite, nodes: string[]): void {
  if (!cluster.runUntil(() => nodes.every((name) => !cluster.machine(name).powered), 200_000, 100))
    cluster.wrong(`the shutdown of ${nodes} does not end`);
}

/** Something hangs or dies on the node. */
function ail(site: WatchdogSite, node: string): void {
  const { random, watch } = site;
  watch.ailing.add(node);
  site.strike(
    `${random.pick(["pause", "pause-engine", "pause-watcher", "kill-engine"])} ${node}`,
    random.between(200, 25_000),
  );
}

export const WATCHDOG_FAULTS = {
  "power-cut": (site) => {
    const { holder } = site;
    site.strike(`power-off ${holder}`);
    expectFailover(site, holder);
    expectResets(site);
  },
  "cut-off": (site) => {
    const { holder } = site;
    site.cutOff(holder);
    expectFailover(site, holder);
    expectResets(site);
  },
  "cut-off-with-a-bad-stop": (site) => {
    const { holder, random } = site;
    site.strike(`agent ${holder}/app/stop ${random.pick(["takes=55000", "rc=1"])}`);
    site.cutOff(holder);
    expectFailover(site, holder);
    expectResets(site, holder);
  },
  "cut-off-and-hung": (site) => {
    const { holder, random, cluster } = site;
    site.strike(`agent ${holder}/app/stop takes=55000`);
    site.cutOff(holder);
    cluster.run(random.between(0, 12_000));
    ail(site, holder);
    expectFailover(site, holder);
  },
  "cut-off-in-a-start": (site) => {
    const { holder, random, cluster } = site;
    site.strike(`agent */app/start takes=${random.between(50, 40_000)}`);
    site.strike(`standby ${holder} on`);
    cluster.run(random.between(0, 300));
    site.cutOff(random.pick(site.names.filter((name) => name !== holder)), FAILOVER_MS);
    // The standby ends after the merge, which would discard a change made without quorum.
    cluster.run(FAILOVER_MS + 10_000);
  },
  "switch-restart": (site) => {
    const { names, random, cluster } = site;
    const awayMs = random.between(1_000, 60_000);
    site.strike(`cut ${names.join(" | ")}`, awayMs);
    if (cluster.quorumDevices !== null) site.strike("cut-arbitrator all", awayMs);
    cluster.run(awayMs + 30_000);
    expectResets(site);
  },
  "short-pause": (site) => {
    const { random, cluster } = site;
    const changes = (): number =>
      cluster.world.trace.filter(({ action }) => action !== "monitor").length;
    const before = changes();
    site.strike(`pause ${random.pick(site.names)}`, 6_000);
    cluster.run(30_000);
    expectResets(site);
    if (changes() > before) cluster.wrong("a pause of 6 s has disturbed a service");
  },
  "shutdown-of-all": (site) => {
    slowStops(site, 40_000);
    const apartMs = site.random.pick([0, 500, 5_000]);
    for (const name of shuffled(site)) {
      site.halt(name);
      site.cluster.run(site.random.between(0, apartMs));
    }
    expectOff(site, site.names);
    expectResets(site);
  },
  "shutdown-in-turn": (site) => {
    slowStops(site, 40_000);
    for (const name of shuffled(site)) {
      site.halt(name);
      expectOff(site, [name]);
      site.cluster.run(site.random.between(0, 15_000));
    }
    expectResets(site);
  },
  "fencing-order": (site) => {
    const node = site.random.pick(site.names);
    site.watch.ailing.add(node);
    site.strike(`fence ${node}`);
    site.cluster.run(FAILOVER_MS);
    expectResets(site, node);
  },
  "one-way-loss": (site) => {
    const [from, to] = shuffled(site);
    slowStops(site, 20_000);
    site.strike(`cut-one-way ${from} ${to}`);
    site.cluster.run(site.random.between(5_000, FAILOVER_MS));
    // Only the two ends can lose quorum, and then be too slow to stop.
    expectResets(site, ...site.watch.resets.filter((node) => node === from || node === to));
  },
  /** Quorum goes from side to side, and each side is left with outdated knowledge of the other. */
  succession: (site) => {
    const { cluster, random } = site;
    const names = shuffled(site);
    const half = Math.floor(names.length / 2);
    const sides = [names.slice(0, half), names.slice(-half)];
    slowStops(site, 3_000);
    for (let turn = random.between(2, 4); turn > 0; turn--) {
      const away = sides[turn % 2]!;
      const forMs = random.between(40_000, FAILOVER_MS);
      const rest = names.filter((name) => !away.includes(name));
      site.strike(`cut ${away.join(" ")} | ${rest.join(" ")}`, forMs);
      if (cluster.quorumDevices !== null)
        for (const name of away) site.strike(`cut-arbitrator ${name}`, forMs);
      cluster.run(forMs);
      // After a boot, the node in the middle brings its vote to the other side, but no news.
      for (const name of names.slice(half, -half))
        if (random.between(0, 1) === 0) site.strike(`power-off ${name}`, 3_000);
      cluster.run(1);
    }
  },
  "changing-splits": (site) => {
    const { random, cluster } = site;
    slowStops(site, 40_000);
    for (let splits = random.between(1, 4); splits > 0; splits--) {
      site.strike(
        `cut ${shuffled(site)
          .toSpliced(random.between(1, site.names.length - 1), 0, "|")
          .join(" ")}`,
      );
      if (cluster.quorumDevices !== null && random.between(0, 1) === 0)
        site.strike(`cut-arbitrator ${random.pick(site.names)}`, random.between(1_000, 25_000));
      if (random.between(0, 3) === 0) ail(site, random.pick(site.names));
      cluster.run(random.between(2_000, 35_000));
    }
  },
  /** A node is put on the list again when it boots. */
  "shrink-and-grow": (site) => {
    const { cluster, random } = site;
    const spare = site.names.length - (cluster.quorumDevices === null ? 3 : 2);
    const leaving = shuffled(site).slice(0, random.between(0, spare));
    for (const name of leaving) {
      site.halt(name);
      expectOff(site, [name]);
      cluster.run(2_000);
      cluster.ring.files.remove(cluster.machine(name).nodeId);
      cluster.ring.reload();
      cluster.run(5_000);
    }
    const { holder } = site;
    site.strike(`agent ${holder}/app/stop takes=55000`, FAILOVER_MS);
    site.cutOff(holder, FAILOVER_MS);
    expectFailover(site, holder);
    cluster.run(FAILOVER_MS);
    for (const name of leaving) {
      site.strike(`power-on ${name}`);
      cluster.run(15_000);
    }
    expectResets(site, holder);
  },
} satisfies Record<string, (site: WatchdogSite) => void>;
