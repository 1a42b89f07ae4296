import { expect, test } from "bun:test";
import { propertyChange } from "../../../../internal/engine/controller/mod.ts";
import { parseXml } from "../../../../internal/foundations/xml/mod.ts";

test("a property that the cluster writes keeps the id that it has", () => {
  const cib = parseXml(`<cib><configuration><crm_config>
    <cluster_property_set id="cib-bootstrap-options"><nvpair id="own" name="have-watchdog" value="true"/>
    </cluster_property_set></crm_config></configuration></cib>`);
  if (!cib.ok) throw new Error(cib.error.message);
  const change = propertyChange(cib.value, { "have-watchdog": "false", "cluster-name": "web" });
  const ids = change?.input.descendants("nvpair").map(({ id }) => id);
  expect(ids).toEqual(["own", "cib-bootstrap-options-cluster-name"]);
});
