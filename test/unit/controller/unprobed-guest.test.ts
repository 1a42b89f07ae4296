/** A guest or replica goes down just when a refresh has made the cluster forget what runs there. */
import { expect, test } from "bun:test";
import { Site } from "../../../internal/simulator/remote/site.ts";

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
