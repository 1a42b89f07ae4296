/** An emptied remote node ends abruptly in maintenance. Its state still names what ran there at a refresh. */
import { expect, test } from "bun:test";
import { place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import { cibOf, connectionTo, pairs, service, settle } from "../clusters.ts";

const MONITOR = ['name="monitor" interval="10s"'];

test("a new member of a group that has left it starts, and gets nobody fenced", () => {
  const group = (member: string): string => `<group id="all">${service(member, MONITOR)}</group>`;
  const resources = group("app") + connectionTo("far1", MONITOR);
  const device = { pcmk_host_list: "node1 node2 node3" };
  const cluster = new Site(1, cibOf({ resources, constraints: place("app", "far1"), device }));
  const change = (scope: string, input: string): void => {
    cluster.cib("node1", { operation: "modify", scope, input, allowCreate: true });
    cluster.run(10_000);
  };
  settle(cluster);
  cluster.call("node1", "reprobe", {});
  cluster.run(5_000);
  const standby = pairs("instance_attributes", "rest", { standby: "on" });
  change("nodes", `<node id="far1" uname="far1" type="remote">${standby}</node>`);
  const maintenance = pairs("meta_attributes", "work", { maintenance: "true" });
  change("resources", `<primitive id="far1">${maintenance}</primitive>`);
  cluster.remotes[0]!.killDaemon();
  cluster.run(10_000);
  change("resources", group("extra"));
  expect(cluster.log.filter((line) => line.includes("Requesting fencing"))).toEqual([]);
  expect([cluster.world.where("extra").length, cluster.world.violations]).toEqual([1, []]);
}, 600_000);
