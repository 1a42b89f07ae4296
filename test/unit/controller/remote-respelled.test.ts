/** Node names ignore case, but a state that a former spelling has left stays in the CIB. */
import { expect, test } from "bun:test";
import { Site } from "../../../internal/simulator/remote/site.ts";
import { cibOf, pairs, service, settle } from "./stage.ts";

const role = (value: string): string => pairs("meta_attributes", "m", { "target-role": value });
const BOX = `<bundle id="box">${role("Stopped")}<podman image="box" replicas="2"/>
  <network ip-range-start="10.0.0.1"/>${service("db", ['name="monitor" interval="10s"'])}</bundle>`;

test("the state of a deleted replica does not hide that of its namesake", () => {
  const cluster = new Site(1, cibOf({ resources: BOX }));
  cluster.world.clones.add("db");
  settle(cluster);
  const stale =
    '<node_state id="Box-0" uname="Box-0" remote_node="true" in_ccm="false" node_left="1"/>';
  cluster.cib("node1", { operation: "create", scope: "status", input: stale });
  const input = `<bundle id="box">${role("Started")}</bundle>`;
  cluster.cib("node1", { operation: "modify", scope: "resources", input });
  settle(cluster);
  cluster.world.kill("box-0", "db");
  cluster.run(20_000);
  expect([cluster.world.where("db"), cluster.world.violations]).toEqual([["box-0", "box-1"], []]);
}, 60_000);
