/** Step 10 of "The lease" in internal/safety.md: a connection never gets its host reset. */
import { expect, test } from "bun:test";
import { place } from "../../world/remote/configuration.ts";
import { service } from "../clusters.ts";
import { leasedSite } from "./leased-site.ts";

/** `base` runs on the host, and may stop only after `app`. */
const ORDERED = {
  resources: service("base"),
  constraints: `${place("base", "node1")}<rsc_order id="o" first="base" then="app"/>`,
};

test.each([{}, ORDERED])("a restart of the switch resets no machine (%#)", (wishes) => {
  const { cluster, cut, home, named, remote, resets } = leasedSite(wishes);
  const foretold = named();
  const heal = cut("all");
  cluster.run(30_000);
  heal();
  cluster.run(60_000);
  expect([resets, home(), cluster.world.violations]).toEqual([[], "far1", []]);
  expect([foretold, remote.resets]).toEqual([[], 0]);
});

test("a host that is cut off lives on, and another takes its connection over", () => {
  const { cluster, cut, home, remote, resets } = leasedSite();
  const heal = cut("node1");
  cluster.run(60_000);
  expect([resets, remote.resets, home()]).toEqual([[], 0, "far1"]);
  heal();
  cluster.run(60_000);
  expect([resets, remote.resets, home(), cluster.world.violations]).toEqual([[], 0, "far1", []]);
});

test("step 10: a host whose ring stands still keeps no remote node alive", () => {
  const { cluster, home, network, resets } = leasedSite();
  // Only node1 reaches the remote node, and it hears nothing of its loss.
  cluster.ring.pause(1);
  for (const other of ["node2", "node3"]) network.cut(other, ["replication"]);
  cluster.run(200_000);
  expect([resets, cluster.world.violations]).toEqual([[], []]);
  expect(home()).toMatch(/^node[23]$/);
});
