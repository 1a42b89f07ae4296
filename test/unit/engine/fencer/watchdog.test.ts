import { expect, test } from "bun:test";
import { readConfiguration } from "../../../../internal/engine/fencer/mod.ts";
import { fencesItself } from "../../../../internal/engine/fencer/watchdog.ts";
import { fromEpoch } from "../../../../internal/foundations/cib/mod.ts";
import { parseXml } from "../../../../internal/foundations/xml/mod.ts";
import { pairs, service } from "../../../simulator/tests/clusters.ts";

test("a remote node feeds no watchdog, so waiting does not fence it", () => {
  const remote = 'class="ocf" provider="pacemaker" type="remote"';
  const cib = parseXml(`<cib><configuration><crm_config>
    ${pairs("cluster_property_set", "o", { "stonith-watchdog-timeout": "10" })}</crm_config>
    <resources><primitive id="r1" ${remote}/>
    <template id="t" ${remote}/><primitive id="r2" template="t"/>
    ${service("vm", [], pairs("meta_attributes", "m", { "remote-node": "guest" }))}
    </resources></configuration><status><node_state id="1" uname="node1"/>
    <node_state id="deleted" uname="deleted" remote_node="true"/></status></cib>`);
  if (!cib.ok) throw new Error(cib.error.message);
  const own = { watchdogTimeoutMs: 5_000 };
  const { watchdog } = readConfiguration(cib.value, "node1", fromEpoch(0), own);
  const nodes = ["node1", "node2", "r1", "r2", "guest", "deleted"];
  expect(nodes.filter((node) => fencesItself(watchdog, node))).toEqual(["node1", "node2"]);
});

test.each([
  ["10000", true],
  ["20000", false],
  ["0", false],
])("of 10 s, a remote node that passed the check for %s ms fences itself: %p", (checked, does) => {
  const cib = parseXml(`<cib><configuration><crm_config>
    ${pairs("cluster_property_set", "o", { "stonith-watchdog-timeout": "10" })}</crm_config>
    </configuration><status><node_state id="r1" remote_node="true" watchdog_checked="${checked}"/></status></cib>`);
  if (!cib.ok) throw new Error(cib.error.message);
  const { watchdog } = readConfiguration(cib.value, "n", fromEpoch(0), { watchdogTimeoutMs: 1 });
  expect(fencesItself(watchdog, "r1")).toBe(does);
});
