import { expect, test } from "bun:test";
import type { Machine } from "../../../internal/simulator/machine.ts";
import { Site } from "../../../internal/simulator/remote/site.ts";

const LIMIT_MS = 120_000;
const CONTAINER = "box-podman-1";

/** With `replica` promoted; `host` runs the one that will be dropped. */
function promotedIn(replica: string): { site: Site; host: Machine } {
  const site = new Site(1);
  const input = `<rsc_location id="master" rsc="box" role="Promoted" node="${replica}" score="1000"/>`;
  site.run(3_000);
  site.cib("node1", { operation: "create", scope: "constraints", input });
  site.run(10_000);
  expect(promoted(site)).toEqual([replica]);
  return { site, host: site.machine(site.world.where(CONTAINER)[0]!) };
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
