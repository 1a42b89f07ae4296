import { expect, test } from "bun:test";
import type { Machine } from "../../world/machine.ts";
import { remoteCib } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";

const LIMIT_MS = 120_000;
const CONTAINER = "box-podman-1";

/** With `replica` promoted; `host` runs the one that will be dropped. */
function promotedIn(replica: string): { site: Site; host: Machine } {
  const site = new Site(1);
  promote(site, replica);
  return { site, host: site.machine(site.world.where(CONTAINER)[0]!) };
}

function promote(site: Site, replica: string): void {
  const input = `<rsc_location id="master" rsc="box" role="Promoted" node="${replica}" score="1000"/>`;
  site.run(3_000);
  site.cib("node1", { operation: "create", scope: "constraints", input });
  site.run(10_000);
  expect(promoted(site)).toEqual([replica]);
}

function promoted({ world }: Site): string[] {
  return world.where("db").filter((node) => {
    const last = world.trace.findLast(
      (each) => each.node === node && each.resource === "db" && each.action !== "monitor",
    );
    return last?.action === "promote" && last.rc === 0;
  });
}

function change(site: Site, scope: string, input: string): void {
  site.cib("node3", { operation: "modify", scope, input, allowCreate: true });
}

function dropLast(site: Site): void {
  change(site, "resources", '<bundle id="box"><podman replicas="1"/></bundle>');
}

function restartEngine(host: Machine): void {
  host.killEngine();
  host.respawn();
}

function refresh(site: Site): void {
  site.machine("node1").request("reprobe", {}, () => {});
}

function expectOnlyFirst(site: Site): void {
  const { world } = site;
  expect(world.violations).toEqual([]);
  expect([world.where(CONTAINER), promoted(site)]).toEqual([[], ["box-0"]]);
  expect(world.where("box-ip-10.0.0.2")).toEqual([]);
  expect(site.machine("node1").node!.cib.first("status")!.byId(CONTAINER)).toBeNull();
}

type Loss = (site: Site, host: Machine) => void;
const LOSSES: [string, Loss][] = [
  ["a refresh", refresh],
  ["a restart of its host's engine", (_, host) => restartEngine(host)],
];

for (const [name, lose] of LOSSES) {
  test.each([-1_000, -5, 0, 5, 40, 1_000])(
    `a promotion waits for the slow container of a replica dropped %d ms after ${name}`,
    (afterMs) => {
      const { site, host } = promotedIn("box-1");
      site.world.script(`${host.name}/${CONTAINER}/monitor`, { takesMs: 8_000 });
      site.world.script("box-1/db/demote", { takesMs: 15_000 });
      const steps = [() => lose(site, host), () => dropLast(site)];
      for (const step of afterMs < 0 ? steps.reverse() : steps) {
        step();
        site.run(Math.abs(afterMs));
      }
      site.run(45_000);
      expectOnlyFirst(site);
    },
    LIMIT_MS,
  );
}

test(
  "a dropped replica that has died with its host's engine holds back no promotion",
  () => {
    const { site, host } = promotedIn("box-1");
    site.world.script("box-1/db/demote", { takesMs: 15_000 });
    dropLast(site);
    site.run(500);
    killLast(site, host);
    restartEngine(host);
    site.run(100_000);
    expectOnlyFirst(site);
  },
  LIMIT_MS,
);

function killLast(site: Site, host: Machine): void {
  site.world.kill(host.name, CONTAINER);
  site.outposts.find(({ name }) => name === "box-1")!.powerOff();
}

function pair(set: string, name: string, value: boolean): string {
  return `<${set} id="hold"><nvpair id="hold-it" name="${name}" value="${value}"/></${set}>`;
}

type Hold = (site: Site, host: Machine, on: boolean) => void;
const inMaintenance: Hold = (site, { nodeId }, on) =>
  change(
    site,
    "nodes",
    `<node id="${nodeId}">${pair("instance_attributes", "maintenance", on)}</node>`,
  );
const keptAsOrphan: Hold = (site, _, on) =>
  change(
    site,
    "crm_config",
    `<crm_config>${pair("cluster_property_set", "stop-orphan-resources", !on)}</crm_config>`,
  );

for (const [how, hold] of [
  ["in maintenance", inMaintenance],
  ["with stop-orphan-resources=false", keptAsOrphan],
] as const) {
  test.each<[string, Loss]>([["nothing else", () => {}], ...LOSSES])(
    `none is promoted beside a replica that is dropped ${how}, after %s`,
    (_, lose) => {
      const { site, host } = promotedIn("box-1");
      hold(site, host, true);
      site.run(1_000);
      dropLast(site);
      site.run(3_000);
      lose(site, host);
      site.run(15_000);
      expect(promoted(site)).toEqual(["box-1"]);
      hold(site, host, false);
      site.run(15_000);
      expectOnlyFirst(site);
    },
    LIMIT_MS,
  );

  test(
    `a replica dropped ${how} and stopped by hand holds back nothing after a refresh`,
    () => {
      const { site, host } = promotedIn("box-1");
      hold(site, host, true);
      dropLast(site);
      site.run(3_000);
      killLast(site, host);
      refresh(site);
      site.run(15_000);
      expect([promoted(site), site.world.violations]).toEqual([["box-0"], []]);
    },
    LIMIT_MS,
  );

  test(
    `an unpromoted replica that is dropped ${how} holds back no promotion`,
    () => {
      const { site, host } = promotedIn("box-0");
      hold(site, host, true);
      dropLast(site);
      site.run(3_000);
      site.world.kill("box-0", "db");
      site.run(20_000);
      expect([promoted(site), site.world.where(CONTAINER)]).toEqual([["box-0"], [host.name]]);
    },
    LIMIT_MS,
  );

  test(
    `the promoted replica stays so when a refresh forgets the role of one dropped ${how}`,
    () => {
      const { site, host } = promotedIn("box-0");
      hold(site, host, true);
      dropLast(site);
      site.run(3_000);
      const before = site.world.trace.length;
      refresh(site);
      site.run(15_000);
      const since = site.world.trace.slice(before);
      expect(since.filter((each) => each.resource === "db" && each.action !== "monitor")).toEqual(
        [],
      );
    },
    LIMIT_MS,
  );
}

