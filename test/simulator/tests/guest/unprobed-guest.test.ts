/** A guest or replica goes down just when a refresh has made the cluster forget what runs there. */
import { expect, test } from "bun:test";
import { meta } from "../../world/configuration.ts";
import { place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";

const LIMIT_MS = 120_000;

function refreshed(): Site {
  const site = new Site(1);
  site.run(12_000);
  site.machine("node1").request("reprobe", {}, () => {});
  return site;
}

test.each(["guest", "promoted replica"])(
  "a %s whose daemon is stopped is probed before its connection ends",
  (which) => {
    const site = refreshed();
    const name = which === "guest" ? which : [...site.promoted][0];
    site.outposts.find((each) => each.name === name)!.step({ type: "stop" });
    site.run(8_000);
    expect([site.world.violations, site.world.activeOn(name!)]).toEqual([[], []]);
  },
  LIMIT_MS,
);

test.each([-3, 0, 3].flatMap((ms) => [[ms, false] as const, [ms, true] as const]))(
  "a guest's services wait for the stop of its machine, when its daemon dies %d ms after a refresh (aborts: %p)",
  (afterMs, aborts) => {
    const site = new Site(1);
    site.run(12_000);
    site.world.script("*/vm/stop", { takesMs: 3_000 });
    site.interrupts = () => aborts;
    site.machine("node1").schedulerLagMs = 100;
    const input = `<primitive id="vm">${meta("vm", { "target-role": "Stopped" })}</primitive>`;
    site.cib("node1", { operation: "modify", scope: "resources", input });
    const steps = [
      () => site.machine("node1").request("reprobe", { node: "guest" }, () => {}),
      () => site.guests[0]!.machine.killDaemon(),
    ];
    for (const step of afterMs < 0 ? steps.reverse() : steps) {
      step();
      site.run(Math.abs(afterMs));
    }
    site.run(8_000);
    expect([site.world.violations, site.world.where("guest-a").length]).toEqual([[], 1]);
  },
  LIMIT_MS,
);

test(
  "a guest that is lost with forgotten services is restarted, not migrated",
  () => {
    const site = new Site(1);
    const input = `<primitive id="vm">${meta("vm", { "allow-migrate": "true" })}</primitive>`;
    site.run(12_000);
    site.cib("node1", { operation: "modify", scope: "resources", input });
    site.run(1_000);
    const { machine } = site.guests[0]!;
    const target = site.machines.find(({ name }) => name !== site.world.where("vm")[0])!.name;
    const move = { operation: "create", scope: "constraints", input: place("vm", target) };
    site.world.script("guest/guest-a/monitor", { takesMs: 2_000 });
    site.machine("node1").request("reprobe", { node: "guest" }, () => {});
    site.run(3);
    machine.step({ type: "stop" });
    site.run(3);
    site.machine("node1").request("cib", move, () => {});
    site.run(3);
    machine.killDaemon();
    site.run(30_000);
    expect([site.world.violations, site.world.where("guest-a").length]).toEqual([[], 1]);
  },
  LIMIT_MS,
);

test.each([0, 1, 2, 3].flatMap((ms) => [["historyDelete", ms] as const, ["reprobe", ms] as const]))(
  "a replica is recovered when %s comes %d ms after its daemon's death",
  (command, afterMs) => {
    const site = new Site(1);
    site.run(12_000);
    const [resource] = site.promoted;
    site.guests.find(({ name }) => name === resource)!.machine.killDaemon();
    site.run(afterMs);
    for (const { name: node } of site.machines)
      site.machine("node1").request(command, { node, resource }, () => {});
    site.run(90_000);
    site.promoted.clear();
    site.run(12_000);
    expect([site.world.violations, site.promoted.size]).toEqual([[], 1]);
  },
  LIMIT_MS,
);
