/** A guest's daemon ends while its host is in maintenance, so that nobody may connect again or restart it. */
import { expect, test } from "bun:test";
import { place } from "../../../internal/simulator/remote/configuration.ts";
import { Site } from "../../../internal/simulator/remote/site.ts";
import { cibOf, pairs, service, settle } from "./stage.ts";

const MONITOR = ['name="monitor" interval="10s"'];
const DB = service("db", ['name="monitor" interval="7s" role="Promoted"', ...MONITOR]);
const resources = `${service("vm", MONITOR, pairs("meta_attributes", "m", { "remote-node": "guest" }))}
  ${service("inner", MONITOR)}
  <clone id="dbs">${pairs("meta_attributes", "c", { promotable: "true" })}${DB.replace("Dummy", "Stateful")}</clone>`;

function maintain(cluster: Site, maintenance: string): void {
  const input = `<node id="2">${pairs("instance_attributes", "a", { maintenance })}</node>`;
  cluster.cib("node1", { operation: "modify", scope: "nodes", input });
  cluster.run(3_000);
}

test.each(["true", "false"])(
  "its services are left alone, and the rest of the cluster goes on (stonith-enabled=%s)",
  (fencing) => {
    const constraints = place("vm", "node2") + place("inner", "guest");
    const properties = { "stonith-enabled": fencing };
    const cluster = new Site(1, cibOf({ resources, constraints, properties }));
    const { world } = cluster;
    world.clones.add("db");
    settle(cluster);
    maintain(cluster, "true");
    const guest = cluster.guests.find(({ name }) => name === "guest")!.machine;
    guest.hurt = true;
    guest.killDaemon();
    cluster.run(30_000);
    world.kill("node3", "db");
    cluster.run(30_000);
    expect([world.where("db").includes("node3"), world.where("inner")]).toEqual([true, ["guest"]]);
    cluster.machine("node3").shutDown();
    cluster.run(30_000);
    expect(cluster.machine("node3").engine).toBeNull();
    maintain(cluster, "false");
    cluster.run(200_000);
    expect([world.where("db"), world.violations]).toEqual([["guest", "node1", "node2"], []]);
  },
  60_000,
);
