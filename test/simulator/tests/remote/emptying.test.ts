/** Steps 7 and 8 of "The remote node" in internal/safety.md. */
import { expect, test } from "bun:test";
import { place } from "../../world/remote/configuration.ts";
import { pairs, service, setProperty } from "../clusters.ts";
import { leasedSite } from "./leased-site.ts";

const beside = (meta: Record<string, string>) => ({
  resources: service("base", [], pairs("meta_attributes", "m", meta)),
  constraints: `${place("base", "far1")}<rsc_order id="o" first="base" then="app"/>`,
});

test("a node that is cut off stops its services in order, lives, and is used again", () => {
  const { cluster, cut, home, remote } = leasedSite(beside({}));
  const from = cluster.log.length;
  const heal = cut("far1");
  cluster.run(60_000);
  const stops = cluster.log
    .slice(from)
    .flatMap((line) => /far1 +agent +stop (\w+)/.exec(line)?.[1] ?? []);
  expect([stops, home()]).toEqual([["app", "base"], expect.stringMatching(/^node/)]);
  heal();
  const input = '<rsc_location id="back" rsc="app" node="far1" score="INFINITY"/>';
  cluster.cib("node1", { operation: "create", scope: "constraints", input });
  cluster.run(60_000);
  expect([remote.resets, home(), cluster.world.violations]).toEqual([0, "far1", []]);
});

test.each(["is-managed", "allow-migrate"])("with %s it is reset, as the check says", (name) => {
  const { cluster, cut, named, remote } = leasedSite(
    beside({ [name]: String(name === "is-managed") }),
  );
  const input = `<nvpair id="m-${name}" name="${name}" value="${name !== "is-managed"}"/>`;
  cluster.cib("node1", { operation: "modify", scope: "resources", input });
  cluster.run(5_000);
  expect(named()).toContain("far1");
  cut("far1");
  cluster.run(25_000);
  expect(remote.resets).toBe(1);
});

test("a node with a hypervisor is reset, since it may have guests that the cluster does not know", () => {
  const { cluster, cut, remote } = leasedSite();
  remote.machine.hasHypervisor = true;
  cut("far1");
  cluster.run(25_000);
  expect(remote.resets).toBe(1);
});

test("a daemon that has found its services running does not guess the order of their stops", () => {
  const { cluster, cut, remote } = leasedSite(beside({}));
  setProperty(cluster, "maintenance-mode", "true");
  cluster.run(3_000);
  remote.machine.step({ type: "stop" });
  cluster.run(5_000);
  remote.boot();
  cluster.run(5_000);
  setProperty(cluster, "maintenance-mode", "false");
  cluster.run(60_000);
  const from = cluster.log.length;
  cut("far1");
  cluster.run(25_000);
  const stops = cluster.log.slice(from).filter((line) => /far1 +agent +stop/.test(line));
  expect([stops, remote.resets]).toEqual([[], 1]);
});

test("a fencing by hand is a reset", () => {
  const { cluster, remote } = leasedSite();
  cluster.call("node2", "fence", {
    node: "far1",
    action: "reboot",
    timeoutS: 120,
    delayS: 0,
    toleranceS: 0,
  });
  expect([remote.resets, cluster.world.violations]).toEqual([1, []]);
});

test("step 7: a stop that lies ends in the reset", () => {
  const { cluster, cut, remote } = leasedSite();
  cluster.world.script("far1/app/stop", { lies: true });
  cut("far1");
  cluster.run(60_000);
  expect([remote.resets, cluster.world.violations]).toEqual([1, []]);
});

test("step 8: a start that arrives after the fencing is not carried out", () => {
  const { cluster, cut, home, remote } = leasedSite();
  const prefer = (node: string): void => {
    const input = `<rsc_location id="place-app" rsc="app" node="${node}" score="INFINITY"/>`;
    cluster.cib("node1", { operation: "modify", scope: "constraints", input });
  };
  prefer("node3");
  cluster.run(10_000);
  const heal = cut("far1");
  prefer("far1");
  expect(cluster.runUntil(() => home() === "", 5_000)).toBe(true);
  expect(cluster.runUntil(() => home() !== "", 200_000)).toBe(true);
  // A new connection would end the old one before its order arrives.
  for (const { name } of cluster.machines) remote.machine.distrusted.add(name);
  heal();
  cluster.run(130_000);
  expect([home(), cluster.world.violations]).toEqual([expect.stringMatching(/^node\d$/), []]);
});