test(
  "a dropped replica in maintenance holds back no promotion once its host is fenced",
  () => {
    const { site, host } = promotedIn("box-1");
    inMaintenance(site, host, true);
    dropLast(site);
    site.run(3_000);
    host.powerOff();
    site.run(60_000);
    expect([promoted(site), site.world.violations]).toEqual([["box-0"], []]);
  },
  LIMIT_MS,
);

test(
  "none is promoted beside a dropped replica whose stops fail and that cannot be fenced",
  () => {
    const { site } = promotedIn("box-1");
    change(
      site,
      "crm_config",
      `<crm_config>${pair("cluster_property_set", "stonith-enabled", false)}</crm_config>`,
    );
    for (const key of ["box-1/db/demote", "box-1/db/stop", `*/${CONTAINER}/stop`])
      site.world.script(key, { rc: 1 });
    dropLast(site);
    site.run(20_000);
    expect([site.world.where("db"), site.world.violations]).toEqual([["box-0", "box-1"], []]);
  },
  LIMIT_MS,
);

function promotedOnRemote(): Site {
  const bans = ["node2", "node3"].map(
    (node) => `<rsc_location id="not-${node}" rsc="box" node="${node}" score="-INFINITY"/>`,
  );
  const cib = remoteCib(["node1", "node2", "node3"], "0");
  const site = new Site(7, cib.replace(/<rsc_location id="not-far1"[^>]*>/, bans.join("")));
  promote(site, "box-1");
  // Unlike ours, that daemon does not tell a new driver what runs.
  expect([site.world.where(CONTAINER), site.remotes[0]!.dialect]).toEqual([["far1"], "stock"]);
  return site;
}

test.each([230, 270, 310])(
  "a replica on a remote node is stopped, once, when dropped and refreshed %d ms after its driver died",
  (afterMs) => {
    const site = promotedOnRemote();
    const before = site.world.trace.length;
    restartEngine(site.machine("node1"));
    site.run(afterMs);
    const input = '<bundle id="box"><podman replicas="1"/></bundle>';
    // At once, before the new driver's first monitor has found the container.
    site
      .machine("node2")
      .request("cib", { operation: "modify", scope: "resources", input }, () => {});
    site.run(3);
    refresh(site);
    for (let i = 0; i < 3; i++) {
      site.run(10_000);
      change(site, "constraints", `<rsc_location id="master" score="${i + 1}"/>`);
    }
    const { world } = site;
    expect([world.violations, world.where(CONTAINER), promoted(site)]).toEqual([[], [], ["box-0"]]);
    const stops = world.trace.slice(before).filter(({ action }) => action === "stop");
    expect(stops.filter(({ resource }) => resource === CONTAINER)).toHaveLength(1);
  },
  LIMIT_MS,
);

test(
  "a dropped replica's container on a remote node outlasts the stop of its service",
  () => {
    const site = promotedOnRemote();
    site.world.script("box-1/db/stop", { takesMs: 2_000 });
    const before = site.world.trace.length;
    // As a refresh leaves it: no member has a history of the container.
    const cib = site.machine("node1").node!.cib;
    for (const { id } of cib.first("configuration")!.first("nodes")!.elements()) {
      const xpath = `//node_state[@id="${id}"]//lrm_resource[@id="${CONTAINER}"]`;
      site.machine("node3").request("cib", { operation: "delete", xpath }, () => {});
    }
    dropLast(site);
    site.run(15_000);
    const steps = site.world.trace
      .slice(before)
      .filter(({ node, resource }) => node === "box-1" || resource === CONTAINER)
      .map(({ resource, action }) => `${action} ${resource}`);
    expect(steps).toEqual(["demote db", "stop db", `stop ${CONTAINER}`]);
    expectOnlyFirst(site);
  },
  LIMIT_MS,
);

test(
  "none is promoted beside a replica that is dropped and kept on a remote node, after a refresh",
  () => {
    const site = promotedOnRemote();
    keptAsOrphan(site, site.machine("node1"), true);
    site.run(1_000);
    dropLast(site);
    site.run(3_000);
    refresh(site);
    site.run(15_000);
    expect(promoted(site)).toEqual(["box-1"]);
    keptAsOrphan(site, site.machine("node1"), false);
    site.run(15_000);
    expect([site.world.violations, site.world.where(CONTAINER), promoted(site)]).toEqual([
      [],
      [],
      ["box-0"],
    ]);
  },
  LIMIT_MS,
);
