import { expect, test } from "bun:test";
import { place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import { cibOf, connectionTo, service, setProperty, settle } from "../clusters.ts";

test("a fenced remote node that is removed while its connection is tried is not fenced again", () => {
  const resources = service("app") + service("far1", ['name="monitor" interval="10s"']);
  const cluster = new Site(
    1,
    cibOf({ resources: resources.replace(/(id="far1".*?)Dummy/, "$1remote") }),
  );
  settle(cluster);
  const verdicts = () => cluster.log.filter((line) => line.includes("far1 will be fenced")).length;
  cluster.remotes[0]!.powerOff();
  cluster.runUntil(() => verdicts() > 0, 60_000);
  cluster.call("node1", "fenceConfirm", { node: "far1" });
  cluster.runUntil(() => cluster.log.at(-1)!.includes("No connection to remote node"), 60_000, 5);
  const before = verdicts();
  cluster.cib("node1", {
    operation: "delete",
    scope: "resources",
    input: '<primitive id="far1"/>',
  });
  cluster.call("node1", "removeNode", { node: "far1" });
  cluster.run(30_000);
  expect(verdicts()).toBe(before);
}, 600_000);

test("one that is removed in maintenance, with its services running, is fenced before they start elsewhere", () => {
  const resources = service("app") + connectionTo("far1");
  const device = { pcmk_host_list: "far1" };
  const cluster = new Site(1, cibOf({ resources, constraints: place("app", "far1"), device }));
  settle(cluster);
  setProperty(cluster, "maintenance-mode", "true");
  const far = cluster.remotes[0]!;
  far.hurt = true;
  far.step({ type: "stop" });
  cluster.run(5_000);
  const input = '<primitive id="far1"/>';
  cluster.cib("node1", { operation: "delete", scope: "resources", input });
  cluster.call("node1", "removeNode", { node: "far1" });
  setProperty(cluster, "maintenance-mode", "false");
  cluster.run(10_000);
  expect([cluster.world.where("app").length, cluster.world.violations]).toEqual([1, []]);
}, 600_000);
