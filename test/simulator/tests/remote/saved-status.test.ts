/** A tool puts back a whole CIB whose status no longer holds, while the DC is slow. */
import { expect, test } from "bun:test";
import { place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import { cibOf, connectionTo, service } from "../clusters.ts";

test("what a driver records before the DC has read that status still counts", () => {
  const watched = ['name="monitor" interval="1s"'];
  const resources = service("app", watched) + service("other", watched) + connectionTo("far1");
  const constraints = place("app", "far1") + place("other", "far1") + place("far1", "node3");
  const device = { pcmk_host_list: "node1 node2 node3 far1" };
  const cluster = new Site(1, cibOf({ resources, constraints, device }));
  cluster.run(8_000);
  const saved = cluster.cib("node2", { operation: "query" }).output!;
  cluster.world.kill("far1", "other");
  cluster.run(5_000);
  cluster.machine("node1").pauseEngine();
  const input = saved.replace(/ epoch="\d+"/, ' epoch="99"');
  cluster.machine("node2").request("cib", { operation: "replace", input }, () => {});
  cluster.run(10);
  cluster.world.kill("far1", "app");
  cluster.run(1_500);
  cluster.machine("node1").resumeEngine();
  cluster.run(20_000);
  expect([cluster.world.where("app"), cluster.world.violations]).toEqual([["far1"], []]);
}, 600_000);
