/** The history keeps the promoted role through reloads, and until a demotion has ended. */
import { expect, test } from "bun:test";
import { place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import { RELOADABLE } from "../../world/world.ts";
import {
  cibOf,
  connectionTo,
  deeds,
  expectUnharmed,
  pairs,
  service,
  setProperty,
  settle,
} from "../clusters.ts";

const MONITORS = [
  'name="monitor" interval="7s" role="Promoted"',
  'name="monitor" interval="11s" role="Unpromoted"',
];
const HOMES = [
  ["far1", "far2"],
  ["node2", "node3"],
];

function note(value: string): string {
  return pairs("instance_attributes", "p", { [RELOADABLE]: value });
}

function score(cluster: Site, node: string, value: string): void {
  cluster.call("node1", "attributeUpdate", { name: "master-db", value, node });
}

function reload(cluster: Site): void {
  cluster.cib("node1", { operation: "modify", scope: "resources", input: note("2") });
}

/** `db` is promoted on the first of its two homes. */
function site(homes: string[]): Site {
  const meta = pairs("meta_attributes", "m", { promotable: "true", "clone-max": "2" });
  const clone = `<clone id="ms">${meta}${service("db", MONITORS, note("1"))}</clone>`;
  const resources = connectionTo("far1") + connectionTo("far2") + clone;
  const constraints = homes.map((home) => place("ms", home).replace("place-ms", `at-${home}`));
  constraints.push(place("far1", "node2"), place("far2", "node3"));
  const cluster = new Site(1, cibOf({ resources, constraints: constraints.join("") }));
  cluster.world.agentsReload = true;
  // The site would give each instance the same score.
  cluster.world.listeners.length = 0;
  settle(cluster);
  score(cluster, homes[0]!, "50");
  settle(cluster);
  score(cluster, homes[1]!, "10");
  settle(cluster);
  return cluster;
}

function changes(done: string[]): string[] {
  return done.filter((deed) => !deed.startsWith("monitor"));
}

const MEANWHILE: Record<string, (cluster: Site) => void> = {
  nothing: () => {},
  "an abort at each step"(cluster) {
    cluster.interrupts = () => true;
  },
  maintenance(cluster) {
    setProperty(cluster, "maintenance-mode", "true");
    settle(cluster);
    cluster.queue.after(1_000, () => setProperty(cluster, "maintenance-mode", "false"));
  },
};

for (const [what, happen] of Object.entries(MEANWHILE))
  test.each(HOMES)(
    `a reloaded instance on %s is demoted before %s is promoted (${what})`,
    (from, to) => {
      const cluster = site([from, to]);
      const done = deeds(cluster);
      reload(cluster);
      settle(cluster);
      expect(changes(done.splice(0)).sort()).toEqual([
        `reload-agent ${from}`,
        `reload-agent ${to}`,
      ]);
      happen(cluster);
      score(cluster, to, "1000");
      cluster.run(20_000);
      expect(changes(done)).toEqual([`demote ${from}`, `promote ${to}`]);
      expectUnharmed(cluster);
    },
  );

test.each(HOMES)("a promotion waits for a reload, whose record would hide it (%s)", (from, to) => {
  const cluster = site([from, to]);
  for (const home of [from, to]) score(cluster, home, "-1");
  settle(cluster);
  setProperty(cluster, "maintenance-mode", "true");
  reload(cluster);
  score(cluster, to, "10");
  settle(cluster);
  cluster.world.script("*/db/reload-agent", { takesMs: 5_000 });
  const since = cluster.log.length;
  setProperty(cluster, "maintenance-mode", "false");
  settle(cluster);
  expect(cluster.log.slice(since).join("\n")).toMatch(
    /reload-agent_0 [^\n]* ended.*Initiating promote/s,
  );
});

test("to cancel a monitor on a remote node aborts no transition", () => {
  const cluster = site(["far1", "far2"]);
  const since = cluster.log.length;
  score(cluster, "far2", "1000");
  settle(cluster);
  expect(cluster.log.slice(since).join()).toContain("db:1_promote_0");
  expect(cluster.log.slice(since).join()).not.toContain("aborted: configuration change");
});

/** The role moves from the first home to the second, and that demotion takes 15 s. */
function demoteSlowly(cluster: Site, [from, to]: string[]): void {
  cluster.world.script(`${from}/db/demote`, { takesMs: 15_000 });
  score(cluster, to!, "1000");
  cluster.run(1_000);
}

test.each(HOMES)("a reload that a new DC asks for does not hide a demotion on %s", (from, to) => {
  const cluster = site([from, to]);
  demoteSlowly(cluster, [from, to]);
  score(cluster, from, "5000");
  reload(cluster);
  const done = deeds(cluster);
  cluster.machine("node1").powerOff();
  cluster.run(60_000);
  const roles = changes(done).filter((deed) => !deed.startsWith("reload"));
  // The new DC repeats the demotion, to wait for it.
  expect(roles).toEqual([`demote ${from}`, `demote ${from}`, `promote ${from}`]);
});

test("an old probe does not make an instance count as unpromoted while its demotion runs", () => {
  const cluster = site(["far2", "far1"]);
  cluster.call("node1", "reprobe", {});
  settle(cluster);
  score(cluster, "far1", "100");
  settle(cluster);
  demoteSlowly(cluster, ["far1", "far2"]);
  const [far1, done] = [cluster.remotes[0]!, deeds(cluster)];
  far1.cut = true;
  cluster.machine("node2").killEngine();
  cluster.machine("node2").respawn();
  cluster.run(1_000);
  far1.cut = false;
  cluster.run(30_000);
  expect(changes(done)).toEqual(["demote far1", "promote far2"]);
});
