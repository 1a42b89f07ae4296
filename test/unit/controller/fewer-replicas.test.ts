import { expect, test } from "bun:test";
import { Site } from "../../../internal/simulator/remote/site.ts";
import { settle } from "./stage.ts";

test("a replica that stays is no orphan, also when the one that goes stands first in the status", () => {
  const site = new Site(1);
  site.world.script("*/box-podman-0/start", { takesMs: 3_000 });
  site.run(15_000);
  const input = '<bundle id="box"><podman image="box" replicas="1" promoted-max="1"/></bundle>';
  site.cib("node1", { operation: "modify", scope: "resources", input });
  settle(site);
  // Its container restarts, for the shorter list of hosts: as the instance db:0, not as the orphan db.
  const stops = site.log.flatMap(
    (line) => /Initiating stop operation (db\S*)_stop/.exec(line)?.[1] ?? [],
  );
  expect(stops.toSorted()).toEqual(["db", "db:0"]);
  expect([site.world.where("db"), site.world.violations]).toEqual([["box-0"], []]);
}, 120_000);
