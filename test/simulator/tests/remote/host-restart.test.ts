/** A remote host's daemon is restarted in maintenance. Its replica's state may be older than its own. */
import { expect, test } from "bun:test";
import { printXml } from "../../../../internal/foundations/xml/mod.ts";
import { place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import { cibOf, connectionTo, deeds, service, setProperty, settle } from "../clusters.ts";

const DB = service("db", ['name="monitor" interval="10s"']).replace("Dummy", "Stateful");
const BOX = `<bundle id="box"><podman image="box" replicas="2" promoted-max="1"/>
  <network ip-range-start="10.0.0.1"/>${DB}</bundle>`;

test("the replica on it runs on", () => {
  const resources = connectionTo("far1") + BOX;
  const device = { pcmk_host_list: "node1 node2 node3 far1" };
  const cluster = new Site(1, cibOf({ resources, constraints: place("box", "far1"), device }));
  cluster.world.clones.add("db");
  settle(cluster);
  const status = cluster.machine("node1").node!.cib.first("status")!;
  const host = printXml(status.child("node_state", "far1")!);
  cluster.cib("node1", { operation: "delete", scope: "status", input: '<node_state id="far1"/>' });
  cluster.cib("node1", { operation: "create", scope: "status", input: host });
  settle(cluster);
  expect(cluster.machine("node1").node!.cib.first("status")!.elements().at(-1)!.id).toBe("far1");
  expect(cluster.world.activeOn("far1").join()).toContain("box-podman");
  const done = deeds(cluster);
  setProperty(cluster, "maintenance-mode", "true");
  cluster.remotes[0]!.step({ type: "stop" });
  cluster.run(10_000);
  cluster.remotes[0]!.powerOn();
  cluster.run(10_000);
  setProperty(cluster, "maintenance-mode", "false");
  cluster.run(60_000);
  expect([done.filter((deed) => !deed.startsWith("monitor")), cluster.world.violations]).toEqual([
    [],
    [],
  ]);
}, 600_000);
