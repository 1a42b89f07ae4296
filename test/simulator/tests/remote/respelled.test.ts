/** A name is used again, or in another case, and what its former holder has left stays in the CIB. */
import { expect, test } from "bun:test";
import { schedule } from "../../../../internal/engine/scheduler/mod.ts";
import { parseXml } from "../../../../internal/foundations/xml/mod.ts";
import { place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import { cibOf, fenced, pairs, running, service, setMeta, settle, status } from "../clusters.ts";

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
}, 600_000);

test("what a former remote node has left goes when its machine joins as a member", () => {
  const cluster = running({
    resources: service("web", ['name="monitor" interval="10s"']),
    constraints: place("web", "node3"),
  });
  cluster.machine("node3").shutDown();
  cluster.run(10_000);
  const entry = '<node id="node3" uname="node3" type="remote"/>';
  const state =
    '<node_state id="node3" uname="node3" remote_node="true" in_ccm="false" node_left="1"/>';
  cluster.cib("node1", { operation: "create", scope: "nodes", input: entry });
  cluster.cib("node1", { operation: "create", scope: "status", input: state });
  cluster.machine("node3").startAgain();
  settle(cluster);
  const { cib } = cluster.machine("node1").node!;
  expect([cib.byId("node3", "node"), cib.byId("node3", "node_state")]).toEqual([null, null]);
  expect(cluster.world.where("web")).toEqual(["node3"]);
  cluster.machine("node3").powerOff();
  cluster.run(60_000);
  expect([fenced(cluster), cluster.world.where("web").length]).toEqual([["node3"], 1]);
}, 600_000);

test("a member does not become the replica whose name differs only in case", () => {
  const xml = cibOf({ resources: BOX.replace('"box"', '"NODE"') }).replaceAll(
    /node(\d)/g,
    "node-$1",
  );
  const parsed = parseXml(xml);
  if (!parsed.ok) throw new Error(parsed.error.message);
  const { working } = schedule(parsed.value, { nowMs: 0, rules: "muster" });
  const replicas = working.nodes.filter((node) => node.isBundle).map(({ name }) => name);
  expect(replicas).toEqual(["NODE-0", expect.stringMatching(/^pcmk-internal-/)]);
  expect(working.findNode("node-1")!.connection).toBeNull();
});

test("a deleted connection's history on a stopped member does not shut down the member of its name", () => {
  const cluster = running({ resources: service("web"), constraints: place("web", "node3") });
  cluster.machine("node2").shutDown();
  cluster.run(10_000);
  const input = `<node_state id="2"><lrm id="2"><lrm_resources>
    <lrm_resource id="node3" class="ocf" provider="pacemaker" type="remote">
    <lrm_rsc_op id="node3_last_0" operation_key="node3_monitor_0" operation="monitor" call-id="9" rc-code="7"
      op-status="0" interval="0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000"/>
    </lrm_resource></lrm_resources></lrm></node_state>`;
  cluster.cib("node1", { operation: "modify", scope: "status", input });
  setMeta(cluster, "web", { priority: "1" }, 20_000);
  expect(status(cluster)).toContain("node3_last_0");
  expect([cluster.world.where("web"), cluster.machine("node3").engine !== null]).toEqual([
    ["node3"],
    true,
  ]);
});
